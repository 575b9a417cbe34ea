package merge

import (
	"context"
	"slices"
	"strings"

	"noteworks.dev/services/api/edit"
)

const (
	// maxParts limits the places of one conflict, because a note has a limited number of threads.
	maxParts = 100
	// maxRepairs limits the rounds of soundSuggestion. Each one reads the whole text.
	maxRepairs = 6
)

// AsConflict returns a result that keeps the saved text. All that r changes or suggests is one conflict in it, with a
// part for each place.
func (r Result) AsConflict() Result { return suggesting(r.from[saved], r.accepted, r.from) }

// soundSuggestion returns the text that a result which is not sound can suggest. It is the one with all conflicts
// accepted, but has the late text in each place that has a part in a fault. The late text alone has no fault.
func (c *checker) soundSuggestion(ctx context.Context, r Result) string {
	all := differences(withoutStrays(r.accepted, r.from), r.from[late])
	for round := 0; round < maxRepairs && ctx.Err() == nil; round++ {
		text := joined(all, savedOf)
		faults := countWords(c.faults(text, late))
		if len(faults) == 0 {
			faults = countWords(slices.Concat(mapNodes(strays(text, r.from), c.tellingWord)...))
		}
		if len(faults) == 0 {
			return text
		}
		for i, p := range all {
			if p.text != p.late && changesAny(p, faults) {
				all[i] = agreed(p.late)
			}
		}
	}
	return r.from[late]
}

// tellingWord returns the rarest word of a node, if it has any.
func (c *checker) tellingWord(n *node) []string {
	return strings.Fields(c.rarestOf(strings.Join(plainWords(n.text), " ")))
}

// changesAny reports whether one side of a piece has one of some words more often than the other.
func changesAny(p piece, words map[string]int) bool {
	ours, theirs := plainWords(p.late), plainWords(p.text)
	inOurs, inTheirs := countWords(ours), countWords(theirs)
	return slices.ContainsFunc(slices.Concat(ours, theirs), func(word string) bool {
		return words[word] > 0 && inOurs[word] != inTheirs[word]
	})
}

// suggesting returns a text with one conflict that turns it into another.
func suggesting(text, other string, from texts) Result {
	one := resultOf(differences(text, other), from)
	if len(one.Conflicts) > maxParts {
		return resultOf([]piece{{text, other}}, from)
	}
	for i := range one.Conflicts {
		one.Conflicts[i].First, one.Conflicts[i].Next = 0, (i+1)%len(one.Conflicts)
	}
	return one
}

// differences compares two texts by lines.
func differences(text, other string) (all []piece) {
	old, fresh := linesOf(text), linesOf(other)
	var from edit.Match
	for _, to := range append(matchesInPlace(old, fresh), edit.Match{Before: len(old), After: len(fresh)}) {
		p := piece{strings.Join(old[from.Before:to.Before], ""), strings.Join(fresh[from.After:to.After], "")}
		if p != (piece{}) {
			all = append(all, p)
		}
		if to.Before < len(old) {
			all = append(all, agreed(old[to.Before]))
		}
		from = edit.Match{Before: to.Before + 1, After: to.After + 1}
	}
	return all
}
