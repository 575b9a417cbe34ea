// Package archive has the user service's part of workspace archives, and lets the owner download all
// of a workspace in one file.
//
// It guarantees:
//   - A download needs limited memory. The directory of a zip file stays there until its end, so one download
//     runs for each workspace, a few in each replica, and none for a workspace with too many notes.
//   - The audit log names who downloads before the first byte leaves, and says if the file is incomplete.
package archive

import (
	"cmp"
	"context"
	"errors"
	"io"
	"time"

	"noteworks.dev/services/internal/dataid"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/httpserver"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/user/internal/change"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/tenant"
	"noteworks.dev/services/user/internal/workspace"
)

// maxNotes take 100 MB.
const maxNotes = 300_000

// Reasons to refuse a download.
var (
	ErrRunning  = errs.Conflict("archive-running", "The workspace is being downloaded already. Wait for the end of that download, or stop it.")
	ErrTooLarge = errs.Conflict("archive-too-large", "The workspace has over %d notes. Ask the people who run Noteworks to use: noteworks backup.", maxNotes)
)

// Write writes the archive of a workspace. It writes nothing before all services have begun.
type Write func(ctx context.Context, of workspace.Workspace, to io.Writer) error

// Downloads is the use case.
type Downloads struct {
	workspaces *workspace.Workspaces
	write      Write
	slots      chan struct{}
}

// atOnce is the number of downloads in each replica.
const atOnce = 4

// NewDownloads returns the use case. Without a note service, write is nil.
func NewDownloads(workspaces *workspace.Workspaces, write Write) *Downloads {
	return &Downloads{workspaces: workspaces, write: write, slots: make(chan struct{}, atOnce)}
}

// Download writes the archive of the owner's workspace. After an error, what was written is no archive.
func (d *Downloads) Download(ctx context.Context, by person.Actor, to io.Writer) error {
	w, err := d.permit(ctx, by)
	if err != nil {
		return err
	}
	select {
	case d.slots <- struct{}{}:
		defer func() { <-d.slots }()
	default:
		return errs.Unavailable("busy", "Other workspaces are being downloaded. Please try again later.").WithRetryAfter(time.Minute)
	}
	release, free, err := d.workspaces.DB.Reserve(ctx, pg.TakeAlone, "archive:"+string(w.ID))
	if err != nil || !free {
		return cmp.Or[error](err, ErrRunning)
	}
	defer release()
	if err := change.Record(ctx, d.workspaces.DB, w.ID, change.ArchiveDownloaded{}); err != nil {
		return err
	}
	if err := d.write(ctx, w, to); err != nil {
		return d.failed(ctx, w.ID, err)
	}
	return nil
}

func (d *Downloads) permit(ctx context.Context, by person.Actor) (workspace.Workspace, error) {
	if err := by.Require(person.DownloadArchive); err != nil {
		return workspace.Workspace{}, err
	}
	if d.write == nil {
		return workspace.Workspace{}, errs.Unavailable("upstream-unavailable", "This installation has no note service.")
	}
	used, err := d.workspaces.Notes.Usage(ctx, by.Workspace)
	if err != nil {
		return workspace.Workspace{}, err
	}
	if used.Notes > maxNotes {
		return workspace.Workspace{}, ErrTooLarge
	}
	w, err := d.workspaces.Get(ctx, by.Workspace)
	if err == nil && dataid.Differ(w.Data, used.Data) {
		return w, httpserver.ErrDataMissing()
	}
	return w, err
}

// failed records why a download ended early, also when its client has left.
func (d *Downloads) failed(ctx context.Context, in tenant.ID, err error) error {
	const timeout = 5 * time.Second
	reason := errs.CodeOf(err)
	if ctx.Err() != nil {
		reason = errs.KindCanceled.Code()
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), timeout)
	defer cancel()
	return errors.Join(err, change.Record(ctx, d.workspaces.DB, in, change.ArchiveFailed{Reason: reason}))
}
