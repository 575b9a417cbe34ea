// Package trust has what tells readers whether they can rely on a note: it is verified, locked or retired.
//
// All of it is stored beside the text. So no edit changes it, no copy inherits it, and it makes no version.
// A retirement holds for the notes below, down to a restricted one. Nothing here changes anybody's access.
package trust

import (
	"context"

	"gorm.io/gorm"

	"noteworks.dev/services/note/internal/change"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// Notes has the use cases. Each needs an editor, and repeating one is no error.
type Notes struct{ DB *postgres.DB }

// Lock locks or unlocks a note.
func (s Notes) Lock(ctx context.Context, actor note.Actor, id note.ID, on bool) error {
	_, err := change.Do(ctx, s.DB, actor, id, note.ToEdit, func(tx *gorm.DB, n *note.Access) (change.Event, error) {
		if n.Locked == on {
			return nil, nil
		}
		return change.StatusChanged{}, s.updatePlace(tx, n, columns{"locked": on})
	})
	return err
}

type columns = map[string]any

// updatePlace also moves the note's Last-Modified, which has no new version to tell of the change.
func (s Notes) updatePlace(tx *gorm.DB, n *note.Access, set columns) error {
	n.TouchView(s.DB.Now())
	set["roles_changed_at"] = n.SeenAt
	return tx.Table("places").Where("note_id = ?", n.ID).Updates(set).Error
}
