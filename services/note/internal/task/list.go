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

// listed returns the condition that the list has tasks of the note c.note_id. role is access.Sees, or a stricter
// condition. It comes first, because it is the cheapest and excludes the most.
func (l lister) listed(args *postgres.Args, role func(id, person string) string) string {
	person := args.Add(l.actor.Person)
	condition := `case when not ` + role("c.note_id", person) + ` then false`
	if l.Below != "" {
		condition += ` when not ` + access.IsBelow("c.note_id", args.Add(l.Below), person) + ` then false`
	}
	if top := l.actor.Restrictions.Below; top != "" {
		condition += ` when not ` + access.Within("c.note_id", args.Add(top)) + ` then false`
	}
	if l.Person == l.actor.Person {
		condition += ` when ` + isArchived("c.note_id", person) + ` then false`
	}
	return condition + ` else ` + inUse("c.note_id") + ` end`
}

// isArchived returns the condition that a person has archived a note.
func isArchived(id, person string) string {
	return `coalesce((select mark.archived from note_marks mark
		where own(mark.workspace_id) and mark.note_id = ` + id + ` and mark.person_id = ` + person + `), false)`
}

// inUse returns the condition that a note is not in the trash, and neither a template nor below one.
func inUse(id string) string {
	return `(select it.trashed_at is null from notes it where own(it.workspace_id) and it.id = ` + id + `)
	and not exists (select from (` + access.Ancestors(id) + `) above where (select true from note_tags tag
		where own(tag.workspace_id) and tag.note_id = above.note_id and tag.tag_key = 'template'))`
}

// read returns the first listed tasks of a query for candidates (due, note_id, line), which is in that order.
func (l lister) read(args *postgres.Args, candidates string, role func(id, person string) string) ([]Task, error) {
	query := `-- SELECT tasks
select c.note_id, n.title, n.version, i.version, c.line, i.checksum, t.heading, t.text, t.done,
	t.cancelled, t.markdown, t.parent,
	coalesce(to_char(c.due, 'YYYY-MM-DD'), ''), ` + access.Role("c.note_id", args.Add(l.actor.Person)) + `,
	to_jsonb(array_remove(array(select a.person_id from task_assignees a
		where own(a.workspace_id) and a.note_id = c.note_id and a.line = c.line order by 1), '` + nobody + `'))
from (select * from (` + candidates + ` offset 0) c where ` + l.listed(args, role) + `
		order by due, note_id, line limit ` + args.Add(l.Limit+1) + `) c,
	lateral (select * from tasks where own(workspace_id) and note_id = c.note_id and line = c.line offset 0) t,
	lateral (select * from task_notes where own(workspace_id) and note_id = c.note_id offset 0) i,
	lateral (select title, version from notes where own(workspace_id) and id = c.note_id offset 0) n
order by c.due, c.note_id, c.line`
	return postgres.Rows(l.tx, l.scan, query, *args...)
}

func (l lister) scan(s postgres.Scanner) (t Task, err error) {
	var role note.Role
	err = s.Scan(&t.Note, &t.NoteTitle, &t.Latest, &t.Version, &t.Line, &t.Checksum, &t.Heading, &t.Text, &t.Done,
		&t.Cancelled, &t.Markdown, &t.Parent, &t.Due, &role, (*postgres.Texts)(&t.Assignees))
	t.CanEdit = role >= note.RoleEditor && l.actor.Restrictions.Permit(note.ToEdit) == nil
	return t, err
}

func (l lister) truncated() ([]access.Title, error) {
	args := postgres.Args{maxTruncated}
	query := `-- SELECT task_notes
select c.note_id, (select n.title from notes n where own(n.workspace_id) and n.id = c.note_id)
from (select note_id from task_notes where own(workspace_id) and truncated order by note_id offset 0) c
where ` + l.listed(&args, access.Sees) + ` limit $1`
	return postgres.Rows(l.tx, func(s postgres.Scanner) (t access.Title, err error) {
		err = s.Scan(&t.ID, &t.Title)
		return t, err
	}, query, args...)
}
