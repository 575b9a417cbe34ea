package merge

import "slices"

// slots has the texts that siblings repeat in the base, such as "free" in a list for signing up.
type slots map[string]bool

// pairSlots pairs siblings by their places if a side has only filled and freed slots among them. Somebody who takes
// another slot has not moved a line, which would shift the entries of the other side.
func (m matcher) pairSlots(oldRoot, freshRoot *node) {
	old, free := append(oldRoot.all(), oldRoot), slots{}
	for _, parent := range old {
		free.learn(parent.children)
	}
	if len(free) == 0 {
		return
	}
	before, after := free.parentsAmong(old), free.parentsAmong(append(freshRoot.all(), freshRoot))
	if len(before) != len(after) {
		return
	}
	for i, parent := range before {
		if !slices.EqualFunc(parent.children, after[i].children, free.isSameSlot) {
			continue
		}
		for j, n := range parent.children {
			if now := after[i].children[j]; m.pair(n, now) {
				now.replaced = m.replaces(now, n)
			}
		}
	}
}

func (s slots) learn(siblings []*node) {
	for text, count := range countWords(mapNodes(siblings, textOf)) {
		if count > 1 && hasWords(text) {
			s[text] = true
		}
	}
}

func (s slots) has(n *node) bool { return s[n.text] }

func (s slots) parentsAmong(all []*node) []*node {
	return slices.DeleteFunc(all, func(n *node) bool { return !slices.ContainsFunc(n.children, s.has) })
}

func (s slots) isSameSlot(old, fresh *node) bool {
	areLeaves := len(old.children) == 0 && len(fresh.children) == 0
	return old.kind == fresh.kind && areLeaves && (old.text == fresh.text || s.has(old) || s.has(fresh))
}
