package merge

// keptSections has, for each text, the offsets of the headings that count as plain blocks. The late side has deleted
// them without their sections, and that is only suggested. The blocks below then have the same owner in all texts.
// The late text has the offsets of the items that followed such a heading, and still begin a list.
type keptSections map[string]map[int]bool

func (s keptSections) parse(text string) *node { return parseBlocks(text, s[text]) }

// addContested adds such headings of an arranged tree, and reports whether there was any.
func (s keptSections) addContested(root *unit, t texts) (found bool) {
	var offsets [3][]int
	for _, old := range root.in[base].all() {
		if u := old.unit; old.level > 0 && u.presence == contested {
			first, isKept := firstKept(u)
			if !isKept {
				continue
			}
			offsets[base], offsets[saved] = append(offsets[base], old.start), append(offsets[saved], u.in[saved].start)
			if first.kind == kindItem {
				offsets[late] = append(offsets[late], first.start)
			}
		}
	}
	for in, all := range offsets {
		if len(all) > 0 {
			s.add(t[in], all)
		}
	}
	return len(offsets[base]) > 0
}

func (s keptSections) add(text string, offsets []int) {
	known := s[text]
	if known == nil {
		known = map[int]bool{}
		s[text] = known
	}
	for _, offset := range offsets {
		known[offset] = true
	}
}

// firstKept returns the first late node of what was below a heading. The section is kept if the heading is
// stranded, or if most of it is left, and nothing else would come below the heading with it.
func firstKept(heading *unit) (first *node, isKept bool) {
	kept, deleted := map[*node]bool{}, 0
	for _, old := range heading.in[base].all() {
		n := old.unit.in[late]
		switch {
		case !old.kind.hasText():
		case n == nil:
			deleted++
		default:
			kept[n] = true
			if first == nil || n.start < first.start {
				first = n
			}
		}
	}
	if heading.stranded {
		return first, first != nil
	}
	behind := first
	for kept[behind] {
		behind = behind.next
	}
	endsSection := behind == nil || behind.level > 0 && behind.level <= heading.in[base].level
	return first, len(kept) > deleted && endsSection
}

// keepPlainHeadings lets the headings that count as plain blocks stay, although the late side has deleted them.
func keepPlainHeadings(root *unit) {
	for _, old := range root.in[base].all() {
		if u := old.unit; old.isSectionless() && u.in[saved] != nil && u.in[late] == nil {
			u.stranded = true
		}
	}
}
