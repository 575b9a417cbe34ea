package merge

import "slices"

// writer turns the result's tree into pieces. It writes two texts at once: the result, and what that becomes if
// all suggestions are accepted.
type writer struct {
	root   *unit
	run    run
	pieces []piece
	length int // of the result so far
	// last and lastAccepted are the units that were written last to each of the texts.
	last, lastAccepted *unit
	// placed are the units of the result.
	placed []placement
}

// placement has the offsets of a unit and of its owner in the result.
type placement struct {
	unit              *unit
	start, ownerStart int
}

// inherited is what a unit gets from those above it.
type inherited struct {
	presence   presence
	ownerStart int
	padding    string // more indentation, below an item whose number has become longer
}

func write(root *unit, at run) *writer {
	w := &writer{root: root, run: at}
	w.writeChildren(root, inherited{presence: present, ownerStart: -1})
	end, _ := root.each(func(n *node) string { return n.gap }).agree()
	w.add(agreed(end))
	return w
}

func (w *writer) add(all ...piece) {
	for _, p := range all {
		w.pieces = append(w.pieces, p)
		w.length += len(p.text)
	}
}

func (w *writer) writeChildren(parent *unit, from inherited) {
	markers := markersOf(parent)
	for i, u := range parent.children {
		own := from
		if own.presence == present || u.presence == suggested {
			own.presence = u.presence
		}
		if own.presence == contested && keepsRow(u) {
			own.presence = present
		}
		if u.shape().kind.hasText() {
			own.ownerStart = w.writeUnit(u, from.padding+markers[i], own)
			own.padding += paddingBelow(u, markers[i])
		}
		w.writeChildren(u, own)
	}
}

// keepsRow reports whether a table has a row that stays if its deletion is accepted, and so needs its header.
func keepsRow(u *unit) bool {
	isKept := func(row *unit) bool { return row.in[late] != nil }
	return u.shape().kind == kindTable && slices.ContainsFunc(u.children, isKept)
}

// writeUnit returns the unit's offset in the result.
func (w *writer) writeUnit(u *unit, marker string, as inherited) (start int) {
	if as.presence == suggested {
		w.add(piece{late: w.gap(w.lastAccepted, u) + marker + u.shape().text})
		w.lastAccepted = u
		return w.length
	}
	gap := w.gap(w.last, u)
	start = w.length + len(gap)
	w.placed = append(w.placed, placement{u, start, as.ownerStart})
	w.last = u
	if as.presence == contested && u.in[late] == nil {
		w.add(piece{text: gap + marker + u.shape().text})
		return start
	}
	w.add(piece{text: gap, late: w.gap(w.lastAccepted, u)}, agreed(marker))
	if u.merged == nil {
		u.merged = mergeUnit(u, w.run)
	}
	w.add(u.merged...)
	w.lastAccepted = u
	return start
}

// gap returns the white space between two units: that of a side in which they are neighbours, or else what one of
// them has towards a neighbour of the same kind.
func (w *writer) gap(before, u *unit) string {
	if before == nil {
		gap, _ := w.root.each(leadingGap).agree()
		return gap
	}
	follows := func(s side) bool { return u.in[s] != nil && u.in[s].prev != nil && u.in[s].prev.unit == before }
	n, prev := u.shape(), before.shape()
	switch {
	case follows(late) && (!follows(saved) || follows(base) && u.in[saved].gap == u.in[base].gap):
		return u.in[late].gap
	case follows(saved) && (!before.stranded || n.kind == u.in[saved].kind): // a former item may need an empty line
		return u.in[saved].gap
	case n.prev != nil && n.prev.kind == prev.kind:
		return n.gap
	case prev.next != nil && prev.next.kind == n.kind:
		return prev.next.gap
	case n.kind == kindSentence:
		return " "
	case n.kind == kindRow || n.kind == prev.kind && (n.kind == kindItem || n.kind == kindLine):
		return "\n"
	}
	return "\n\n"
}

func leadingGap(n *node) string {
	for !n.kind.hasText() {
		if len(n.children) == 0 {
			return ""
		}
		n = n.children[0]
	}
	return n.gap
}

// misplaced parses the result. It returns the units that have run together with another, or have another owner
// than they should.
func (w *writer) misplaced(parse parser) (all []*unit) {
	text, plainHeadings := joined(w.pieces, savedOf), map[int]bool{}
	for _, p := range w.placed {
		if p.unit.shape().isSectionless() {
			plainHeadings[p.start] = true
		}
	}
	if len(plainHeadings) > 0 {
		parse = func(text string) *node { return parseBlocks(text, plainHeadings) }
	}
	owners := make(map[int]int, len(w.placed))
	for _, n := range parse(text).all() {
		owners[n.start] = n.owner().start
	}
	for _, p := range w.placed {
		if owner, found := owners[p.start]; !found || owner != p.ownerStart {
			all = append(all, p.unit)
		}
	}
	return all
}
