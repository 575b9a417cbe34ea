package workspace

import (
	"context"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/postgres"
)

// backupOverdueAfter is the age at which the owner is told that a backup is missing.
const backupOverdueAfter = 48 * time.Hour

// BackupFailure is why a backup has failed. It is empty if the backup was written.
type BackupFailure string

// Values of BackupFailure.
const (
	BackupFailed BackupFailure = "failed"
	BackupNoRoom BackupFailure = "no-room"
)

// BackupStatus is what the owner sees about backups.
type BackupStatus struct {
	// At is when the last one was written, or nil.
	At *time.Time
	// Failure is that of the latest attempt.
	Failure BackupFailure
	Overdue bool
}

// RecordBackup stores how a backup has just ended.
func (w *Workspaces) RecordBackup(ctx context.Context, slug string, failure BackupFailure) error {
	of, err := w.OfSlug(ctx, slug)
	if err != nil {
		return err
	}
	columns := map[string]any{"backup_failure": string(failure)}
	if failure == "" {
		columns["backed_up_at"] = w.DB.Now()
	}
	return w.DB.In(ctx, of.ID, func(tx *gorm.DB) error {
		return postgres.ThisWorkspace(tx).Where("id = ?", of.ID).Updates(columns).Error
	})
}

// BackupStatus returns that of the actor's workspace.
func (w *Workspaces) BackupStatus(ctx context.Context, by person.Actor) (status BackupStatus, err error) {
	if err := by.Require(person.ManageSettings); err != nil {
		return status, err
	}
	err = w.DB.In(ctx, by.Workspace, func(tx *gorm.DB) error {
		status, err = postgres.Take[BackupStatus](postgres.ThisWorkspace(tx).Select(`
			backed_up_at as at, backup_failure as failure,
			coalesce(backed_up_at, backup_expected_at, created_at) < ? as overdue`,
			w.DB.Now().Add(-backupOverdueAfter)), ErrNotFound)
		return err
	})
	return status, err
}
