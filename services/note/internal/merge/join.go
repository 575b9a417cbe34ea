package merge

import "slices"

// joins keeps the two halves of a late move together, as when sentences are joined or divided. Text that has moved
// into a conflict is stranded: it would leave the result, although nobody has deleted it. Text that has moved out of
// one would be doubled. The conflicts are known only after a merge. It therefore notes the changes that it makes, and
// is repeated if the review finds such a half among them.
type joins struct {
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

// place is an offset in a text, with that text's entry of joins.sectionless.
type place struct {
	sectionless map[int]bool
	start       int
}

func newJoins() *joins {
	return &joins{
		gained:      newMovedWords(0.5, 1),
		lost:        newMovedWords(1, 2), // in doubt, new text is saved
		learned:     map[piece]bool{},
		halves:      map[[2]string]bool{},
		sectionless: map[string]map[int]bool{},
	}
}

// request reports whether a change may be made, and then notes it for the review.
func (j *joins) request(c lateChange) (granted bool) {
	if j.refusesAll || j.isHalf(c) {
		return false
	}
	j.changes = append(j.changes, c)
	return true
}

// isHalf reports whether a change is part of a move whose other part is in a conflict.
func (j *joins) isHalf(c lateChange) bool {
	key := [2]string{c.text, c.late}
	is, known := j.halves[key]
	if !known {
		is = j.gained.haveTakenFrom(c.text, c.late) || j.lost.haveTakenFrom(c.late, c.text)
		j.halves[key] = is
	}
	return is
}

func (j *joins) learn(pieces []piece) {
	for _, p := range pieces {
		if p.late != p.text && !j.learned[p] {
			j.learned[p] = true
			j.halves = map[[2]string]bool{}
			j.gained.add(p.late, p.base)
			if p.text != "" {
				j.lost.add(p.base, p.late)
			}
		}
	}
}

// agree is texts.agree, with a request for the late side's change.
func (j *joins) agree(t texts) (_ string, ok bool) {
	text, ok := t.agree()
	if ok && text != t[saved] && !j.request(lateChange{text: t[saved], late: text}) {
		return t[saved], false
	}
	return text, ok
}

// review learns the conflicts of a merge, and reports whether it has made half of a move.
func (j *joins) review(pieces []piece) (found bool) {
	changes := j.changes
	j.changes = nil
	if len(changes) == 0 {
		return false
	}
	j.learn(pieces)
	for _, c := range changes {
		if !j.isHalf(c) {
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
func (j *joins) parse(text string) *node { return parseBlocks(text, j.sectionless[text]) }

func (j *joins) sectionlessIn(text string) map[int]bool {
	if j.sectionless[text] == nil {
		j.sectionless[text] = map[int]bool{}
	}
	return j.sectionless[text]
}

// markStranded requests each unit that the late side has deleted.
func (j *joins) markStranded(root *unit, t texts) {
	inBase, inSaved := j.sectionlessIn(t[base]), j.sectionlessIn(t[saved])
	for _, old := range root.in[base].all() {
		n := old.unit.in[saved]
		if n == nil || old.unit.in[late] != nil || old.unit.stranded {
			continue
		}
		c := lateChange{text: n.text}
		if n.level > 0 && slices.ContainsFunc(old.all(), func(below *node) bool { return below.unit.in[late] != nil }) {
			c.headings = []place{{inBase, old.start}, {inSaved, n.start}}
		}
		old.unit.stranded = !j.request(c)
	}
}

// markDoubled requests each unit that the late side has added.
func (j *joins) markDoubled(root *unit) {
	for _, n := range root.in[late].all() {
		if u := n.unit; u.in[base] == nil && u.in[saved] == nil && n.kind.hasText() && !n.unfit {
			n.unfit = !j.request(lateChange{late: n.text})
		}
	}
}

// separateJoinedItems keeps the bullet of an item that the saved side has changed, and the late side has joined to
// the stranded paragraph before it.
func separateJoinedItems(root *unit) {
	for _, old := range root.in[base].all() {
		u := old.unit
		if !u.isInAll() || old.prev == nil || !old.prev.unit.stranded || !u.isWrittenBy(saved) {
			continue
		}
		if n := u.in[late]; u.in[saved].kind == kindItem && n.kind == kindParagraph {
			n.unfit = true
			n.leave(late)
		}
	}
}

// separateOrphans makes a deletion and an addition of a late move to a parent that the saved side has deleted. It
// leaves what that side has written in its place, because accepting the move would undo that.
func separateOrphans(root *unit) {
	var orphans []*node
	isOrphan := map[*node]bool{}
	for _, n := range root.in[late].all() {
		u := n.unit
		if !u.isInAll() || u.hasNewParentIn(saved) {
			continue
		}
		isMoved := u.hasNewParentIn(late) && u.in[base].owner().unit.in[late] != nil
		hasNoParent := isOrphan[n.parent] || isMoved && n.parent.isGoneInSaved()
		if hasNoParent && !u.isWrittenBy(saved) && !u.isWrittenBelowBy(saved) {
			isOrphan[n] = true
			orphans = append(orphans, n)
		}
	}
	for _, n := range orphans {
		n.unit.stranded = true
		n.leave(late)
	}
}
