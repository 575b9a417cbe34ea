package merge

import (
	"slices"
	"strings"
)

// keepJoined marks the units that the late side has joined to a neighbour, if their words are now only in its
// suggestion. They would otherwise leave the text, although nobody has deleted them. It reports whether there was any.
func keepJoined(suggestions map[*unit]string) (found bool) {
	for u, text := range suggestions {
		dropped := droppedAround(u)
		if len(dropped) == 0 {
			continue
		}
		gained := wordsBeyond(u.in[late].text, u.in[base].text)
		suggested := wordsBeyond(text, "")
		for _, n := range dropped {
			if gained.hasHalfOf(n.text) && slices.ContainsFunc(sentencesOf(n.text), suggested.hasHalfOf) {
				n.unit.joined, found = true, true
			}
		}
	}
	return found
}

// droppedAround returns a unit's neighbours in the base that the result lacks only because the late side does.
// A heading is not among them, because its section has got another one.
func droppedAround(u *unit) (all []*node) {
	old := u.in[base]
	if old == nil || u.in[late] == nil {
		return nil
	}
	for n := old.prev; n != nil && n.unit.in[late] == nil; n = n.prev {
		all = append(all, n)
	}
	for n := old.next; n != nil && n.unit.in[late] == nil; n = n.next {
		all = append(all, n)
	}
	return slices.DeleteFunc(all, func(n *node) bool {
		return n.kind == kindHeading || n.unit.in[saved] == nil || n.unit.presence != absent
	})
}

// wordCounts counts words, in lower case.
type wordCounts map[string]int

// wordsBeyond returns how much more often a text has each word than another.
func wordsBeyond(text, other string) wordCounts {
	counts := wordCounts{}
	for _, word := range wordsOf(strings.ToLower(text)) {
		counts[word]++
	}
	for _, word := range wordsOf(strings.ToLower(other)) {
		counts[word]--
	}
	return counts
}

// hasHalfOf reports whether it has half of a text's words. Who joins sentences often changes a word of them.
func (c wordCounts) hasHalfOf(text string) bool {
	words, common := wordsOf(strings.ToLower(text)), 0
	for _, word := range words {
		if c[word] > 0 {
			common++
		}
	}
	return common > 0 && 2*common >= len(words)
}
