package merge

// separateReplaced makes a new unit of a node that may only have taken another's place, if something would
// otherwise get a parent that its author did not see.
func separateReplaced(root *unit, s side) {
	for _, n := range root.in[s].all() {
		u := n.unit
		if !n.replaced || !u.isInAll() || n.text == u.in[s.other()].text {
			continue
		}
		losesItsText := u.isWrittenBy(saved) && u.isWrittenBelowBy(late)
		if losesItsText || u.hasNewParentIn(s.other()) || u.isWrittenBelowBy(s.other()) {
			separate(n, s)
		}
	}
}

// separate also takes the lists and the replaced nodes below n out of their units.
func separate(n *node, s side) {
	n.leave(s)
	for _, child := range n.children {
		if child.kind == kindList || child.replaced {
			separate(child, s)
		}
	}
}

// markContinuations suggests the sentences that the late side has added behind one that both have replaced. In the
// text, they would seem to go on from the saved one. If they exceed one suggestion, they are saved all the same.
func markContinuations(root *unit) {
	isAdded := func(n *node) bool { return n != nil && n.unit.in[base] == nil && n.unit.in[saved] == nil }
	for _, n := range root.in[late].children {
		if !n.unit.isFilledInTwice() {
			continue
		}
		var added []*node
		length := 0
		for next := n.next; isAdded(next); next = next.next {
			added, length = append(added, next), length+len(next.gap)+len(next.text)
		}
		if length > longConflict {
			continue
		}
		for _, next := range added {
			next.unfit = true
		}
	}
}
