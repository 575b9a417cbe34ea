package merge

import "slices"

// pairTasks pairs tasks by their words. Their box, date and assignees often go from one task to another.
func (m matcher) pairTasks(old, fresh []*node) {
	words := map[*node]string{}
	for _, n := range slices.Concat(old, fresh) {
		if n.kind != kindItem || !leadingBox.MatchString(n.text) {
			continue
		}
		if t, ok := parseTask(n.text); ok {
			words[n] = t.words
		}
	}
	if len(words) == 0 {
		return
	}
	after := indexOf(fresh, wordsIn)
	m.pairUnique(old, fresh, func(n *node) string {
		// If each of the words is in another node, too, that may be the task, reworded.
		if !slices.ContainsFunc(wordsOf(words[n]), func(word string) bool { return after[word] != nil }) {
			return ""
		}
		return words[n]
	})
	for _, n := range m.unpaired(fresh) {
		m.pairReworded(n, words, after)
	}
}

// pairReworded pairs a task whose rare words are all from one old task, if it has kept most of that one, and has
// not more than doubled. A new task may begin with the words of a short one.
func (m matcher) pairReworded(n *node, words map[*node]string, after index) {
	var old *node
	own := wordsOf(words[n])
	for _, word := range own {
		switch owner := m.owners()[word]; {
		case owner == nil:
		case after[word] != n || old != nil && owner != old:
			return
		default:
			old = owner
		}
	}
	before := wordsOf(words[old])
	if similarity(before, own) >= keptWhenMoved && commonWords(before, own) > len(before)/2 {
		m.pair(old, n)
	}
}
