package task

import (
	"cmp"
	"fmt"
	"time"

	"gorm.io/gorm"

	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/api/markdown"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/note/internal/index"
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

// Extractor returns the index of tasks.
func Extractor() index.Extractor { return index.Extractor{Tables: Tables(), Update: update} }

// update returns an event for each note whose tasks or their lines have changed. For the other notes,
// it only runs one query.
func update(tx *gorm.DB, in note.WorkspaceID, notes []*index.Note) (events []event.Event, _ error) {
	known, err := checksums(tx, notes)
	if err != nil {
		return nil, fmt.Errorf("read the checksums of tasks: %w", err)
	}
	for _, n := range notes {
		found := n.Parsed().Tasks
		sum, details := checksum(found), detailsChecksum(found)
		if sum == known[n.ID].Checksum && details == known[n.ID].Details {
			continue
		}
		changed, err := index.Announce(tx, in, n.ID, &notev1.TasksChanged{NoteId: string(n.ID)})
		if err != nil {
			return nil, err
		}
		if changed == nil {
			continue // deleted meanwhile
		}
		_, err = postgres.Exec(tx, replaceTasks, postgres.Named{
			"workspace": in, "note": n.ID, "version": n.Version, "checksum": sum, "details": details,
			"truncated": len(found) > MaxPerNote, "tasks": postgres.JSON(rowsOf(found)),
		})
		if err != nil {
			return nil, fmt.Errorf("index the tasks of note %s: %w", n.ID, err)
		}
		events = append(events, changed...)
	}
	return events, nil
}

func checksums(tx *gorm.DB, notes []*index.Note) (map[note.ID]indexedNote, error) {
	var rows []indexedNote
	err := tx.Where("note_id = any(?::uuid[])", postgres.Array(index.IDs(notes))).Find(&rows).Error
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
	select * from json_to_recordset(:'tasks'::text::json)
		as (line int, done boolean, due date, text text, heading text, people uuid[],
			cancelled boolean, markdown text, parent text)
), assigned as (
	select line, unnest(people) as person_id, done, due from found
), old_tasks as (
	delete from tasks where own(workspace_id) and note_id = :'note' and line not in (select line from found)
), new_tasks as (
	insert into tasks (workspace_id, note_id, line, done, due, text, heading, cancelled, markdown, parent)
	select :'workspace'::uuid, :'note', * from (
		select line, done, due, text, heading, cancelled, markdown, parent from found
		except select line, done, due, text, heading, cancelled, markdown, parent
		from tasks where own(workspace_id) and note_id = :'note') changed
	on conflict (workspace_id, note_id, line) do update
		set done = excluded.done, due = excluded.due, text = excluded.text, heading = excluded.heading,
			cancelled = excluded.cancelled, markdown = excluded.markdown, parent = excluded.parent
), old_assignees as (
	delete from task_assignees
	where own(workspace_id) and note_id = :'note' and (line, person_id) not in (select line, person_id from assigned)
), new_assignees as (
	insert into task_assignees (workspace_id, note_id, line, person_id, done, due)
	select :'workspace', :'note', * from (
		select * from assigned
		except select line, person_id, done, due
		from task_assignees where own(workspace_id) and note_id = :'note') changed
	on conflict (workspace_id, note_id, line, person_id) do update set done = excluded.done, due = excluded.due
), emptied as (
	delete from task_notes where own(workspace_id) and note_id = :'note' and :'checksum' = ''
)
insert into task_notes (workspace_id, note_id, version, checksum, truncated, details)
select :'workspace', :'note', :'version', :'checksum', :'truncated', :'details' where :'checksum' <> ''
on conflict (workspace_id, note_id) do update
	set version = :'version', checksum = :'checksum', truncated = :'truncated', details = :'details'`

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
