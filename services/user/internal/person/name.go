package person

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"noteworks.dev/services/internal/errs"
)

const maxName = 100 // characters

// Name is a person's display name: one trimmed line with visible characters.
type Name string

// ParseName trims s. It rejects characters that break lines or change the text direction, and names
// without visible characters.
func ParseName(s string) (Name, error) {
	s = strings.TrimSpace(s)
	switch {
	case s == "" || !strings.ContainsFunc(s, visible):
		return "", errs.Invalid("name-missing", "Please give a name.").WithField("name")
	case utf8.RuneCountInString(s) > maxName:
		return "", errs.Invalid("name-too-long", "A name has at most %d characters.", maxName).WithField("name")
	case !utf8.ValidString(s) || strings.ContainsFunc(s, notInName):
		return "", errs.Invalid("invalid-name", "A name must be one line without control characters.").WithField("name")
	}
	return Name(s), nil
}

// FitName makes a name of s, for a source that cannot correct it: it cuts s, and leaves out what
// ParseName rejects. It returns "" if nothing is left.
func FitName(s string) Name {
	letters := []rune(strings.TrimSpace(strings.Map(func(r rune) rune {
		switch {
		case !notInName(r):
			return r
		case unicode.IsSpace(r):
			return ' '
		}
		return -1
	}, s)))
	name, _ := ParseName(string(letters[:min(len(letters), maxName)]))
	return name
}

// SortKey returns the key for sorting by name, which ignores case. People with the same key are
// sorted by id.
func SortKey(n Name) string { return strings.ToLower(string(n)) }

// Position is the position after a person in a list. The zero Position is the start.
type Position struct {
	SortKey string
	ID      ID
}

func visible(r rune) bool { return unicode.IsGraphic(r) && !unicode.IsSpace(r) }

// notInName allows the joiners that emoji and some scripts need. It rejects all other format
// characters, such as direction overrides.
func notInName(r rune) bool {
	const zeroWidthNonJoiner, zeroWidthJoiner = '\u200c', '\u200d'
	if r == zeroWidthJoiner || r == zeroWidthNonJoiner {
		return false
	}
	return unicode.In(r, unicode.Cc, unicode.Cf, unicode.Co, unicode.Cs, unicode.Zl, unicode.Zp)
}
