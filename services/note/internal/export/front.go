package export

import (
	"encoding/json"
	"fmt"
	"strings"
	"time"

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

// frontMatter is a block of YAML. Its texts and comments are JSON, which is also YAML.
func frontMatter(n *note.Access, position int, threads []thread.Thread) string {
	var b strings.Builder
	b.WriteString("---\n")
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
	b.WriteString("---\n\n")
	return b.String()
}

func asJSON(v any) string {
	var b strings.Builder
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	_ = e.Encode(v) // cannot fail for texts and times
	return strings.TrimSuffix(b.String(), "\n")
}
