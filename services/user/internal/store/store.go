// Package store stores workspaces, invitations, people, sessions and signing keys. It implements
// every Store interface of the domain packages.
//
// Each transaction contains a change and its events; the events come last. Row-level security in
// the database, not a condition in the queries, hides the rows of other workspaces. Imports gorm,
// pg, event, the generated events and the domain packages.
package store

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/outbox"
	"noteworks.dev/services/user/internal/keyring"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/tenant"
	"noteworks.dev/services/user/internal/workspace"
)

// Store keeps the rows of the packages that do not keep their own.
type Store struct {
	db      *postgres.DB
	outbox  *outbox.Outbox
	secrets keyring.Secrets
}

// New returns a store that uses db.
func New(db *postgres.DB) *Store { return &Store{db: db, outbox: db.Outbox, secrets: db.Secrets} }

// in runs fn in a transaction of one workspace.
func (s *Store) in(ctx context.Context, id tenant.ID, fn func(tx *gorm.DB) error) error {
	return s.db.InWorkspace(ctx, string(id), fn)
}

// exec runs a statement. what describes it in an error.
func exec(tx *gorm.DB, what, query string, args ...any) error {
	if err := tx.Exec(query, args...).Error; err != nil {
		return fmt.Errorf("%s: %w", what, err)
	}
	return nil
}

// Workspace returns a workspace by id.
func (s *Store) Workspace(ctx context.Context, id tenant.ID) (workspace.Workspace, error) {
	return (&workspace.Workspaces{DB: s.db}).Get(ctx, id)
}
