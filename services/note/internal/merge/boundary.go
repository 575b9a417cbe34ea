package merge

import (
	"maps"
	"regexp"
	"strings"

	"github.com/clipperhouse/uax29/v2/sentences"
)

const (
	// maxRounds limits the search for boundaries. Each one that is found shows two more sentences.
	maxRounds = 3
	// maxKnown is the size in bytes up to which a sentence is recognised before a doubtful full stop.
	maxKnown = 200
)

// beginning matches what only begins a sentence: one word, an article and an ordinal, or words up to a title.
var beginning = regexp.MustCompile(`^\S+ +$|^\S+ \d+\. +$|\b(?:Dr|Prof|Mrs?|Ms|St|Hr|Fr)\. +$`)

// boundaries has what comes before and after the ends of sentences in any of the three texts. A doubtful full stop
// there ends a sentence in all of them. Otherwise one text would have two sentences where another has one, and a
// change of either would double or undo the other.
type boundaries struct{ before, after map[string]bool }

// sentenceParser returns a parseSentences that also divides at the boundaries of the texts, and before each line
// with a label that all three have.
func sentenceParser(t texts) parser {
	common := labelsIn(t[base])
	for _, s := range changed() {
		own := labelsIn(t[s])
		maps.DeleteFunc(common, func(label string, _ bool) bool { return !own[label] })
	}
	known := boundaries{map[string]bool{}, map[string]bool{}}
	parse := func(text string) *node { return parseLabelled(text, common, known) }
	for round, size := 0, -1; round < maxRounds && known.size() > size; round++ {
		size = known.size()
		for _, root := range []*node{parse(t[base]), parse(t[late]), parse(t[saved])} {
			known.add(root.children)
		}
	}
	return parse
}

func (b boundaries) size() int { return len(b.before) + len(b.after) }

func (b boundaries) add(all []*node) {
	for _, sentence := range all {
		plain := plainText(sentence.text, nil)
		if first := openingOf(withoutLoneStops(plain)); strings.Contains(first, " ") { // a word may be abbreviated
			b.after[first] = true
		}
		if sentence.next != nil {
			b.before[plain+" "] = true
		}
	}
}

// has reports whether there is a boundary between a sentence so far, with its space, and the rest of its text.
func (b boundaries) has(sentence, rest string) bool {
	if b.size() == 0 || !strings.HasSuffix(sentence, " ") {
		return false
	}
	end := sentence[max(0, len(sentence)-maxKnown):]
	return (b.before[end] || b.after[openingOf(rest)]) && !beginning.MatchString(end)
}

// openingOf returns the first of Unicode's segments, or two if that is one word, such as a title.
func openingOf(plain string) string {
	segments := sentences.FromString(plain)
	segments.Next()
	opening := segments.Value()
	if !strings.Contains(strings.TrimSpace(opening), " ") && segments.Next() {
		opening += segments.Value()
	}
	return strings.TrimSpace(opening)
}
