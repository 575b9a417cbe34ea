package merge

import (
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/clipperhouse/uax29/v2/sentences"
)

var (
	// abbreviation matches a word whose full stop may not end the sentence: an ordinal, an initial, a word with
	// inner stops, a short capitalized one, one without a vowel, and some others.
	abbreviation = regexp.MustCompile(`^(?:\d{1,3}|\d\d?\.\d\d?|[IVX]+|\pL|(?:\pL{1,4}\.-?)+\pL{1,4}` +
		`|\p{Lu}\p{Ll}{1,3}|\p{Cyrillic}{2,3}|(?i:[b-df-hj-np-tv-xz]+|\pL+str|approx|ca|in[ck]l|ex[ck]l|etc|evtl` +
		`|usw|max|min|sog|gem|ggü|resp|insb|allg|abzgl|esp|dept|messrs|assoc|env|ex|av|fig|vol))$`)
	// opener matches words that are capitalized only at the start of a sentence.
	opener = regexp.MustCompile(`^(?:The|This|That|These|There|Then|They|We|It|He|She|You|Our|But|If|Please` +
		`|Der|Die|Das|Eine?|Wir|Ich|Er|Es|Dann|Aber|Bitte) `)
	footnoteAfterStop = regexp.MustCompile(`\.\[\^[^\]\s]+\]`)
	// span matches inline Markdown that must stay in one unit.
	span = regexp.MustCompile("`[^`]+`" + `|!?\[[^\[\]]*\](?:\([^()]*\))?|\([^()]*\)|\*+[^*\s][^*]*\*+|~~[^~]+~~` +
		`|\b_+[^_]+_+\b`)
)

// parseSentences divides a paragraph at Unicode's sentence boundaries, but only at those that are beyond doubt.
// A line break counts as a space.
func parseSentences(text string) *node {
	b := newBuilder(text)
	plain := strings.Map(plainRune, text)
	plain = footnoteAfterStop.ReplaceAllStringFunc(plain, func(s string) string {
		return "." + strings.Repeat(`"`, len(s)-1)
	})
	spans := span.FindAllStringIndex(text, -1)
	start := 0
	for segments := sentences.FromString(plain); segments.Next(); {
		end := segments.End()
		for len(spans) > 0 && spans[0][1] <= end {
			spans = spans[1:]
		}
		inSpan := len(spans) > 0 && spans[0][0] < end
		if end < len(text) && (inSpan || !endsSentence(segments.Value(), plain[end:])) {
			continue
		}
		if sentence := strings.TrimSpace(text[start:end]); sentence != "" {
			start += strings.Index(text[start:], sentence)
			b.add(b.root, kindSentence, start, 0, start+len(sentence))
		}
		start = end
	}
	return b.finish()
}

// plainRune lets the marks of emphasis close a sentence, as quotation marks do.
func plainRune(r rune) rune {
	switch r {
	case '\n':
		return ' '
	case '*', '_', '~':
		return '"'
	}
	return r
}

func endsSentence(segment, rest string) bool {
	stop := strings.LastIndexFunc(segment, func(r rune) bool { return unicode.Is(unicode.Sentence_Terminal, r) })
	next, _ := utf8.DecodeRuneInString(rest)
	switch {
	case stop < 0:
		return false
	case segment[stop] >= utf8.RuneSelf: // such as 。, which needs no space
		return true
	case !strings.HasSuffix(segment, " ") || unicode.IsLower(next):
		return false
	case segment[stop] != '.':
		return true
	}
	word := segment[strings.LastIndexAny(segment[:stop], ` ("`)+1 : stop]
	inDoubt := abbreviation.MatchString(word) || strings.HasSuffix(word, ".") || unicode.IsDigit(next)
	return !inDoubt || opener.MatchString(rest)
}
