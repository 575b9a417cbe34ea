// Package freeze stops the writes of a workspace in the database, while it moves to another stack. A trigger
// on each table refuses them, whichever process sends them. Each service's migration "freezes" has it.
//
// It guarantees:
//   - When Settle returns for a frozen workspace, every write that was acknowledged is committed, and its event is published.
//   - A decision that arrives after a later one changes nothing.
//   - Reading goes on, and so do consumers of events and running jobs: they finish what was acknowledged.
//
// Imports gorm and the internal packages errs, inbox, job, outbox, pg, pgcopy and retry.
package freeze

import (
	"context"
	"errors"
	"io"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/inbox"
	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/internal/outbox"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/internal/pgcopy"
	"noteworks.dev/services/internal/retry"
)

// Switch freezes and thaws the workspaces of one service.
type Switch struct {
	DB      *pg.DB
	Outbox  *outbox.Outbox
	Inboxes []*inbox.Inbox
}

// settleTime is shorter than the timeout of a call.
const settleTime = 8 * time.Second

var errBusy = errors.New("a transaction still writes")

// Set freezes or thaws a workspace. decidedAt is in microseconds.
func (s Switch) Set(ctx context.Context, workspace string, frozen bool, decidedAt int64) error {
	err := s.DB.InWorkspace(ctx, workspace, func(tx *gorm.DB) error {
		saved := tx.Exec(`
insert into freezes as f (workspace_id, frozen, decided_at) values (?, ?, ?)
on conflict (workspace_id) do update set frozen = excluded.frozen, decided_at = excluded.decided_at
	where f.decided_at < excluded.decided_at or f.decided_at = excluded.decided_at and f.frozen = excluded.frozen`, workspace, frozen, decidedAt)
		if saved.Error == nil && saved.RowsAffected == 0 {
			return errs.Conflict("outdated-freeze", "A newer request has already frozen or unfrozen the workspace.")
		}
		return saved.Error
	})
	if pg.IsForeignKeyViolation(err, "freezes_workspace") {
		return errs.NotFound("workspace-not-found", "This workspace does not exist.")
	}
	return err
}

// Settle waits for some seconds until the service has no events to process or to publish.
func (s Switch) Settle(ctx context.Context, workspace string) error {
	ctx, cancel := context.WithTimeout(ctx, settleTime)
	defer cancel()
	var waitsFor error
	again := retry.Policy{FirstPause: 5 * time.Millisecond, MaxPause: 200 * time.Millisecond}
	if again.Do(ctx, func() error { waitsFor = s.settle(ctx, workspace); return waitsFor }) != nil {
		return errs.Unavailable("busy", "The workspace's last changes are still being processed: %v.", waitsFor).WithCause(waitsFor)
	}
	return nil
}

// settle fails while a transaction writes that began before a freeze. Then it waits for the events of the other
// service, and for its own. It only tries the lock: waiting for it would hold up groups of edits with other workspaces.
func (s Switch) settle(ctx context.Context, workspace string) error {
	err := s.DB.InWorkspace(ctx, workspace, func(tx *gorm.DB) error {
		frozen, err := Is(tx)
		if err != nil || !frozen {
			return err
		}
		var free bool
		err = tx.Raw(`select pg_try_advisory_xact_lock(freeze_lock(?))`, workspace).Scan(&free).Error
		if err != nil || free {
			return err
		}
		return errBusy
	})
	for _, in := range s.Inboxes {
		if err == nil {
			err = in.CatchUp(ctx)
		}
	}
	if err != nil {
		return err
	}
	return s.Outbox.Flush(ctx)
}

// Is reports whether the workspace of tx is frozen.
func Is(tx *gorm.DB) (frozen bool, err error) {
	err = tx.Table("freezes").Select("count(*) > 0").Where("frozen").Scan(&frozen).Error
	return frozen, err
}

// Holds is a Hold of job.Runner that lets every job of a frozen workspace wait.
func Holds(tx *gorm.DB, _ job.Job) (bool, error) { return Is(tx) }

// Dump writes tables of a frozen workspace, each to what create returns for it. It calls begun before the first one.
func (s Switch) Dump(ctx context.Context, workspace string, begun func() error, tables []pgcopy.Table, create func(pgcopy.Table) (io.Writer, error)) error {
	return s.DB.Snapshot(ctx, workspace, func(tx *gorm.DB) error {
		frozen, err := Is(tx)
		if err != nil {
			return err
		}
		if !frozen {
			return errs.Conflict("not-frozen", "The workspace still accepts writes.")
		}
		if err := begun(); err != nil {
			return err
		}
		for _, t := range tables {
			w, err := create(t)
			if err != nil {
				return err
			}
			if err := t.Dump(tx, w); err != nil {
				return err
			}
		}
		return nil
	})
}
