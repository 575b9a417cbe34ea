package tree

import (
	"context"

	"gorm.io/gorm"

	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/change"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// ClearDraft lets public links show a note that was imported as a draft. Repeating it is no error.
func (t Trees) ClearDraft(ctx context.Context, actor note.Actor, id note.ID) error {
	do := func(_ *gorm.DB, n *note.Access, b change.Locked) (change.Event, error) {
		if err := b.ClearDraft(); err != nil || !n.Draft {
			return nil, err
		}
		return change.DraftCleared{}, nil
	}
	_, err := change.DoBranch(ctx, t.DB, actor, id, note.ToShare, do)
	return err
}

// InDraft reports whether a note that the actor sees is a draft or below one.
func (t Trees) InDraft(ctx context.Context, actor note.Actor, id note.ID) (bool, error) {
	return postgres.Get(ctx, t.DB, actor.Workspace, func(tx *gorm.DB) (bool, error) {
		if err := access.Check(tx, actor, id, note.ToRead); err != nil {
			return false, err
		}
		path, err := access.ReadPath(tx, id)
		return path.HasDraft(), err
	})
}
