package postgres

import (
	"context"
	"strings"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/note/internal/note"
)

// Batch limits how many rows one transaction of a job changes, and so how long it holds locks.
const Batch = 100

// MaxFound limits how many keys a job holds in memory. It is much more than Batch, because a search
// may read all rows that stay.
const MaxFound = 100_000

// BeforeAllIDs is less than every id.
const BeforeAllIDs = "00000000-0000-0000-0000-000000000000"

// InBatches calls find in a transaction, and then change for each Batch of the results, outside of
// one. It repeats this as long as find says that there may be more.
func InBatches[T any](
	ctx context.Context, db *DB, in note.WorkspaceID,
	find func(tx *gorm.DB) (found []T, more bool, err error), change func(batch []T) error,
) error {
	var waiting []T
	more := true
	return job.Repeat(ctx, func() (bool, error) {
		var err error
		if len(waiting) == 0 {
			err = db.In(ctx, in, func(tx *gorm.DB) (err error) {
				waiting, more, err = find(tx)
				return err
			})
		} else {
			size := min(len(waiting), Batch)
			err = change(waiting[:size])
			waiting = waiting[size:]
		}
		return more || len(waiting) > 0, err
	})
}

// OfDeletedNote is the condition that a row belongs to a note that is deleted for good.
const OfDeletedNote = "note_id in (select d.id from deleted_notes d where own(d.workspace_id))"

// DeleteInBatches deletes the workspace's rows of a table that meet a condition, Batch in each transaction.
func (db *DB) DeleteInBatches(ctx context.Context, in note.WorkspaceID, table, condition string, args ...any) error {
	find := func(tx *gorm.DB) ([]string, bool, error) {
		found, err := Pluck[string](tx.Table(table).Where(condition, args...).Limit(MaxFound), "ctid::text")
		// Only an empty result is the last: a row that is updated meanwhile gets a new ctid, and stays.
		return found, len(found) > 0, err
	}
	return InBatches(ctx, db, in, find, func(batch []string) error {
		return db.In(ctx, in, func(tx *gorm.DB) error {
			rows := tx.Table(table).Where("ctid = any(?::text::tid[])", `{"`+strings.Join(batch, `","`)+`"}`)
			return rows.Where(condition, args...).Delete(nil).Error // another row may have the ctid by now
		})
	})
}
