package webhook

import (
	"cmp"
	"strings"
	"time"
	"unicode"

	"noteworks.dev/services/note/internal/note"
)

// message is the body in the format json.
type message struct {
	Type      string    `json:"type"`
	Timestamp time.Time `json:"timestamp"`
	Data      struct {
		WorkspaceID note.WorkspaceID `json:"workspaceId"`
		NoteID      note.ID          `json:"noteId"`
		Title       string           `json:"title"`
		URL         string           `json:"url"`
		Version     int32            `json:"version,omitempty"`
		ThreadID    string           `json:"threadId,omitempty"`
		CommentID   string           `json:"commentId,omitempty"`
		ActorID     string           `json:"actorId,omitempty"`
		ActorName   string           `json:"actorName,omitempty"`
	} `json:"data"`
	// summary is set if the message to a chat stands for several deliveries. Data is that of the first.
	summary string
}

// bodyFor returns the function that writes a format; nil for an unknown one. In a chat, titles and names
// must not become mentions, links or markup.
func bodyFor(format string) func(message) any {
	return map[string]func(message) any{
		"json": func(m message) any { return m }, "slack": forSlack, "mattermost": forMattermost, "teams": forTeams,
	}[format]
}

func isChat(format string) bool { return format != "json" }

// lead returns the words before the title: "Ann changed ".
func (m message) lead() string {
	who := cmp.Or(m.Data.ActorName, "Somebody")
	if m.summary != "" {
		return who + " " + m.summary + ", starting with "
	}
	return who + " " + verbFor(m.Type) + " "
}

func verbFor(event string) string {
	return map[string]string{Created: "created", Changed: "changed", Commented: "commented on", Moved: "moved", Trashed: "trashed"}[event]
}

func (m message) title() string { return cmp.Or(m.Data.Title, "Untitled") }

type object = map[string]any

// forSlack uses rich text, whose parts Slack does not parse. Only notifications show text.
func forSlack(m message) any {
	parts := []object{{"type": "text", "text": m.lead()}, {"type": "link", "text": m.title(), "url": m.Data.URL}}
	return object{
		"text": strings.NewReplacer("&", "&amp;", "<", "&lt;", ">", "&gt;").Replace(m.lead() + m.title()), "mrkdwn": false, "unfurl_links": false,
		"blocks": []object{{"type": "rich_text", "elements": []object{{"type": "rich_text_section", "elements": parts}}}},
	}
}

func forMattermost(m message) any {
	return object{"text": asMarkdownText(m.lead()) + "[" + asMarkdownText(m.title()) + "](" + m.Data.URL + ")"}
}

// asMarkdownText escapes all punctuation. Mattermost finds mentions also in escaped text, so a space
// without width follows each @.
func asMarkdownText(s string) string {
	var text strings.Builder
	for _, r := range s {
		if r <= unicode.MaxASCII && (unicode.IsPunct(r) || unicode.IsSymbol(r)) {
			text.WriteByte('\\')
		}
		if text.WriteRune(r); r == '@' {
			text.WriteRune('\u200b')
		}
	}
	return text.String()
}

// forTeams is an Adaptive Card. A TextRun has no Markdown, unlike a TextBlock.
func forTeams(m message) any {
	runs := []object{{"type": "TextRun", "text": m.lead()}, {"type": "TextRun", "text": m.title(), "weight": "Bolder"}}
	return object{"type": "message", "attachments": []object{{
		"contentType": "application/vnd.microsoft.card.adaptive",
		"content": object{
			"type": "AdaptiveCard", "version": "1.2", "body": []object{{"type": "RichTextBlock", "inlines": runs}},
			"actions": []object{{"type": "Action.OpenUrl", "title": "Open", "url": m.Data.URL}},
		},
	}}}
}
