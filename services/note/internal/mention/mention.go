// Package mention decides whom the text of a note notifies, and which line their notification quotes.
//
// The table note_mentions has a row for each line that mentions somebody. The edit that adds a mention inserts it,
// and the indexer keeps its words and its line up to date. So a notification quotes the line as it is now, and a line
// that returns after it was cut is known. In doubt, a person is notified twice.
package mention

import (
	"maps"
	"slices"
	"time"

	"noteworks.dev/services/api/markdown"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/notification"
)

const (
	// maxMentions is how many mentions of a note count.
	maxMentions = 5_000
	// rememberFor is how long a deleted mention can return without notifying again.
	rememberFor = 24 * time.Hour
)

// content is equal for a line wherever it is moved.
type content struct {
	Principal string `json:"principal"`
	IsGroup   bool   `json:"is_group"`
	Task      bool   `json:"task"`
	Words     string `json:"words"`
}

// mention is a line of a text.
type mention struct {
	content
	Line int `json:"line"`
	// Ordinal counts the mentions with equal content, from 1.
	Ordinal int `json:"ordinal"`
	// Property is not stored.
	Property bool `json:"-"`
}

func mentionsIn(in note.WorkspaceID, text string) []mention {
	return mentionsOf(in, markdown.Mentions(text, maxMentions))
}

func mentionsOf(in note.WorkspaceID, found []markdown.Mention) (all []mention) {
	counts := map[content]int{}
	for _, m := range found {
		words := note.Beginning(m.Words, notification.MaxQuote)
		c := content{principalOf(in, m.ID), m.Kind == markdown.Group, m.Task, words}
		counts[c]++
		all = append(all, mention{content: c, Line: m.Line, Ordinal: counts[c], Property: m.Property})
	}
	return all
}

// InComment adds those whom a new comment mentions to its notice. A guest mentions nobody: anybody with a public
// link could send e-mails and push messages to all who see the note.
func InComment(in note.WorkspaceID, n notification.Notice, text string) notification.Notice {
	if n.Guest != "" {
		return n
	}
	for _, id := range markdown.IDs(text, markdown.Person) {
		n.People[note.PersonID(id)] = notification.KindMention
	}
	for _, id := range markdown.IDs(text, markdown.Group) {
		n.Groups = append(n.Groups, note.GroupID(principalOf(in, id)))
	}
	return n
}

// InEditedComment returns the notice for those whom a comment mentions now, and did not before.
func InEditedComment(in note.WorkspaceID, cause notification.Cause, before, now string) notification.Notice {
	cause.Why = notification.KindMention
	of := func(text string) notification.Notice {
		return InComment(in, notification.Notice{Cause: cause, People: map[note.PersonID]notification.Kind{}}, text)
	}
	old, n := of(before), of(now)
	maps.DeleteFunc(n.People, func(p note.PersonID, _ notification.Kind) bool { return old.People[p] != "" })
	n.Groups = slices.DeleteFunc(n.Groups, func(g note.GroupID) bool { return slices.Contains(old.Groups, g) })
	return n
}

// Candidates returns the people whom a piece of a text may mention. Only the whole text tells.
func Candidates(piece string) (people []note.PersonID) {
	for id := range maps.Keys(markdown.Candidates(piece, markdown.Person)) {
		people = append(people, note.PersonID(id))
	}
	return people
}

func principalOf(in note.WorkspaceID, id string) string {
	if id == markdown.Everybody {
		return string(note.Everybody(in))
	}
	return id
}
