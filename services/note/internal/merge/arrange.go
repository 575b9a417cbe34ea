package merge

import (
	"cmp"
	"slices"

	"noteworks.dev/services/api/edit"
)

// addUnits gives the new nodes of both sides their units. What both add in one place is one unit.
func addUnits(root *unit) {
	for _, n := range root.in[saved].all() {
		if n.unit == nil {
			new(unit).join(saved, n)
		}
	}
	addLateUnits(root.in[late])
}

func addLateUnits(parent *node) {
	if other := parent.unit.in[saved]; other != nil && len(parent.children) > 0 {
		theirs := additions(other)
		for after, ours := range additions(parent) {
			joinEqual(ours, theirs[after])
		}
	}
	for _, n := range parent.children {
		if n.unit == nil {
			new(unit).join(late, n)
		}
		addLateUnits(n)
	}
}

// additions returns the new children of a node, by the last unit before them that all texts have.
func additions(parent *node) map[*unit][]*node {
	added := map[*unit][]*node{}
	var after *unit
	for _, n := range parent.children {
		if n.unit == nil || n.unit.in[base] == nil {
			added[after] = append(added[after], n)
		} else if n.unit.isInAll() {
			after = n.unit
		}
	}
	return added
}

func joinEqual(ours, theirs []*node) {
	equal := edit.Matches(mapNodes(ours, textOf), mapNodes(theirs, textOf))
	byChance := ours[0].kind == kindLine // such as the "}" of two functions
	if byChance && len(equal) < min(len(ours), len(theirs)) {
		return
	}
	for _, at := range equal {
		if n, other := ours[at.Before], theirs[at.After]; n.kind == other.kind && n.level == other.level {
			other.unit.join(late, n)
		}
	}
}

// arrange builds the result's tree: it sets each unit's parent, presence and children.
func arrange(root *unit) {
	var all []*unit
	for _, s := range changed() {
		for _, n := range root.in[s].all() {
			if u := n.unit; s == saved || u.in[saved] == nil {
				u.parent, u.children = n.parent.unit, nil
				all = append(all, u)
			}
		}
	}
	for _, n := range root.in[late].all() {
		u, parent := n.unit, n.parent.unit
		if u.hasNewParentIn(late) && !u.hasNewParentIn(saved) && !parent.isBelow(u) && !n.parent.isGoneInSaved() {
			u.parent = parent
		}
	}
	for _, s := range changed() {
		followNewHeadings(root.in[s], s)
	}
	root.children = nil
	for _, u := range all {
		u.parent.children = append(u.parent.children, u)
	}
	root.decide()
}

// isGoneInSaved reports whether the saved side has deleted a late node, or the one to which it is added.
func (n *node) isGoneInSaved() bool {
	for n.unit.in[saved] == nil && (n.unit.in[base] == nil || n.unit.in[base].kind == kindList) {
		n = n.parent
	}
	return n.unit.in[saved] == nil
}

// followNewHeadings keeps a side's new blocks with the block before them, if the other side has put a
// subheading above that.
func followNewHeadings(parent *node, s side) {
	for i, n := range parent.children {
		if u := n.unit; i > 0 && u.in[base] == nil && u.in[s.other()] == nil {
			heading := parent.children[i-1].unit.parent
			level := heading.shape().level
			fits := level > 0 && (n.level == 0 || n.level > level)
			if fits && heading.in[base] == nil && heading.isBelow(u.parent) && !heading.isBelow(u) {
				u.parent = heading
			}
		}
		followNewHeadings(n, s)
	}
}

// decide sets the presence of u and of all units below it, and orders them.
func (u *unit) decide() {
	for _, child := range u.children {
		child.decide()
	}
	for _, child := range u.children {
		child.keepIntroduction()
	}
	u.children = ordered(slices.DeleteFunc(u.children, func(child *unit) bool { return child.presence == absent }))
	switch {
	case (u.shape().kind == kindList || u.isEmptied()) && len(u.children) == 0:
		u.presence = absent
	case u.in[saved] == nil && u.in[late].unfit:
		u.presence = suggested
	case u.in[base] == nil || u.isInAll() || u.shape().needed || u.shape().kind == kindList:
		u.presence = present
	case len(u.children) == 0 && !u.stranded && !u.isWrittenBy(late) && !u.isWrittenBy(saved):
		u.presence = absent
	case u.in[saved] == nil:
		u.presence = suggested
	default:
		u.presence = contested
	}
	if u.presence == suggested && u.hasSavedBelow() { // saved text never leaves the result for a suggestion
		u.presence = present
	}
}

// isEmptied reports whether followSentences has deleted all of a unit's text.
func (u *unit) isEmptied() bool { return u.shape().kind == kindParagraph && u.shape().text == "" }

// keepIntroduction treats the paragraph before a list like its heading, if one side has deleted both and the other
// has added an item. That would otherwise seem to belong to something else.
func (u *unit) keepIntroduction() {
	if u.presence != present || u.isInAll() || u.in[base] == nil || u.shape().kind != kindList {
		return
	}
	before := u.shape().introduction()
	if before == nil || before.unit.presence != absent {
		return
	}
	if before.unit.parent != u.parent || slices.ContainsFunc(u.children, (*unit).isInAll) {
		return
	}
	u.presence = contested
	if u.in[saved] == nil {
		u.presence = suggested
	}
	before.unit.presence = u.presence
}

// ordered returns siblings in the saved order. Those that the late side has added or moved follow their
// predecessor there, and what the saved side has added after it.
func ordered(siblings []*unit) (result []*unit) {
	if len(siblings) < 2 {
		return siblings
	}
	old, ours, theirs := nodesIn(base, siblings), nodesIn(late, siblings), nodesIn(saved, siblings)
	staysLate, staysSaved := staying(old, ours), staying(old, theirs)
	isPlacedLate := func(u *unit) bool { return u.in[saved] == nil || u.isInAll() && staysSaved[u] && !staysLate[u] }
	isAnchor := func(u *unit) bool { return u.in[late] != nil && (staysSaved[u] || u.in[base] == nil) }

	following := map[*unit][]*unit{}
	var anchor *unit
	for _, n := range ours {
		if isPlacedLate(n.unit) {
			following[anchor] = append(following[anchor], n.unit)
		} else if isAnchor(n.unit) {
			anchor = n.unit
		}
	}
	anchor = nil
	for _, n := range theirs {
		if isPlacedLate(n.unit) {
			continue
		}
		if isAnchor(n.unit) || n.isSectionless() {
			result = append(result, following[anchor]...)
			anchor = n.unit
		}
		result = append(result, n.unit)
		if n.unit.isFilledInTwice() {
			var continuation []*unit
			continuation, following[n.unit] = cutSuggested(following[n.unit])
			result = append(result, continuation...)
		}
	}
	result = append(result, following[anchor]...)

	// After a heading, a block or a lower heading would belong to it.
	const block = 7
	slices.SortStableFunc(result, func(a, b *unit) int {
		return cmp.Compare(cmp.Or(b.shape().level, block), cmp.Or(a.shape().level, block))
	})
	return result
}

// cutSuggested returns the suggested units at the start of some, and the others.
func cutSuggested(all []*unit) (first, rest []*unit) {
	at := slices.IndexFunc(all, func(u *unit) bool { return u.presence != suggested })
	if at < 0 {
		return all, nil
	}
	return all[:at], all[at:]
}

// staying returns the units that a side has not moved.
func staying(old, fresh []*node) map[*unit]bool {
	stays := map[*unit]bool{}
	for _, at := range inOrder(old, fresh) {
		stays[old[at.Before].unit] = true
	}
	return stays
}

// nodesIn returns the nodes that a side has of some units, in its order.
func nodesIn(s side, units []*unit) (all []*node) {
	for _, u := range units {
		if u.in[s] != nil {
			all = append(all, u.in[s])
		}
	}
	slices.SortStableFunc(all, func(a, b *node) int { return cmp.Compare(a.start, b.start) })
	return all
}
