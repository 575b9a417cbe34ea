package merge

import "slices"

// side names one of the three texts.
type side int

const (
	base side = iota
	late
	saved
)

// other returns the other changed text.
func (s side) other() side { return late + saved - s }

// changed returns the sides that have changed the base, saved first.
func changed() [2]side { return [2]side{saved, late} }

// texts has a text for each side.
type texts [3]string

// agree returns the result if at most one side has changed the text, or both in the same way. Otherwise it
// returns the saved text.
func (t texts) agree() (_ string, ok bool) {
	if t[saved] == t[base] {
		return t[late], true
	}
	return t[saved], t[late] == t[base] || t[late] == t[saved]
}

// presence says where a unit is after the merge.
type presence uint8

const (
	absent    presence = iota
	present            // in the text
	suggested          // only in a suggestion that adds it
	contested          // in the text, with a suggestion that deletes it
)

// unit is one thing in all three texts, and its place in the result.
type unit struct {
	in [3]*node // nil where a text does not have it

	// stranded means that its deletion by the late side is only suggested.
	stranded bool
	presence presence
	parent   *unit
	children []*unit
	// merged is the result of mergeUnit. Without it, each attempt would repeat those of all nested quotes.
	merged []piece
}

// join makes n the unit's node in a side.
func (u *unit) join(s side, n *node) { u.in[s], n.unit = n, u }

// each returns a text for each side that has the unit.
func (u *unit) each(of func(*node) string) (t texts) {
	for s, n := range u.in {
		if n != nil {
			t[s] = of(n)
		}
	}
	return t
}

func textOf(n *node) string { return n.text }

func (u *unit) isInAll() bool { return u.in[base] != nil && u.in[late] != nil && u.in[saved] != nil }

// isWrittenBy reports whether a side has added the unit or changed its text.
func (u *unit) isWrittenBy(s side) bool {
	return u.in[s] != nil && (u.in[base] == nil || u.in[s].text != u.in[base].text)
}

func (u *unit) isWrittenBelowBy(s side) bool {
	return slices.ContainsFunc(u.in[s].all(), func(n *node) bool { return n.unit.isWrittenBy(s) })
}

// isFilledInTwice reports whether the sides have put different sentences in place of one, as of a placeholder.
func (u *unit) isFilledInTwice() bool {
	replaces := func(s side) bool {
		return u.in[s].replaced && similarity(wordsIn(u.in[base]), wordsIn(u.in[s])) < keptInPlace
	}
	isSentence := u.isInAll() && u.in[base].kind == kindSentence
	return isSentence && u.in[late].text != u.in[saved].text && replaces(late) && replaces(saved)
}

// hasNewParentIn reports whether a side has moved the unit to another parent.
func (u *unit) hasNewParentIn(s side) bool {
	return u.in[s] != nil && u.in[base] != nil && u.in[s].parent.unit != u.in[base].parent.unit
}

// shape returns the node whose kind and marker the result has.
func (u *unit) shape() *node {
	if u.in[saved] == nil {
		return u.in[late]
	}
	if u.isInAll() && sameMarker(u.in[saved].marker, u.in[base].marker) && u.in[saved].kind == u.in[base].kind {
		return u.in[late]
	}
	return u.in[saved]
}

// isBelow reports whether the result has u in the subtree of another unit, or is that unit.
func (u *unit) isBelow(other *unit) bool {
	for u != nil && u != other {
		u = u.parent
	}
	return u != nil
}

func (u *unit) hasSavedBelow() bool {
	return u.in[saved] != nil || slices.ContainsFunc(u.children, (*unit).hasSavedBelow)
}

// collapse makes one opaque unit of u and all below it, with these texts.
func (u *unit) collapse(whole texts) {
	u.merged = nil
	for s, n := range u.in {
		whole[s] = n.marker + whole[s]
	}
	_, agrees := whole.agree()
	for s, n := range u.in {
		for _, below := range n.all() {
			if side(s) == saved && !agrees && below.unit != nil && below.unit.in[late] != nil {
				below.unit.in[late].unfit = true // it is elsewhere in the late side, and would be doubled
			}
			below.leave(side(s))
		}
		n.text = whole[s]
		n.kind, n.marker, n.children = kindOpaque, "", nil
	}
}

// leave takes n out of its unit.
func (n *node) leave(s side) {
	if n.unit != nil {
		n.unit.in[s] = nil
		n.unit.merged = nil
	}
	new(unit).join(s, n)
}
