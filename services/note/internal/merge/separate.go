package merge

import "strings"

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

// separateOrphans makes a deletion and an addition of a late move to a parent that the saved side has deleted.
func separateOrphans(root *unit, at run) {
	var orphans []*node
	isOrphan, merged := map[*node]bool{}, map[*node]string{}
	for _, n := range root.in[late].all() {
		u := n.unit
		if !u.isInAll() || u.hasNewParentIn(saved) {
			continue
		}
		isMoved := u.hasNewParentIn(late) && u.in[base].owner().unit.in[late] != nil
		if !isOrphan[n.parent] && (!isMoved || !n.parent.isGoneInSaved()) {
			continue
		}
		isOrphan[n] = true
		orphans = append(orphans, n)
		isFirst := n.kind.hasText() && !isOrphan[n.owner()]
		if isFirst && (u.isWrittenBy(saved) || u.isWrittenBelowBy(saved)) {
			merged[n] = mergeSubtree(u, at)
		}
	}
	for _, n := range orphans {
		n.unit.stranded = true
		n.leave(late)
	}
	for n, text := range merged {
		n.marker, n.text, n.children = "", text, nil
	}
}

// mergeSubtree returns a unit and all below it with the changes of both sides, for its place in the late text.
// Accepting a move then undoes no saved change.
func mergeSubtree(u *unit, at run) string {
	t := u.each(func(n *node) string {
		indent := indentOf(n.marker)
		return strings.ReplaceAll(n.marker[len(indent):]+n.wholeText(), "\n"+indent, "\n")
	})
	at.moves = newMoves(texts{}) // none of this is saved
	text := joined(mergeParts(t, at.sectionless.parse, at.deeper()), func(p piece) string { return p.late })
	var indented strings.Builder
	for line := range strings.Lines(text) {
		if !isBlank(line) {
			indented.WriteString(indentOf(u.in[late].marker))
		}
		indented.WriteString(line)
	}
	return indented.String()
}
