package withheld

import (
	"iter"
	"strings"
	"unicode"
)

// lines returns each line without its indentation and the marks of a quote, in which a view may stand.
func lines(text string) iter.Seq[string] {
	return func(yield func(string) bool) {
		for line := range strings.FieldsFuncSeq(text, isBreak) {
			if !yield(strings.TrimSpace(strings.TrimLeft(line, "> \t"))) {
				return
			}
		}
	}
}

var unspaced = []*unicode.RangeTable{
	unicode.Han, unicode.Hiragana, unicode.Katakana, unicode.Hangul, unicode.Thai, unicode.Lao, unicode.Khmer,
}

// words returns the runs of letters and digits in lower case. In scripts that join words, each letter counts as one.
func words(text string) iter.Seq[string] {
	var spaced strings.Builder
	for _, r := range text {
		switch {
		case !isLetterOrDigit(r):
			spaced.WriteByte(' ')
		case r > unicode.MaxLatin1 && unicode.In(r, unspaced...):
			spaced.WriteString(" " + string(r) + " ")
		default:
			spaced.WriteRune(unicode.ToLower(r))
		}
	}
	return strings.FieldsSeq(spaced.String())
}

func isBreak(r rune) bool { return r == '\n' || r == '\r' }

func isLetterOrDigit(r rune) bool { return unicode.IsLetter(r) || unicode.IsNumber(r) }

func lettersOf(text string) string {
	return strings.Map(func(r rune) rune {
		if isLetterOrDigit(r) {
			return r
		}
		return -1
	}, text)
}
