package merge

import (
	"slices"
	"strings"

	"noteworks.dev/services/api/edit"
)

// base is the text that both sides began with.
type base struct {
	lines, tokens []string
	// starts has the first token of each line, and the end.
	starts []int
}

// baseOf divides only the lines that one of the sides has changed. Any other is one token and its line break.
func baseOf(lines []string, late, saved *side) *base {
	b := &base{lines: lines, starts: []int{0}}
	for i, line := range lines {
		if late.stays(i) && saved.stays(i) && late.lines[late.to[i]] == line && saved.lines[saved.to[i]] == line {
			b.tokens = append(b.tokens, line[:len(line)-1], "\n")
		} else {
			b.tokens = appendLine(b.tokens, line)
		}
		b.starts = append(b.starts, len(b.tokens))
	}
	return b
}

func (b *base) startsLine(at int) bool { return at == 0 || b.tokens[at-1] == "\n" }

// hunk replaces the tokens [from:to] of the base.
type hunk struct {
	from, to int
	with     []string
}

func (h hunk) inserts() bool { return h.from == h.to }

func (h hunk) equal(other hunk) bool {
	return h.from == other.from && h.to == other.to && slices.Equal(h.with, other.with)
}

// changes are what one side has done to the base.
type changes struct {
	*base
	*side
	hunks []hunk
	// added has the whole lines that are new before a token. They never conflict.
	added map[int][]piece
}

func (b *base) changesOf(s *side) *changes {
	c := &changes{base: b, side: s, added: map[int][]piece{}}
	for g := range s.gaps() {
		c.compareGap(g)
		if g.to < len(b.lines) && b.lines[g.to] != s.lines[g.newTo] {
			c.compareWords(gap{g.to, g.to + 1, g.newTo, g.newTo + 1})
		}
	}
	return c
}

// compareGap adds the changes in lines that have no counterpart in their place.
func (c *changes) compareGap(g gap) {
	old, fresh := c.base.lines, c.side.lines
	same := func(i, j int) bool {
		return g.from < g.to && g.newFrom < g.newTo && old[i] == fresh[j] && !c.moved[i] && c.from[j] == none
	}
	for same(g.from, g.newFrom) {
		g.from, g.newFrom = g.from+1, g.newFrom+1
	}
	for same(g.to-1, g.newTo-1) {
		g.to, g.newTo = g.to-1, g.newTo-1
	}
	hasMoves := slices.Contains(c.moved[g.from:g.to], true) || slices.ContainsFunc(c.from[g.newFrom:g.newTo], func(i int) bool { return i != none })
	if !hasMoves && !isBlank(strings.Join(old[g.from:g.to], "")) && strings.Join(fresh[g.newFrom:g.newTo], "") != "" {
		c.compareWords(g)
		return
	}
	at := c.starts[g.from]
	for j := g.newFrom; j < g.newTo; j++ {
		if merged, is := c.merged[j]; is {
			c.added[at] = append(c.added[at], merged...)
		} else if fresh[j] != "" {
			c.added[at] = append(c.added[at], agreed(fresh[j]))
		}
	}
	for i := g.from; i < g.to; i++ { // each has its own hunk, so that a conflict keeps only one line
		c.hunks = append(c.hunks, hunk{from: c.starts[i], to: c.starts[i+1]})
	}
}

// compareWords adds the changes between lines. In a table's row that keeps its cells, it compares each cell.
func (c *changes) compareWords(g gap) {
	at, old, fresh := c.starts[g.from], c.tokens[c.starts[g.from]:c.starts[g.to]], split(strings.Join(c.side.lines[g.newFrom:g.newTo], ""))
	if g.to-g.from == 1 && g.newTo-g.newFrom == 1 && strings.Count(c.base.lines[g.from], "|") == strings.Count(c.side.lines[g.newFrom], "|") {
		for i, j := slices.Index(old, "|"), slices.Index(fresh, "|"); i >= 0 && j >= 0; i, j = slices.Index(old, "|"), slices.Index(fresh, "|") {
			c.compareTokens(at, old[:i], fresh[:j])
			at, old, fresh = at+i+1, old[i+1:], fresh[j+1:]
		}
	}
	c.compareTokens(at, old, fresh)
}

func (c *changes) compareTokens(at int, old, fresh []string) {
	var next edit.Match
	for _, m := range append(edit.Matches(old, fresh), edit.Match{Before: len(old), After: len(fresh)}) {
		h := hunk{at + next.Before, at + m.Before, fresh[next.After:m.After]}
		next = edit.Match{Before: m.Before + 1, After: m.After + 1}
		switch {
		case h.inserts() && len(h.with) == 0:
		case h.inserts() && c.startsLine(h.from) && h.with[len(h.with)-1] == "\n":
			c.added[h.from] = append(c.added[h.from], agreed(strings.Join(h.with, "")))
		default:
			c.hunks = append(c.hunks, h)
		}
	}
}

// phrase is hunks of one side with only spaces between them. That these are kept is chance.
type phrase struct {
	hunks  []hunk
	isLate bool
}

func (p phrase) first() hunk { return p.hunks[0] }
func (p phrase) last() hunk  { return p.hunks[len(p.hunks)-1] }

func (c *changes) phrases(isLate bool) (all []phrase) {
	start := 0
	for i, h := range c.hunks {
		if i+1 < len(c.hunks) && (h.inserts() || !c.startsLine(h.to)) &&
			!slices.ContainsFunc(c.tokens[h.to:c.hunks[i+1].from], func(token string) bool { return token != " " }) {
			continue
		}
		all, start = append(all, phrase{c.hunks[start : i+1], isLate}), i+1
	}
	return all
}

// meet reports whether two phrases concern the same words. The first one does not begin after the second.
func (b *base) meet(first, second phrase) bool {
	switch from, to := second.first().from, first.last().to; {
	case from != to:
		return from < to
	case first.last().inserts() && second.first().inserts():
		return true
	case first.last().inserts():
		return b.isWholeLine(second)
	default:
		return second.first().inserts() && !b.startsLine(to) && b.isWholeLine(first)
	}
}

// isWholeLine reports whether a phrase leaves nothing of a line for an insertion at one of its ends to belong to.
// A single word that is replaced does not count.
func (b *base) isWholeLine(p phrase) bool {
	from, to := p.first().from, p.last().to
	return b.startsLine(from) && (b.startsLine(to) || b.tokens[to] == "\n" && slices.Contains(b.tokens[from:to], " "))
}

// apply returns the tokens [from:to] after some hunks in that range.
func (b *base) apply(from, to int, hunks []hunk) (tokens []string) {
	for _, h := range hunks {
		tokens, from = append(append(tokens, b.tokens[from:h.from]...), h.with...), h.to
	}
	return append(tokens, b.tokens[from:to]...)
}
