package search

import (
	"noteworks.dev/services/note/internal/postgres"
)

const (
	// maxWhole is the size of a collection up to which all its hits are ranked. Choosing candidates
	// reads about as many documents.
	maxWhole = 2_000
	// sampleSize is how many notes of a larger collection give the idf.
	sampleSize = 1_000
	// probeSize is the number of documents that are read to learn whether the words are common.
	probeSize = 32
	// Terms are common if one note in commonOneIn has them. Reading documents is then cheaper than
	// reading the postings, and so it is for up to fewDocuments.
	commonOneIn, fewDocuments = 5, 100
)

// collection is the notes of the searched tree, tag or view that the person sees. All statistics come
// from it, so the order of the hits tells nothing about other notes.
type collection struct {
	ids   []string
	whole bool // otherwise, ids has only a sample
}

// sample is a part of the collection, or all of it.
type sample struct {
	size int
	hits []hit
}

// frequency returns the document frequency of a condition.
func (s sample) frequency(matches func(hit) bool) (notes int) {
	for _, h := range s.hits {
		if matches(h) {
			notes++
		}
	}
	return notes
}

func (l searcher) collection() (collection, error) {
	ids, err := l.Collection(maxWhole + 1)
	if len(ids) > maxWhole {
		return collection{ids: distinct(ids[:sampleSize])}, err
	}
	return collection{ids: distinct(ids), whole: true}, err
}

// find returns the hits to rank, and the sample that gives their idf.
func (l searcher) find(c collection) ([]hit, sample, error) {
	ids := c.ids
	if !c.whole && len(l.query.words) == 1 { // the idf of a single word does not change the order
		ids = ids[:min(len(ids), probeSize)]
	}
	hits, err := l.hitsAmong(ids)
	s := sample{size: len(ids), hits: hits}
	if err == nil && !c.whole {
		hits, err = l.topHits(s)
	}
	if err != nil {
		return nil, s, err
	}
	hits, err = l.addFiles(hits)
	return hits, s, err
}

func (l searcher) topHits(s sample) ([]hit, error) {
	candidates, err := l.topCandidates(s)
	if err != nil {
		return nil, err
	}
	return l.readHits(candidates)
}

const selectMatching = `-- SELECT note_search
select unnest(:'ids'::uuid[]) intersect select note_id from note_search_matches(:'terms'::text::tsquery)`

// hitsAmong is readHits for notes of which few may be hits. The postings then tell which documents to read.
func (l searcher) hitsAmong(ids []string) ([]hit, error) {
	if len(ids) <= fewDocuments {
		return l.readHits(ids)
	}
	probe, rest := ids[:probeSize], ids[probeSize:]
	hits, err := l.readHits(probe)
	if err != nil {
		return nil, err
	}
	if len(hits)*commonOneIn < probeSize {
		rest, err = l.ids(selectMatching, postgres.Named{"ids": rest, "terms": l.query.anyWord()})
		if err != nil {
			return nil, err
		}
	}
	more, err := l.readHits(rest)
	return append(hits, more...), err
}

func (l searcher) ids(statement string, args postgres.Named) ([]string, error) {
	return postgres.Rows(l.tx, postgres.Value[string], statement, args)
}

// distinct returns each text once, in the order of their first occurrences.
func distinct(texts []string) (unique []string) {
	seen := make(map[string]bool, len(texts))
	for _, text := range texts {
		if !seen[text] {
			seen[text] = true
			unique = append(unique, text)
		}
	}
	return unique
}
