package param

import (
	"strconv"

	"noteworks.dev/services/api/gen/rest/noterest"
	"noteworks.dev/services/api/markdown"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/task"
)

// Tasks is Selection for the list of tasks.
func Tasks(actor note.Actor, p noterest.ListTasksParams) (s task.Selection, l List, err error) {
	switch {
	case p.Person == nil || *p.Person == "me":
		s.Person = actor.Person
	case Canonical(*p.Person):
		s.Person = note.PersonID(*p.Person)
	case *p.Person != "anybody":
		return s, l, errs.Invalid("invalid-person", "A person is me, anybody or an id.").WithField("person")
	}
	if p.Below != nil {
		s.Below, err = NoteID(*p.Below)
		if err != nil {
			return s, l, err
		}
	}
	s.Done = p.Done != nil && *p.Done
	s.Counted = p.Count != nil && *p.Count
	if err := selectDays(&s, p); err != nil {
		return s, l, err
	}
	l = List{Name: "tasks", Actor: actor, Of: []string{string(s.Person), string(s.Below), strconv.FormatBool(s.Done)}}
	if s.Undated || s.DueFrom != "" || s.DueTo != "" { // other lists keep their cursors
		l.Of = append(l.Of, s.DueFrom, s.DueTo)
	}
	s.Window, err = Window(p.Cursor, p.Limit, l)
	return s, l, err
}

func selectDays(s *task.Selection, p noterest.ListTasksParams) (err error) {
	s.Undated = p.Undated != nil && *p.Undated
	if s.Undated && (p.DueFrom != nil || p.DueTo != nil) {
		return errs.Invalid("invalid-due", "Give undated or a range of days, not both.").WithField("undated")
	}
	s.DueFrom, err = day(p.DueFrom, "dueFrom")
	if err != nil {
		return err
	}
	s.DueTo, err = day(p.DueTo, "dueTo")
	return err
}

func day(given *string, field string) (string, error) {
	switch {
	case given == nil:
		return "", nil
	case !markdown.IsDay(*given):
		return "", errs.Invalid("invalid-due", "A date is written as YYYY-MM-DD.").WithField(field)
	}
	return *given, nil
}
