package merge

import (
	"slices"
	"strings"

	"noteworks.dev/services/api/edit"
)

// Between returns the change that turns one text into another. It compares each line only with the line that it has
// become, so comments stay on their words, also where lines are moved among similar ones.
func Between(before, after string) edit.Change {
	before, after = edit.PlainBreaks(before), edit.PlainBreaks(after)
	if max(strings.Count(before, "\n"), strings.Count(after, "\n")) > maxUnits {
		return edit.Between(before, after)
	}
	root := newUnits(parseLines(before))
	match(root, late, parseLines(after))
	old, fresh := root.in[base].children, root.in[late].children

	var (
		all           replacements
		next          edit.Match
		from, newFrom int
	)
	replaceGap := func(until edit.Match, to, newTo int) {
		lines := slices.Concat(old[next.Before:until.Before], fresh[next.After:until.After])
		if slices.ContainsFunc(lines, matcher{side: late}.isPaired) {
			all.addMoved(before[from:to], after[newFrom:newTo])
		} else {
			all.add(before[from:to], after[newFrom:newTo])
		}
	}
	for _, at := range inOrder(old, fresh) {
		line, now := old[at.Before], fresh[at.After]
		replaceGap(at, line.start, now.start)
		all.add(line.text, now.text)
		next = edit.Match{Before: at.Before + 1, After: at.After + 1}
		from, newFrom = line.start+len(line.text), now.start+len(now.text)
	}
	replaceGap(edit.Match{Before: len(old), After: len(fresh)}, len(before), len(after))
	return edit.Replacing(all.length, all.list...)
}

// replacements collects those of a text from its start to its end.
type replacements struct {
	list   []edit.Replacement
	length int
}

func (r *replacements) add(words, text string) {
	p := edit.Passage{From: r.length, To: r.length + edit.Length(words), Words: words}
	if words != text {
		r.list = append(r.list, edit.Replacement{Passage: p, Text: text})
	}
	r.length = p.To
}

// addMoved is add for lines that have nothing to do with each other, so it keeps no common words.
func (r *replacements) addMoved(words, text string) {
	for words != "" && text != "" && words[0] == '\n' && text[0] == '\n' {
		r.length++
		words, text = words[1:], text[1:]
	}
	r.add("", text)
	r.add(words, "")
}
