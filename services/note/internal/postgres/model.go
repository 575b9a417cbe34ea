package postgres

import (
	"strings"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"noteworks.dev/services/note/internal/note"
)

// Note has the columns of a note that several packages use. Package typing writes the content, and
// access.Read returns a note as a person sees it.
type Note struct {
	WorkspaceID note.WorkspaceID `gorm:"primaryKey"`
	ID          note.ID          `gorm:"primaryKey"`
	OwnerID     note.PersonID
	Title, Body string
	TrashedAt   *time.Time
	TrashedBy   *note.PersonID // nil means the owner
	TrashedWith *note.ID       // the note above with which it went to the trash
}

// Notes starts a statement on the notes with these ids.
func Notes(tx *gorm.DB, ids []string) *gorm.DB {
	return tx.Model(&Note{}).Where("id = any(?::uuid[])", Array(ids))
}

// Take reads one model. It returns false if query selects none.
func Take[T any](query *gorm.DB) (model T, found bool, err error) {
	result := query.Limit(1).Find(&model)
	return model, result.RowsAffected > 0, result.Error
}

// Pluck reads one column of the query's rows.
func Pluck[T any](query *gorm.DB, column string) (all []T, err error) {
	err = query.Pluck(column, &all).Error
	return all, err
}

// Exists reports whether the query selects a row.
func Exists(query *gorm.DB) (bool, error) {
	_, found, err := Take[int](query.Select("1"))
	return found, err
}

// Lock locks the query's only row until the transaction ends. It returns false if there is none.
func Lock(query *gorm.DB) (bool, error) {
	return Exists(query.Clauses(clause.Locking{Strength: clause.LockingStrengthUpdate}))
}

// AllRows starts an update or a delete that needs no condition, because it is for the whole workspace.
func AllRows(tx *gorm.DB) *gorm.DB { return tx.Session(&gorm.Session{AllowGlobalUpdate: true}) }

// Array returns UUIDs as one parameter of gorm's builder, for "any(?::uuid[])". gorm expands a slice to a
// parameter for each element, and PostgreSQL takes only 65,535.
func Array(ids []string) string { return "{" + strings.Join(ids, ",") + "}" }
