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
	// bm25K1 is how slowly more occurrences of a word lose their effect, and bm25B how much a long note loses.
	bm25K1, bm25B = 1.2, 0.75
	// titleBonus is what a word in the title adds, however long the note is.
	titleBonus = 0.9
	// Compared with the word itself, another form of it counts so much, and a part of a word so much.
	otherForm, partOfWord = 0.9, 0.5
	// inFile is the factor of a word that only a file has.
	inFile = 0.3
	// recency is the most that a new note gains. It halves every halfLife.
	recency, halfLife = 0.03, 90 * 24 * time.Hour
	// archivedWeight is what remains of the score of a note that the person has archived.
	archivedWeight = 0.5
)

// A hit of a higher tier comes first, whatever its score.
const (
	tierSomeWords = iota
	tierInFiles
	tierAllWords
	tierInTitle
	tierTitlePrefix
)

// rank returns the hits that answer the query, the best first.
func rank(hits []hit, q Query, idf []float64) (ranked []hit) {
	var (
		newest     time.Time
		meanLength float64
	)
	for _, h := range hits {
		meanLength += float64(h.length) / float64(len(hits))
		if h.at.After(newest) {
			newest = h.at
		}
	}
	for _, h := range hits {
		if !h.answers(q) {
			continue
		}
		for i, p := range h.postings {
			h.score += q.words[i].weight(idf[i]) * p.score(float64(h.length)/meanLength)
		}
		h.score *= 1 + recency*math.Exp2(-float64(newest.Sub(h.at))/float64(halfLife))
		if h.archived {
			h.score *= archivedWeight
		}
		h.tier = q.tierOf(h)
		ranked = append(ranked, h)
	}
	slices.SortFunc(ranked, func(a, b hit) int {
		return cmp.Or(b.tier-a.tier, cmp.Compare(b.score, a.score), b.at.Compare(a.at), strings.Compare(b.id, a.id))
	})
	return ranked
}

// answers reports whether the note is a result, as far as its document tells.
func (h hit) answers(q Query) bool {
	return h.selected && h.allowed && (q.best || len(h.missing(q)) == 0)
}

// idf returns the inverse document frequency of each word. Notes that have it only as a part of
// another word count only if it is found in no other way.
func (s sample) idf(q Query) []float64 {
	idf := make([]float64, len(q.words))
	for i := range idf {
		df := s.frequency(func(h hit) bool { return h.postings[i].tf > 0 })
		if df == 0 {
			df = s.frequency(func(h hit) bool { return h.postings[i].matches })
		}
		idf[i] = math.Log(1 + (float64(s.size-df)+0.5)/(float64(df)+0.5))
	}
	return idf
}

// weight returns how much a word counts in its query.
func (w word) weight(idf float64) float64 { return float64(1+w.repeats) * idf }

// score returns BM25's factor for the term frequency. relativeLength is 1 for a note of the mean length.
func (p posting) score(relativeLength float64) float64 {
	if !p.found() {
		return 0
	}
	if !p.matches {
		return inFile
	}
	tf := float64(max(p.tf, 1))
	score := tf * (bm25K1 + 1) / (tf + bm25K1*(1-bm25B+bm25B*relativeLength))
	if p.inTitle {
		score += titleBonus
	}
	switch {
	case p.exact:
		return score
	case p.tf > 0:
		return score * otherForm
	}
	return score * partOfWord
}

// tierOf returns the tier of a hit. A question has words such as "get" or "much" that any long note
// contains, so there it counts for nothing to have them all.
func (q Query) tierOf(h hit) int {
	lacksWords := len(h.missing(q)) > 0
	switch {
	case lacksWords && !q.question:
		return tierSomeWords
	case h.needsFiles() && !q.question:
		return tierInFiles
	case lacksWords || h.archived:
		return tierAllWords
	case strings.HasPrefix(h.title, q.text):
		return tierTitlePrefix
	case utf8.RuneCountInString(q.text) >= minPart && strings.Contains(h.title, q.text):
		return tierInTitle
	}
	return tierAllWords
}
