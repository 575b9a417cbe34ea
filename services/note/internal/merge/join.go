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
		words := rewording{countWords(u.in[base].text), countWords(u.in[late].text), countWords(text)}
		for _, n := range dropped {
			if slices.ContainsFunc(sentencesOf(n.text), words.takesIn) {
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

// rewording counts a unit's words in the base, in the late side, and in its suggestion.
type rewording struct{ before, after, suggested map[string]int }

// takesIn reports whether the suggestion has half of a sentence's words, and the unit has gained one of them. Who joins
// a sentence often changes some of its words.
func (r rewording) takesIn(sentence string) bool {
	words := wordsOf(strings.ToLower(sentence))
	taken := slices.DeleteFunc(slices.Clone(words), func(word string) bool { return r.suggested[word] == 0 })
	isGained := func(word string) bool { return r.after[word] > r.before[word] }
	return 2*len(taken) >= len(words) && slices.ContainsFunc(taken, isGained)
}

func countWords(text string) map[string]int {
	counts := map[string]int{}
	for _, word := range wordsOf(strings.ToLower(text)) {
		counts[word]++
	}
	return counts
}
