package mention

import (
	"strings"
	"unicode"
)

// hasWords reports whether a text has a letter or a digit besides its mentions. It reads a pasted text only as far as
// its first word.
func hasWords(text string) bool {
	for {
		at := strings.IndexFunc(text, func(r rune) bool { return r == '[' || isAlphanumeric(r) })
		if at < 0 {
			return false
		}
		if text[at] != '[' {
			return true
		}
		label, afterLabel := cutLabel(text[at+1:])
		rest, isMention := cutAddress(afterLabel)
		if !isMention && strings.ContainsFunc(label, isAlphanumeric) {
			return true
		}
		text = rest
	}
}

func isAlphanumeric(r rune) bool { return unicode.IsLetter(r) || unicode.IsNumber(r) }

// cutLabel splits a text before its first bracket that is not escaped.
func cutLabel(text string) (label, rest string) {
	for i := 0; i < len(text); i++ {
		switch text[i] {
		case '\\':
			i++
		case '[', ']':
			return text[:i], text[i:]
		}
	}
	return text, ""
}

// cutAddress returns a text without the end of a mention, such as "](/people/id)", if it begins with one.
func cutAddress(text string) (rest string, found bool) {
	const inID = "-_0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"
	id, found := strings.CutPrefix(text, "](/people/")
	if !found {
		id, found = strings.CutPrefix(text, "](/groups/")
	}
	rest, isClosed := strings.CutPrefix(strings.TrimLeft(id, inID), ")")
	if !found || !isClosed {
		return text, false
	}
	return rest, true
}
