package search

import (
	"slices"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/notification"
	"noteworks.dev/services/note/internal/postgres"
	"noteworks.dev/services/note/internal/task"
)

// Index is the search index of a workspace, in the caller's transaction.
type Index struct {
	tx        *gorm.DB
	workspace note.WorkspaceID
}

// IndexIn returns the index in tx, which must be a transaction of workspace.
func IndexIn(tx *gorm.DB, workspace note.WorkspaceID) Index { return Index{tx, workspace} }

// selectIndexed reads the notes $1, their comments, and the languages of their workspace.
const selectIndexed = `-- SELECT notes
select n.id, n.version, n.updated_at, n.title, n.body, n.tags, coalesce((
	select jsonb_agg(c ->> 'body') from note_threads t, jsonb_array_elements(t.comments::jsonb) c
	where own(t.workspace_id) and t.note_id = n.id
), '[]'), coalesce((select search_languages from workspaces where own(workspace_id)), '')
from unnest($1::uuid[]) wanted (id),
	lateral (select * from notes where own(workspace_id) and id = wanted.id offset 0) n`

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

// Update indexes the words, tasks and mentions of notes as they are now, and removes those that are deleted.
// It holds all their texts in memory. The caller appends the returned events last.
func (i Index) Update(ids []note.ID) ([]event.Event, error) {
	notes, err := postgres.Rows(i.tx, readIndexed, selectIndexed, postgres.IDs(ids))
	if err != nil {
		return nil, err
	}
	for _, id := range slices.Sorted(slices.Values(ids)) { // 0.4.0 locks documents in this order, too
		if at := slices.IndexFunc(notes, func(n indexed) bool { return n.id == id }); at >= 0 {
			err = i.put(notes[at])
		} else {
			err = i.remove(id)
		}
		if err != nil {
			return nil, err
		}
	}
	texts := make([]note.Text, len(notes))
	for at, n := range notes {
		texts[at] = note.Text{Note: n.id, Version: n.version, At: n.at, Body: n.body}
	}
	if err := notification.IndexMentions(i.tx, i.workspace, texts); err != nil {
		return nil, err
	}
	return task.Index(i.tx, i.workspace, texts)
}

// put indexes one note.
func (i Index) put(n indexed) error {
	document := ParseLanguages(n.languages).Document(n.title, n.tags, n.body, n.comments...)
	_, err := postgres.Exec(i.tx, `-- INSERT note_search
insert into note_search as s (workspace_id, note_id, version, at, title, doc)
select $1::uuid, $2::uuid, $3::int, $4::timestamptz, $5::text, $6::text::tsvector
where (select true from notes where own(workspace_id) and id = $2) -- it may have been deleted meanwhile
on conflict (workspace_id, note_id) do update
	set version = excluded.version, at = excluded.at, title = excluded.title, doc = excluded.doc
	where s.version <= excluded.version`, i.workspace, n.id, n.version, n.at, Fold(n.title), document)
	return err
}

// remove deletes a document that was written while its note was being deleted.
func (i Index) remove(id note.ID) error {
	return i.tx.Table("note_search").Where("note_id = ?", id).Delete(nil).Error
}

// Clear deletes all documents, tasks and mentions of the workspace, after the indexer's current turn in it.
func (i Index) Clear() error {
	if _, err := postgres.Exec(i.tx, `select pg_advisory_xact_lock(`+indexLock+`)`); err != nil {
		return err
	}
	for _, table := range append(task.Tables(), "note_search", "note_mentions") {
		if err := postgres.AllRows(i.tx).Table(table).Delete(nil).Error; err != nil {
			return err
		}
	}
	return nil
}
