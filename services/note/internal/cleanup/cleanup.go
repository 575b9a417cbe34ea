// Package cleanup has the jobs that delete what is old, and all data of a deleted workspace. They work in
// small batches with a transaction each.
package cleanup

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"time"

	"gorm.io/gorm"

	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/internal/dataid"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/directory"
	"noteworks.dev/services/note/internal/file"
	"noteworks.dev/services/note/internal/filetext"
	"noteworks.dev/services/note/internal/history"
	"noteworks.dev/services/note/internal/index"
	"noteworks.dev/services/note/internal/mention"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/notification"
	"noteworks.dev/services/note/internal/postgres"
	"noteworks.dev/services/note/internal/publish"
	"noteworks.dev/services/note/internal/storage"
	"noteworks.dev/services/note/internal/thread"
	"noteworks.dev/services/note/internal/trash"
	"noteworks.dev/services/note/internal/typing"
	"noteworks.dev/services/note/internal/usage"
	"noteworks.dev/services/note/internal/webhook"
	"noteworks.dev/services/telemetry"
)

// Cleanup runs the jobs.
type Cleanup struct {
	Indexes index.Extractors
	DB      *postgres.DB
	Storage *storage.Storage
	// TrashRetention is how long notes stay in the trash of a workspace whose policy does not set it.
	TrashRetention time.Duration
	Log            *slog.Logger
}

// DeleteOld is the job that deletes old data in a workspace, and corrects the counted usage.
type DeleteOld struct{}

// Kind implements job.Job.
func (DeleteOld) Kind() string { return "delete-old" }

// Queue implements job.Job.
func (DeleteOld) Queue() string { return postgres.SlowQueue }

// DeleteOld runs the job. A step that fails does not stop the others.
func (c Cleanup) DeleteOld(ctx context.Context, in note.WorkspaceID, _ DeleteOld) error {
	w, err := postgres.Get(ctx, c.DB, in, directory.ThisWorkspace)
	if err != nil {
		return err
	}
	past := history.History{DB: c.DB}
	err = errors.Join(
		trash.Trash{DB: c.DB}.Empty(ctx, in, c.DB.Now().Add(-cmp.Or(days(w.TrashDays), c.TrashRetention))),
		typing.ForgetKeys(ctx, c.DB, in),
		notification.Notifications{DB: c.DB}.ForgetOld(ctx, in),
		mention.ForgetGone(ctx, c.DB, in),
		thread.Threads{DB: c.DB}.MoveAnchors(ctx, in),
		c.Indexes.ForgetDeleted(ctx, c.DB, in),
		publish.ForgetWords(ctx, c.DB, in),
		past.ForgetEdits(ctx, in),
		past.ForgetKeysOfDeleted(ctx, in),
		webhook.Webhooks{DB: c.DB}.ForgetOld(ctx, in),
		file.Store{DB: c.DB}.ForgetUnused(ctx, in),
		c.Storage.ForgetContents(ctx, in),
		filetext.ForgetUnused(ctx, c.DB, in),
		past.Thin(ctx, in),
	)
	if w.RevisionDays > 0 {
		err = errors.Join(err, past.Expire(ctx, in, c.DB.Now().Add(-days(w.RevisionDays))))
	}
	return errors.Join(err, c.recount(ctx, in))
}

// days returns n days, but at most a century: a longer Duration could overflow, and everything
// would count as old.
func days(n int32) time.Duration {
	const day, century = 24 * time.Hour, 36_500
	return time.Duration(min(n, century)) * day
}

func (c Cleanup) recount(ctx context.Context, in note.WorkspaceID) error {
	off, err := usage.Meter{DB: c.DB}.Recount(ctx, in)
	if err == nil && off != (note.Usage{}) {
		c.Log.WarnContext(ctx, "usage was recounted", telemetry.WorkspaceID(in),
			slog.Int("missing_notes", int(off.Notes)), slog.Int64("missing_bytes", off.Bytes))
	}
	return err
}

// DeleteWorkspace is the job that deletes all rows of a deleted workspace. There are no events about the
// notes, because WorkspaceDeleted covers them.
type DeleteWorkspace struct{}

// Kind implements job.Job.
func (DeleteWorkspace) Kind() string { return "delete-workspace" }

// Queue implements job.Job.
func (DeleteWorkspace) Queue() string { return postgres.SlowQueue }

// Tables returns the tables with a workspace's rows, except workspaces, data_identities, file_objects and its jobs.
func Tables() []string {
	return slices.Concat([]string{"notes", "deleted_notes"}, trash.OfNotes(), access.Tables(), []string{
		"webhook_deliveries", "webhooks", "note_usage", "idempotency_keys", "people", "time_zones",
		"note_files", "file_uses", "file_pieces", "note_search_queue",
	}, filetext.Tables())
}

// DeleteWorkspace runs the job. It ends with the workspace's last event, which deletes the earlier ones.
func (c Cleanup) DeleteWorkspace(ctx context.Context, in note.WorkspaceID, _ DeleteWorkspace) error {
	if err := c.DB.In(ctx, in, func(tx *gorm.DB) error { return dataid.Delete(tx, string(in)) }); err != nil {
		return err
	}
	for _, table := range Tables() {
		if err := c.DB.DeleteInBatches(ctx, in, table, "true"); err != nil {
			return fmt.Errorf("clear %s: %w", table, err)
		}
	}
	last, err := event.New(string(in), string(in), &notev1.WorkspaceCleared{WorkspaceId: string(in)})
	if err != nil {
		return err
	}
	return c.DB.In(ctx, in, func(tx *gorm.DB) error {
		if err := c.Storage.DropObjects(tx); err != nil {
			return err
		}
		return c.DB.Outbox.Forget(tx, last)
	})
}
