package merge

import "slices"

// moves keeps the two halves of a move together, as when sentences are joined or divided. Text that the late side
// has moved into a conflict is stranded: it would leave the result, although nobody has deleted it. Text that it has
// moved out of one would be doubled. The conflicts are known only after a merge. It therefore notes the changes that
// it makes, and is repeated if the review finds such a half among them.
type moves struct {
	// gained and lost are the words that the late side has added and removed in conflicts.
	gained, lost *movedWords
	// displaced is for the moves of the saved side.
	displaced *displaced
	learned   map[piece]bool
	halves    map[lateChange]bool // the results of isHalf since the last conflict was learned
	changes   []lateChange
	// refusesAll refuses every change.
	refusesAll bool
}

// lateChange is saved text, and what the late side has in its place. Either may be empty.
type lateChange struct{ text, late string }

func newMoves(t texts) *moves {
	return &moves{
		gained:    newMovedWords(0.5, 1),
		lost:      newMovedWords(1, 2), // in doubt, new text is saved
		displaced: newDisplaced(t),
		learned:   map[piece]bool{},
		halves:    map[lateChange]bool{},
	}
}

// request reports whether a change may be made, and then notes it for the review.
func (m *moves) request(c lateChange) (granted bool) {
	if c.text == c.late {
		return true
	}
	if m.refusesAll || m.isHalf(c) {
		return false
	}
	m.changes = append(m.changes, c)
	return true
}

// isHalf reports whether a change is part of a move whose other part is in a conflict.
func (m *moves) isHalf(c lateChange) bool {
	is, known := m.halves[c]
	if !known {
		is = m.gained.haveTakenFrom(c.text, c.late) || m.lost.haveTakenFrom(c.late, c.text)
		m.halves[c] = is
	}
	return is
}

func (m *moves) learn(pieces []piece) {
	for _, p := range pieces {
		if p.late != p.text && !m.learned[p] {
			m.learned[p] = true
			m.halves = map[lateChange]bool{}
			m.gained.add(p.late, p.base)
			m.displaced.learn(p)
			if p.text != "" {
				m.lost.add(p.base, p.late)
			}
		}
	}
}

// agree is texts.agree, unless the change is half of a move.
func (m *moves) agree(t texts) (_ string, ok bool) {
	text, ok := t.agree()
	if ok && (!m.request(lateChange{t[saved], text}) || m.displaced.areOnlyChangeOf(t)) {
		return t[saved], false
	}
	return text, ok
}

// review learns the conflicts of a merge, and reports whether it may have made half of a move.
func (m *moves) review(pieces []piece) (found bool) {
	m.learn(pieces)
	changes, found := m.changes, m.displaced.needsMerge
	m.changes, m.displaced.needsMerge = nil, false
	if len(changes) == 0 || m.gained.isEmpty() && m.lost.isEmpty() {
		return found
	}
	m.learnVanished(joined(pieces, savedOf), changes)
	return found || slices.ContainsFunc(changes, m.isHalf)
}

// learnVanished finds the words that a conflict has gained and the result lacks. However few they are, the changes
// that removed them are halves. Once those are refused, their own new words may vanish, as in a shifted rota.
func (m *moves) learnVanished(result string, changes []lateChange) {
	removers := map[string][]int{}
	for i, c := range changes {
		for word := range surplus(c.text, c.late) {
			removers[word] = append(removers[word], i)
		}
	}
	counts, refused := countWords(lowerWords(result)), map[int]bool{}
	for queue := m.gained.gainedWords(); len(queue) > 0; queue = queue[1:] {
		vanished := queue[0]
		if counts[vanished] > 0 || m.gained.telling[vanished] || filler.MatchString(vanished) {
			continue
		}
		m.gained.telling[vanished] = true
		for _, i := range removers[vanished] {
			if refused[i] {
				continue
			}
			refused[i] = true
			for word, count := range surplus(changes[i].late, changes[i].text) {
				counts[word] -= count
				queue = append(queue, word)
			}
		}
	}
	m.halves = map[lateChange]bool{}
}

// markStranded requests each unit that the late side has deleted.
func (m *moves) markStranded(root *unit) {
	for _, old := range root.in[base].all() {
		if u := old.unit; u.in[saved] != nil && u.in[late] == nil && !u.stranded {
			u.stranded = old.isSectionless() || !m.request(lateChange{text: u.in[saved].text})
		}
	}
}

// markDoubled requests each unit that the late side has added.
func (m *moves) markDoubled(root *unit) {
	for _, n := range root.in[late].all() {
		if u := n.unit; u.in[base] == nil && u.in[saved] == nil && n.kind.hasText() && !n.unfit {
			n.unfit = !m.request(lateChange{late: n.text})
		}
	}
}
