package search

import (
	"cmp"
	"slices"

	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/postgres"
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
func (l lister) topCandidates(s sample) ([]string, error) {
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
func (l lister) byClauses(all []clause) ([]string, error) {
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
func (l lister) byPostings(clauses []clause, limit int) ([]string, error) {
	if len(clauses) == 0 {
		return nil, nil
	}
	terms, weights := make([]string, len(clauses)), make([]float64, len(clauses))
	for i, c := range clauses {
		terms[i], weights[i] = c.terms, c.weight
	}
	args := postgres.Args{terms, weights, limit}
	wanted := l.wanted(&args)
	return l.ids(`select s.note_id from (
	select note_id, at, sum(clause.weight) as weight
	from unnest($1::text[]::tsquery[], $2::float8[]) clause (terms, weight), note_search_matches(clause.terms)
	group by at, note_id order by weight desc, at desc, note_id desc offset 0
) s where `+wanted+` order by weight desc, at desc, note_id desc limit $3`, args)
}

// newestWith returns the newest selected notes that match a tsquery.
func (l lister) newestWith(terms string, limit int) ([]string, error) {
	l.terms = terms
	l.Limit = limit - 1 // byTime returns one more
	newest, err := l.byTime()
	ids := make([]string, len(newest))
	for i, p := range newest {
		ids[i] = p.ID
	}
	return ids, err
}

// byTitlePrefix returns the selected notes whose titles begin with the query, in alphabetical order.
func (l lister) byTitlePrefix(limit int) ([]string, error) {
	args := postgres.Args{l.query.text, limit}
	l.terms = l.query.withOperators(l.query.anyWord())
	wanted := l.wanted(&args)
	return l.ids(`select note_id from (select note_search_by_title($1) as note_id offset 0) s
where `+wanted+` limit $2`, args)
}

// wanted returns the condition that the note of a document s is selected. Access comes first, because for
// most notes it fails.
func (l lister) wanted(args *postgres.Args) string {
	return `case when ` + access.Sees("s.note_id", args.Add(l.person)) + ` then (select true from notes n
	where own(n.workspace_id) and n.id = s.note_id and ` + l.listed(args) + `
		and ` + l.withTerms(l.filtered(args), args) + `) end`
}

// withTerms adds to a condition on a note n that its document matches l.terms. It is read last.
func (l lister) withTerms(condition string, args *postgres.Args) string {
	if l.terms == "" {
		return condition
	}
	return `case when ` + condition + ` then (select d.doc @@ (select ` + args.Add(l.terms) + `::text::tsquery)
	from note_search d where own(d.workspace_id) and d.note_id = n.id) end`
}
