package param

import (
	"strconv"

	"noteworks.dev/services/api/gen/rest/noterest"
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
	l = List{Name: "tasks", Actor: actor, Of: []string{string(s.Person), string(s.Below), strconv.FormatBool(s.Done)}}
	s.Window, err = Window(p.Cursor, p.Limit, l)
	return s, l, err
}
