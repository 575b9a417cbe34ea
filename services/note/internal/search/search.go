package search

import (
	"slices"

	"noteworks.dev/services/note/internal/directory"
	"noteworks.dev/services/note/internal/note"
)

// search returns a page of the hits of the query.
func (l lister) search() (page Page, err error) {
	w, err := directory.ThisWorkspace(l.tx)
	if err != nil {
		return page, err
	}
	parse := ParseLanguages(w.SearchLanguages).Parse
	if l.Best {
		parse = ParseLanguages(w.SearchLanguages).ParseBest
	}
	if l.words = parse(l.Words); l.words.Empty() {
		return page, nil // spaces only
	}
	l.phraseMatches = map[string]bool{}
	hits, some, err := l.find()
	if err == nil && l.words.best {
		if l.words, page.Corrections, err = l.correct(hits); err == nil && len(page.Corrections) > 0 {
			hits, some, err = l.find()
		}
	}
	if err != nil {
		return page, err
	}
	rarities := some.rarities(l.words)
	all := ranked(hits, l.words, rarities)
	if some.size == sampled { // behind these, the hits of the sample are not the next best
		all, err = l.withPhrases(all, maxFound)
	}
	if err != nil {
		return page, err
	}
	if hits, err = l.withPhrases(behind(all, l.After), l.Limit+1); err != nil {
		return page, err
	}
	if len(hits) > l.Limit {
		hits = hits[:l.Limit]
		last := hits[len(hits)-1]
		page.Next = &note.Position{ID: last.id, Rank: float32(indexOf(all, last.id))}
	}
	r := reader{Query: l.words, rarities: rarities, stems: map[string]stems{}}
	page.Items, err = l.read(idsOf(hits), note.MaxBody, func(i *Item) {
		i.Hit = &Match{}
		*i.Hit, i.Excerpt = r.passage(i.Title, i.Body, note.ExcerptLength)
		for _, w := range hits[indexOf(hits, string(i.ID))].missing(l.words) {
			i.Hit.Missing = append(i.Hit.Missing, w.text)
		}
	})
	if err == nil {
		err = l.addPaths(page.Items)
	}
	return page, err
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
