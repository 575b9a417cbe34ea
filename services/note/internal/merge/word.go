package merge

import (
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/clipperhouse/uax29/v2/graphemes"
	"github.com/clipperhouse/uax29/v2/words"
)

// whole matches what counts as one word although Unicode divides it: a task's box, an address (the first
// group, behind a link's text), and a number with its sign and separators.
var whole = regexp.MustCompile(anyBox +
	`|\](?:\(|: )([^\s)]+)|\w://[^\s)>|\]]+|\w@[\w-]+(?:\.[\w-]+)+` +
	`|(?:\B[-+−])?\p{Nd}+(?:[-.,:/'’\x{a0}\x{2009}\x{202f}]\p{Nd}+| \d{3}\b)*`)

// split divides a text into tokens: words, marks, single spaces and line breaks. No token spans lines.
func split(text string) (tokens []string) {
	for line := range strings.Lines(text) {
		tokens = appendLine(tokens, line)
	}
	return tokens
}

func appendLine(tokens []string, line string) []string {
	var spans [][]int
	if strings.ContainsFunc(line, func(r rune) bool { return strings.ContainsRune("[]:@", r) || unicode.IsDigit(r) }) {
		spans = whole.FindAllStringSubmatchIndex(line, -1)
	}
	from := 0
	cut := func(at int) {
		for len(spans) > 0 && spans[0][1] <= at {
			spans = spans[1:]
		}
		if len(spans) == 0 || at <= max(spans[0][0], spans[0][2]) {
			tokens, from = append(tokens, line[from:at]), at
		}
	}
	for segments := words.FromString(line); segments.Next(); {
		for at := segments.Start() + 1; at < segments.End() && line[at-1] == ' ' && line[at] == ' '; at++ {
			cut(at)
		}
		cut(segments.End())
	}
	return tokens
}

// hasWords reports whether a text has more than spaces and Markdown's marks.
func hasWords(text string) bool {
	return strings.ContainsFunc(text, func(r rune) bool {
		return !unicode.IsSpace(r) && !unicode.IsPunct(r) && (r >= utf8.RuneSelf || !unicode.IsSymbol(r))
	})
}

// wordsOf returns the words of a text, to judge its similarity. A task's box says nothing about which item it is in.
func wordsOf(text string) (all []string) {
	for segments := words.FromString(strings.TrimPrefix(text, "[x]")); segments.Next(); {
		if hasWords(segments.Value()) {
			all = append(all, segments.Value())
		}
	}
	return all
}

// plainWords returns the words of a text in lower case, without the marks of emphasis and a task's box.
func plainWords(text string) []string {
	return wordsOf(strings.Map(plainRune, strings.ToLower(text[len(leadingBox.FindString(text)):])))
}

func countWords(all []string) map[string]int {
	counts := map[string]int{}
	addTo(counts, all)
	return counts
}

func isBlank(text string) bool { return strings.TrimSpace(text) == "" }

// CutsCharacter reports whether an offset in bytes is inside what people see as one character.
func CutsCharacter(text string, at int) bool {
	start := max(0, strings.LastIndexAny(text[:at], " \n")) // a character begins there
	for characters := graphemes.FromString(text[start:]); characters.Next() && start+characters.Start() < at; {
		if start+characters.End() > at {
			return true
		}
	}
	return false
}
