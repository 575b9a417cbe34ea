package merge

import "strings"

// separateOrphans makes a deletion and an addition of a late move to a parent that the saved side has deleted. The
// addition has the saved changes, too, so that accepting it undoes only those that conflict.
func separateOrphans(root *unit, at run) {
	var orphans []*node
	isOrphan := map[*node]bool{}
	for _, n := range root.in[late].all() {
		u := n.unit
		if !u.isInAll() || u.hasNewParentIn(saved) {
			isOrphan[n] = isOrphan[n.parent] && u.in[saved] == nil
			continue
		}
		isMoved := u.hasNewParentIn(late) && u.in[base].owner().unit.in[late] != nil
		if isOrphan[n.parent] || isMoved && n.parent.isGoneInSaved() {
			isOrphan[n] = true
			orphans = append(orphans, n)
		}
	}
	for _, n := range orphans {
		if n.unit.isWrittenBy(saved) {
			n.text = joined(mergeUnit(n.unit, at.forSuggestion()), lateOf)
		}
		copyAdditions(n.unit.in[saved], n)
	}
	for _, n := range orphans {
		n.unit.stranded = true
		n.leave(late)
	}
}

// copyAdditions gives a late node copies of the children that the saved side has added to it.
func copyAdditions(from, to *node) {
	indent := func(n *node) string {
		if n.kind == kindList {
			n = n.children[0]
		}
		return "\n" + indentOf(n.marker)
	}
	reindent, start := strings.NewReplacer(indent(from), indent(to)), to.start-1
	for _, child := range from.children {
		if own := child.unit.in[late]; own != nil && own.parent == to {
			start = own.start
		} else if own == nil && child.unit.in[base] == nil {
			addCopy(to, child, start, reindent)
		}
	}
}

// addCopy adds n and what is below it to a late node, behind that node's child at start.
func addCopy(parent, n *node, start int, reindent *strings.Replacer) {
	twin := *n
	twin.parent, twin.children, twin.start = parent, nil, start
	twin.marker, twin.text = reindent.Replace("\n" + n.marker)[1:], reindent.Replace(n.text)
	new(unit).join(late, &twin)
	parent.children = append(parent.children, &twin)
	for _, child := range n.children {
		addCopy(&twin, child, start, reindent)
	}
}
