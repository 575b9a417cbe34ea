package merge

import (
	"strings"

	"noteworks.dev/services/api/edit"
)

// A conflict is divided, so that each part can be a suggestion: at a line break after longConflict bytes, or at
// any word after maxConflict.
const longConflict, maxConflict = 8000, 9000

// Result is a merged text. Its line breaks are "\n".
type Result struct {
	Text      string
	Conflicts []Conflict
}

// Conflict is a part of the late change that is not in the text: Late in place of Saved, which is [From:To] of
// the result, counted as in package edit. It reaches from the first to the last word that differs.
type Conflict struct {
	From, To    int
	Saved, Late string
}

// piece is a part of the result, and what the late side has in its place. If they differ, it is a conflict.
type piece struct {
	text, late string
	base       string // of a conflict
}

func agreed(text string) piece { return piece{text: text, late: text} }

func disputed(t texts) piece { return piece{text: t[saved], late: t[late], base: t[base]} }

func conflict(t texts) []piece { return []piece{disputed(t)} }

func savedOf(p piece) string { return p.text }
func lateOf(p piece) string  { return p.late }

// joined returns one of the texts of all pieces.
func joined(all []piece, of func(piece) string) string {
	var text strings.Builder
	for _, p := range all {
		text.WriteString(of(p))
	}
	return text.String()
}

func resultOf(all []piece) (r Result) {
	var text, theirs, ours strings.Builder
	at := 0
	for _, p := range all {
		text.WriteString(p.text)
		if p.text != p.late || p.text == "" {
			theirs.WriteString(p.text)
			ours.WriteString(p.late)
			continue
		}
		r.addConflict(at, theirs.String(), ours.String())
		at += edit.Length(theirs.String()) + edit.Length(p.text)
		theirs.Reset()
		ours.Reset()
	}
	r.addConflict(at, theirs.String(), ours.String())
	r.Text = text.String()
	return r
}

func (r *Result) addConflict(at int, savedText, lateText string) {
	if savedText == lateText {
		return
	}
	theirs, ours := split(savedText), split(lateText)
	for len(theirs) > 0 && len(ours) > 0 && theirs[0] == ours[0] {
		at += edit.Length(theirs[0])
		theirs, ours = theirs[1:], ours[1:]
	}
	for len(theirs) > 0 && len(ours) > 0 && theirs[len(theirs)-1] == ours[len(ours)-1] {
		theirs, ours = theirs[:len(theirs)-1], ours[:len(ours)-1]
	}
	for len(theirs) > 0 || len(ours) > 0 {
		c := Conflict{From: at}
		c.Saved, theirs = cutTokens(theirs)
		c.Late, ours = cutTokens(ours)
		at += edit.Length(c.Saved)
		c.To = at
		if c.Saved != c.Late {
			r.Conflicts = append(r.Conflicts, c)
		}
	}
}

// cutTokens returns as many tokens as one conflict takes, and the others. It prefers to cut before a line break.
func cutTokens(tokens []string) (first string, rest []string) {
	n := 0
	for size := 0; n < len(tokens) && size < maxConflict && (size < longConflict || tokens[n] != "\n"); n++ {
		size += len(tokens[n])
	}
	return strings.Join(tokens[:n], ""), tokens[n:]
}
