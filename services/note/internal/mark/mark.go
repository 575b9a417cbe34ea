// Package mark has what a person notes for themselves: that a note is pinned or archived.
package mark

import (
	"context"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/change"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// row is a person's marks on a note.
type row struct {
	WorkspaceID      note.WorkspaceID `gorm:"primaryKey"`
	NoteID           note.ID          `gorm:"primaryKey"`
	PersonID         note.PersonID    `gorm:"primaryKey"`
	Pinned, Archived bool
	ChangedAt        time.Time
}

// TableName implements gorm's interface.
func (row) TableName() string { return "note_marks" }

// Marks has the use cases. Repeating one is no error.
type Marks struct{ DB *postgres.DB }

// Pin pins or unpins a note.
func (m Marks) Pin(ctx context.Context, actor note.Actor, id note.ID, on bool) error {
	return m.set(ctx, actor, id, change.Pinned{}, func(marks *note.Marks) { marks.Pinned = on })
}

// Archive archives or unarchives a note.
func (m Marks) Archive(ctx context.Context, actor note.Actor, id note.ID, on bool) error {
	return m.set(ctx, actor, id, change.Archived{}, func(marks *note.Marks) { marks.Archived = on })
}

func (m Marks) set(ctx context.Context, actor note.Actor, id note.ID, happened change.Event, set func(*note.Marks)) error {
	_, err := change.Do(ctx, m.DB, actor, id, note.ToMark, func(tx *gorm.DB, n *note.Access) (change.Event, error) {
		before := n.Marks
		if set(&n.Marks); n.Marks == before {
			return nil, nil
		}
		n.TouchView(m.DB.Now())
		return happened, Save(tx, actor, id, n.Marks, n.SeenAt)
	})
	return err
}

// Save stores the actor's marks on a note that they see.
func Save(tx *gorm.DB, actor note.Actor, id note.ID, marks note.Marks, at time.Time) error {
	return tx.Clauses(clause.OnConflict{UpdateAll: true}).Create(&row{
		WorkspaceID: actor.Workspace, NoteID: id, PersonID: actor.Person,
		Pinned: marks.Pinned, Archived: marks.Archived, ChangedAt: at,
	}).Error
}

// ForgetLost deletes the marks of people who do not see the notes of a branch any more.
func ForgetLost(tx *gorm.DB, b *access.Branch) error {
	return tx.Where("note_id = any(?::uuid[])", postgres.Array(b.IDs())).
		Where("not " + access.Sees("note_marks.note_id", "note_marks.person_id")).Delete(&row{}).Error
}
