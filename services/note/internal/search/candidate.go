package search

import (
	"cmp"
	"slices"
)

const (
	// A search has up to maxHits. With Selection.Best, it has up to maxBestHits in a larger collection than that.
	maxHits, maxBestHits = 1_000, 500
	// maxTitlePrefixes limits the candidates whose titles begin with the query.
	maxTitlePrefixes = 50
)

func (q Query) maxHits() int {
	if q.best {
		return maxBestHits
	}
	return maxHits
}

// topCandidates returns the notes of a large collection that are worth ranking: those with the rarest
// words in their titles, and those with them anywhere. Access, filters and operators apply before each
// limit. So the candidates are all matching notes, or more than the search returns.
func (l searcher) topCandidates(s sample) ([]string, error) {
	q := l.query
	byPrefix, err := l.topWithPhrases(maxTitlePrefixes, l.byTitlePrefix)
	if err != nil {
		return nil, err
	}
	byTitle, err := l.byClauses(s.clauses(q, q.inTitle, func(p posting) bool { return p.inTitle }))
	if err != nil {
		return nil, err
	}
	byText, err := l.byClauses(s.clauses(q, q.inText, func(p posting) bool { return p.matches }))
	return distinct(slices.Concat(byPrefix, byTitle, byText)), err
}

// clause is a tsquery whose matches are candidates.
type clause struct {
	terms  string
	weight float64
	common bool
}

// clauses returns one for all words together, and one for each word if a note may lack some; the
// heaviest first. terms finds a word in the title or in the text, and has tells the same from a posting.
func (s sample) clauses(q Query, terms func(word) string, has func(posting) bool) []clause {
	idf := s.idf(q)
	ofWords := func(from, to int) clause {
		c := clause{terms: q.withOperators(joined(q.words[from:to], "&", terms))}
		for i := from; i < to; i++ {
			c.weight += q.words[i].weight(idf[i])
		}
		notes := s.frequency(func(h hit) bool {
			return h.allowed && !slices.ContainsFunc(h.postings[from:to], func(p posting) bool { return !has(p) })
		})
		c.common = notes*commonOneIn >= s.size
		return c
	}
	all := []clause{ofWords(0, len(q.words))}
	if len(q.words) > 1 && slices.ContainsFunc(q.words, q.isOptional) {
		for i := range q.words {
			all = append(all, ofWords(i, i+1))
		}
	}
	slices.SortStableFunc(all, func(a, b clause) int { return cmp.Compare(b.weight, a.weight) })
	return all
}

// byClauses returns the best matches of the rare clauses. While these are too few, it adds the newest
// matches of the common ones, whose postings would take long to read.
func (l searcher) byClauses(all []clause) ([]string, error) {
	limit := l.query.maxHits() + 1
	rare := slices.DeleteFunc(slices.Clone(all), func(c clause) bool { return c.common })
	ids, err := l.topWithPhrases(limit, func(n int) ([]string, error) { return l.byPostings(rare, n) })
	if err != nil {
		return nil, err
	}
	for _, c := range all {
		if !c.common || len(ids) >= limit {
			continue
		}
		more, err := l.topWithPhrases(limit, func(n int) ([]string, error) { return l.newestWith(c.terms, n) })
		if err != nil {
			return nil, err
		}
		ids = distinct(append(ids, more...))
	}
	return ids, nil
}

// byPostings returns the selected notes whose clauses have the most weight, and among equals the newest.
// The migrations say why the index is read by a function.
func (l searcher) byPostings(clauses []clause, limit int) ([]string, error) {
	if len(clauses) == 0 {
		return nil, nil
	}
	terms, weights := make([]string, len(clauses)), make([]float64, len(clauses))
	for i, c := range clauses {
		terms[i], weights[i] = c.terms, c.weight
	}
	args := l.Args()
	args["clauses"], args["weights"], args["limit"] = terms, weights, limit
	return l.ids(selectByPostings, args)
}

// Access comes first, because for most notes it fails.
const selectByPostings = `-- SELECT note_search
select s.note_id from (
	select note_id, at, sum(clause.weight) as weight
	from unnest(:'clauses'::text[]::tsquery[], :'weights'::float8[]) clause (terms, weight),
		note_search_matches(clause.terms)
	group by at, note_id order by weight desc, at desc, note_id desc offset 0) s
where case when (select max(role) from roles_in(s.note_id, :'person')) > 0 then (
	select case when (select * from is_selected(n.id, n.owner_id, n.created_by, :'person', :'selection'))
		then (select * from has_terms(n.id, :'terms')) end
	from notes n where own(n.workspace_id) and n.id = s.note_id and updated_at >= :'since' and updated_at < :'before'
		and fits_trash(trashed_at, trashed_with, owner_id, trashed_by, :'person', :'selection')) end
order by weight desc, at desc, note_id desc limit :'limit'`

// newestWith returns the newest selected notes that match a tsquery.
func (l searcher) newestWith(terms string, limit int) ([]string, error) {
	l.Terms = terms
	l.Limit = limit - 1 // ByTime returns one more
	newest, err := l.ByTime()
	ids := make([]string, len(newest))
	for i, p := range newest {
		ids[i] = p.ID
	}
	return ids, err
}

// byTitlePrefix returns the selected notes whose titles begin with the query, in alphabetical order.
func (l searcher) byTitlePrefix(limit int) ([]string, error) {
	l.Terms = l.query.withOperators(l.query.anyWord())
	args := l.Args()
	args["prefix"], args["limit"] = l.query.text, limit
	return l.ids(selectByTitle, args)
}

const selectByTitle = `-- SELECT note_search
select note_id from (select note_search_by_title(:'prefix') as note_id offset 0) s
where case when (select max(role) from roles_in(s.note_id, :'person')) > 0 then (
	select case when (select * from is_selected(n.id, n.owner_id, n.created_by, :'person', :'selection'))
		then (select * from has_terms(n.id, :'terms')) end
	from notes n where own(n.workspace_id) and n.id = s.note_id and updated_at >= :'since' and updated_at < :'before'
		and fits_trash(trashed_at, trashed_with, owner_id, trashed_by, :'person', :'selection')) end
limit :'limit'`
