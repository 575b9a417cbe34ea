package export

import (
	"fmt"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"
)

// names are those that are taken, in lower case: many systems do not tell capitals. Each has
// the last number that was tried for it, so that equal titles do not try all numbers again.
type names map[string]int

// maxName is the length of a name without its ending, in bytes. Systems allow 255 for all of it.
const maxName = 120

// reserved are names that Windows gives to devices.
var reserved = regexp.MustCompile(`(?i)^(?:con|prn|aux|nul|com\d|lpt\d)$`)

// take returns a new name in folder, made of a title.
func (n names) take(folder, title, ending string) string {
	stem := clean(title)
	for len(stem) > maxName {
		_, size := utf8.DecodeLastRuneInString(stem)
		stem = stem[:len(stem)-size]
	}
	if stem = strings.Trim(stem, " ."); stem == "" {
		stem = "Untitled"
	}
	if reserved.MatchString(stem) {
		stem += "_"
	}
	name := folder + stem + ending
	for wanted := strings.ToLower(name); n[strings.ToLower(name)] > 0; {
		n[wanted]++
		name = fmt.Sprintf("%s%s %d%s", folder, stem, n[wanted], ending)
	}
	n[strings.ToLower(name)] = 1
	return name
}

// claim takes exactly this name, and reports whether it was free.
func (n names) claim(name string) bool {
	free := n[strings.ToLower(name)] == 0
	if free {
		n[strings.ToLower(name)] = 1
	}
	return free
}

// clean removes what some system does not allow in a name, or Obsidian in a link.
func clean(text string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case strings.ContainsRune(`<>:"/\|?*#^[]`, r): // the last four mean something in Obsidian's links
			return '-'
		case unicode.IsControl(r) || r == utf8.RuneError:
			return -1
		}
		return r
	}, text)
}
