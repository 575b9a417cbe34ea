package export

import (
	"encoding/json"
	"fmt"
	"regexp"
	"strings"
	"time"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/api/frontmatter"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/thread"
)

// discussion is a thread in the front matter.
type discussion struct {
	On       string    `json:"on,omitempty"`       // the words that it is about
	Suggests *string   `json:"suggests,omitempty"` // in their place
	Resolved bool      `json:"resolved,omitempty"`
	Said     []comment `json:"said"`
}

type comment struct {
	By   string    `json:"by"`
	At   time.Time `json:"at"`
	Text string    `json:"text"`
}

// prefix keeps a property apart from the export's own key of that name. An import removes it again.
const prefix = "property_"

const ownNames = "id|title|tags|position|owner|pinned|archived|unpublished|created|updated|comments"

var ownKey = regexp.MustCompile(`(?i)^(?:` + prefix + `)*(?:` + ownNames + `)$`)

// withFrontMatter returns a body with one block: the export's own keys, and then the note's.
func withFrontMatter(n *note.Access, position int, threads []thread.Thread, body string) string {
	block := frontmatter.Find(body)
	front := "---\n" + ownKeys(n, position, threads) + prefixed(block) + "---"
	if block.Text != "" && !strings.ContainsAny(block.Text[block.End():], "\r\n") {
		return front // the note ends with its fence, and an import must not add a line break
	}
	return front + "\n\n" + body[len(block.Text):]
}

// prefixed returns the lines between the fences of a block, with a prefix for each ownKey.
func prefixed(block frontmatter.Block) string {
	if block.Text == "" {
		return ""
	}
	var renamed strings.Builder
	done := 0
	for _, e := range block.Entries {
		if ownKey.MatchString(e.Name) {
			at := e.From + strings.Index(block.Text[e.From:], e.Name) // behind a quote
			renamed.WriteString(block.Text[done:at] + prefix)
			done = at
		}
	}
	renamed.WriteString(block.Text[done:block.End()])
	_, lines, _ := strings.Cut(edit.PlainBreaks(renamed.String()), "\n")
	return lines
}

// ownKeys writes texts and comments as JSON, which is also YAML.
func ownKeys(n *note.Access, position int, threads []thread.Thread) string {
	var b strings.Builder
	fmt.Fprintf(&b, "id: %s\n", n.ID)
	fmt.Fprintf(&b, "title: %s\n", asJSON(n.Title))
	if len(n.Tags) > 0 {
		fmt.Fprintf(&b, "tags: %s\n", asJSON(n.Tags))
	}
	if position > 0 {
		fmt.Fprintf(&b, "position: %d\n", position)
	}
	if n.Owner != n.Viewer && n.OwnerName != "" {
		fmt.Fprintf(&b, "owner: %s\n", asJSON(n.OwnerName))
	}
	if n.Draft {
		b.WriteString("unpublished: true\n")
	}
	if n.Marks.Pinned {
		b.WriteString("pinned: true\n")
	}
	if n.Marks.Archived {
		b.WriteString("archived: true\n")
	}
	const stamp = "2006-01-02T15:04:05Z"
	fmt.Fprintf(&b, "created: %s\nupdated: %s\n", n.CreatedAt.UTC().Format(stamp), n.UpdatedAt.UTC().Format(stamp))
	if len(threads) > 0 {
		b.WriteString("comments:\n")
	}
	for _, t := range threads {
		one := discussion{On: t.Quote, Resolved: !t.ResolvedAt.IsZero()}
		if t.Suggestion != nil {
			one.Suggests = &t.Suggestion.Replacement
		}
		for _, c := range t.Comments {
			one.Said = append(one.Said, comment{By: t.AuthorOf(c), At: c.CreatedAt.UTC().Truncate(time.Second), Text: c.Body})
		}
		fmt.Fprintf(&b, "  - %s\n", asJSON(one))
	}
	return b.String()
}

func asJSON(v any) string {
	var b strings.Builder
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	_ = e.Encode(v) // cannot fail for texts and times
	return strings.TrimSuffix(b.String(), "\n")
}
