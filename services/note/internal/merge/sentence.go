package merge

import (
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/clipperhouse/uax29/v2/sentences"

	"noteworks.dev/services/api/markdown"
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
	// loneStop matches a full stop, and a long way behind it without a letter or another one.
	loneStop = regexp.MustCompile(`[.․﹒．][^.․﹒．\p{Lu}\p{Ll}\p{Lo}]{100}`)
	exclaim  = strings.NewReplacer(".", "!", "․", "！", "﹒", "！", "．", "！") //nolint:gochecknoglobals // a constant
	// span matches inline Markdown that must stay in one unit.
	span = regexp.MustCompile("`[^`]+`" + `|!?\[[^\[\]]*\](?:\([^()]*\))?|\([^()]*\)|\*+[^*\s][^*]*\*+|~~[^~]+~~` +
		`|\b_+[^_]+_+\b`)
	// lineLabel matches up to three words and a colon at the start of a line. They may be bold, or a
	// mention. A word in lower case is more likely the rest of a wrapped sentence.
	lineLabel = regexp.MustCompile(`^[ \t]*[*_]{0,2}` +
		`(\[@[^\]\n]+\]\([^)\s]+\)|[\p{Lu}\p{Lo}][\pL\pM\pN.'’-]{0,30}(?: [\pL\pM\pN.'’-]{1,30}){0,2})` +
		`[*_]{0,2}(?::[*_]{0,2}(?:\s|$)|：)`)
	// lineTime matches a time of day at the start of a line, as in an agenda or a log.
	lineTime = regexp.MustCompile(`^[ \t]*[*_\[]{0,2}[012]?\d[:：][0-5]\d(?:\D|$)`)
)

// anyTime is the label of all lines that begin with a time.
const anyTime = "00:00"

// parseSentences divides a paragraph at Unicode's sentence boundaries, but only at those that are beyond doubt.
// A line break counts as a space.
func parseSentences(text string) *node { return parseLabelled(text, nil, boundaries{}) }

// Sentences returns those of a paragraph, as a merge divides it.
func Sentences(text string) []markdown.Range {
	return mapNodes(parseLabelled(text, labelsIn(text), boundaries{}).children, func(n *node) markdown.Range {
		return markdown.Range{From: n.start, To: n.start + len(n.text)}
	})
}

func labelsIn(text string) map[string]bool {
	labels, times := map[string]bool{}, 0
	for line := range strings.Lines(text) {
		if label := labelOf(line); label != "" {
			labels[label] = true
		}
		if lineTime.MatchString(line) {
			times++
		}
	}
	if times < 2 && !lineTime.MatchString(text) { // a single one may be the rest of a wrapped sentence
		delete(labels, anyTime)
	}
	return labels
}

func labelOf(line string) string {
	if lineTime.MatchString(line) {
		return anyTime
	}
	if found := lineLabel.FindStringSubmatch(line); found != nil {
		return found[1]
	}
	return ""
}

// plainText returns the text in which Unicode's rules look for sentences, with the same offsets. It
// has line breaks only before these labels.
func plainText(text string, labels map[string]bool) string {
	plain, at := []byte(strings.Map(plainRune, text)), 0
	for line := range strings.Lines(text) {
		if at > 0 && len(labels) > 0 && labels[labelOf(line)] {
			plain[at-1] = '\n'
		}
		at += len(line)
	}
	return string(plain)
}

// parseLabelled also divides before the lines with these labels, and at the known boundaries.
func parseLabelled(text string, labels map[string]bool, known boundaries) *node {
	b := newBuilder(text)
	plain := plainText(text, labels)
	plain = footnoteAfterStop.ReplaceAllStringFunc(plain, func(s string) string {
		return "." + strings.Repeat(`"`, len(s)-1)
	})
	spans := span.FindAllStringIndex(text, -1)
	start := 0
	searched := withoutLoneStops(plain)
	for segments := sentences.FromString(searched); segments.Next(); {
		end := segments.End()
		for len(spans) > 0 && spans[0][1] <= end {
			spans = spans[1:]
		}
		inSpan := len(spans) > 0 && spans[0][0] < end
		segment, rest := plain[segments.Start():end], searched[end:]
		if rest != "" && (inSpan || !endsSentence(segment, rest) && !known.has(plain[start:end], rest)) {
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

// withoutLoneStops turns each loneStop into an exclamation mark of the same length. Behind a full stop, the
// library looks for the next letter again at each space and closing mark, which takes quadratic time.
func withoutLoneStops(plain string) string {
	return loneStop.ReplaceAllStringFunc(plain, exclaim.Replace)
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
	case strings.HasSuffix(segment, "\n"):
		return true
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
