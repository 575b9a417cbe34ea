package merge

import (
	"slices"
	"strings"
)

// keepJoined marks the units that the late side has joined to a neighbour, if their words are now only in its
// suggestion. They would otherwise leave the text, although nobody has deleted them. It reports whether there was any.
func keepJoined(suggestions map[*unit]string) (found bool) {
	for u, text := range suggestions {
		dropped := droppedAround(u.in[base])
		if len(dropped) == 0 {
			continue
		}
		words := wordList(text)
		isSuggested := func(sentence string) bool { return strings.Contains(words, wordList(sentence)) }
		for _, n := range dropped {
			// If the search would take long, all of them stay.
			if len(words) > maxFollowed || slices.ContainsFunc(sentencesOf(n.text), isSuggested) {
				n.unit.joined, found = true, true
			}
		}
	}
	return found
}

// droppedAround returns the neighbours of a node in the base that the result lacks only because the late side does.
func droppedAround(old *node) (all []*node) {
	if old == nil || old.unit.in[late] == nil {
		return nil
	}
	for n := old.prev; n != nil && n.unit.in[late] == nil; n = n.prev {
		all = append(all, n)
	}
	for n := old.next; n != nil && n.unit.in[late] == nil; n = n.next {
		all = append(all, n)
	}
	return slices.DeleteFunc(all, func(n *node) bool {
		return n.unit.in[saved] == nil || n.unit.presence != absent || n.unit.joined
	})
}

// wordList returns the words of a text in lower case, each between spaces.
func wordList(text string) string {
	return " " + strings.ToLower(strings.Join(wordsOf(text), " ")) + " "
}
