// Package edit merges edits of one text by operational transformation, with the same results as
// CodeMirror's ChangeSet, so that the note service and the web editor agree on every text.
//
// Positions and lengths count UTF-16 code units, as JavaScript does. A line break is one unit:
// "\n", "\r\n" and a "\r" alone. Texts are valid UTF-8.
//
// Imports the standard library only. Knows nothing of notes, storage or the network.
package edit

import (
	"errors"
	"fmt"
	"strings"
)

var (
	// ErrLength means that a change belongs to a text of another length.
	ErrLength = errors.New("the change is for a text of another length")
	// ErrSurrogate means that a change begins or ends between the two UTF-16 code units of one
	// character, such as an emoji.
	ErrSurrogate = errors.New("the change cuts a character in half")
)

// Change turns one text into another. It fits every text of Len units. Changes are values: no
// method modifies one, and several goroutines may use one. The zero Change is the empty change of
// the empty text.
type Change struct {
	sections sections
	inserted string // the inserted texts of all sections, one after the other
}

// Replace returns the change of a text of length units that replaces the units [from:to] by
// insert. Line breaks of insert become "\n". As a slice expression does, it panics unless
// 0 <= from <= to <= length.
func Replace(length, from, to int, insert string) Change {
	if from < 0 || to < from || length < to {
		panic(fmt.Sprintf("edit: replace [%d:%d] in a text of %d units", from, to, length))
	}
	insert = PlainBreaks(insert)
	s := make(sections, 0, 3)
	s.add(section{length: from, insert: kept})
	s.add(section{length: to - from, insert: Length(insert), bytes: len(insert)})
	s.add(section{length: length - to, insert: kept})
	return Change{sections: s, inserted: insert}
}

// Len returns the length of the text before the change, in units.
func (c Change) Len() int {
	n := 0
	for _, s := range c.sections {
		n += s.length
	}
	return n
}

// NewLen returns the length of the text after the change, in units.
func (c Change) NewLen() int {
	n := 0
	for _, s := range c.sections {
		n += s.newLength()
	}
	return n
}

// Empty reports whether the change leaves its text as it is.
func (c Change) Empty() bool {
	return len(c.sections) == 0 || len(c.sections) == 1 && c.sections[0].insert == kept
}

// PlainBreaks returns text with "\n" for every line break.
func PlainBreaks(text string) string {
	if strings.IndexByte(text, '\r') < 0 {
		return text
	}
	return strings.ReplaceAll(strings.ReplaceAll(text, "\r\n", "\n"), "\r", "\n")
}

// Deleted returns how many units of the old text the change deletes.
func (c Change) Deleted() int {
	n := 0
	for _, s := range c.sections {
		if s.insert != kept {
			n += s.length
		}
	}
	return n
}

// Inserted returns all inserted texts, one after the other.
func (c Change) Inserted() string { return c.inserted }

// Part replaces the units [From:To] of the old text by Text, which begins at At in the new one.
type Part struct {
	From, To, At int
	Text         string
}

// Parts returns what the change replaces, in order. Kept text is between any two of them.
func (c Change) Parts() (all []Part) {
	from, at, inserted := 0, 0, c.inserted
	for _, s := range c.sections {
		if s.insert != kept {
			if len(all) == 0 || all[len(all)-1].To < from {
				all = append(all, Part{From: from, At: at})
			}
			last := &all[len(all)-1]
			last.To, last.Text, inserted = from+s.length, last.Text+inserted[:s.bytes], inserted[s.bytes:]
		}
		from, at = from+s.length, at+s.newLength()
	}
	return all
}

// Size returns about how many bytes the change takes as JSON.
func (c Change) Size() int { return len(c.inserted) + 8*len(c.sections) }
