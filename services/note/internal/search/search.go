package search

import (
	"slices"

	"noteworks.dev/services/note/internal/directory"
	"noteworks.dev/services/note/internal/note"
)

// search returns a page of the hits of the query.
func (l lister) search() (page Page, err error) {
	l.query, err = l.parse()
	if err != nil || l.query.Empty() { // spaces only
		return page, err
	}
	l.phraseMatches = map[string]bool{}
	// Before the documents are read, so that a result without the flag has the notes that waited.
	if page.IndexBehind, err = isBehind(l.tx); err != nil {
		return page, err
	}
	notes, err := l.collection()
	if err != nil {
		return page, err
	}
	hits, sample, err := l.find(notes)
	if err != nil {
		return page, err
	}
	if l.query, page.Corrections, err = l.correct(slices.Concat(hits, sample.hits)); err != nil {
		return page, err
	}
	if len(page.Corrections) > 0 {
		if hits, sample, err = l.find(notes); err != nil {
			return page, err
		}
	}
	idf := sample.idf(l.query)
	hits = rank(hits, l.query, idf)
	if !notes.whole || len(notes.ids) > maxHits {
		if hits, page.Truncated, err = l.truncate(hits); err != nil {
			return page, err
		}
	}
	page.Page, err = l.pageOf(hits, idf)
	return page, err
}

func (l lister) parse() (Query, error) {
	w, err := directory.ThisWorkspace(l.tx)
	if l.Best {
		return ParseLanguages(w.SearchLanguages).ParseBest(l.Words), err
	}
	return ParseLanguages(w.SearchLanguages).Parse(l.Words), err
}

// truncate returns the ranked hits up to the last that a search may have, and whether more meet the phrases.
func (l lister) truncate(ranked []hit) ([]hit, bool, error) {
	limit := l.query.maxHits()
	if len(ranked) <= limit {
		return ranked, false, nil
	}
	ids, err := l.idsWithPhrases(idsOf(ranked), limit+1)
	if len(ids) <= limit {
		return ranked, false, err
	}
	return ranked[:indexOf(ranked, ids[limit])], true, err
}

// pageOf returns the ranked hits after the cursor that meet the phrases, with their best passages.
func (l lister) pageOf(ranked []hit, idf []float64) (page note.Page[Item], err error) {
	ids, err := l.idsWithPhrases(idsOf(behind(ranked, l.After)), l.Limit+1)
	if err != nil {
		return page, err
	}
	if len(ids) > l.Limit {
		ids = ids[:l.Limit]
		last := ids[len(ids)-1]
		page.Next = &note.Position{ID: last, Rank: float32(indexOf(ranked, last))}
	}
	r := reader{Query: l.query, idf: idf, stems: map[string]stems{}}
	page.Items, err = l.read(ids, note.MaxBody, func(i *Item) {
		i.Hit = &Match{}
		*i.Hit, i.Excerpt = r.passage(i.Title, i.Body, note.ExcerptLength)
		for _, w := range ranked[indexOf(ranked, string(i.ID))].missing(l.query) {
			i.Hit.Missing = append(i.Hit.Missing, w.text)
		}
	})
	if err != nil {
		return page, err
	}
	return page, l.addPaths(page.Items)
}

// behind returns the hits after the last one of a page. All scores change a little whenever a note does,
// so a cursor has that note, and its rank in case it is gone.
func behind(hits []hit, last *note.Position) []hit {
	if last == nil {
		return hits
	}
	if at := indexOf(hits, last.ID); at >= 0 {
		return hits[at+1:]
	}
	return hits[int(min(max(last.Rank, 0), float32(len(hits)))):]
}

func indexOf(hits []hit, id string) int {
	return slices.IndexFunc(hits, func(h hit) bool { return h.id == id })
}
