package merge

import "strings"

// pairByLabels pairs the only nodes with a label such as "Monday:", if at most one word is gone: where two have swapped
// a name, it is the name that has moved. A heading such as "Step 1:" may be renumbered, so its section tells.
func (m matcher) pairByLabels(old, fresh []*node) {
	labels := func(n *node) []string { return []string{labelOf(n.text)} }
	before, after := indexOf(old, labels), indexOf(fresh, labels)
	delete(before, "")
	delete(before, anyTime)
	rests := countWords(mapNodes(fresh, afterLabel))
	for _, n := range old {
		label := labelOf(n.text)
		now := after[label]
		switch {
		case before[label] != n || now == nil:
		case n.kind == kindHeading:
			m.pairByChildren(n)
		case lacksOneWordAtMost(now, n) && m.pair(n, now):
			// If the rest stands behind another label, this may be another node.
			now.replaced = afterLabel(n) != "" && rests[afterLabel(n)] > 0
		}
	}
}

func afterLabel(n *node) string {
	_, rest, _ := strings.Cut(n.text, ":")
	return rest
}

func lacksOneWordAtMost(n, old *node) bool {
	has, had := wordsIn(n), wordsIn(old)
	return commonWords(had, has) >= len(had)-1 && similarity(had, has) >= keptWhenMoved
}
