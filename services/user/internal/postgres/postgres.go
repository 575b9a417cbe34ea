// Package postgres has the user service's schema, and what its packages need to run transactions.
// Each package keeps its own rows with gorm, which adds the workspace to each statement. In SQL text,
// each table needs the condition own(workspace_id). Row-level security is a second, independent filter.
//
// To avoid deadlocks, a transaction locks in this order: the workspace, people by id, what they have
// issued, and last the outbox, by appending events.
package postgres

import (
	"context"
	"database/sql"
	"embed"
	"encoding/binary"
	"errors"
	"io/fs"
	"log/slog"
	"strings"
	"time"

	"github.com/google/uuid"
	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"noteworks.dev/services/internal/outbox"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/internal/secret"
	"noteworks.dev/services/user/internal/tenant"
)

//go:embed migrations/*.sql
var migrations embed.FS

// Migrations returns the service's schema. Apply it together with those of outbox, inbox and job.
func Migrations() fs.FS { return migrations }

// DB is the service's database, with its outbox and its clock.
type DB struct {
	*pg.DB
	Outbox *outbox.Outbox
	// Now returns the time in the database's precision.
	Now func() time.Time
	// Secrets encrypt waiting mail, second factors and the tokens of identity providers.
	Secrets secret.Keys
	// AuditLog also gets each committed entry of the audit log, unless it is nil.
	AuditLog *slog.Logger
}

// In runs fn in a transaction of a workspace. fn may run again after a deadlock.
func (db *DB) In(ctx context.Context, in tenant.ID, fn func(tx *gorm.DB) error) error {
	return db.InWorkspace(ctx, string(in), fn)
}

// Get is In for a function with a result.
func Get[T any](ctx context.Context, db *DB, in tenant.ID, fn func(tx *gorm.DB) (T, error)) (result T, err error) {
	err = db.In(ctx, in, func(tx *gorm.DB) error {
		result, err = fn(tx)
		return err
	})
	return result, err
}

// List returns the rows of a query, in a transaction of its own.
func List[T any](ctx context.Context, db *DB, in tenant.ID, query func(tx *gorm.DB) *gorm.DB) ([]T, error) {
	return Get(ctx, db, in, func(tx *gorm.DB) (all []T, err error) {
		err = query(tx).Find(&all).Error
		return all, err
	})
}

// Take returns the query's single row, or the error missing.
func Take[T any](query *gorm.DB, missing error) (row T, err error) {
	if err = query.Take(&row).Error; errors.Is(err, gorm.ErrRecordNotFound) {
		err = missing
	}
	return row, err
}

// Count returns the number of the query's rows.
func Count(query *gorm.DB) (n int64, err error) {
	err = query.Count(&n).Error
	return n, err
}

// ForUpdate makes a query lock its rows until the transaction ends.
func ForUpdate(tx *gorm.DB) *gorm.DB {
	return tx.Clauses(clause.Locking{Strength: clause.LockingStrengthUpdate})
}

// WorkspaceRow is embedded in the models of the table workspaces, of which several packages have columns.
type WorkspaceRow struct{}

// TableName implements gorm's interface.
func (WorkspaceRow) TableName() string { return "workspaces" }

// WorkspaceColumn implements pg.WorkspaceColumner.
func (WorkspaceRow) WorkspaceColumn() string { return "id" }

// ThisWorkspace starts a statement on the row of the transaction's workspace.
func ThisWorkspace(tx *gorm.DB) *gorm.DB { return tx.Model(&WorkspaceRow{}) }

// Workspaces returns the ids of all workspaces, for periodic jobs.
func (db *DB) Workspaces(ctx context.Context) (all []string, err error) {
	err = db.Tx(ctx, func(tx *gorm.DB) error {
		return pg.AcrossWorkspaces(tx).Table("slugs").Pluck("workspace_id", &all).Error
	})
	return all, err
}

// NewID returns a UUIDv7. Its order by time suits database indexes.
func NewID[ID ~string]() ID {
	return ID(uuid.Must(uuid.NewV7()).String()) // crypto/rand never fails
}

// NewIDAt returns an id that begins with this time. Gateways read from the id of a session or of an API token
// whether it is older than a revocation.
func NewIDAt[ID ~string](now time.Time) ID {
	id := uuid.Must(uuid.NewV7())                                               // crypto/rand never fails
	milliseconds := binary.BigEndian.AppendUint64(nil, uint64(now.UnixMilli())) //nolint:gosec // it is after 1970
	copy(id[:6], milliseconds[2:])
	return ID(id.String())
}

// NullTime returns NULL for the zero time.
func NullTime(t time.Time) sql.NullTime { return sql.NullTime{Time: t, Valid: !t.IsZero()} }

// Strings converts ids.
func Strings[ID ~string](ids []ID) []string {
	all := make([]string, len(ids))
	for i, id := range ids {
		all[i] = string(id)
	}
	return all
}

// Array returns UUIDs as one parameter. gorm expands a slice to a parameter for each element, and
// PostgreSQL takes only 65,535.
func Array[ID ~string](ids []ID) string { return "{" + strings.Join(Strings(ids), ",") + "}" }
