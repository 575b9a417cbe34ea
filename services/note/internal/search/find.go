package search

import (
	"encoding/json"
	"slices"
	"strconv"

	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/postgres"
)

const (
	// sampled is the number of candidates that are ranked in any case. If there are more, they tell how rare
	// the words are, and the index chooses which others are ranked.
	sampled = 1_000
	// maxFound limits the notes that the index adds for their texts, and those that it adds for their titles.
	maxFound = 500
	// maxMatches limits the entries of the index that are read for each of the two, as the sample estimates them.
	maxMatches = 30_000
)

// find returns the selected notes that have one of the words, and how rare the words are. Only notes that
// the person sees count, because the order of the hits would tell about others.
func (l lister) find() ([]hit, sample, error) {
	from, count, err := l.candidates(sampled)
	if err != nil {
		return nil, sample{}, err
	}
	some := sample{size: min(count, sampled)}
	some.hits, err = l.measure(func(args *postgres.Args) string {
		return `select id from (` + from(args) + `) c limit ` + strconv.Itoa(sampled)
	}, l.wanted)
	if err != nil || count <= sampled {
		return some.hits, some, err
	}
	ids, err := l.promising(some)
	if err != nil {
		return nil, some, err
	}
	others, err := l.measure(func(args *postgres.Args) string {
		return `select unnest(` + args.Add(ids) + `::uuid[]) as id except select unnest(` + args.Add(idsOf(some.hits)) + `::uuid[])`
	}, func(*postgres.Args) string { return "true" }) // promising has checked them
	return slices.Concat(some.hits, others), some, err
}

// question is a tsquery for the index, with what a match adds to a note's weight, and its matches in the sample.
type question struct {
	terms   string
	weight  float64
	matches int
}

// promising returns the notes that are worth ranking, among many: those with the most important words in
// their titles and in their texts. The index is not asked for a word that a large part of a large workspace
// has. The newest notes stand in for its answer.
func (l lister) promising(some sample) ([]string, error) {
	args := postgres.Args{l.words.text}
	ids, err := l.ids(`select s.note_id from (select * from note_search_titled($1) offset 0) s where `+l.wanted(&args), args)
	if err != nil {
		return nil, err
	}
	notes, _, err := postgres.Row(l.tx, postgres.Value[int], `-- SELECT note_usage
select coalesce(sum(notes), 0) from note_usage where own(workspace_id)`)
	if err != nil {
		return nil, err
	}
	complete := true
	for _, all := range [][]question{
		some.questions(l.words, l.words.inTitle, hit.hasInTitle),
		some.questions(l.words, l.words.inText, func(h hit, word int) bool { return h.has(l.words, word) }),
	} {
		asked := rarest(all, maxMatches*some.size/max(notes, 1))
		more, err := l.heaviestAllowed(asked)
		if err != nil {
			return nil, err
		}
		ids, complete = append(ids, more...), complete && len(asked) == len(all)
	}
	if complete {
		return ids, nil
	}
	if l.words.needsTexts() { // a phrase of frequent words can be rare
		more, err := l.heaviestAllowed([]question{{terms: joined(l.words.words, "|", l.words.inText)}})
		return append(ids, more...), err
	}
	l.Limit = firstLook
	newest, err := l.amongNewest(firstLook)
	for _, p := range newest {
		ids = append(ids, p.ID)
	}
	return ids, err
}

// questions returns one for all words together, and one for each word if a note may lack some.
func (s sample) questions(q Query, terms func(word) string, has func(h hit, word int) bool) []question {
	all := []question{{terms: joined(q.words, "&", terms), weight: 1, matches: s.count(func(h hit) bool {
		for i := range q.words {
			if !has(h, i) {
				return false
			}
		}
		return true
	})}}
	if !q.best || len(q.words) == 1 {
		return all
	}
	for i, rarity := range s.rarities(q) {
		all[0].weight += rarity
		all = append(all, question{terms(q.words[i]), float64(1+q.words[i].repeats) * rarity, s.count(func(h hit) bool { return has(h, i) })})
	}
	return all
}

// rarest returns the questions with the fewest matches, up to so many matches in all.
func rarest(all []question, matches int) []question {
	slices.SortStableFunc(all, func(a, b question) int { return a.matches - b.matches })
	for i, q := range all {
		if matches -= q.matches; matches < 0 {
			return all[:i]
		}
	}
	return all
}

// heaviest returns the selected notes with the most weight, and among equals the newest. The migrations say why
// the index is read by a function.
func (l lister) heaviest(questions []question, most int) ([]string, error) {
	terms, weights := make([]string, len(questions)), make([]float64, len(questions))
	for i, q := range questions {
		terms[i], weights[i] = q.terms, q.weight
	}
	args := postgres.Args{terms, weights, most}
	return l.ids(`select s.note_id from (
	select note_id, at, sum(q.weight) as weight from unnest($1::text[]::tsquery[], $2::float8[]) q (terms, weight), note_search_matches(q.terms)
	group by at, note_id order by weight desc, at desc, note_id desc offset 0
) s where `+l.wanted(&args)+` order by weight desc, at desc, note_id desc limit $3`, args)
}

// measure returns the notes of a source that have one of the words, and meet a condition. A stored document is
// compressed, and each function would expand it again: appending nothing does it once.
func (l lister) measure(from source, condition func(*postgres.Args) string) ([]hit, error) {
	q := l.words
	terms := q.withoutExcluded(joined(q.words, "|", q.inText))
	args := postgres.Args{terms, probesOf(q)}
	return postgres.Rows(l.tx, func(s postgres.Scanner) (h hit, err error) {
		var (
			text  []byte
			ranks []float64
		)
		if err := s.Scan(&h.id, &h.at, &h.title, &h.length, &h.archived, &text); err != nil {
			return h, err
		}
		if err := json.Unmarshal(text, &ranks); err != nil {
			return h, err
		}
		h.ranks = slices.Collect(slices.Chunk(ranks, len(ranks)/len(q.words)))
		return h, nil
	}, `-- SELECT note_search
select s.note_id, s.at, s.title, length(s.doc), s.note_id in (`+marked(args.Add(l.person), "archived")+`),
	to_json(array(select ts_rank('{1, 1, 1, 1}', s.doc, probe) from unnest((select $2::text[]::tsquery[])) probe))
from (
	select s.* from (select distinct id from (`+from(&args)+`) c) c,
		lateral (select note_id, at, title, doc || '' as doc from note_search
			where own(workspace_id) and note_id = c.id offset 0) s
	where s.doc @@ (select $1::text::tsquery) offset 0
) s where `+condition(&args), args...)
}

// wanted returns the condition that the note of a document s is selected. Access comes first, because for
// most notes it fails.
func (l lister) wanted(args *postgres.Args) string {
	return `case when ` + access.Sees("s.note_id", args.Add(l.person)) + `
	then (select true from notes n
		where own(n.workspace_id) and n.id = s.note_id and ` + l.listed(args) + ` and ` + l.filtered(args) + `) end`
}

func (l lister) ids(statement string, args postgres.Args) ([]string, error) {
	return postgres.Rows(l.tx, postgres.Value[string], "-- SELECT note_search\n"+statement, args...)
}
