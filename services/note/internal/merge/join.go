package merge

import "slices"

// joins keeps the text that the late side has moved into one of its suggestions, mostly by joining two sentences.
// Such text is stranded: it would leave the result, although nobody has deleted it. The suggestions are known only
// after a merge, so that notes what it removes, and is repeated if the review finds something stranded among it.
type joins struct {
	suggested suggestedWords
	removals  []removal
	// keepsAll refuses every removal.
	keepsAll bool
	// sectionless has, for each text, the offsets of the stranded headings.
	sectionless map[string]map[int]bool
}

// removal is saved text, and what the late side has in its place.
type removal struct {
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
		suggested:   suggestedWords{uses: map[string]*[maxGroups]use{}, added: map[piece]bool{}},
		sectionless: map[string]map[int]bool{},
	}
}

// request reports whether a removal may be made, and then notes it for the review.
func (j *joins) request(r removal) (granted bool) {
	if j.keepsAll || j.suggested.haveTakenFrom(r.text, r.late) {
		return false
	}
	j.removals = append(j.removals, r)
	return true
}

// agree is texts.agree, with a request for the late side's change.
func (j *joins) agree(t texts) (_ string, ok bool) {
	text, ok := t.agree()
	if ok && text != t[saved] && !j.request(removal{text: t[saved], late: text}) {
		return t[saved], false
	}
	return text, ok
}

// review learns the suggestions of a merge, and reports whether it has stranded something.
func (j *joins) review(pieces []piece) (found bool) {
	removals := j.removals
	j.removals = nil
	if len(removals) == 0 {
		return false
	}
	j.suggested.add(pieces)
	for _, r := range removals {
		if !j.suggested.haveTakenFrom(r.text, r.late) {
			continue
		}
		found = true
		for _, heading := range r.headings {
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
		if n == nil || old.unit.in[late] != nil {
			continue
		}
		r := removal{text: n.text}
		if n.level > 0 && slices.ContainsFunc(old.all(), func(below *node) bool { return below.unit.in[late] != nil }) {
			r.headings = []place{{inBase, old.start}, {inSaved, n.start}}
		}
		old.unit.stranded = !j.request(r)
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
