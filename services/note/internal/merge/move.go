package merge

import "slices"

// moves keeps the two halves of a late move together, as when sentences are joined or divided. Text that has moved
// into a conflict is stranded: it would leave the result, although nobody has deleted it. Text that has moved out of
// one would be doubled. The conflicts are known only after a merge. It therefore notes the changes that it makes, and
// is repeated if the review finds such a half among them.
type moves struct {
	// gained and lost are the words that the late side has added and removed in conflicts.
	gained, lost *movedWords
	learned      map[piece]bool
	halves       map[[2]string]bool // the results of isHalf since the last conflict was learned
	changes      []lateChange
	// refusesAll refuses every change.
	refusesAll bool
	// sectionless has, for each text, the offsets of the stranded headings.
	sectionless map[string]map[int]bool
}

// lateChange is saved text, and what the late side has in its place. Either may be empty.
type lateChange struct {
	text, late string
	// headings has its places, if it is a heading whose section the late side has kept.
	headings []place
}

// place is an offset in a text, with that text's entry of moves.sectionless.
type place struct {
	sectionless map[int]bool
	start       int
}

func newMoves() *moves {
	return &moves{
		gained:      newMovedWords(0.5, 1),
		lost:        newMovedWords(1, 2), // in doubt, new text is saved
		learned:     map[piece]bool{},
		halves:      map[[2]string]bool{},
		sectionless: map[string]map[int]bool{},
	}
}

// request reports whether a change may be made, and then notes it for the review.
func (m *moves) request(c lateChange) (granted bool) {
	if m.refusesAll || m.isHalf(c) {
		return false
	}
	m.changes = append(m.changes, c)
	return true
}

// isHalf reports whether a change is part of a move whose other part is in a conflict.
func (m *moves) isHalf(c lateChange) bool {
	key := [2]string{c.text, c.late}
	is, known := m.halves[key]
	if !known {
		is = m.gained.haveTakenFrom(c.text, c.late) || m.lost.haveTakenFrom(c.late, c.text)
		m.halves[key] = is
	}
	return is
}

func (m *moves) learn(pieces []piece) {
	for _, p := range pieces {
		if p.late != p.text && !m.learned[p] {
			m.learned[p] = true
			m.halves = map[[2]string]bool{}
			m.gained.add(p.late, p.base)
			if p.text != "" {
				m.lost.add(p.base, p.late)
			}
		}
	}
}

// agree is texts.agree, with a request for the late side's change.
func (m *moves) agree(t texts) (_ string, ok bool) {
	text, ok := t.agree()
	if ok && text != t[saved] && !m.request(lateChange{text: t[saved], late: text}) {
		return t[saved], false
	}
	return text, ok
}

// review learns the conflicts of a merge, and reports whether it has made half of a move.
func (m *moves) review(pieces []piece) (found bool) {
	changes := m.changes
	m.changes = nil
	if len(changes) == 0 {
		return false
	}
	m.learn(pieces)
	for _, c := range changes {
		if !m.isHalf(c) {
			continue
		}
		found = true
		for _, heading := range c.headings {
			heading.sectionless[heading.start] = true
		}
	}
	return found
}

// parse gives a stranded heading no section, so that the blocks below it have the same owner as in the late text.
func (m *moves) parse(text string) *node { return parseBlocks(text, m.sectionless[text]) }

func (m *moves) sectionlessIn(text string) map[int]bool {
	if m.sectionless[text] == nil {
		m.sectionless[text] = map[int]bool{}
	}
	return m.sectionless[text]
}

// markStranded requests each unit that the late side has deleted.
func (m *moves) markStranded(root *unit, t texts) {
	inBase, inSaved := m.sectionlessIn(t[base]), m.sectionlessIn(t[saved])
	for _, old := range root.in[base].all() {
		n := old.unit.in[saved]
		if n == nil || old.unit.in[late] != nil || old.unit.stranded {
			continue
		}
		c := lateChange{text: n.text}
		if n.level > 0 && slices.ContainsFunc(old.all(), func(below *node) bool { return below.unit.in[late] != nil }) {
			c.headings = []place{{inBase, old.start}, {inSaved, n.start}}
		}
		old.unit.stranded = !m.request(c)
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
