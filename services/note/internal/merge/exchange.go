package merge

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"
)

// Nowhere is the destination of words that no conflict puts back.
const Nowhere = -1

// maxDestinations limits how many conflicts that add a word are compared.
const maxDestinations = 20

// numberOrBox matches the number and the box of an item, which say nothing about where its words are.
var numberOrBox = regexp.MustCompile(`(?m)^[ \t>]*\d+[.)] |` + anyBox)

// Move has words that accepting a conflict removes, although neither side has deleted them.
type Move struct {
	// Words need not be neighbours.
	Words []string
	// To is the index of the conflict that puts them in their other place, or Nowhere.
	To int
}

// exchange has the words of a conflict.
type exchange struct {
	counts [3]map[string]int
	// removed and added are what accepting does to them, in the order and the spelling of the texts.
	removed, added []string
}

func newExchange(t texts) exchange {
	var e exchange
	var words [3][]string
	for s, text := range t {
		words[s] = contentWords(text)
		e.counts[s] = countLower(words[s])
	}
	e.removed, e.added = e.exceeding(words[saved], saved, late), e.exceeding(words[late], late, saved)
	return e
}

// exceeding returns, once each, those of some words that one side has more often than another.
func (e exchange) exceeding(words []string, s, other side) []string {
	seen := map[string]bool{}
	return slices.DeleteFunc(words, func(word string) bool {
		word = strings.ToLower(word)
		isRepeated := seen[word]
		seen[word] = true
		return isRepeated || !e.hasMore(word, s, other)
	})
}

func (e exchange) hasMore(word string, s, other side) bool {
	return e.counts[s][word] > e.counts[other][word]
}

func (e exchange) isUntouchedBy(s side) bool { return maps.Equal(e.counts[s], e.counts[base]) }

// givesTo reports whether one side has taken a word out of one of two conflicts, and put it into the other.
func (e exchange) givesTo(to exchange, word string) bool {
	return e.hasMore(word, base, late) && to.hasMore(word, late, base) ||
		e.hasMore(word, saved, base) && to.hasMore(word, base, saved)
}

// linker finds the moves between the conflicts of a result.
type linker struct {
	all []exchange
	// removals counts how often all conflicts remove a word, and adders has the indexes of those that add it.
	removals map[string]int
	adders   map[string][]int
	// addedWeights has one for each conflict.
	addedWeights []int
	// inNote counts the words of the base, the late text and the result.
	inNote [3]func() map[string]int
}

// linkConflicts gives each conflict its moves. parts has the texts of each, and whole has the result as its saved text.
func linkConflicts(conflicts []Conflict, parts []texts, whole texts) {
	l := linker{removals: map[string]int{}, adders: map[string][]int{}}
	for s, text := range whole {
		l.inNote[s] = sync.OnceValue(func() map[string]int { return countLower(contentWords(text)) })
	}
	for _, t := range parts {
		l.add(newExchange(t))
	}
	for i := range conflicts {
		conflicts[i].Moves = l.movesOf(i)
	}
}

func (l *linker) add(e exchange) {
	for word := range countLower(e.removed) {
		l.removals[word] += e.counts[saved][word] - e.counts[late][word]
	}
	for word := range countLower(e.added) {
		l.adders[word] = append(l.adders[word], len(l.all))
	}
	l.all = append(l.all, e)
	l.addedWeights = append(l.addedWeights, weightOfAll(e.added))
}

func (l *linker) movesOf(from int) (all []Move) {
	e, given, words := l.all[from], l.givenBy(from), map[int][]string{}
	removedWeight := weightOfAll(e.removed)
	isMove := map[int]bool{}
	for to, weight := range given {
		isMostRemoved, isMostAdded := 2*weight >= removedWeight, 2*weight >= l.addedWeights[to]
		isMove[to] = isMostRemoved && (isMostAdded || e.isUntouchedBy(saved)) ||
			isMostAdded && l.all[to].isUntouchedBy(late)
	}
	for _, spelled := range e.removed {
		word := strings.ToLower(spelled)
		if to := l.destination(word, from, given); isMove[to] || l.wouldVanish(word) {
			words[to] = append(words[to], spelled)
		}
	}
	for _, to := range slices.Sorted(maps.Keys(words)) {
		all = append(all, Move{Words: words[to], To: to})
	}
	return all
}

// givenBy returns the weight of the words that a conflict gives to each other one.
func (l *linker) givenBy(from int) map[int]int {
	given := map[int]int{}
	for word := range countLower(l.all[from].removed) {
		for _, to := range l.addersNear(word, from) {
			if l.all[from].givesTo(l.all[to], word) {
				given[to] += weightOf(word)
			}
		}
	}
	return given
}

func (l *linker) addersNear(word string, from int) []int {
	all := l.adders[word]
	at, _ := slices.BinarySearch(all, from)
	return all[max(0, at-maxDestinations/2):min(len(all), at+maxDestinations/2)]
}

// destination returns the conflict that adds a word and is given the most, and of several the nearest.
func (l *linker) destination(word string, from int, given map[int]int) int {
	adders := l.addersNear(word, from)
	if len(adders) == 0 {
		return Nowhere
	}
	return slices.MinFunc(adders, func(a, b int) int {
		return cmp.Or(given[b]-given[a], max(a-from, from-a)-max(b-from, from-b))
	})
}

// wouldVanish reports whether both sides have kept a word that the result has only where conflicts remove it.
func (l *linker) wouldVanish(word string) bool {
	return l.inNote[saved]()[word] <= l.removals[word] && l.inNote[base]()[word] > 0 && l.inNote[late]()[word] > 0
}

// contentWords returns the tokens of a text, without marks, markers and fillers.
func contentWords(text string) []string {
	return slices.DeleteFunc(split(numberOrBox.ReplaceAllString(text, " ")), func(token string) bool {
		return !hasWords(token) || filler.MatchString(strings.ToLower(token))
	})
}

func countLower(words []string) map[string]int {
	counts := map[string]int{}
	for _, word := range words {
		counts[strings.ToLower(word)]++
	}
	return counts
}

func weightOfAll(words []string) (weight int) {
	for _, word := range words {
		weight += weightOf(word)
	}
	return weight
}
