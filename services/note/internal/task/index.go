package task

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/api/audience"
	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/api/markdown"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// How the tables say that a task has no date, and no assignee.
const noDate, nobody = "infinity", "00000000-0000-0000-0000-000000000000"

// Tables returns the tables of the index. Each has a note_id.
func Tables() []string { return []string{"task_notes", "tasks", "task_assignees"} }

// indexedNote is a note that has tasks.
type indexedNote struct {
	WorkspaceID note.WorkspaceID `gorm:"primaryKey"`
	NoteID      note.ID          `gorm:"primaryKey"`
	Checksum    string
	Details     string
}

// TableName implements gorm's interface.
func (indexedNote) TableName() string { return "task_notes" }

// Index updates the tasks of notes in tx. It returns an event for each note whose tasks or their lines have
// changed, which the caller appends last. For the other notes, it only runs one query.
//
// The caller makes sure that a note is in one such transaction at a time, and that its versions never go back.
func Index(tx *gorm.DB, in note.WorkspaceID, sources []note.Text) (events []event.Event, _ error) {
	known, err := checksums(tx, sources)
	if err != nil {
		return nil, fmt.Errorf("read the checksums of tasks: %w", err)
	}
	for _, s := range sources {
		found := markdown.Tasks(s.Body)
		sum, details := checksum(found), detailsChecksum(found)
		if sum == known[s.Note].Checksum && details == known[s.Note].Details {
			continue
		}
		holders, err := access.ReadHolders(tx, s.Note)
		if err != nil {
			return nil, err
		}
		if len(holders) == 0 {
			continue // deleted meanwhile
		}
		rows := postgres.JSON(rowsOf(found))
		_, err = postgres.Exec(tx, replaceTasks, in, s.Note, s.Version, sum, len(found) > MaxPerNote, rows, details)
		if err != nil {
			return nil, fmt.Errorf("index the tasks of note %s: %w", s.Note, err)
		}
		to := audience.Audience{To: holders.Set(in)}
		e, err := event.New(string(in), string(s.Note), &notev1.TasksChanged{NoteId: string(s.Note)}, to.Words()...)
		if err != nil {
			return nil, err
		}
		events = append(events, e)
	}
	return events, nil
}

func checksums(tx *gorm.DB, sources []note.Text) (map[note.ID]indexedNote, error) {
	ids := make([]string, len(sources))
	for i, s := range sources {
		ids[i] = string(s.Note)
	}
	var rows []indexedNote
	err := tx.Where("note_id = any(?::uuid[])", postgres.Array(ids)).Find(&rows).Error
	sums := make(map[note.ID]indexedNote, len(rows))
	for _, r := range rows {
		sums[r.NoteID] = r
	}
	return sums, err
}

// row is a task for replaceTasks.
type row struct {
	Line    int      `json:"line"`
	Done    bool     `json:"done"`
	Due     string   `json:"due"`
	Text    string   `json:"text"`
	Heading string   `json:"heading"`
	People  []string `json:"people"`

	Cancelled bool   `json:"cancelled"`
	Markdown  string `json:"markdown"`
	Parent    string `json:"parent"`
}

func rowsOf(found []markdown.Task) []row {
	rows := make([]row, min(len(found), MaxPerNote))
	var heading, parent string
	for i := range rows {
		t := found[i]
		if i == 0 || t.Heading != found[i-1].Heading {
			heading = plain(t.Heading, maxHeading)
		}
		if i == 0 || t.Parent != found[i-1].Parent {
			parent = plain(t.Parent, maxHeading)
		}
		if len(t.People) == 0 {
			t.People = []string{nobody}
		}
		rows[i] = row{
			Line: t.Line, Done: t.Done, Cancelled: t.Cancelled, Due: cmp.Or(t.Due, noDate), People: t.People,
			Text: plain(t.Words, maxText), Markdown: note.Beginning(t.Words, maxMarkdown),
			Heading: heading, Parent: parent,
		}
	}
	return rows
}

// replaceTasks writes only the rows that differ, so a tick in a long list changes three rows.
const replaceTasks = `-- INSERT tasks
with found as (
	select * from json_to_recordset($6::text::json)
		as (line int, done boolean, due date, text text, heading text, people uuid[],
			cancelled boolean, markdown text, parent text)
), assigned as (
	select line, unnest(people) as person_id, done, due from found
), old_tasks as (
	delete from tasks where own(workspace_id) and note_id = $2 and line not in (select line from found)
), new_tasks as (
	insert into tasks (workspace_id, note_id, line, done, due, text, heading, cancelled, markdown, parent)
	select $1::uuid, $2, * from (
		select line, done, due, text, heading, cancelled, markdown, parent from found
		except select line, done, due, text, heading, cancelled, markdown, parent
		from tasks where own(workspace_id) and note_id = $2) changed
	on conflict (workspace_id, note_id, line) do update
		set done = excluded.done, due = excluded.due, text = excluded.text, heading = excluded.heading,
			cancelled = excluded.cancelled, markdown = excluded.markdown, parent = excluded.parent
), old_assignees as (
	delete from task_assignees
	where own(workspace_id) and note_id = $2 and (line, person_id) not in (select line, person_id from assigned)
), new_assignees as (
	insert into task_assignees (workspace_id, note_id, line, person_id, done, due)
	select $1, $2, * from (
		select * from assigned
		except select line, person_id, done, due from task_assignees where own(workspace_id) and note_id = $2) changed
	on conflict (workspace_id, note_id, line, person_id) do update set done = excluded.done, due = excluded.due
), emptied as (
	delete from task_notes where own(workspace_id) and note_id = $2 and $4 = ''
)
insert into task_notes (workspace_id, note_id, version, checksum, truncated, details)
select $1, $2, $3, $4, $5, $7 where $4 <> ''
on conflict (workspace_id, note_id) do update set version = $3, checksum = $4, truncated = $5, details = $7`

// Restored records that notes have come out of the trash, which limits their reminders on that day.
func Restored(tx *gorm.DB, ids []string, now time.Time) error {
	return tx.Model(&indexedNote{}).Where("note_id = any(?::uuid[])", postgres.Array(ids)).
		Update("listed_at", now).Error
}

// Resumed records that the workspace is no longer suspended, which limits its reminders on that day.
func Resumed(tx *gorm.DB, now time.Time) error {
	day := now.Format(time.DateOnly)
	due := tx.Model(&assignment{}).Select("note_id").
		Where("not done and due between ?::date - 1 and ?::date + 1", day, day)
	return tx.Model(&indexedNote{}).Where("note_id in (?)", due).Update("listed_at", now).Error
}

// ForgetDeleted deletes the rows that the indexer wrote while their note was being deleted. No list shows them.
func (s Tasks) ForgetDeleted(ctx context.Context, in note.WorkspaceID) error {
	for _, table := range Tables() {
		if err := s.DB.DeleteInBatches(ctx, in, table, postgres.OfDeletedNote); err != nil {
			return fmt.Errorf("clear %s: %w", table, err)
		}
	}
	return nil
}
