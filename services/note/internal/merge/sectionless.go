package merge

// sectionless has, for each text, the offsets of the headings that count as plain blocks. The late side has deleted
// them without their sections, and that is only suggested. The blocks below then have the same owner in all texts.
type sectionless map[string]map[int]bool

func (s sectionless) parse(text string) *node { return parseBlocks(text, s[text]) }

// addContested adds such headings of an arranged tree, and reports whether there was any.
func (s sectionless) addContested(root *unit, t texts) (found bool) {
	var headings []*unit
	for _, old := range root.in[base].all() {
		if old.level > 0 && old.unit.presence == contested && keepsSection(old.unit) {
			headings = append(headings, old.unit)
		}
	}
	if len(headings) == 0 {
		return false
	}
	for _, in := range []side{base, saved} {
		if s[t[in]] == nil {
			s[t[in]] = map[int]bool{}
		}
		offsets := s[t[in]]
		for _, heading := range headings {
			offsets[heading.in[in].start] = true
		}
	}
	return true
}

// keepsSection reports whether the late side has more than half of what was below a heading, or anything of a
// stranded one. Otherwise it has deleted the section, and moved the rest.
func keepsSection(heading *unit) bool {
	kept, deleted := 0, 0
	for _, n := range heading.in[base].all() {
		if n.unit.in[late] != nil {
			kept++
		} else {
			deleted++
		}
	}
	return kept > deleted || kept > 0 && heading.stranded
}
