package access

import (
	"context"
	"slices"

	"gorm.io/gorm"

	"noteworks.dev/services/note/internal/note"
)

// Within returns the condition that a note is top or below it.
func Within(id, top string) string {
	return `exists (select from (` + walk(id, up) + `) above where above.note_id = ` + top + `)`
}

// narrow applies an actor's limits to a note in which they have a role.
func narrow(tx *gorm.DB, limits note.Limits, a *note.Access, want note.Act) error {
	if limits.Below != "" && a.ID != limits.Below {
		path, err := ReadPath(tx, a.ID)
		if err != nil {
			return err
		}
		if !path.Has(limits.Below) {
			return note.ErrNotFound()
		}
	}
	limits.Narrow(a)
	return limits.Permit(want)
}

// CheckLimits is Check for those who decide by roles alone. It costs nothing for an actor without limits.
func (n Notes) CheckLimits(ctx context.Context, actor note.Actor, id note.ID, want note.Act) error {
	if actor.Limits == (note.Limits{}) {
		return nil
	}
	return n.DB.In(ctx, actor.Workspace, func(tx *gorm.DB) error { return Check(tx, actor, id, want) })
}

// TitlesWithin returns those of the notes above one that are within the limits.
func TitlesWithin(limits note.Limits, id note.ID, above []Title) []Title {
	if id == limits.Below {
		return nil
	}
	return above[max(0, slices.IndexFunc(above, func(t Title) bool { return t.ID == limits.Below })):]
}
