package search

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"time"
	"unicode/utf8"
)

// The score is BM25, with a bonus for each word of the title. `make bench-relevance` measures it.
const (
	// saturation (k1) is how slowly more occurrences of a word lose their effect, and lengthWeight (b) how much a long note loses.
	saturation, lengthWeight = 1.2, 0.75
	// titleBonus is what a word in the title adds, however long the note is.
	titleBonus = 0.9
	// Compared with the word itself, another form of it counts so much, and a part of a word so much.
	otherForm, partOfWord = 0.9, 0.5
	// recency is the most that a new note gains. It halves every halfLife.
	recency, halfLife = 0.03, 90 * 24 * time.Hour
	// archivedWeight is what remains of the score of a note that the person has archived.
	archivedWeight = 0.5
)

// hit is a note that has one of the words.
type hit struct {
	id       string
	at       time.Time
	title    string // folded
	length   int    // in terms
	archived bool
	ranks    [][]float64 // for each word, those of its probesOf

	class int
	score float64
}

func idsOf(hits []hit) []string {
	ids := make([]string, len(hits))
	for i, h := range hits {
		ids[i] = h.id
	}
	return ids
}

// probesOf returns the tsqueries whose ranks are measured: for each word, in the title, itself, as it is
// written, and its stems.
func probesOf(q Query) (all []string) {
	for _, w := range q.words {
		all = append(all, q.inTitle(w), quoted(w.text), w.written)
		for _, stem := range w.stems[:len(q.languages)] {
			all = append(all, quoted(cmp.Or(stem, w.text)))
		}
	}
	return all
}

func (h hit) ranksOf(word int) (exact, written, form float64) {
	ranks := h.ranks[word]
	for _, rank := range ranks[3:] {
		form = max(form, rank)
	}
	return ranks[1], ranks[2], form
}

func (h hit) has(q Query, word int) bool {
	_, written, form := h.ranksOf(word)
	return written > 0 || q.best && !q.words[word].required && form > 0
}

func (h hit) hasInTitle(word int) bool { return h.ranks[word][0] > 0 }

// missing returns the words that the note lacks.
func (h hit) missing(q Query) (words []word) {
	for i, w := range q.words {
		if !h.has(q, i) {
			words = append(words, w)
		}
	}
	return words
}

// about returns how much the note is about a word, if a note's usual length is mean.
func (h hit) about(word int, mean float64) float64 {
	exact, written, form := h.ranksOf(word)
	count, weight := occurrences(max(exact, form)), 1.0
	switch {
	case exact > 0:
	case form > 0:
		weight = otherForm
	case written > 0:
		count, weight = 1, partOfWord
	default:
		return 0
	}
	score := count * (saturation + 1) / (count + saturation*(1-lengthWeight+lengthWeight*float64(h.length)/mean))
	if h.hasInTitle(word) {
		score += titleBonus
	}
	return weight * score
}

// occurrences returns the number of a term's positions, which PostgreSQL tells only by unpacking the whole
// document. With equal weights, its ts_rank is (1 + 1/4 + … + 1/n²) / (π²/6), and this is the inverse.
func occurrences(rank float64) float64 {
	return min(math.Round(6/(math.Pi*math.Pi*max(1-rank, 1e-3))-0.5), maxPlaces)
}

// sample has the hits among some of the notes that a person sees.
type sample struct {
	hits []hit
	size int
}

func (s sample) count(counts func(hit) bool) (n int) {
	for _, h := range s.hits {
		if counts(h) {
			n++
		}
	}
	return n
}

// rarities returns the inverse document frequency of each word. Notes that have it only as a part of
// another word count only if it is found in no other way.
func (s sample) rarities(q Query) []float64 {
	all := make([]float64, len(q.words))
	for i := range all {
		n := s.count(func(h hit) bool { exact, _, form := h.ranksOf(i); return exact+form > 0 })
		if n == 0 {
			n = s.count(func(h hit) bool { return h.has(q, i) })
		}
		all[i] = math.Log(1 + (float64(max(s.size-n, 0))+0.5)/(float64(n)+0.5))
	}
	return all
}

// ranked returns the hits that answer the query, the best first: those whose title has its text, then
// those with all words, then the others. A question has words such as "get" or "much" that any long note
// contains, so there it counts for nothing to have them all.
func ranked(hits []hit, q Query, rarities []float64) []hit {
	var (
		newest time.Time
		mean   float64
	)
	for _, h := range hits {
		if mean += float64(h.length) / float64(len(hits)); h.at.After(newest) {
			newest = h.at
		}
	}
	var kept []hit
	for _, h := range hits {
		missing := h.missing(q)
		if slices.ContainsFunc(missing, func(w word) bool { return !q.best || w.required }) {
			continue
		}
		for i, rarity := range rarities {
			h.score += float64(1+q.words[i].repeats) * rarity * h.about(i, mean)
		}
		h.score *= 1 + recency*math.Exp2(-float64(newest.Sub(h.at))/float64(halfLife))
		if len(missing) == 0 || q.question {
			h.class = 1
		}
		if h.archived {
			h.score *= archivedWeight
		} else if len(missing) == 0 {
			h.class += q.titled(h.title)
		}
		kept = append(kept, h)
	}
	slices.SortFunc(kept, func(a, b hit) int {
		return cmp.Or(cmp.Compare(b.class, a.class), cmp.Compare(b.score, a.score), b.at.Compare(a.at), strings.Compare(b.id, a.id))
	})
	return kept
}

// titled returns 2 for a title that begins with the query's text, 1 for one that contains it, and otherwise 0.
func (q Query) titled(title string) int {
	switch {
	case strings.HasPrefix(title, q.text):
		return 2
	case utf8.RuneCountInString(q.text) >= minPart && strings.Contains(title, q.text):
		return 1
	}
	return 0
}
