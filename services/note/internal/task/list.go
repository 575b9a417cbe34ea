package task

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// Selection says which tasks a list has.
type Selection struct {
	// Person is the assignee; empty for all tasks. The actor also gets the unassigned ones in their private notes.
	Person note.PersonID
	// Below is the top of a branch; empty for all notes.
	Below note.ID
	Done  bool
	// DueFrom and DueTo are the first and the last day, as YYYY-MM-DD. With either, a task needs a date.
	DueFrom, DueTo string
	// Undated selects the tasks without a date.
	Undated bool
	// Counted asks for List.Count.
	Counted bool
	note.Window
}

// List is a page of tasks, by date, note and line.
type List struct {
	note.Page[Task]
	// Truncated has up to maxTruncated notes with more than MaxPerNote tasks.
	Truncated []access.Title
	// Count is the number of tasks on this page and the following ones, up to MaxCount.
	Count int
}

// MaxCount is up to where tasks are counted. Each needs a check of access.
const MaxCount = 500

const maxTruncated = 10

// List returns a page of the tasks that the actor sees.
func (s Tasks) List(ctx context.Context, actor note.Actor, selection Selection) (List, error) {
	return postgres.Get(ctx, s.DB, actor.Workspace, func(tx *gorm.DB) (list List, err error) {
		if selection.Below != "" {
			if err := access.Check(tx, actor, selection.Below, note.ToRead); err != nil {
				return list, err
			}
		}
		l := lister{tx, actor, selection}
		if selection.Counted {
			l.Limit = MaxCount
		}
		found, err := l.find()
		if err != nil {
			return list, fmt.Errorf("list tasks: %w", err)
		}
		list.Count = min(len(found), MaxCount)
		list.Page = note.PageOf(found, selection.Limit, func(t Task) (Task, note.Position) { return t, positionOf(t) })
		list.Truncated, err = l.truncated()
		return list, err
	})
}

// lister reads one page.
type lister struct {
	tx    *gorm.DB
	actor note.Actor
	Selection
}

// filter is the selection of the SQL function lists_tasks_of.
type filter struct {
	// Private selects the notes in which only the actor has a role.
	Private bool `json:"private,omitempty"`
	// Below is the top of a branch, and Within that of the actor's token.
	Below           note.ID `json:"below,omitempty"`
	Within          note.ID `json:"within,omitempty"`
	WithoutArchived bool    `json:"withoutArchived,omitempty"`
}

// args returns those of all statements of a list. The unassigned tasks are those in private notes.
func (l lister) args(assignee note.PersonID) postgres.Named {
	args := l.days()
	args["person"], args["assignee"] = l.actor.Person, assignee
	args["done"], args["limit"] = l.Done, l.Limit+1
	args["selection"] = postgres.JSON(filter{
		Private: assignee == nobody, Below: l.Below, Within: l.actor.Restrictions.Below,
		WithoutArchived: l.Person == l.actor.Person,
	})
	return args
}

const isLocked = `(select locked from places where own(workspace_id) and note_id = c.note_id)`

// read runs a statement that returns the columns of the SQL function task_at, and isLocked.
func (l lister) read(statement string, args postgres.Named) ([]Task, error) {
	return postgres.Rows(l.tx, func(s postgres.Scanner) (t Task, err error) {
		var role note.Role
		err = s.Scan(&t.Note, &t.NoteTitle, &t.Latest, &t.Version, &t.Line, &t.Checksum, &t.Heading, &t.Text, &t.Done,
			&t.Cancelled, &t.Markdown, &t.Parent, &t.Due, &role, (*postgres.Texts)(&t.Assignees), &t.IsLocked)
		t.CanEdit = role >= note.RoleEditor && l.actor.Restrictions.Permit(note.ToEdit) == nil
		return t, err
	}, statement, args)
}

const selectTruncated = `-- SELECT task_notes
select c.note_id, (select n.title from notes n where own(n.workspace_id) and n.id = c.note_id)
from (select note_id from task_notes where own(workspace_id) and truncated order by note_id offset 0) c
where (select * from lists_tasks_of(c.note_id, :'person', :'selection')) limit :'limit'`

func (l lister) truncated() ([]access.Title, error) {
	args := l.args("")
	args["limit"] = maxTruncated
	return postgres.Rows(l.tx, func(s postgres.Scanner) (t access.Title, err error) {
		err = s.Scan(&t.ID, &t.Title)
		return t, err
	}, selectTruncated, args)
}
