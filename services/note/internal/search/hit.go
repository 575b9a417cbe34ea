package search

import (
	"slices"
	"time"

	"noteworks.dev/services/note/internal/postgres"
)

// hit is a note that has one of the words.
type hit struct {
	id       string
	at       time.Time
	title    string // folded
	length   int    // in terms
	archived bool
	// selected is false if a filter rejects the note, and allowed if its document fails a phrase or an
	// exclusion. Such a note counts only for the idf.
	selected, allowed bool
	postings          []posting // for each word of the query

	tier  int
	score float64
}

// posting is what a document has of one word of the query.
type posting struct {
	matches bool // in any way that the query accepts, also as a part of a word
	inTitle bool
	exact   bool // the word itself
	inFile  bool // one of the note's files has it
	// tf is the term frequency of the word in all its forms. Parts of other words do not count.
	tf int
}

func idsOf(hits []hit) []string {
	ids := make([]string, len(hits))
	for i, h := range hits {
		ids[i] = h.id
	}
	return ids
}

func (p posting) found() bool { return p.matches || p.inFile }

// needsFiles reports whether one of the words is only in a file.
func (h hit) needsFiles() bool {
	return slices.ContainsFunc(h.postings, func(p posting) bool { return p.inFile && !p.matches })
}

// missing returns the words that the note lacks.
func (h hit) missing(q Query) (words []word) {
	for i, p := range h.postings {
		if !p.found() {
			words = append(words, q.words[i])
		}
	}
	return words
}

// Each function would fetch a stored document again, so the subquery does it once, by deleting a term that none has.
// All tests are then binary searches. With equal weights, the cover density of a word is the number of its positions.
const selectHits = `-- SELECT note_search
select n.id, s.at, s.title, length(s.doc), n.id in (select id from archived_by(:'person')),
	n.updated_at >= :'since' and n.updated_at < :'before'
		and (select * from is_selected(n.id, n.owner_id, n.created_by, :'person', :'selection')),
	s.doc @@ (select :'with_operators'::text::tsquery),
	array_to_string(array(select s.doc @@ test from unnest((select :'tests'::text[]::tsquery[])) test), ''),
	array_to_string(array(
		select chr(ascii('0') + case when s.doc @@ forms
			then least(greatest(ts_rank_cd('{1, 1, 1, 1}', s.doc, forms)::int, 1), :'max_tf') else 0 end)
		from unnest((select :'forms'::text[]::tsquery[])) forms), '')
from unnest((select :'ids'::uuid[])) c (id),
	lateral (select note_id, at, title, ts_delete(doc, ' ') as doc from note_search
		where own(workspace_id) and note_id = c.id offset 0) s,
	lateral (select * from notes n where own(n.workspace_id) and n.id = s.note_id
		and fits_trash(trashed_at, trashed_with, owner_id, trashed_by, :'person', :'selection') offset 0) n
where s.doc @@ (select :'any_word'::text::tsquery)`

// readHits reads the documents of notes that the person sees, and returns those with one of the words.
func (l searcher) readHits(ids []string) ([]hit, error) {
	return l.readDocuments(ids, l.query.anyWord(), l.query.withOperators(l.query.anyWord()))
}

// readDocuments returns the notes whose documents match wanted. allowed is the tsquery for hit.allowed.
func (l searcher) readDocuments(ids []string, wanted, allowed string) ([]hit, error) {
	if len(ids) == 0 {
		return nil, nil
	}
	q := l.query
	var forms, tests []string
	for _, w := range q.words {
		forms = append(forms, w.anyForm())
		tests = append(tests, q.inText(w), q.inTitle(w), quoted(w.text))
	}
	args := l.Args()
	args["ids"], args["tests"], args["forms"], args["max_tf"] = ids, tests, forms, maxPlaces
	args["any_word"], args["with_operators"] = wanted, allowed
	return postgres.Rows(l.tx, func(s postgres.Scanner) (h hit, err error) {
		var results, counts string // such as "tfttff" and "30" for two words
		err = s.Scan(&h.id, &h.at, &h.title, &h.length, &h.archived, &h.selected, &h.allowed, &results, &counts)
		if err != nil {
			return h, err
		}
		testsPerWord := len(tests) / len(q.words)
		for i := range q.words {
			is := results[i*testsPerWord:]
			p := posting{matches: is[0] == 't', inTitle: is[1] == 't', exact: is[2] == 't', tf: int(counts[i] - '0')}
			h.postings = append(h.postings, p)
		}
		return h, nil
	}, selectHits, args)
}
