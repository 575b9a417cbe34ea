package merge

import "strings"

// pairByLabels pairs the only nodes with a label such as "Monday:", if at most one word is gone: where two have swapped
// a name, it is the name that has moved. If the rest of a node stands behind another label, as in renumbered steps, a
// heading is told by its section, and any other node may have been replaced.
func (m matcher) pairByLabels(old, fresh []*node) {
	labels := func(n *node) []string { return []string{labelOf(n.text)} }
	before, after := indexOf(old, labels), indexOf(fresh, labels)
	delete(before, "")
	delete(before, anyTime)
	rests := countWords(mapNodes(fresh, afterLabel))
	for _, n := range old {
		label := labelOf(n.text)
		now := after[label]
		if before[label] != n || now == nil {
			continue
		}
		rest := afterLabel(n)
		isElsewhere := rest != "" && rest != afterLabel(now) && rests[rest] > 0
		if isElsewhere && n.kind == kindHeading {
			m.pairByChildren(n)
		} else if lacksOneWordAtMost(now, n) && m.pair(n, now) {
			now.replaced = isElsewhere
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
