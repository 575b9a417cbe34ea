package edit

import (
	"strings"
	"unicode/utf8"
)

// Between returns a change that turns before into after and keeps the lines that they share, so
// that the changes of two people who each saved a whole text can be merged. Inside a changed line
// it keeps the common start and end.
//
// Line breaks are equal however they are written. So Apply returns after, except that kept line
// breaks stay as they are in before.
//
// For texts with very many lines, or many equal ones, it keeps less than it could. That limits its
// time and memory.
func Between(before, after string) Change {
	before, after = PlainBreaks(before), PlainBreaks(after)
	var d difference
	// Most changes are in one place, and only the lines there are worth a closer look.
	head := strings.LastIndexByte(before[:commonPrefix(before, after)], '\n') + 1
	d.keep(before[:head])
	before, after = before[head:], after[head:]
	tail := len(before) - commonSuffix(before, after)
	if next := strings.IndexByte(before[tail:], '\n'); next >= 0 {
		tail += next + 1
	} else {
		tail = len(before)
	}
	d.compare(before[:tail], after[:len(after)-len(before)+tail])
	d.keep(before[tail:])
	return Change{sections: d.sections, inserted: d.text.String()}
}

// difference collects the sections of a change from the start to the end of a text.
type difference struct {
	sections sections
	text     strings.Builder // the inserted texts
}

func (d *difference) keep(text string) {
	d.sections.add(section{length: Length(text), insert: kept})
}

// replace replaces before by after, except for their common start and end.
func (d *difference) replace(before, after string) {
	head := commonPrefix(before, after)
	d.keep(before[:head])
	before, after = before[head:], after[head:]
	tail := commonSuffix(before, after)
	insert := after[:len(after)-tail]
	deleted := Length(before[:len(before)-tail])
	d.sections.add(section{length: deleted, insert: Length(insert), bytes: len(insert)})
	d.text.WriteString(insert)
	d.keep(before[len(before)-tail:])
}

// commonPrefix returns the length in bytes of the characters that both texts begin with.
func commonPrefix(a, b string) int {
	const step = 64 // comparing strings is much faster than comparing bytes
	n, end := 0, min(len(a), len(b))
	for n+step <= end && a[n:n+step] == b[n:n+step] {
		n += step
	}
	for n < end && a[n] == b[n] {
		n++
	}
	for n > 0 && (inCharacter(a, n) || inCharacter(b, n)) {
		n--
	}
	return n
}

// commonSuffix returns the length in bytes of the characters that both texts end with.
func commonSuffix(a, b string) int {
	const step = 64
	n, end := 0, min(len(a), len(b))
	for n+step <= end && a[len(a)-n-step:len(a)-n] == b[len(b)-n-step:len(b)-n] {
		n += step
	}
	for n < end && a[len(a)-n-1] == b[len(b)-n-1] {
		n++
	}
	for n > 0 && inCharacter(a, len(a)-n) {
		n--
	}
	return n
}

// inCharacter reports whether the byte at an index continues a character.
func inCharacter(text string, at int) bool {
	return at < len(text) && !utf8.RuneStart(text[at])
}
