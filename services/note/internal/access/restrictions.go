package access

import (
	"context"
	"slices"

	"gorm.io/gorm"

	"noteworks.dev/services/note/internal/note"
)

// Within returns the condition that a note is top or below it.
func Within(id, top string) string {
	return `exists (select from ancestors_of(` + id + `) above where above.note_id = ` + top + `)`
}

// narrow applies an actor's restrictions to a note in which they have a role.
func narrow(tx *gorm.DB, restrictions note.Restrictions, a *note.Access, want note.Act) error {
	if restrictions.Below != "" && a.ID != restrictions.Below {
		path, err := ReadPath(tx, a.ID)
		if err != nil {
			return err
		}
		if !path.Has(restrictions.Below) {
			return note.ErrNotFound()
		}
	}
	restrictions.Narrow(a)
	return restrictions.Permit(want)
}

// CheckRestrictions is Check for those who decide by roles alone. It costs nothing for an actor without restrictions.
func (n Notes) CheckRestrictions(ctx context.Context, actor note.Actor, id note.ID, want note.Act) error {
	if actor.Restrictions == (note.Restrictions{}) {
		return nil
	}
	return n.DB.In(ctx, actor.Workspace, func(tx *gorm.DB) error { return Check(tx, actor, id, want) })
}

// TitlesWithin returns those of the notes above one that are within the restrictions.
func TitlesWithin(restrictions note.Restrictions, id note.ID, above []Title) []Title {
	if id == restrictions.Below {
		return nil
	}
	return above[max(0, slices.IndexFunc(above, func(t Title) bool { return t.ID == restrictions.Below })):]
}
