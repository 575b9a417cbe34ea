package merge

import (
	"cmp"
	"slices"
)

// slots has the texts that any siblings repeat in the base, such as "free" in a list for signing up.
type slots map[string]bool

// pairSlots pairs siblings by their places if a side has only filled, freed and appended slots among them. Taking that
// for moved or inserted lines would shift the entries of the other side.
func (m matcher) pairSlots(oldRoot, freshRoot *node) {
	old, free := append(oldRoot.all(), oldRoot), slots{}
	for _, parent := range old {
		free.learn(parent.children)
	}
	if len(free) == 0 {
		return
	}
	before, after := free.parentsByTitle(old), free.parentsByTitle(append(freshRoot.all(), freshRoot))
	for title, parent := range before {
		if parent == nil || after[title] == nil || !free.areInPlace(parent.children, after[title].children) {
			continue
		}
		for i, n := range parent.children {
			if now := after[title].children[i]; m.pair(n, now) {
				now.replaced = m.replaces(now, n)
			}
		}
	}
}

func (s slots) learn(siblings []*node) {
	seen := map[string]bool{}
	for _, n := range siblings {
		if seen[n.text] && hasWords(n.text) {
			s[n.text] = true
		}
		seen[n.text] = true
	}
}

func (s slots) has(n *node) bool { return s[n.text] }

// parentsByTitle indexes the nodes with slots as children. The title of a list or table is what stands above it.
func (s slots) parentsByTitle(all []*node) index {
	return indexOf(all, func(n *node) []string {
		if !slices.ContainsFunc(n.children, s.has) {
			return nil
		}
		above := cmp.Or(n.parent, n).text
		return []string{above[:min(len(above), maxUnit)] + "\n" + cmp.Or(n.introduction(), n).text}
	})
}

// areInPlace reports whether siblings differ only in their slots. An entry may take another slot only in a numbered
// list, and only one.
func (s slots) areInPlace(old, fresh []*node) bool {
	if len(fresh) < len(old) || slices.ContainsFunc(fresh[len(old):], func(n *node) bool { return !s.has(n) }) {
		return false
	}
	inFresh, moved := countWords(mapNodes(fresh, textOf)), 0
	for i, n := range old {
		now := fresh[i]
		switch {
		case n.kind != now.kind || len(n.children)+len(now.children) > 0:
			return false
		case n.text == now.text:
		case len(fresh) > len(old) && s.mayBeInserted(now, n), !s.has(n) && !s.has(now):
			return false
		case !s.has(n) && inFresh[n.text] > 0:
			moved++
		}
	}
	return moved == 0 || moved == 1 && isNumbered(old[0].marker)
}

// mayBeInserted reports whether a node in the place of an old one may have pushed it down, in a list that has grown.
// A numbered slot is taken for filled, and one with the same words for ticked.
func (s slots) mayBeInserted(n, old *node) bool {
	return !s.has(old) || !isNumbered(old.marker) && !slices.Equal(plainWords(old.text), plainWords(n.text))
}
