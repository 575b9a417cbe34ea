package merge

import (
	"cmp"
	"slices"
	"strings"

	"noteworks.dev/services/api/edit"
)

// Between returns the change that turns one text into another. It compares each line only with the line that it has
// become, so comments stay on their words, also where lines are moved among similar ones.
func Between(before, after string) edit.Change {
	lines := linesOf(edit.PlainBreaks(before) + "\n")
	s := align(lines, linesOf(edit.PlainBreaks(after)+"\n"))
	c := baseOf(lines, s, s).changesOf(s)
	var hunks []hunk // added lines come before an insertion into the line after them
	for at, added := range c.added {
		hunks = append(hunks, hunk{at, at, []string{textOf(added)}})
	}
	hunks = append(hunks, c.hunks...)
	slices.SortStableFunc(hunks, func(a, b hunk) int { return cmp.Or(cmp.Compare(a.from, b.from), cmp.Compare(a.to, b.to)) })
	all := make([]edit.Replacement, len(hunks))
	token, units := 0, 0
	for i, h := range hunks {
		units += edit.Length(strings.Join(c.tokens[token:h.from], ""))
		words := strings.Join(c.tokens[h.from:h.to], "")
		all[i] = edit.Replacement{Passage: edit.Passage{From: units, To: units + edit.Length(words), Words: words}, Text: strings.Join(h.with, "")}
		token, units = h.to, all[i].To
	}
	// The lengths fit: the first change adds the last line break, and the third one removes it.
	length, newLength := edit.Length(before), edit.Length(after)
	change, _ := edit.Replace(length, length, length, "\n").Compose(edit.Replacing(length+1, all...))
	change, _ = change.Compose(edit.Replace(newLength+1, newLength, newLength+1, ""))
	return change
}
