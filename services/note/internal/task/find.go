package task

import (
	"cmp"
	"slices"

	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// probe is how many tasks are tried in the order of their dates. If they do not fill a page, the list has a small
// part of all tasks, and it is faster to begin with its notes.
const probe = 1_500

// find returns the tasks of the page in their order, and more if there is a next page.
func (l lister) find() ([]Task, error) {
	if l.Person == "" {
		return l.fromEitherEnd("", access.Sees)
	}
	var args postgres.Args
	assigned, err := l.read(&args, l.byDate(&args, l.Person), access.Sees)
	if err != nil || l.Person != l.actor.Person {
		return assigned, err
	}
	private, err := l.fromEitherEnd(nobody, access.IsPrivate)
	return slices.SortedFunc(slices.Values(append(assigned, private...)), compare), err
}

// fromEitherEnd reads by date, and by notes if the probe is not enough.
func (l lister) fromEitherEnd(assignee note.PersonID, role func(id, person string) string) ([]Task, error) {
	var args postgres.Args
	found, err := l.read(&args, l.byDate(&args, assignee)+` limit `+args.Add(probe), role)
	if err != nil || len(found) > l.Limit {
		return found, err
	}
	args = nil
	beyond := `select true from (` + l.byDate(&args, assignee) + ` limit 1 offset ` + args.Add(probe) + `) beyond`
	_, more, err := postgres.Row(l.tx, postgres.Value[bool], beyond, args...)
	if err != nil || !more {
		return found, err
	}
	args = nil
	return l.read(&args, l.byNotes(&args, assignee), role)
}

// byDate returns a query for the candidates that reads an index in their order.
func (l lister) byDate(args *postgres.Args, assignee note.PersonID) string {
	return l.candidates(args, assignee, `(`+tableOf(assignee)+`) t`)
}

// byNotes returns a query for the candidates that reads the tasks of each note, and sorts them.
func (l lister) byNotes(args *postgres.Args, assignee note.PersonID) string {
	person := args.Add(l.actor.Person)
	notes := `notes_of(` + person + `)`
	switch {
	case l.Below != "":
		notes = `(` + access.Below(args.Add(l.Below), person) + `)`
	case assignee == nobody:
		notes = `(` + access.PrivateNotes(person) + `)`
	}
	return l.candidates(args, assignee, `(select distinct id from `+notes+` n (id)) n,
	lateral (`+tableOf(assignee)+` and note_id = n.id offset 0) t`)
}

func tableOf(assignee note.PersonID) string {
	if assignee == "" {
		return `select * from tasks where own(workspace_id)`
	}
	return `select * from task_assignees where own(workspace_id)`
}

// candidates selects those of the tasks t that the page may have, whatever their note.
func (l lister) candidates(args *postgres.Args, assignee note.PersonID, from string) string {
	query := `select t.due, t.note_id, t.line from ` + from + ` where t.done = ` + args.Add(l.Done)
	if assignee == "" {
		query += ` and t.due > '-infinity'` // the condition of the index
	} else {
		query += ` and t.person_id = ` + args.Add(assignee)
	}
	switch {
	case l.Undated:
		query += ` and t.due = 'infinity'`
	case l.DueFrom != "" || l.DueTo != "":
		first, last := args.Add(cmp.Or(l.DueFrom, "1000-01-01")), args.Add(cmp.Or(l.DueTo, "9999-12-31"))
		query += ` and t.due between ` + first + `::date and ` + last + `::date`
	}
	if p := l.After; p != nil {
		due, id, line := args.Add(dayAt(*p)), args.Add(p.ID), args.Add(p.Version)
		query += ` and (t.due, t.note_id, t.line) > (` + due + `::date, ` + id + `::uuid, ` + line + `::int)`
	}
	return query + ` order by t.due, t.note_id, t.line`
}
