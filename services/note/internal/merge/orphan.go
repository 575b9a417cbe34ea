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
			n.text = mergeAtLatePlace(n.unit, at)
		}
		copyAdditions(n.unit.in[saved], n)
	}
	for _, n := range orphans {
		n.unit.stranded = true
		n.leave(late)
	}
}

// mergeAtLatePlace returns a unit's text with the changes of both sides, and the late indentation.
func mergeAtLatePlace(u *unit, at run) string {
	moved := new(unit)
	for s, n := range u.in {
		moved.join(side(s), indentedCopy(n, indentChange(n, u.in[late])))
	}
	return joined(mergeUnit(moved, at), lateOf)
}

// copyAdditions gives a late node copies of the children that the saved side has added to it.
func copyAdditions(from, to *node) {
	change, start := indentChange(from, to), to.start-1
	for _, child := range from.children {
		if own := child.unit.in[late]; own != nil && own.parent == to {
			start = own.start
		} else if own == nil && child.unit.in[base] == nil {
			addCopy(to, child, start, change)
		}
	}
}

// addCopy adds n and what is below it to a late node, behind that node's child at start.
func addCopy(parent, n *node, start int, change *strings.Replacer) {
	twin := indentedCopy(n, change)
	twin.parent, twin.children, twin.start = parent, nil, start
	new(unit).join(late, twin)
	parent.children = append(parent.children, twin)
	for _, child := range n.children {
		addCopy(twin, child, start, change)
	}
}

// indentChange replaces one node's indentation by another's, behind each line break.
func indentChange(from, to *node) *strings.Replacer {
	indent := func(n *node) string {
		if n.kind == kindList {
			n = n.children[0]
		}
		return "\n" + indentOf(n.marker+n.text)
	}
	return strings.NewReplacer(indent(from), indent(to))
}

func indentedCopy(n *node, change *strings.Replacer) *node {
	twin := *n
	if n.kind == kindCode || n.kind == kindQuote || n.kind == kindLine { // the indentation is part of their text
		twin.text = change.Replace("\n" + n.text)[1:]
	} else {
		twin.marker, twin.text = change.Replace("\n" + n.marker)[1:], change.Replace(n.text)
	}
	return &twin
}
