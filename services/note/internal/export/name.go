package export

import (
	"fmt"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/cases"
	"golang.org/x/text/unicode/norm"
)

// names are those that are taken, by their keys. Each has
// the last number that was tried for it, so that equal titles do not try all numbers again.
type names map[string]int

// maxName is the length of a name without its ending, in bytes. Systems allow 255 for all of it.
const maxName = 120

// device matches the names of Windows' devices, which are reserved with any ending.
var device = regexp.MustCompile(`(?i)^(con|conin\$|conout\$|prn|aux|nul|(?:com|lpt)[\d¹²³])( *(?:\.|$))`)

// keyOf is equal for names that some system takes for the same. Windows compares capitals. macOS folds the case
// in full, so that "ß" is "ss", and ignores how accents are encoded, and some invisible characters.
func keyOf(name string) string {
	visible := strings.Map(func(r rune) rune {
		if unicode.Is(unicode.Cf, r) {
			return -1
		}
		return unicode.ToUpper(r)
	}, norm.NFD.String(name))
	return norm.NFD.String(cases.Fold().String(visible))
}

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
	stem = device.ReplaceAllString(stem, "${1}_$2")
	name := folder + stem + ending
	for wanted := keyOf(name); !n.claim(name); {
		n[wanted]++
		name = fmt.Sprintf("%s%s %d%s", folder, stem, n[wanted], ending)
	}
	return name
}

// claim takes exactly this name, and reports whether it was free.
func (n names) claim(name string) bool {
	key := keyOf(name)
	free := n[key] == 0
	if free {
		n[key] = 1
	}
	return free
}

// clean removes what some system does not allow in a name, or Obsidian in a link. It composes accents, as Git does.
func clean(text string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case strings.ContainsRune(`<>:"/\|?*#^[]`, r): // the last four mean something in Obsidian's links
			return '-'
		case unicode.IsControl(r) || r == utf8.RuneError:
			return -1
		}
		return r
	}, norm.NFC.String(text))
}
