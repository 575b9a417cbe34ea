package merge

import (
	"cmp"
	"slices"
	"strconv"
	"sync"

	"noteworks.dev/services/api/edit"
)

const (
	// These are the shares of its words that an edited node keeps at least, in its place and elsewhere.
	keptInPlace, keptWhenMoved = 0.3, 0.5
	// maxComparisons limits the search for similar nodes in one place.
	maxComparisons = 400
)

// newUnits gives each node of the base its unit, and returns that of the root.
func newUnits(root *node) *unit {
	for _, n := range append(root.all(), root) {
		new(unit).join(base, n)
	}
	return root.unit
}

// matcher finds what the nodes of the base have become in one side. Nodes that stay without a unit are new.
type matcher struct {
	side side
	// owners returns the only node of the base with each word.
	owners func() index
}

// match pairs slots and equal nodes, then similar ones, then the parents of pairs, and last those in the same place.
func match(root *unit, s side, changed *node) {
	root.join(s, changed)
	old, fresh := root.in[base].all(), changed.all()
	m := matcher{s, sync.OnceValue(func() index { return indexOf(old, wordsIn) })}
	m.pairSlots(root.in[base], changed)
	m.pairUnique(old, fresh, textOf)
	m.pairTasks(m.unpaired(old), m.unpaired(fresh))
	m.inGaps(root, m.pairEqual)
	m.pairByLabels(m.unpaired(old), m.unpaired(fresh))
	m.pairByRareWords(m.unpaired(old), m.unpaired(fresh))
	for _, n := range slices.Backward(m.unpaired(old)) {
		m.pairByChildren(n)
	}
	m.inGaps(root, m.pairEqual, m.pairSimilar, m.pairInPlace)
	isList := func(n *node) bool { return n.kind == kindList }
	m.pairEqual(slices.DeleteFunc(m.unpaired(old), isList), slices.DeleteFunc(m.unpaired(fresh), isList))
}

func (m matcher) isPaired(n *node) bool { return n.unit != nil && n.unit.in[m.side] != nil }

func (m matcher) unpaired(all []*node) []*node {
	return slices.DeleteFunc(slices.Clone(all), m.isPaired)
}

func (m matcher) pair(old, fresh *node) bool {
	fits := old.kind == fresh.kind || old.kind.isProse() && fresh.kind.isProse()
	if !fits || m.isPaired(old) || m.isPaired(fresh) {
		return false
	}
	old.unit.join(m.side, fresh)
	return true
}

// index has the only node with each key, and nil for a key of several nodes.
type index map[string]*node

func indexOf(all []*node, keysOf func(*node) []string) index {
	x := index{}
	for _, n := range all {
		for _, key := range keysOf(n) {
			if other, seen := x[key]; seen && other != n {
				x[key] = nil
			} else {
				x[key] = n
			}
		}
	}
	return x
}

func (m matcher) pairUnique(old, fresh []*node, keyOf func(*node) string) {
	keys := func(n *node) []string { return []string{keyOf(n)} }
	before, after := indexOf(old, keys), indexOf(fresh, keys)
	for key, n := range before {
		if n != nil && after[key] != nil && hasWords(key) {
			m.pair(n, after[key])
		}
	}
}

// pairEqual compares whole subtrees, so that lists and repeated headings pair by their contents.
func (m matcher) pairEqual(old, fresh []*node) {
	for _, at := range matchesInPlace(mapNodes(old, (*node).wholeText), mapNodes(fresh, (*node).wholeText)) {
		m.pair(old[at.Before], fresh[at.After])
	}
}

// pairByRareWords finds candidates by the words that only one node has on each side, so its time is linear.
func (m matcher) pairByRareWords(old, fresh []*node) {
	after, isMixed := indexOf(fresh, wordsIn), m.mixed(fresh)
	for _, n := range old {
		var votes []*node
		own := wordsIn(n)
		for _, word := range own {
			if after[word] != nil && m.owners()[word] == n {
				votes = append(votes, after[word])
			}
		}
		best := mostFrequent(votes)
		if best == nil || len(best.text) > 4*len(n.text) {
			continue
		}
		// If most of a node has gone into another one, it is still what is left of it.
		rest := mostFrequent(slices.DeleteFunc(votes, func(other *node) bool { return isMixed[other] }))
		isDivided := rest != nil && rest != best
		switch {
		case isDivided && n.kind == kindHeading && rest.kind == kindHeading: // its section tells which it is
		case isDivided && isRestOf(rest, n):
			m.pair(n, rest)
		case similarity(own, wordsIn(best)) >= keptWhenMoved:
			m.pair(n, best)
		}
	}
}

// isRestOf reports whether a node has three words of an old one, and hardly any other. A heading is told by its
// section instead.
func isRestOf(n, old *node) bool {
	if old.kind == kindHeading || len(n.text) > len(old.text) {
		return false
	}
	words := wordsIn(n)
	common := commonWords(words, wordsIn(old))
	return common >= 3 && 4*common >= 3*len(words)
}

// mixed returns the nodes that have rare words of several old ones.
func (m matcher) mixed(fresh []*node) map[*node]bool {
	isMixed := map[*node]bool{}
	for _, n := range fresh {
		var first *node
		for _, word := range wordsIn(n) {
			owner := m.owners()[word]
			first = cmp.Or(first, owner)
			isMixed[n] = isMixed[n] || owner != nil && owner != first
		}
	}
	return isMixed
}

func (m matcher) pairByChildren(n *node) {
	var votes []*node
	for _, child := range n.children {
		if now := child.unit.in[m.side]; now != nil && now.parent.kind == n.kind {
			votes = append(votes, now.parent)
		}
	}
	if best := mostFrequent(votes); best != nil && (n.kind != kindList || m.hasSameOwner(n, best)) {
		m.pair(n, best)
	}
}

// hasSameOwner reports whether a side may still have a node below the same heading or item. A list whose items
// have moved to another one is another list, so that a new item does not follow them.
func (m matcher) hasSameOwner(old, fresh *node) bool {
	owner, known := old.parent.unit.in[m.side], fresh.parent
	for known.unit == nil { // a heading may have been put between them
		known = known.parent
	}
	return owner == known || owner == nil && known != fresh.parent
}

// pairSimilar pairs the most similar nodes, and then those before and after them.
func (m matcher) pairSimilar(old, fresh []*node) {
	if len(old)*len(fresh) > maxComparisons {
		return
	}
	before, after := mapNodes(old, wordsIn), mapNodes(fresh, wordsIn)
	best, at := 0.0, edit.Match{}
	for i := range old {
		for j := range fresh {
			if share := similarity(before[i], after[j]); share > best {
				best, at = share, edit.Match{Before: i, After: j}
			}
		}
	}
	if best >= keptInPlace && m.pair(old[at.Before], fresh[at.After]) {
		fresh[at.After].replaced = m.replaces(fresh[at.After], old[at.Before])
		m.pairSimilar(old[:at.Before], fresh[:at.After])
		m.pairSimilar(old[at.Before+1:], fresh[at.After+1:])
	}
}

func (m matcher) pairInPlace(old, fresh []*node) {
	if len(old) != len(fresh) && len(old) > 1 {
		return
	}
	for i, n := range old {
		if n.kind == fresh[i].kind && m.pair(n, fresh[i]) {
			fresh[i].replaced = m.replaces(fresh[i], n)
		}
	}
}

// replaces reports whether a node has none of the words that tell an old one from all others.
func (m matcher) replaces(fresh, old *node) bool {
	isRare := func(word string) bool { return m.owners()[word] == old }
	return fresh.text != old.text && !slices.ContainsFunc(wordsIn(fresh), isRare)
}

func wordsIn(n *node) []string { return wordsOf(n.text) }

// inGaps applies each step to the unpaired children of u between those that are in order, and then descends.
func (m matcher) inGaps(u *unit, steps ...func(old, fresh []*node)) {
	if now := u.in[m.side]; now != nil && len(now.children) > 0 {
		for _, step := range steps {
			m.inGapsOf(u.in[base].children, now.children, step)
		}
	}
	for _, child := range u.in[base].children {
		m.inGaps(child.unit, steps...)
	}
}

func (m matcher) inGapsOf(old, fresh []*node, step func(old, fresh []*node)) {
	if !slices.ContainsFunc(old, func(n *node) bool { return !m.isPaired(n) }) {
		return
	}
	var from edit.Match
	for _, to := range append(inOrder(old, fresh), edit.Match{Before: len(old), After: len(fresh)}) {
		before, after := m.unpaired(old[from.Before:to.Before]), m.unpaired(fresh[from.After:to.After])
		if len(before) > 0 && len(after) > 0 {
			step(before, after)
		}
		from = edit.Match{Before: to.Before + 1, After: to.After + 1}
	}
}

// inOrder returns the longest selection of pairs that have the same order in the base and in a side.
func inOrder(old, fresh []*node) []edit.Match {
	id := func(n *node) string {
		if n.unit == nil || n.unit.in[base] == nil {
			return ""
		}
		return strconv.Itoa(n.unit.in[base].start) + string('a'+byte(n.unit.in[base].kind))
	}
	return edit.Matches(mapNodes(old, id), mapNodes(fresh, id))
}

func mapNodes[T any](all []*node, of func(*node) T) []T {
	values := make([]T, len(all))
	for i, n := range all {
		values[i] = of(n)
	}
	return values
}

func mostFrequent(votes []*node) (best *node) {
	counts := map[*node]int{}
	for _, n := range votes {
		counts[n]++
		if counts[n] > counts[best] {
			best = n
		}
	}
	return best
}

// similarity returns the share of the longer list's words that both have.
func similarity(a, b []string) float64 {
	return float64(commonWords(a, b)) / float64(max(len(a), len(b), 1))
}

func commonWords(a, b []string) int {
	left, common := countWords(a), 0
	for _, word := range b {
		if left[word] > 0 {
			left[word]--
			common++
		}
	}
	return common
}
