package merge

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"sync"
)

const (
	// Nowhere is the other place of words that no conflict puts back.
	Nowhere = -1
	// maxPlaces limits how many conflicts that add a word are compared.
	maxPlaces = 20
	// maxKept limits the words by which a move is checked.
	maxKept = 20
)

// slight matches a word that shows no move if the note has it elsewhere, too, such as "in" or one Chinese character.
var slight = regexp.MustCompile(`^(?:\p{Ll}{1,2}|\p{Lo}|A|I)$`)

// Move has words that accepting a conflict removes, although a side may only have moved them.
type Move struct {
	// Quote reaches from the first of them to the last.
	Quote string
	Kept  Kept
	// To is the index of the conflict that puts them in their other place, or Nowhere.
	To int
	// IsHalf means that one of the two conflicts is there only because of this move. Two conflicts of their own may
	// share a word by chance.
	IsHalf bool
}

// Kept says how often a note has some words at least, as long as they are only moved. The JSON is how it is stored.
type Kept map[string]int

// LostBetween returns the indexes of those that a change of a text leaves too few of, or removes without having them in
// their other place. otherPlace returns the text of that after the change.
func LostBetween(before, after string, all []Kept, otherPlace func(index int) string) (lost []int) {
	sought := Kept{}
	for _, kept := range all {
		maps.Copy(sought, kept)
	}
	had, has := countSought(before, sought), countSought(after, sought)
	for i, kept := range all {
		placed := sync.OnceValue(func() map[string]int { return countSought(otherPlace(i), kept) })
		for word, count := range kept {
			isRemoved, areTooFew := has[word] < had[word], has[word] < count
			if isRemoved && (areTooFew || placed()[word] == 0) {
				lost = append(lost, i)
				break
			}
		}
	}
	return lost
}

// linker finds the moves between the conflicts of a result.
type linker struct {
	all []exchange
	// removals and additions count what all conflicts do to a word. adders has the indexes of those that add it.
	removals, additions map[string]int
	adders              map[string][]int
	// inNote counts the removed words in the base, the late text and the result.
	inNote [3]func() map[string]int
}

// newLinker takes the texts of each conflict, and those of the note with the result as the saved one.
func newLinker(conflicts []texts, whole texts) *linker {
	l := &linker{removals: map[string]int{}, additions: map[string]int{}, adders: map[string][]int{}}
	for i, t := range conflicts {
		e := newExchange(t)
		l.all = append(l.all, e)
		for _, word := range e.removed {
			l.removals[word] += e.counts[saved][word] - e.counts[late][word]
		}
		for _, word := range e.added {
			l.additions[word] += e.counts[late][word] - e.counts[saved][word]
			l.adders[word] = append(l.adders[word], i)
		}
	}
	for s, text := range whole {
		l.inNote[s] = sync.OnceValue(func() map[string]int { return countSought(text, l.removals) })
	}
	return l
}

// movesOf returns those of one conflict, which has this saved text.
func (l *linker) movesOf(from int, text string) (all []Move) {
	given := l.givenBy(from)
	moved := l.movedWords(from, given)
	quotes := sync.OnceValue(func() quoter { return newQuoter(text) })
	for _, to := range slices.Sorted(maps.Keys(moved)) {
		words := moved[to]
		m := Move{Quote: quotes().quote(words), Kept: l.kept(words), To: to, IsHalf: l.areHalves(from, to, given)}
		isWholeHalf := m.IsHalf && len(words) == len(l.all[from].removed)
		if isWholeHalf || !slight.MatchString(m.Quote) || slices.ContainsFunc(words, l.wouldVanish) {
			all = append(all, m)
		}
	}
	return all
}

// movedWords returns those of a conflict by their other place. One that the note has elsewhere, too, must be in most
// of what a side has changed here. Between conflicts of their own, that side must not have replaced a value.
func (l *linker) movedWords(from int, given transfers) map[int][]string {
	e, moved := l.all[from], map[int][]string{}
	var weights [3]int
	for _, word := range e.removed {
		weights[e.mover(word)] += weightOf(word)
	}
	replaces := [3]bool{late: e.exceeds(late, base), saved: e.exceeds(base, saved)}
	for _, word := range e.removed {
		mover := e.mover(word)
		to := l.otherPlace(word, from, given[mover])
		isMost := 2*given[mover][to] >= weights[mover]
		if isMost && (!replaces[mover] || l.areHalves(from, to, given)) || l.wouldVanish(word) {
			moved[to] = append(moved[to], word)
		}
	}
	return moved
}

func (l *linker) areHalves(from, to int, given transfers) bool {
	return given[late][to] > 0 && l.all[from].isUntouchedBy[saved] ||
		given[saved][to] > 0 && l.all[to].isUntouchedBy[late]
}

// transfers has, for each side, the weight of the words that it has moved between a conflict and each other one.
type transfers [3]map[int]int

func (l *linker) givenBy(from int) transfers {
	given := transfers{late: {}, saved: {}}
	for _, word := range l.all[from].removed {
		mover := l.all[from].mover(word)
		for _, to := range l.addersNear(word, from) {
			if l.all[to].isOtherPlace(word, mover) {
				given[mover][to] += weightOf(word)
			}
		}
	}
	return given
}

func (l *linker) addersNear(word string, from int) []int {
	all := l.adders[word]
	at, _ := slices.BinarySearch(all, from)
	return all[max(0, at-maxPlaces/2):min(len(all), at+maxPlaces/2)]
}

// otherPlace returns the conflict that adds a word and is given the most, and of several the nearest.
func (l *linker) otherPlace(word string, from int, given map[int]int) int {
	adders := l.addersNear(word, from)
	if len(adders) == 0 {
		return Nowhere
	}
	distance := func(to int) int { return max(to-from, from-to) }
	return slices.MinFunc(adders, func(a, b int) int { return cmp.Or(given[b]-given[a], distance(a)-distance(b)) })
}

// wouldVanish reports whether both sides have kept a word that the result has only where conflicts remove it.
func (l *linker) wouldVanish(word string) bool {
	return l.inNote[base]()[word] > 0 && l.inNote[saved]()[word] <= l.removals[word] && l.inNote[late]()[word] > 0
}

// kept takes the words that would vanish, or else the rarest. The note must have each once, and as often as with all
// conflicts accepted or with none.
func (l *linker) kept(words []string) Kept {
	kept, counts := Kept{}, l.inNote[saved]()
	telling := slices.DeleteFunc(slices.Clone(words), func(word string) bool { return !l.wouldVanish(word) })
	if len(telling) == 0 {
		telling = []string{slices.MinFunc(words, func(a, b string) int { return counts[a] - counts[b] })}
	}
	for _, word := range telling[:min(len(telling), maxKept)] {
		kept[word] = max(1, counts[word]-max(0, l.removals[word]-l.additions[word]))
	}
	return kept
}
