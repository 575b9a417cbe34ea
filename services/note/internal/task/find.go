package task

import (
	"cmp"
	"slices"

	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// probe is how many tasks are tried in the order of their dates. If they do not fill a page, the list has a small
// part of all tasks, and it is faster to begin with its notes.
const probe = 1_500

// find returns the tasks of the page in their order, and more if there is a next page.
func (l lister) find() ([]Task, error) {
	if l.Person == "" {
		return l.fromEitherEnd("", allByDate, allBeyondProbe, allByNotes)
	}
	args := l.args(l.Person)
	args["probe"] = nil // no limit
	assigned, err := l.read(assignedByDate, args)
	if err != nil || l.Person != l.actor.Person {
		return assigned, err
	}
	private, err := l.fromEitherEnd(nobody, assignedByDate, assignedBeyondProbe, assignedByNotes)
	return slices.SortedFunc(slices.Values(append(assigned, private...)), compare), err
}

// fromEitherEnd reads by date, and by notes if the probe is not enough.
func (l lister) fromEitherEnd(assignee note.PersonID, byDate, beyondProbe, byNotes string) ([]Task, error) {
	args := l.args(assignee)
	args["probe"] = probe
	found, err := l.read(byDate, args)
	if err != nil || len(found) > l.Limit {
		return found, err
	}
	_, more, err := postgres.Row(l.tx, postgres.Value[bool], beyondProbe, args)
	if err != nil || !more {
		return found, err
	}
	return l.read(byNotes, args)
}

// days returns the arguments for the range of a page. The first day and the cursor are one lower bound.
func (l lister) days() postgres.Named {
	first, last := "1000-01-01", noDate
	switch {
	case l.Undated:
		first = noDate
	case l.DueFrom != "" || l.DueTo != "":
		first, last = cmp.Or(l.DueFrom, first), cmp.Or(l.DueTo, "9999-12-31")
	}
	if p := l.After; p != nil && dayAt(*p) >= first {
		return postgres.Named{"after_due": dayAt(*p), "after_note": p.ID, "after_line": p.Version, "last_due": last}
	}
	return postgres.Named{"after_due": first, "after_note": nobody, "after_line": 0, "last_due": last}
}

// "due > '-infinity'" is the condition of the index tasks_by_date.
const allByDate = `-- SELECT tasks
select t.*, ` + isLocked + ` from (
	select * from (select due, note_id, line from tasks
		where own(workspace_id) and done = :'done' and due > '-infinity'
			and (due, note_id, line) > (:'after_due'::date, :'after_note'::uuid, :'after_line'::int)
			and due <= :'last_due'
		order by due, note_id, line limit :'probe') c
	where (select * from lists_tasks_of(c.note_id, :'person', :'selection')) order by due, note_id, line limit :'limit'
) c, task_at(c.note_id, c.line, :'person') t order by c.due, c.note_id, c.line`

const allBeyondProbe = `-- SELECT tasks
select true from tasks where own(workspace_id) and done = :'done' and due > '-infinity'
	and (due, note_id, line) > (:'after_due'::date, :'after_note'::uuid, :'after_line'::int)
	and due <= :'last_due'
order by due, note_id, line limit 1 offset :'probe'`

const allByNotes = `-- SELECT tasks
select t.*, ` + isLocked + ` from (
	select * from (select due, note_id, line from notes_with_tasks(:'person', :'selection') n,
		lateral (select * from tasks where own(workspace_id) and note_id = n.id offset 0) t
		where done = :'done'
			and (due, note_id, line) > (:'after_due'::date, :'after_note'::uuid, :'after_line'::int)
			and due <= :'last_due'
		order by due, note_id, line offset 0) c
	where (select * from lists_tasks_of(c.note_id, :'person', :'selection')) order by due, note_id, line limit :'limit'
) c, task_at(c.note_id, c.line, :'person') t order by c.due, c.note_id, c.line`

const assignedByDate = `-- SELECT tasks
select t.*, ` + isLocked + ` from (
	select * from (select due, note_id, line from task_assignees
		where own(workspace_id) and person_id = :'assignee' and done = :'done'
			and (due, note_id, line) > (:'after_due'::date, :'after_note'::uuid, :'after_line'::int)
			and due <= :'last_due'
		order by due, note_id, line limit :'probe') c
	where (select * from lists_tasks_of(c.note_id, :'person', :'selection')) order by due, note_id, line limit :'limit'
) c, task_at(c.note_id, c.line, :'person') t order by c.due, c.note_id, c.line`

const assignedBeyondProbe = `-- SELECT task_assignees
select true from task_assignees where own(workspace_id) and person_id = :'assignee' and done = :'done'
	and (due, note_id, line) > (:'after_due'::date, :'after_note'::uuid, :'after_line'::int)
	and due <= :'last_due'
order by due, note_id, line limit 1 offset :'probe'`

const assignedByNotes = `-- SELECT tasks
select t.*, ` + isLocked + ` from (
	select * from (select due, note_id, line from notes_with_tasks(:'person', :'selection') n,
		lateral (select * from task_assignees where own(workspace_id) and note_id = n.id offset 0) t
		where person_id = :'assignee' and done = :'done'
			and (due, note_id, line) > (:'after_due'::date, :'after_note'::uuid, :'after_line'::int)
			and due <= :'last_due'
		order by due, note_id, line offset 0) c
	where (select * from lists_tasks_of(c.note_id, :'person', :'selection')) order by due, note_id, line limit :'limit'
) c, task_at(c.note_id, c.line, :'person') t order by c.due, c.note_id, c.line`
