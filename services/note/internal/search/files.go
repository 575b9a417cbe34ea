package search

import (
	"maps"
	"slices"
	"strings"

	"noteworks.dev/services/api/fold"
	"noteworks.dev/services/note/internal/file"
	"noteworks.dev/services/note/internal/listing"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// partsForPhrases is in how many parts of a note's files a phrase is looked for. Their terms rule out nearly all that
// lack it.
const partsForPhrases = 8

// FileMatch is the place in a file at which a note was found.
type FileMatch struct {
	ID, Name, Type string
	// Page is 0 and Sheet empty in files without them.
	Page  int
	Sheet string
}

// inFiles is what the files of a note have.
type inFiles struct {
	ids   []string
	words map[int]bool // indexes in the query
}

// A file counts if the note has it, and its present text has its address. As in selectByPostings, access comes first.
func selectInFiles() string {
	return `-- SELECT file_texts
with found as (
	select hash, array_agg(word.at::int - 1) as words
	from unnest(:'words'::text[]::tsquery[]) with ordinality word (terms, at), file_text_matches(word.terms)
	group by hash
), held as (
	select has.note_id, jsonb_object_agg(f.id, found.words) as files,
		max(cardinality(found.words)) as most, max(f.created_at) as newest
	from found, lateral (select id, note_id, created_at from note_files
			where own(workspace_id) and hash = found.hash and received = size offset 0) f,
		lateral (` + file.NotesOf("f") + `) has
	group by has.note_id order by most desc, newest desc, has.note_id offset 0
)
select held.note_id, linked.files from held, lateral (
	select case when (select max(role) from roles_in(held.note_id, :'person')) > 0 then (
		select case when (select * from is_selected(n.id, n.owner_id, n.created_by, :'person', :'selection'))
			then (select jsonb_object_agg(key, value) from (select n.body || '' as body offset 0) whole,
				jsonb_each(held.files) where strpos(whole.body, '/files/' || key) > 0) end
		from notes n where own(n.workspace_id) and n.id = held.note_id
			and updated_at >= :'since' and updated_at < :'before'
			and fits_trash(trashed_at, trashed_with, owner_id, trashed_by, :'person', :'selection')) end as files
	offset 0) linked
where linked.files is not null limit :'limit'`
}

// addFiles adds to the hits what the files of the selected notes have, and remembers those in l.files.
func (l searcher) addFiles(hits []hit) ([]hit, error) {
	if !l.query.best { // programs that ask for all words of a text get just that
		return hits, nil
	}
	if err := l.findFiles(); err != nil || len(l.files) == 0 {
		return hits, err
	}
	const anything = "!' '"
	more, err := l.readDocuments(slices.Collect(maps.Keys(l.files)), anything, l.query.withoutExcluded(anything))
	for _, h := range more {
		for i, w := range l.query.words {
			p := &h.postings[i]
			p.inFile = l.files[h.id].words[i]
			h.allowed = h.allowed && (p.matches || p.inFile || !w.required)
		}
	}
	hasFiles := func(h hit) bool { return l.files[h.id].ids != nil }
	return append(slices.DeleteFunc(slices.Clone(hits), hasFiles), more...), err
}

func (l searcher) findFiles() error {
	clear(l.files)
	clear(l.phraseMatches)
	args := l.Args()
	args["words"], args["limit"] = l.query.inFile(), maxHits+1
	return postgres.Each(l.tx, func(s postgres.Scanner) error {
		var (
			id    string
			files map[string][]int
		)
		if err := s.Scan(&id, &files); err != nil {
			return err
		}
		found := inFiles{words: map[int]bool{}}
		for fileID, words := range files {
			found.ids = append(found.ids, fileID)
			for _, i := range words {
				found.words[i] = true
			}
		}
		l.files[id] = found
		return nil
	}, selectInFiles(), args)
}

// inFile returns a tsquery for each word, for the files without an excluded word. Nearly every file has a word with a
// very short beginning, so that must be the whole word.
func (q Query) inFile() (all []string) {
	for _, w := range q.words {
		terms := q.inText(w)
		if w.isPlain() && len([]rune(w.text)) < minPart {
			terms = w.anyForm()
		}
		all = append(all, q.withoutExcluded(terms))
	}
	return all
}

// A part with the phrases comes first, then one with the most words, and then the earliest of the newest file.
const selectParts = `-- SELECT file_parts
select wanted.key, best.id, best.name, best.type, p.page, p.sheet, p.text
from jsonb_each(:'files'::text::jsonb) wanted, lateral (
	select f.id, f.name, f.type, f.hash, part.number
	from jsonb_array_elements_text(wanted.value) one (id),
		lateral (select * from note_files where own(workspace_id) and id = one.id::uuid offset 0) f,
		lateral (select number, ts_delete(terms, ' ') as terms from file_parts
			where own(workspace_id) and hash = f.hash offset 0) part
	order by part.terms @@ (select :'with_operators'::text::tsquery) desc,
		(select count(*) from unnest((select :'words'::text[]::tsquery[])) word where part.terms @@ word) desc,
		f.created_at desc, f.id, part.number
	limit :'limit') best,
	lateral (select * from file_parts
		where own(workspace_id) and hash = best.hash and number = best.number offset 0) p`

// eachPart passes to use the best parts of the files that were found in these notes, the best of each note first.
func (l searcher) eachPart(notes []string, use func(note string, at FileMatch, text string)) error {
	files := map[string][]string{}
	for _, id := range notes {
		if found, has := l.files[id]; has {
			files[id] = found.ids
		}
	}
	if len(files) == 0 {
		return nil
	}
	q := l.query
	args := postgres.Named{
		"files": postgres.JSON(files), "words": q.inFile(), "with_operators": q.withOperators(q.anyWord()), "limit": 1,
	}
	if q.needsTexts() {
		args["limit"] = partsForPhrases
	}
	return postgres.Each(l.tx, func(s postgres.Scanner) error {
		var (
			id, text string
			at       FileMatch
		)
		err := s.Scan(&id, &at.ID, &at.Name, &at.Type, &at.Page, &at.Sheet, &text)
		if err == nil {
			use(id, at, text)
		}
		return err
	}, selectParts, args)
}

// quoteFiles takes the excerpt from a file for the notes, which need one to answer the query.
func (l searcher) quoteFiles(r reader, notes []string, items []listing.Item, matches map[note.ID]*Match) error {
	isFinal := map[string]bool{}
	return l.eachPart(notes, func(id string, at FileMatch, text string) {
		item := slices.IndexFunc(items, func(i listing.Item) bool { return string(i.ID) == id })
		hasPhrases := l.query.hasPhrases([]string{fold.Text(text)})
		if item < 0 || isFinal[id] || !hasPhrases && matches[note.ID(id)].File != nil {
			return
		}
		isFinal[id] = hasPhrases
		found, excerpt := r.passage("", text, note.ExcerptLength)
		match := matches[note.ID(id)]
		items[item].Excerpt, match.File, match.Heading, match.Line = excerpt, &at, "", match.lines[at.ID]
		match.Words = distinct(append(match.Words, found.Words...))
	})
}

// linesOf returns the first line, from 1, in which a text has the address of each file.
func linesOf(files []string, body string) map[string]int {
	lines := map[string]int{}
	for _, id := range files {
		if before, _, found := strings.Cut(body, "/files/"+id); found {
			lines[id] = strings.Count(before, "\n") + 1
		}
	}
	return lines
}
