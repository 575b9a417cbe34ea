package thread

import (
	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/api/frontmatter"
	"noteworks.dev/services/api/markdown"
)

// Subject says whether a public link would have shown a thread's words when it was started,
// and at each reply or edit. It is empty for a thread
// about the whole note, and for one that an earlier release has started or changed. An imported one is Withheld.
//
// Each comment has it, so it is stored and archived with them, and outlasts the first one.
type Subject string

// The subjects.
const (
	Published Subject = "published"
	Withheld  Subject = "withheld"
)

// Subject returns that of the thread's comments.
func (t *Thread) Subject() Subject { return t.Comments[0].Subject }

func (t *Thread) setSubject(s Subject) {
	for i := range t.Comments {
		t.Comments[i].Subject = s
	}
}

// subjectOf judges the words that stand in a body behind before.
func subjectOf(body, before, words string) Subject {
	_, start := frontmatter.Withhold(body)
	from := len(before) - start
	if from < 0 || markdown.TouchesView(body[start:], from, from+len(words)) {
		return Withheld
	}
	return Published
}

// rememberSubject is for a new thread, whose anchor is at these words of the body.
func (t *Thread) rememberSubject(body, words string) error {
	before, err := edit.Slice(body, 0, t.Anchor.From)
	if err != nil {
		return errInvalidAnchor()
	}
	t.Comments[0].Subject = subjectOf(body, before, words)
	return nil
}

// IsAtWithheld reports whether the thread's words are withheld in the present body of its note.
func (t *Thread) IsAtWithheld(body string) bool {
	if t.Anchor == nil || t.Anchor.Gone {
		return false
	}
	before, beforeErr := edit.Slice(body, 0, t.Anchor.From)
	words, err := edit.Slice(body, t.Anchor.From, t.Anchor.To)
	return beforeErr == nil && err == nil && subjectOf(body, before, words) == Withheld
}

// nextSubject returns the subject after a reply or an edit.
// What is said about withheld words stays withheld, with its whole thread.
func (t *Thread) nextSubject(body string) Subject {
	if t.IsAtWithheld(body) {
		return Withheld
	}
	return t.Subject()
}
