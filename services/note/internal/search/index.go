package search

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"
	"gorm.io/gorm"

	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
	"noteworks.dev/services/note/internal/task"
)

// Index is the search index of a workspace, in the caller's transaction.
type Index struct {
	tx        *gorm.DB
	workspace note.WorkspaceID
	// Announce, if set, gets the events of changed tasks.
	Announce func([]event.Event)
}

// IndexIn returns the index in tx, which must be a transaction of workspace.
func IndexIn(tx *gorm.DB, workspace note.WorkspaceID) Index {
	return Index{tx: tx, workspace: workspace}
}

const (
	// indexedColumns are those of a note n, its comments, and the languages of its workspace.
	indexedColumns = `
select n.id, n.version, n.updated_at, n.title, n.body, n.tags, coalesce((
	select jsonb_agg(c ->> 'body') from note_threads t, jsonb_array_elements(t.comments::jsonb) c where t.workspace_id = n.workspace_id and t.note_id = n.id
), '[]'), coalesce((select w.search_languages from workspaces w where w.workspace_id = n.workspace_id), '')`

	outdatedDocuments = indexedColumns + `
from notes n where own(n.workspace_id) and n.id = any($1::uuid[])
	and ($2::int[])[array_position($1, n.id)] > coalesce((select s.version from note_search s where s.workspace_id = n.workspace_id and s.note_id = n.id), 0)`

	upsertDocuments = `
insert into note_search as s (workspace_id, note_id, version, at, title, doc)
select $1, d.id, d.version, d.at, d.title, d.doc::tsvector
from unnest($2::uuid[], $3::int[], $4::timestamptz[], $5::text[], $6::text[]) as d (id, version, at, title, doc)
where (select true from notes n where own(n.workspace_id) and n.id = d.id) -- it may have been deleted meanwhile
on conflict (workspace_id, note_id) do update set version = excluded.version, at = excluded.at, title = excluded.title, doc = excluded.doc
	where s.version < excluded.version or s.version = excluded.version and $7`
)

type indexed struct {
	id      note.ID
	version int32
	at      time.Time
	title   string
	body    string
	tags    postgres.Texts

	comments  postgres.Texts
	languages string
}

func readIndexed(s postgres.Scanner) (n indexed, err error) {
	err = s.Scan(&n.id, &n.version, &n.at, &n.title, &n.body, &n.tags, &n.comments, &n.languages)
	return n, err
}

// putAtOnce limits how many notes are in memory at the same time. Each has up to 1 MiB.
const putAtOnce = 32

// Put indexes the notes whose indexed version is older than the given one. It reads the notes'
// rows, because an event contains only what changed. After many changes of a note, the first event
// updates the index, and the others find nothing to do.
func (i Index) Put(versions map[note.ID]int32) error {
	ids := slices.Sorted(maps.Keys(versions)) // replicas lock in the same order, so they do not deadlock
	for some := range slices.Chunk(ids, putAtOnce) {
		wanted := make([]int32, len(some))
		for n, id := range some {
			wanted[n] = versions[id]
		}
		if err := i.put(some, wanted); err != nil {
			return err
		}
	}
	return nil
}

func (i Index) put(ids []note.ID, wanted []int32) error {
	outdated, err := postgres.Rows(i.tx, readIndexed, outdatedDocuments, postgres.IDs(ids), wanted)
	if err != nil || len(outdated) == 0 {
		return err // up to date, or deleted meanwhile
	}
	return i.write(outdated, false)
}

// Renew indexes notes again whose comments have changed. Notes that are not indexed yet get their
// comments with Put.
func (i Index) Renew(ids []note.ID) error {
	slices.Sort(ids)
	for some := range slices.Chunk(slices.Compact(ids), putAtOnce) {
		// Whoever has the lock reads the comments afterwards, so the last one has all of them.
		_, err := postgres.Exec(i.tx, `select from note_search where own(workspace_id) and note_id = any($1::uuid[])
			order by note_id for update`, postgres.IDs(some))
		if err != nil {
			return err
		}
		found, err := postgres.Rows(i.tx, readIndexed, indexedColumns+`
			from note_search s join notes n on own(n.workspace_id) and n.id = s.note_id
			where own(s.workspace_id) and s.note_id = any($1::uuid[])`, postgres.IDs(some))
		if err != nil || len(found) == 0 {
			return err
		}
		if err := i.write(found, true); err != nil {
			return err
		}
	}
	return nil
}

// write indexes the given contents. With anew, it also replaces documents of the same version.
func (i Index) write(outdated []indexed, anew bool) error {
	slices.SortFunc(outdated, func(a, b indexed) int { return strings.Compare(string(a.id), string(b.id)) })
	var (
		which        = make([]string, len(outdated))
		have         = make([]int32, len(outdated))
		at           = make([]time.Time, len(outdated))
		titles, docs = make([]string, len(outdated)), make([]string, len(outdated))
	)
	for n, d := range outdated {
		which[n], have[n], at[n], titles[n] = string(d.id), d.version, d.at, Fold(d.title)
		docs[n] = ParseLanguages(d.languages).Document(d.title, d.tags, d.body, d.comments...)
	}
	written, err := postgres.Rows(i.tx, postgres.Value[note.ID], upsertDocuments+` returning note_id`,
		i.workspace, which, have, at, titles, docs, anew)
	if err != nil {
		return err
	}
	var sources []task.Source
	for _, d := range outdated {
		if slices.Contains(written, d.id) { // its row is locked now, and had no newer version
			sources = append(sources, task.Source{Note: d.id, Version: d.version, Body: d.body})
		}
	}
	events, err := task.Index(i.tx, i.workspace, sources)
	if i.Announce != nil {
		i.Announce(events)
	}
	return err
}

// Remove deletes the note from the index.
func (i Index) Remove(id note.ID) error {
	return i.tx.Table("note_search").Where("note_id = ?", id).Delete(nil).Error
}

// Clear deletes all notes of the workspace from the index.
func (i Index) Clear() error {
	return postgres.AllRows(i.tx).Table("note_search").Delete(nil).Error
}

// Reindex is the job that indexes many existing notes: those of a restored workspace, and all after an
// update or the workspace has changed the rules. Until a note is indexed again, the search finds it by the old rules, or
// not at all if it was restored.
type Reindex struct {
	// After is the last note that is done; empty at first.
	After note.ID `json:"after,omitempty"`
}

// Kind implements job.Job. It changes with the rules, so that a replica of the release before, which
// still runs during an upgrade, does not do the job by its own.
func (Reindex) Kind() string { return "reindex-2" }

// KindAliases makes River run the jobs that earlier releases have left.
func (Reindex) KindAliases() []string { return []string{"reindex"} }

// Queue implements job.Job.
func (Reindex) Queue() string { return postgres.SlowQueue }

// Restored leaves the index of a restored workspace to a job: it takes longer than everything else.
func Restored(tx *gorm.DB) error {
	_, err := postgres.Exec(tx, `insert into note_search (workspace_id, note_id, version, at, title, doc)
		select workspace_id, id, 0, updated_at, '', '' from notes where own(workspace_id)`)
	if err != nil {
		return err
	}
	return job.Add(tx, Reindex{})
}

// IsRestoring reports whether restored notes still wait for that job.
func IsRestoring(tx *gorm.DB) (bool, error) {
	return postgres.Exists(tx.Table("note_search").Where("version = 0"))
}

// Reindex runs the job for some seconds, and adds another one for the rest.
func (s Notes) Reindex(ctx context.Context, in note.WorkspaceID, j Reindex) error {
	const share = 20 * time.Second
	began := time.Now()
	return job.Repeat(ctx, func() (more bool, err error) {
		j, err = postgres.Get(ctx, s.DB, in, func(tx *gorm.DB) (Reindex, error) {
			some, err := postgres.Rows(tx, readIndexed, indexedColumns+`
from note_search s join notes n on own(n.workspace_id) and n.id = s.note_id
where own(s.workspace_id) and s.note_id > $1 order by s.note_id limit $2`,
				cmp.Or(string(j.After), uuid.Nil.String()), putAtOnce)
			if more = len(some) > 0; err != nil || !more {
				return j, err
			}
			next := Reindex{After: some[len(some)-1].id}
			if err := IndexIn(tx, in).write(some, true); err != nil || time.Since(began) < share {
				return next, err
			}
			more = false
			return next, job.Add(tx, next)
		})
		return more, err
	})
}
