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

	accepted string // the text with the late side of all conflicts
	from     texts
}

// Conflict is a part of the late change that is not in the text: Late in place of Saved, which is [From:To] of
// the result, counted as in package edit. It reaches from the first to the last word that differs.
type Conflict struct {
	From, To    int
	Saved, Late string
	// First and Next are the indexes of parts of the same conflict. After the last or only part comes the first one.
	First, Next int
}

// piece is a part of the result, and what the late side has in its place. If they differ, it is a conflict.
type piece struct{ text, late string }

func agreed(text string) piece { return piece{text: text, late: text} }

func disputed(t texts) piece { return piece{text: t[saved], late: t[late]} }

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

// resultOf joins the pieces of the merge of some texts.
func resultOf(all []piece, from texts) Result {
	r := Result{Text: joined(all, savedOf), accepted: joined(all, lateOf), from: from}
	at, start := 0, 0
	for end := range len(all) + 1 {
		if end < len(all) && (all[end].text != all[end].late || all[end].text == "") {
			continue
		}
		differing := all[start:end]
		t := texts{late: joined(differing, lateOf), saved: joined(differing, savedOf)}
		if t[saved] != t[late] {
			r.addParts(at, t)
		}
		start = min(end+1, len(all))
		at += edit.Length(t[saved]) + edit.Length(joined(all[end:start], savedOf))
	}
	return r
}

// addParts adds the conflict of texts that differ, in several parts if they are long.
func (r *Result) addParts(at int, t texts) {
	theirs, ours := split(t[saved]), split(t[late])
	for len(theirs) > 0 && len(ours) > 0 && theirs[0] == ours[0] {
		at += edit.Length(theirs[0])
		theirs, ours = theirs[1:], ours[1:]
	}
	for len(theirs) > 0 && len(ours) > 0 && theirs[len(theirs)-1] == ours[len(ours)-1] {
		theirs, ours = theirs[:len(theirs)-1], ours[:len(ours)-1]
	}
	first := len(r.Conflicts)
	for len(theirs) > 0 || len(ours) > 0 {
		c := Conflict{From: at, First: first, Next: len(r.Conflicts) + 1}
		c.Saved, theirs = cutTokens(theirs)
		c.Late, ours = cutTokens(ours)
		at += edit.Length(c.Saved)
		c.To = at
		if c.Saved != c.Late {
			r.Conflicts = append(r.Conflicts, c)
		}
	}
	r.Conflicts[len(r.Conflicts)-1].Next = first
}

// cutTokens returns as many tokens as one conflict takes, and the others. It prefers to cut before a line break.
func cutTokens(tokens []string) (first string, rest []string) {
	n := 0
	for size := 0; n < len(tokens) && size < maxConflict && (size < longConflict || tokens[n] != "\n"); n++ {
		size += len(tokens[n])
	}
	return strings.Join(tokens[:n], ""), tokens[n:]
}
