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
	maxRepairs = 7
	// maxDivided limits the bytes of a difference that is taken apart. In a longer one, pairs of lines are doubtful.
	maxDivided = 2000
)

// AsConflict returns a result that keeps the saved text. All that r changes or suggests is one conflict in it, with a
// part for each place.
func (r Result) AsConflict() Result { return suggesting(r.from[saved], r.accepted, r.from) }

// soundSuggestion returns the text that a result which is not sound can suggest. It is the one with all conflicts
// accepted, but has the late text in each place that has a part in a fault. The late text alone has no fault.
func (c *checker) soundSuggestion(ctx context.Context, r Result) string {
	text := r.accepted
	for round := 0; round < maxRepairs && ctx.Err() == nil; round++ {
		if faults := c.faults(text, late); len(faults) > 0 {
			text = withLateAt(text, r.from[late], faults)
		} else if found := strays(text, r.from); len(found) == 0 {
			return text
		} else if moved := movedBack(text, found); moved != text {
			text = moved
		} else {
			text = withLateAt(text, r.from[late], plainWords(strings.Join(mapNodes(found, textOf), " ")))
		}
	}
	return r.from[late]
}

// withLateAt returns a text with the late side of each difference that changes how often one of some words is there.
func withLateAt(text, lateText string, words []string) string {
	uses := countWords(words)
	return joined(divided(divided(differences(text, lateText), parseLines), parseSentences), func(p piece) string {
		if p.text == p.late {
			return p.text
		}
		ours, theirs := countWords(plainWords(p.late)), countWords(plainWords(p.text))
		differs := func(word string) bool { return uses[word] > 0 && ours[word] != theirs[word] }
		if slices.ContainsFunc(plainWords(p.late+"\n"+p.text), differs) {
			return p.late
		}
		return p.text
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
		all = append(all, p, agreed(strings.Join(old[to.Before:min(to.Before+1, len(old))], "")))
		from = edit.Match{Before: to.Before + 1, After: to.After + 1}
	}
	return all
}

// divided gives each line or sentence that both sides of a piece have, in some form, a piece of its own.
func divided(pieces []piece, parse parser) (all []piece) {
	for _, p := range pieces {
		from, lateFrom := 0, 0
		if p.text != p.late && len(p.text)+len(p.late) < maxDivided {
			root := newUnits(parse(p.text))
			match(root, late, parse(p.late))
			old, fresh := root.in[base].children, root.in[late].children
			for _, at := range inOrder(old, fresh) {
				n, now := old[at.Before], fresh[at.After]
				all = append(all, piece{p.text[from:n.start], p.late[lateFrom:now.start]}, piece{n.text, now.text})
				from, lateFrom = n.start+len(n.text), now.start+len(now.text)
			}
		}
		all = append(all, piece{p.text[from:], p.late[lateFrom:]})
	}
	return all
}
