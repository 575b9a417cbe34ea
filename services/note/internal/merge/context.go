package merge

import (
	"strings"
	"unicode/utf8"

	"noteworks.dev/services/api/edit"
)

// maxContext is how many bytes of a line a Context has on each side.
const maxContext = 500

// Context is the rest of the lines around some words. It shows later whether they are still whole, when the
// text that their author saw is no longer kept. The JSON is how it is stored.
type Context struct {
	Before string `json:"before"`
	After  string `json:"after"`
	// Unique means that the text had the words with this context only once, so they can be found after a move.
	Unique bool `json:"unique,omitempty"`
	// Only means the same for the words alone, so they can be found in a line that is both moved and changed.
	Only bool `json:"only,omitempty"`
}

// ContextOf returns the context of a passage that stands in a text with plain line breaks. ok is false if the passage
// begins or ends inside a character.
func ContextOf(text string, p edit.Passage) (c Context, ok bool) {
	c, from := around(text, p)
	_, times := edit.Find(text, c.Before+p.Words+c.After)
	c.Unique = times == 1 && hasWords(c.Before+p.Words+c.After)
	_, times = edit.Find(text, p.Words)
	c.Only = times == 1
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

// Locate returns where a replacement that was made in this context applies in a text with plain line breaks. Its
// passage has followed the changes since. ok is false unless the old words, or the neighbours of an insertion, are
// there whole and unchanged: in their place, or in a line that has been moved.
func (c Context) Locate(text string, r edit.Replacement) (_ edit.Passage, ok bool) {
	if r.Stands(text) && c.holds(text, r) {
		return r.Passage, true
	}
	moved, found := c.find(text, r.Passage)
	if !found || !c.holds(text, edit.Replacement{Passage: moved, Text: r.Text}) {
		return r.Passage, false
	}
	return moved, true
}

// holds reports whether words that stand in a text are as whole as they were, and are not replaced already.
func (c Context) holds(text string, r edit.Replacement) bool {
	now, _ := around(text, r.Passage)
	before, after, extends := strings.Cut(r.Text, r.Words)
	hasIt := func(c Context) bool { return strings.HasSuffix(c.Before, before) && strings.HasPrefix(c.After, after) }
	if extends && hasIt(now) && !hasIt(c) {
		return false
	}
	return now.nearest(r.Words) == c.nearest(r.Words)
}

// nearest returns the rest of the words that a passage cuts. For an insertion, it returns a word on each side.
func (c Context) nearest(words string) Context {
	line := c.Before + words + c.After
	from, to := len(c.Before), len(c.Before)+len(words)
	start, end, at := 0, len(line), 0
	for _, token := range split(line) {
		next := at + len(token)
		if words != "" && at <= from || hasWords(token) && at < from {
			start = at
		}
		if words != "" && next >= to || hasWords(token) && next > to {
			end = next
			break
		}
		at = next
	}
	return Context{Before: line[start:from], After: line[to:end]}
}

// find returns the place of words whose line has left the passage's place. The line may be changed, too.
func (c Context) find(text string, p edit.Passage) (_ edit.Passage, found bool) {
	at, times := edit.Find(text, c.Before+p.Words+c.After)
	at += edit.Length(c.Before)
	found = c.Unique && times == 1
	if found && !hasWords(c.Before+c.After) { // the words were a whole line, and must still be one
		there, _ := around(text, edit.Passage{From: at, Words: p.Words})
		found = !hasWords(there.Before + there.After)
	}
	if !found && c.Only && p.Gone {
		at, times = edit.Find(text, p.Words)
		here, _ := around(text, edit.Passage{From: p.From})
		if times == 1 {
			there, _ := around(text, edit.Passage{From: at, Words: p.Words})
			found = c.similarity(there) >= keptWhenMoved && c.similarity(there) > c.similarity(here)
		}
	}
	return edit.Passage{From: at, To: at + edit.Length(p.Words), Words: p.Words}, found
}

// similarity returns the share of the context's words that another one has.
func (c Context) similarity(other Context) float64 {
	own, others := wordsOf(c.Before+" "+c.After), wordsOf(other.Before+" "+other.After)
	return float64(commonWords(own, others)) / float64(max(len(own), 1))
}
