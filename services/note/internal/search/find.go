package search

import (
	"encoding/json"
	"slices"
	"strconv"

	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

const (
	// fewSearched is the number of candidates up to which all of them are ranked. Of more, a sample of
	// sampled notes tells how rare the words are, and the index chooses which are ranked.
	fewSearched, sampled = 2_000, 500
	// maxFound limits the notes, the newest, that one question to the index adds.
	maxFound = 500
	// Words are frequent if one in frequency notes has them. The index would return a large part of the
	// workspace for those. So the newestDocuments are searched first, and then up to manySearched candidates.
	frequency, newestDocuments, manySearched = 50, 20_000, 30_000

	newestDocumentFirst = ` order by s.at desc, s.note_id desc limit `
)

// find returns the selected notes that have one of the words, and how rare the words are. Only notes that
// the person sees count, because the order of the hits would tell about others.
func (l lister) find() ([]hit, sample, error) {
	from, count, err := l.candidates(fewSearched)
	if err != nil {
		return nil, sample{}, err
	}
	if count <= fewSearched {
		hits, err := l.measure(from)
		return hits, sample{hits, count}, err
	}
	some := sample{size: sampled}
	some.hits, err = l.measure(func(args *postgres.Args) string {
		return `select id from (` + from(args) + `) c limit ` + strconv.Itoa(sampled)
	})
	if err != nil {
		return nil, some, err
	}
	ids, err := l.promising(some)
	if err != nil {
		return nil, some, err
	}
	hits, err := l.measure(func(args *postgres.Args) string { return `select unnest(` + args.Add(ids) + `::uuid[]) as id` })
	return hits, some, err
}

// promising returns the notes that are worth ranking, among many: those with the words in their titles,
// with all words, and with the rare ones.
func (l lister) promising(some sample) ([]string, error) {
	q := l.words
	ids, err := l.withAllWords(some)
	if err != nil {
		return nil, err
	}
	questions := []string{joined(q.words, "&", q.inTitle)}
	if q.best && len(q.words) > 1 {
		questions = append(questions, joined(q.words, "|", q.inTitle))
		if rare := some.rare(q); len(rare) > 0 {
			questions = append(questions, joined(rare, "|", q.inText))
		}
	}
	for _, terms := range questions {
		more, err := l.newestOf(inIndex, terms, maxFound)
		if err != nil {
			return nil, err
		}
		ids = append(ids, more...)
	}
	args := postgres.Args{q.text}
	titled, err := l.ids(`select s.note_id from (select * from note_search_titled($1) offset 0) s where `+l.wanted(&args), args)
	return append(ids, titled...), err
}

func (l lister) withAllWords(some sample) ([]string, error) {
	terms := l.words.Terms()
	if some.count(func(h hit) bool { return len(h.missing(l.words)) == 0 })*frequency < some.size {
		return l.newestOf(inIndex, terms, maxFound)
	}
	args := postgres.Args{terms}
	found, err := l.ids(`select s.note_id from (
	select s.note_id from (select * from note_search s`+newestDocumentFirst+strconv.Itoa(newestDocuments)+`) s where s.doc @@ (select $1::text::tsquery) offset 0
) s where `+l.wanted(&args)+` limit `+strconv.Itoa(maxFound), args)
	if err != nil || len(found) == maxFound {
		return found, err
	}
	from, count, err := l.candidates(manySearched)
	if err != nil {
		return nil, err
	}
	if count > manySearched {
		return l.newestOf(inIndex, terms, maxFound)
	}
	return l.newestOf(func(args *postgres.Args) string {
		return `select s.* from (select distinct id from (` + from(args) + `) c) c,
	lateral (select note_id, at from note_search where note_id = c.id and doc @@ (select $1::text::tsquery) offset 0) s`
	}, terms, maxFound)
}

// inIndex is for newestOf. The migrations say why it is a function.
func inIndex(*postgres.Args) string { return `select * from note_search_matches($1::text::tsquery)` }

// newestOf returns the newest selected notes among the hits (note_id, at) of a query for the terms $1.
func (l lister) newestOf(hits func(*postgres.Args) string, terms string, most int) ([]string, error) {
	args := postgres.Args{terms}
	return l.ids(`select s.note_id from (select s.note_id, s.at from (`+hits(&args)+`) s order by s.at desc, s.note_id desc offset 0) s
where `+l.wanted(&args)+newestDocumentFirst+strconv.Itoa(most), args)
}

// measure returns the selected notes of a source that have one of the words. A stored document is
// compressed, and each function would expand it again: appending nothing does it once.
func (l lister) measure(from source) ([]hit, error) {
	q := l.words
	terms := joined(q.words, "|", q.inText)
	if len(q.excluded) > 0 {
		terms = "(" + terms + ") & !(" + joined(q.excluded, "|", func(w word) string { return w.orForms(quoted(w.text), "") }) + ")"
	}
	args := postgres.Args{terms, probesOf(q)}
	return postgres.Rows(l.tx, func(s postgres.Scanner) (h hit, err error) {
		var ranks []byte
		if err := s.Scan(&h.id, &h.at, &h.title, &h.length, &h.archived, &ranks); err != nil {
			return h, err
		}
		return h, json.Unmarshal(ranks, &h.ranks)
	}, `-- SELECT note_search
select s.note_id, s.at, s.title, length(s.doc), s.note_id in (`+marked(args.Add(l.person), "archived")+`),
	to_json(array(select ts_rank('{1, 1, 1, 1}', s.doc, probe) from unnest((select $2::text[]::tsquery[])) probe))
from (
	select s.* from (select distinct id from (`+from(&args)+`) c) c,
		lateral (select note_id, at, title, doc || '' as doc from note_search where note_id = c.id offset 0) s
	where s.doc @@ (select $1::text::tsquery) offset 0
) s where `+l.wanted(&args), args...)
}

// wanted returns the condition that the note of a document s is selected. Access comes first, because for
// most notes it fails.
func (l lister) wanted(args *postgres.Args) string {
	return `case when ` + access.Sees("s.note_id", args.Add(l.person)) + `
	then (select true from notes n where n.id = s.note_id and ` + l.listed(args) + ` and ` + l.selected(args) + `) end`
}

func (l lister) ids(statement string, args postgres.Args) ([]string, error) {
	return postgres.Rows(l.tx, postgres.Value[string], "-- SELECT note_search\n"+statement, args...)
}

// withPhrases returns the first hits whose texts have the phrases of the query, at least so many if there
// are. The index cannot tell: it has only the first positions of a word.
func (l lister) withPhrases(hits []hit, wanted int) (kept []hit, err error) {
	if len(l.words.phrases)+len(l.words.excludedPhrases) == 0 {
		return hits, nil
	}
	for some := range slices.Chunk(hits, putAtOnce) {
		has := map[note.ID]bool{}
		err := postgres.Each(l.tx, func(s postgres.Scanner) error {
			n, err := readIndexed(s)
			has[n.id] = l.words.hasPhrases(slices.Concat([]string{n.title, n.body}, n.tags, n.comments)...)
			return err
		}, indexedColumns+` from unnest($1::uuid[]) hit (id), lateral (select * from notes where id = hit.id offset 0) n`, idsOf(some))
		if err != nil {
			return nil, err
		}
		for _, h := range some {
			if has[note.ID(h.id)] {
				kept = append(kept, h)
			}
		}
		if len(kept) >= wanted {
			break
		}
	}
	return kept, nil
}
