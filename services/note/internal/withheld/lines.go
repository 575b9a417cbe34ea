package withheld

import (
	"strings"
	"unicode"
)

// surplus returns the lines that a has more often than b.
func surplus(a, b string) map[string]bool {
	counts, more := map[string]int{}, map[string]bool{}
	for line := range strings.FieldsFuncSeq(b, isBreak) {
		counts[content(line)]++
	}
	for line := range strings.FieldsFuncSeq(a, isBreak) {
		line = content(line)
		if counts[line]--; counts[line] < 0 {
			more[line] = true
		}
	}
	return more
}

// content returns a line without its indentation and the marks of a quote, in which a view may stand.
func content(line string) string { return strings.TrimSpace(strings.TrimLeft(line, "> \t")) }

func isBreak(r rune) bool { return r == '\n' || r == '\r' }

func isLetterOrDigit(r rune) bool { return unicode.IsLetter(r) || unicode.IsNumber(r) }

// lettersOf returns the letters and digits of a text, in lower case.
func lettersOf(text string) string {
	return strings.Map(func(r rune) rune {
		if isLetterOrDigit(r) {
			return unicode.ToLower(r)
		}
		return -1
	}, text)
}
