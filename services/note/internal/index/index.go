// Package index keeps what is derived from the texts of notes up to date: documents for the search, tasks,
// mentions and properties. A change marks its note, and the Indexer passes it to each Extractor.
//
// It guarantees:
//   - One transaction at a time indexes a workspace, and the versions that it sees never go back.
//   - A note is read once and parsed at most once for all extractors.
//   - Workspaces take turns, and so do the people in each. A note that fails delays no other.
//
// A mark is a row of note_search_queue. A restore, an upgrade or new languages mark all notes. A transaction indexes
// up to 64 kB of one person's notes, or one larger note, and a note that fails is retried alone with growing delays.
// While somebody keeps typing in a body, its search document may stay for 30 s: the indexer then only advances
// note_search.version, and stores a mark that is due later. Tasks, properties and mentions do not wait.
package index

import (
	"context"
	"fmt"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"
	"gorm.io/gorm"

	"noteworks.dev/services/api/audience"
	"noteworks.dev/services/api/markdown"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// Extractor maintains one index.
type Extractor struct {
	// Tables are those of the index. Each has a note_id.
	Tables []string
	// Update indexes notes, which are sorted by id, and returns the events to append. A note may be
	// deleted at the same time.
	Update func(tx *gorm.DB, in note.WorkspaceID, notes []*Note) ([]event.Event, error)
}

// Extractors are all indexes.
type Extractors []Extractor

// Note is a version of a note, with all that is indexed.
type Note struct {
	ID       note.ID
	Version  int32
	At       time.Time
	Title    string
	Body     string
	Tags     []string
	Comments []string
	// Languages are the codes of the workspace's languages, with commas between them.
	Languages string
	// IsEdited means that an earlier version has been indexed. That is not so after an import or a restore.
	IsEdited bool

	parsed *markdown.Parsed
}

// Parsed parses the body at the first call.
func (n *Note) Parsed() markdown.Parsed {
	if n.parsed == nil {
		n.parsed = new(markdown.Parse(n.Body))
	}
	return *n.parsed
}

// IDs returns the ids of notes as a parameter of the type uuid[].
func IDs(notes []*Note) []string {
	ids := make([]string, len(notes))
	for i, n := range notes {
		ids[i] = string(n.ID)
	}
	return ids
}

const selectNotes = `-- SELECT notes
select n.id, n.version, n.updated_at, n.title, n.body, n.tags, coalesce((
	select jsonb_agg(c ->> 'body') from note_threads t, jsonb_array_elements(t.comments::jsonb) c
	where own(t.workspace_id) and t.note_id = n.id
), '[]'), coalesce((select search_languages from workspaces where own(workspace_id)), ''),
	(select s.version > 0 and s.version < n.version -- Restored writes version 0
		from note_search s where own(s.workspace_id) and s.note_id = n.id) is true
from unnest((select :'ids'::uuid[])) wanted (id),
	lateral (select * from notes where own(workspace_id) and id = wanted.id offset 0) n`

// Each reads the notes that exist, one at a time.
func Each(tx *gorm.DB, ids []string, use func(*Note)) error {
	return postgres.Each(tx, func(s postgres.Scanner) error {
		n := &Note{}
		err := s.Scan(&n.ID, &n.Version, &n.At, &n.Title, &n.Body,
			(*postgres.Texts)(&n.Tags), (*postgres.Texts)(&n.Comments), &n.Languages, &n.IsEdited)
		if err == nil {
			use(n)
		}
		return err
	}, selectNotes, postgres.Named{"ids": ids})
}

// Update indexes notes as they are now, and removes those that are deleted. It holds all their texts
// in memory. The caller appends the returned events last.
func (all Extractors) Update(tx *gorm.DB, in note.WorkspaceID, ids []note.ID) (events []event.Event, _ error) {
	var notes []*Note
	sorted := slices.Sorted(slices.Values(postgres.IDs(ids))) // the order of the locks
	if err := Each(tx, sorted, func(n *Note) { notes = append(notes, n) }); err != nil {
		return nil, err
	}
	existing := IDs(notes)
	deleted := slices.DeleteFunc(sorted, func(id string) bool { return slices.Contains(existing, id) })
	if len(deleted) > 0 { // their rows may have been written while they were being deleted
		for _, table := range all.Tables() {
			rows := tx.Table(table).Where("note_id = any(?::uuid[])", postgres.Array(deleted))
			if err := rows.Delete(nil).Error; err != nil {
				return nil, err
			}
		}
	}
	for _, one := range all {
		more, err := one.Update(tx, in, notes)
		if err != nil {
			return nil, err
		}
		events = append(events, more...)
	}
	return events, nil
}

// Tables returns those of all indexes.
func (all Extractors) Tables() (tables []string) {
	for _, one := range all {
		tables = append(tables, one.Tables...)
	}
	return tables
}

const awaitTurn = `select pg_advisory_xact_lock(
	hashtextextended('index:' || current_setting('noteworks.workspace_id'), 0))`

// Clear empties all indexes of the workspace, after the indexer's current turn in it.
func (all Extractors) Clear(tx *gorm.DB) error {
	if _, err := postgres.Exec(tx, awaitTurn); err != nil {
		return err
	}
	for _, table := range all.Tables() {
		if err := postgres.AllRows(tx).Table(table).Delete(nil).Error; err != nil {
			return err
		}
	}
	return nil
}

// ForgetDeleted deletes the rows that were written while their note was being deleted. No list shows them.
func (all Extractors) ForgetDeleted(ctx context.Context, db *postgres.DB, in note.WorkspaceID) error {
	for _, table := range all.Tables() {
		if err := db.DeleteInBatches(ctx, in, table, postgres.OfDeletedNote); err != nil {
			return fmt.Errorf("clear %s: %w", table, err)
		}
	}
	return nil
}

// Announce returns an event for everybody who sees a note, or none if it has been deleted meanwhile.
func Announce(tx *gorm.DB, in note.WorkspaceID, id note.ID, m proto.Message) ([]event.Event, error) {
	holders, err := access.ReadHolders(tx, id)
	if err != nil || len(holders) == 0 {
		return nil, err
	}
	to := audience.Audience{To: holders.Set(in)}
	e, err := event.New(string(in), string(id), m, to.Words()...)
	return []event.Event{e}, err
}
