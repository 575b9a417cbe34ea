// Package store stores workspaces, invitations, people, sessions and signing keys. It implements
// every Store interface of the domain packages.
//
// Each transaction contains a change and its events; the events come last. Row-level security in
// the database, not a condition in the queries, hides the rows of other workspaces. Imports gorm,
// pg, event, the generated events and the domain packages.
package store

import (
	"context"
	"errors"
	"fmt"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/outbox"
	"noteworks.dev/services/user/internal/keyring"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/tenant"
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

// one reads the query's single row into row, or returns missing.
func one[T any](query *gorm.DB, row *T, missing error) error {
	err := query.Take(row).Error
	if errors.Is(err, gorm.ErrRecordNotFound) {
		return missing
	}
	if err != nil {
		return fmt.Errorf("read %T: %w", *row, err)
	}
	return nil
}

// exec runs a statement. what describes it in an error.
func exec(tx *gorm.DB, what, query string, args ...any) error {
	if err := tx.Exec(query, args...).Error; err != nil {
		return fmt.Errorf("%s: %w", what, err)
	}
	return nil
}
