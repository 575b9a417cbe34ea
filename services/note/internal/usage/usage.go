// Package usage counts what a workspace holds, in the transaction of each change, and enforces its
// limits. The count is the sum of a few shards, so that changes of different notes rarely wait for each
// other.
package usage

import (
	"context"
	"fmt"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/note/internal/directory"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// limitLockClass is the first number of the advisory lock that serialises adding notes to a
// workspace with a limit. The outbox has similar numbers. To avoid deadlocks, take this lock after
// the note's row lock, and before updating the usage and appending events.
const limitLockClass = 0x6e77_03 // "nw"

// FilesShard is where the bytes of files are counted, so that no note waits for them.
const FilesShard = event.Lanes

// row is the count in one shard.
type row struct {
	WorkspaceID note.WorkspaceID
	Shard       int16
	Notes       int32
	Bytes       int64
}

// TableName implements gorm's interface.
func (row) TableName() string { return "note_usage" }

// ShardOf returns the shard in which a note is counted. A transaction counts all its notes in the shard
// of one of them. The shard has the number of the note's lane in the outbox: the transaction locks
// that lane next, so the shard's lock adds little waiting.
func ShardOf(id note.ID) int16 { return int16(event.LaneOf(string(id))) }

// LockRemaining returns the statement for what the workspace's limits still allow: notes and bytes. If
// the number of notes is limited, it takes the lock.
func LockRemaining() postgres.Statement {
	return postgres.NewStatement(`select r.room[1], r.room[2] from (select note_room($1) as room) r`, limitLockClass)
}

// RemainingBytes is SQL for how many bytes the limit still allows; null without one. It does not include
// the changes of other open transactions, so concurrent changes can exceed the limit by their own size.
// Preventing that would cost every change another lock.
const RemainingBytes = `(
	select w.limit_bytes - (select coalesce(sum(bytes), 0)::bigint from note_usage where own(workspace_id))
	from workspaces w where own(w.workspace_id) and w.limit_bytes > 0)`

// Check returns an error if the workspace's limits do not allow more.
func Check(tx *gorm.DB, more note.Usage) error {
	s := postgres.NewStatement(`select null::bigint, ` + RemainingBytes)
	if more.Notes > 0 {
		s = LockRemaining()
	}
	left, _, err := postgres.Row(tx, func(s postgres.Scanner) (r note.Remaining, err error) { return r, s.Scan(&r.Notes, &r.Bytes) }, s.SQL, s.Args...)
	if err != nil {
		return fmt.Errorf("read the limits: %w", err)
	}
	return left.Check(more)
}

// Insert and OnConflictAdd surround the values of a statement that counts more in a shard.
const (
	Insert        = `insert into note_usage as c (workspace_id, shard, notes, bytes)`
	OnConflictAdd = `on conflict (workspace_id, shard)
do update set notes = c.notes + excluded.notes, bytes = c.bytes + excluded.bytes`
)

// Addition returns the statement that counts more in a shard. A transaction must use only one.
func Addition(in note.WorkspaceID, shard int16, more note.Usage) postgres.Statement {
	return postgres.NewStatement(Insert+` values ($1, $2, $3, $4) `+OnConflictAdd, in, shard, more.Notes, more.Bytes)
}

// Add runs Addition.
func Add(tx *gorm.DB, in note.WorkspaceID, shard int16, more note.Usage) error {
	s := Addition(in, shard, more)
	_, err := postgres.Exec(tx, s.SQL, s.Args...)
	return err
}

// Meter reads and corrects the count.
type Meter struct{ DB *postgres.DB }

// Usage returns the workspace's counted usage.
func (s Meter) Usage(ctx context.Context, workspace note.WorkspaceID) (note.Usage, error) {
	return postgres.Get(ctx, s.DB, workspace, func(tx *gorm.DB) (u note.Usage, err error) {
		const sums = "coalesce(sum(notes), 0) as notes, coalesce(sum(bytes), 0)::bigint as bytes"
		err = tx.Model(&row{}).Select(sums).Scan(&u).Error
		return u, err
	})
}

func readUsage(s postgres.Scanner) (u note.Usage, err error) {
	err = s.Scan(&u.Notes, &u.Bytes)
	return u, err
}

// difference selects the actual usage minus the counted one. One statement reads both from the same
// snapshot. It needs no lock: changes of notes update the count in the same transaction, so they do
// not change the difference. octet_length does not read a body or a piece of a file itself.
const difference = `
select held.notes - counted.notes, held.bytes - counted.bytes from
	(select count(*) filter (where trashed_at is null) as notes,
		(coalesce(sum(octet_length(body)), 0)
			+ (select coalesce(sum(octet_length(data)), 0) from file_pieces where own(workspace_id))
			+ (select coalesce(sum(size), 0) from file_objects where own(workspace_id) and state = 'used')
		)::bigint as bytes
	from notes where own(workspace_id)) held,
	(select coalesce(sum(notes), 0) as notes, coalesce(sum(bytes), 0)::bigint as bytes
	from note_usage where own(workspace_id)) counted`

// Recount corrects the workspace's count, and returns what it added. The count can be wrong after
// an update, because instances of a version that does not count may have run at the same time.
func (s Meter) Recount(ctx context.Context, workspace note.WorkspaceID) (note.Usage, error) {
	var off note.Usage
	err := s.DB.In(ctx, workspace, func(tx *gorm.DB) (err error) {
		off, _, err = postgres.Row(tx, readUsage, difference)
		if err != nil || off == (note.Usage{}) {
			return err
		}
		off, err = correctUnlessDeleted(tx, workspace)
		return err
	})
	return off, err
}

// correctUnlessDeleted makes a deletion wait, whose job would miss the rows that a correction adds.
func correctUnlessDeleted(tx *gorm.DB, workspace note.WorkspaceID) (note.Usage, error) {
	w, err := directory.ThisWorkspace(tx.Clauses(clause.Locking{Strength: clause.LockingStrengthShare}))
	if err != nil || w.Deleted {
		return note.Usage{}, err
	}
	return Correct(tx, workspace)
}

// Correct adds the difference under a lock, so that two replicas do not both add it.
func Correct(tx *gorm.DB, workspace note.WorkspaceID) (note.Usage, error) {
	var shards []row
	for shard := range int16(FilesShard + 1) {
		shards = append(shards, row{WorkspaceID: workspace, Shard: shard})
	}
	if err := tx.Clauses(clause.OnConflict{DoNothing: true}).Create(shards).Error; err != nil {
		return note.Usage{}, err
	}
	if _, err := postgres.Lock(tx.Model(&row{}).Where("shard = 0")); err != nil {
		return note.Usage{}, err
	}
	off, _, err := postgres.Row(tx, readUsage, difference)
	if err != nil {
		return note.Usage{}, err
	}
	return off, Add(tx, workspace, 0, off)
}
