package publish

import (
	"context"
	"math/rand/v2"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/note/internal/admission"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
	"noteworks.dev/services/note/internal/search"
)

// Only the user service knows which notes are published. So a search indexes the notes of its link that are new or
// changed, and the clean-up deletes old rows, whether their notes are still published or not.

const (
	// indexingTime is how long one search indexes. The next one continues.
	indexingTime = 4 * time.Second
	// A transaction indexes up to so many notes and bytes. A larger note has one of its own.
	batchNotes, batchBytes = 100, 256 << 10
	keepWords              = 30 * 24 * time.Hour
)

// selectRanks returns the notes that have the terms, and those whose row is missing or outdated.
const selectRanks = `-- SELECT published_words
select i.id, coalesce(w.rank, 0), case when n.version is distinct from w.version then n.bytes else -1 end
from unnest((select :'ids'::uuid[])) i (id)
cross join lateral (
	select version, octet_length(body) as bytes from notes where own(workspace_id) and id = i.id offset 0) n
left join lateral (
	select version, case when words @@ (select :'terms'::tsquery)
		then 0.001 + ts_rank(words, (select :'any'::tsquery)) end as rank
	from published_words where own(workspace_id) and note_id = i.id offset 0) w on true
where n.version is distinct from w.version or w.rank is not null`

// outdated is a note that has to be indexed.
type outdated struct {
	id    note.ID
	bytes int
}

// rank returns a number between 0 and 1 for each note that has the words of a query. isComplete is false if there
// was no time to index all notes.
func (s Pages) rank(
	ctx context.Context, in note.WorkspaceID, query search.Simple, entries []Entry,
) (ranks map[note.ID]float64, isComplete bool, _ error) {
	ids := make([]note.ID, len(entries))
	for i, e := range entries {
		ids[i] = e.ID
	}
	ranks = map[note.ID]float64{}
	waiting, err := s.readRanks(ctx, in, query, ids, ranks)
	// Searches at the same time then share the work.
	rand.Shuffle(len(waiting), func(i, j int) { waiting[i], waiting[j] = waiting[j], waiting[i] })
	for began := time.Now(); err == nil && len(waiting) > 0 && time.Since(began) < indexingTime; {
		batch, bytes := nextBatch(waiting)
		waiting = waiting[len(batch):]
		if err := s.index(ctx, in, batch, bytes); err != nil {
			return nil, false, err
		}
		_, err = s.readRanks(ctx, in, query, batch, ranks)
	}
	return ranks, len(waiting) == 0, err
}

// readRanks adds the ranks of notes to ranks.
func (s Pages) readRanks(
	ctx context.Context, in note.WorkspaceID, query search.Simple, ids []note.ID, ranks map[note.ID]float64,
) ([]outdated, error) {
	args := postgres.Named{"ids": postgres.IDs(ids), "terms": query.Terms(" & "), "any": query.Terms(" | ")}
	return postgres.Get(ctx, s.DB, in, func(tx *gorm.DB) (waiting []outdated, _ error) {
		err := postgres.Each(tx, func(row postgres.Scanner) error {
			var one outdated
			var rank float64
			err := row.Scan(&one.id, &rank, &one.bytes)
			if rank > 0 {
				ranks[one.id] = rank
			}
			if one.bytes >= 0 {
				waiting = append(waiting, one)
			}
			return err
		}, selectRanks, args)
		return waiting, err
	})
}

func nextBatch(waiting []outdated) (ids []note.ID, bytes int) {
	for _, one := range waiting {
		if len(ids) == batchNotes || len(ids) > 0 && bytes+one.bytes > batchBytes {
			break
		}
		ids = append(ids, one.id)
		bytes += one.bytes
	}
	return ids, bytes
}

const selectOutdated = `-- SELECT notes
select n.* from unnest((select :'ids'::uuid[])) i (id),
	lateral (select id, version, title, body from notes where own(workspace_id) and id = i.id offset 0) n
where n.version is distinct from (select version from published_words where own(workspace_id) and note_id = i.id)`

const putWords = `-- INSERT published_words
insert into published_words as w (workspace_id, note_id, version, indexed_at, words)
select :'workspace'::uuid, id, version, :'now'::timestamptz, words::tsvector
from unnest(:'ids'::uuid[], :'versions'::int[], :'words'::text[]) given (id, version, words) order by id
on conflict (workspace_id, note_id) do update
	set version = excluded.version, indexed_at = excluded.indexed_at, words = excluded.words`

func (s Pages) index(ctx context.Context, in note.WorkspaceID, batch []note.ID, bytes int) error {
	release, err := s.Admission.Reserve(ctx, admission.Parsing, bytes)
	if err != nil {
		return err
	}
	defer release()
	notes, err := postgres.Get(ctx, s.DB, in, func(tx *gorm.DB) ([]note.Note, error) {
		return postgres.Rows(tx, func(row postgres.Scanner) (n note.Note, err error) {
			err = row.Scan(&n.ID, &n.Version, &n.Title, &n.Body)
			return n, err
		}, selectOutdated, postgres.Named{"ids": postgres.IDs(batch)})
	})
	if err != nil || len(notes) == 0 {
		return err
	}
	var ids, words []string
	var versions []int32
	for _, n := range notes {
		ids = append(ids, string(n.ID))
		versions = append(versions, n.Version)
		words = append(words, search.SimpleDocument(n.Title, proseOf(n.Body)))
	}
	args := postgres.Named{"workspace": in, "now": s.DB.Now(), "ids": ids, "versions": versions, "words": words}
	return s.DB.In(pg.DespiteFreeze(ctx), in, func(tx *gorm.DB) error {
		_, err := postgres.Exec(tx, putWords, args)
		return err
	})
}

// ForgetWords deletes old rows of the index.
func ForgetWords(ctx context.Context, db *postgres.DB, in note.WorkspaceID) error {
	return db.DeleteInBatches(ctx, in, "published_words", "indexed_at < ?", db.Now().Add(-keepWords))
}
