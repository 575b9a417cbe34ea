package merge

import (
	"maps"
	"regexp"
	"slices"
	"strings"
)

// maxSought is the number of words up to which it is faster to search each line for them than to divide it.
const maxSought = 50

// itemNumber and itemBox match those of an item, which say nothing about where its words are.
var itemNumber, itemBox = regexp.MustCompile(`^[ \t>]*\d+[.)] `), regexp.MustCompile(anyBox)

// lineMarkers matches those of quotes, headings and items. A piece's base lacks them.
var lineMarkers = regexp.MustCompile(`^(?:[ \t>]|(?:#+|[-*+]|\d+[.)])[ \t])+`)

// exchange has the words of a conflict, in lower case.
type exchange struct {
	counts        [3]map[string]int
	isUntouchedBy [3]bool
	// removed and added are what accepting does to them, in the order of the texts.
	removed, added []string
}

func newExchange(t texts) exchange {
	var e exchange
	var words [3][]string
	for s, text := range t {
		words[s] = contentWords(text)
		e.counts[s] = countWords(words[s])
		e.isUntouchedBy[s] = slices.Equal(bareFields(text), bareFields(t[base]))
	}
	e.removed, e.added = e.exceeding(words[saved], saved, late), e.exceeding(words[late], late, saved)
	return e
}

// exceeding returns, once each, those of some words that one side has more often than another.
func (e exchange) exceeding(words []string, s, other side) []string {
	seen := map[string]bool{}
	return slices.DeleteFunc(words, func(word string) bool {
		isRepeated := seen[word]
		seen[word] = true
		return isRepeated || !e.hasMore(word, s, other)
	})
}

func (e exchange) hasMore(word string, s, other side) bool {
	return e.counts[s][word] > e.counts[other][word]
}

// exceeds reports whether one side has more of any word than another.
func (e exchange) exceeds(s, other side) bool {
	for word := range e.counts[s] {
		if e.hasMore(word, s, other) {
			return true
		}
	}
	return false
}

// mover returns the side that accounts for a removed word: the late one has taken it out, or the saved one put it in.
func (e exchange) mover(word string) side {
	if e.hasMore(word, base, late) {
		return late
	}
	return saved
}

// isOtherPlace reports whether a side has put an added word in, if it is the late one, or else taken it out.
func (e exchange) isOtherPlace(word string, mover side) bool {
	if mover == late {
		return e.hasMore(word, late, base)
	}
	return e.hasMore(word, base, saved)
}

func bareFields(text string) (all []string) {
	for line := range strings.Lines(text) {
		all = append(all, strings.Fields(line[len(lineMarkers.FindString(line)):])...)
	}
	return all
}

// contentWords returns the tokens of a text in lower case, without marks, markers and fillers.
func contentWords(text string) (tokens []string) {
	for line := range strings.Lines(text) {
		line = line[len(itemNumber.FindString(line)):]
		tokens = appendLine(tokens, strings.ToLower(itemBox.ReplaceAllString(line, " ")))
	}
	return slices.DeleteFunc(tokens, func(token string) bool { return !hasWords(token) || filler.MatchString(token) })
}

// countSought returns how often a text has the keys of sought. It may count other words, too.
func countSought(text string, sought map[string]int) map[string]int {
	counts, words := map[string]int{}, slices.Collect(maps.Keys(sought))
	for line := range strings.Lines(strings.ToLower(text)) {
		isInLine := func(word string) bool { return strings.Contains(line, word) }
		if len(words) > maxSought || slices.ContainsFunc(words, isInLine) {
			for _, word := range contentWords(line) {
				counts[word]++
			}
		}
	}
	return counts
}
