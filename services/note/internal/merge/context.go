package merge

import (
	"strings"
	"unicode/utf8"

	"noteworks.dev/services/api/edit"
)

// maxContext is how many bytes of a line a Context has on each side.
const maxContext = 500

// Context is the rest of the lines around some words. It is the base of a change that is made much later, when the
// text that its author saw is no longer kept. The JSON is how it is stored.
type Context struct {
	Before string `json:"before"`
	After  string `json:"after"`
	// Unique means that the text had the words with this context only once, so they can be found after a move.
	Unique bool `json:"unique,omitempty"`
}

// ContextOf returns the context of a passage that stands in a text with plain line breaks. ok is false if the passage
// begins or ends inside a character.
func ContextOf(text string, p edit.Passage) (c Context, ok bool) {
	c, from := around(text, p)
	_, times := edit.Find(text, c.Before+p.Words+c.After)
	c.Unique = times == 1 && hasWords(c.Before+c.After)
	return c, !CutsCharacter(text, from) && !CutsCharacter(text, from+len(p.Words))
}

// around also returns the passage's offset in bytes.
func around(text string, p edit.Passage) (c Context, from int) {
	head, _ := edit.Slice(text, 0, p.From) // the passage stands
	from = len(head)
	start, to := max(0, from-maxContext), from+len(p.Words)
	end := min(len(text), to+maxContext)
	for start < from && !utf8.RuneStart(text[start]) {
		start++
	}
	for end < len(text) && !utf8.RuneStart(text[end]) {
		end--
	}
	c.Before = text[start+strings.LastIndexByte(text[start:from], '\n')+1 : from]
	c.After, _, _ = strings.Cut(text[to:end], "\n")
	return c, from
}

// Find returns the place of words whose line has been moved.
func (c Context) Find(text, words string) (p edit.Passage, found bool) {
	if !c.Unique {
		return p, false
	}
	at, times := edit.Find(text, c.Before+words+c.After)
	at += edit.Length(c.Before)
	return edit.Passage{From: at, To: at + edit.Length(words), Words: words}, times == 1
}

// Merge merges a replacement that was made in this context. Its passage stands in text, which has plain line breaks.
// It returns the replacement to make now, and false if the words have changed or the text has it already.
func (c Context) Merge(text string, r edit.Replacement) (edit.Replacement, bool) {
	now, _ := around(text, r.Passage)
	saved := now.Before + r.Words + now.After
	merged := Merge(c.Before+r.Words+c.After, c.Before+r.Text+c.After, saved)
	switch {
	case len(merged.Conflicts) > 0 || merged.Text == saved:
		return r, false
	case merged.Text == now.Before+r.Text+now.After:
		return r, true
	}
	// Somebody has written at the same place, and the replacement comes after that.
	part := edit.Between(saved, merged.Text).Parts()
	from, to := part[0].From, part[len(part)-1].To
	r.Words, _ = edit.Slice(saved, from, to) // the change was made of these texts
	r.Text, _ = edit.Slice(merged.Text, from, to+edit.Length(merged.Text)-edit.Length(saved))
	r.From += from - edit.Length(now.Before)
	r.To = r.From + to - from
	return r, true
}
