// Package postgres has the note service's schema, and what its packages need to run transactions. They
// use gorm's models, and the functions here for SQL that says more than the builder can. gorm adds the
// workspace to each statement. In SQL text, each table needs the condition own(workspace_id).
//
// To avoid deadlocks, a transaction locks in this order: trees, notes, a group, the workspace's limit, its
// usage, and last the outbox, by appending events.
//
// Imports gorm, pgx, package note and the services' internal packages.
package postgres

import (
	"context"
	"embed"
	"slices"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/note/internal/note"
)

// Migrations is the schema of the note service. Apply it together with those of outbox, inbox and job.
//
//go:embed migrations/*.sql
var Migrations embed.FS

// SlowQueue is the queue of jobs that go through many notes.
const SlowQueue = "slow"

// Outbox stores the events of a transaction. Call it last in the transaction.
type Outbox interface {
	Append(tx *gorm.DB, events ...event.Event) error
	AppendLast(last *pg.Last, events ...event.Event) error
	// Traced returns e with the trace context of ctx, which AppendLast needs.
	Traced(ctx context.Context, e event.Event) event.Event
	// Forget stores the last event of a workspace, and deletes the earlier ones.
	Forget(tx *gorm.DB, last event.Event) error
}

// DB is the service's database, with its outbox and its clock.
type DB struct {
	*pg.DB
	Outbox Outbox
	Clock  func() time.Time
}

// Now returns the time in the database's precision.
func (db *DB) Now() time.Time { return db.Clock().UTC().Truncate(time.Microsecond) }

// In runs fn in a transaction of a workspace. fn may run again after a deadlock.
func (db *DB) In(ctx context.Context, workspace note.WorkspaceID, fn func(tx *gorm.DB) error) error {
	return db.InWorkspace(ctx, string(workspace), fn)
}

// Get is In for a function with a result.
func Get[T any](ctx context.Context, db *DB, workspace note.WorkspaceID, fn func(tx *gorm.DB) (T, error)) (result T, err error) {
	err = db.In(ctx, workspace, func(tx *gorm.DB) error {
		result, err = fn(tx)
		return err
	})
	return result, err
}

// WorkspacesWith returns the ids of the workspaces in which a model has a row that meets a condition. The
// model's table must have the policy sweep_finds.
func (db *DB) WorkspacesWith(ctx context.Context, model any, condition string, args ...any) (all []string, err error) {
	err = db.Tx(ctx, func(tx *gorm.DB) error {
		if _, err := Exec(tx, `select set_config('noteworks.sweep', 'on', true)`); err != nil {
			return err
		}
		rows := pg.AcrossWorkspaces(tx).Model(model).Where(condition, args...)
		return rows.Distinct().Pluck("workspace_id", &all).Error
	})
	slices.Sort(all)
	return all, err
}
