package edit

import (
	"slices"
	"strings"
)

// Passage is where Words were seen in a text: the units [From:To]. Without words, it is a place between two
// characters. The web app follows it by the same rules.
type Passage struct {
	From, To int
	Words    string
	// Gone means that nothing is left of the words, or that the text around a place was deleted.
	Gone bool
}

// Follow returns the passage after a change. Text that is inserted at its ends does not belong to it. It never
// jumps elsewhere: if a change replaces more than the passage, the new text must have the words exactly once.
func (p Passage) Follow(c Change) Passage {
	parts := c.Parts()
	from, to := c.MapPos(p.From, 1), c.MapPos(p.To, -1)
	if p.Words == "" {
		around := slices.ContainsFunc(parts, func(one Part) bool { return one.From < p.From && one.To > p.To })
		return Passage{From: to, To: to, Gone: p.Gone || around}
	}
	for _, one := range parts {
		if at, times := Find(one.Text, p.Words); one.From <= p.From && one.To >= p.To && times == 1 {
			return Passage{From: one.At + at, To: one.At + at + Length(p.Words), Words: p.Words}
		}
	}
	if p.Gone || to <= from {
		return Passage{From: to, To: to, Words: p.Words, Gone: true}
	}
	return Passage{From: from, To: to, Words: p.Words}
}

// Stands reports whether text has the words at the passage's place.
func (p Passage) Stands(text string) bool {
	there, err := Slice(text, p.From, p.To)
	return err == nil && !p.Gone && PlainBreaks(there) == p.Words
}

// Find returns the first place of words in text, in units, and how often they occur: 0, 1, or 2 for more.
// Occurrences may overlap.
func Find(text, words string) (at, times int) {
	first := strings.Index(text, words)
	switch {
	case first < 0:
		return 0, 0
	case first == strings.LastIndex(text, words):
		return Length(text[:first]), 1
	}
	return Length(text[:first]), 2
}

// Replacement gives a passage another text.
type Replacement struct {
	Passage
	Text string
}

// Replacing returns the change of a text of length units that makes all replacements. Their passages stand in the
// text, in order and without overlapping. Like BetweenWords, it keeps what the old and the new words share.
func Replacing(length int, all ...Replacement) Change {
	var d difference
	at := 0
	for _, r := range all {
		d.sections.add(section{length: r.From - at, insert: kept})
		inner := BetweenWords(r.Words, r.Text)
		for _, s := range inner.sections {
			d.sections.add(s)
		}
		d.text.WriteString(inner.inserted)
		at = r.To
	}
	d.sections.add(section{length: length - at, insert: kept})
	return Change{sections: d.sections, inserted: d.text.String()}
}
