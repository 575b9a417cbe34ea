package pg

import (
	"context"
	"errors"
	"fmt"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/fairqueue"
)

// Snapshot is InWorkspace for reading everything as it was at one moment, for as long as it takes.
// Nobody who writes waits for it.
func (db *DB) Snapshot(ctx context.Context, workspaceID string, fn func(tx *gorm.DB) error) error {
	if err := checkWorkspace(workspaceID); err != nil {
		return err
	}
	begin := "begin isolation level repeatable read read only; select set_config('noteworks.workspace_id', '" + workspaceID + "', true), " + patiently
	return db.transact(fairqueue.Exempt(ctx), begin, onlyOnce(fn))
}

// patiently lets a transaction wait for a slow client. Such a transaction takes no turn.
const patiently = "set_config('idle_in_transaction_session_timeout', '10min', true)"

// Fill is InWorkspace for a transaction that writes what a slow client sends, also to a frozen
// workspace. It is not run again after a failure.
func (db *DB) Fill(ctx context.Context, workspaceID string, fn func(tx *gorm.DB) error) error {
	return db.InWorkspace(DespiteFreeze(fairqueue.Exempt(ctx)), workspaceID, onlyOnce(func(tx *gorm.DB) error {
		if err := tx.Exec("select " + patiently).Error; err != nil {
			return fmt.Errorf("set the timeout: %w", err)
		}
		return fn(tx)
	}))
}

// onlyOnce keeps transact from running fn again, because a stream cannot be read or written twice.
func onlyOnce(fn func(tx *gorm.DB) error) func(tx *gorm.DB) error {
	return func(tx *gorm.DB) error {
		err := fn(tx)
		if err != nil && retryable(err) {
			return errs.Unavailable(codeBusy, "The data was changed at the same time. Please try again.").WithCause(errors.New(err.Error()))
		}
		return err
	}
}
