package storage

import (
	"context"
	"errors"
	"log/slog"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/bucket"
	"noteworks.dev/services/internal/disk"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/note/internal/directory"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
	"noteworks.dev/services/telemetry"
)

// KeepObjects is how long an unused object is kept, for backups that began before.
const KeepObjects = 24 * time.Hour

// queue keeps jobs that wait for a bucket from delaying others.
const queue = "files"

// Move is the job that copies a content from the database to where it belongs.
type Move struct {
	Content string `json:"content"`
}

// Kind implements job.Job.
func (Move) Kind() string { return "move-file" }

// Queue implements job.Job.
func (Move) Queue() string { return queue }

// MoveLater adds the job for a content, unless contents belong in the database.
func (s *Storage) MoveLater(tx *gorm.DB, content string) error {
	if s.Home == "" {
		return nil
	}
	return job.Add(tx, Move{content})
}

// Move runs the job.
func (s *Storage) Move(ctx context.Context, in note.WorkspaceID, j Move) error {
	if s.Home == "" {
		return nil // the setting has changed
	}
	return s.move(ctx, object{WorkspaceID: in, ContentID: j.Content})
}

// write copies a content to an object that was begun. It checks the reserve for each part, because uploads
// and other copies use the same space meanwhile.
func (s *Storage) write(ctx context.Context, o object) error {
	folder, isFolder := bucket.Folder(o.Place)
	content := NewReader(o.Size, func(offset, size int64) ([]byte, error) {
		if isFolder && !s.Reserve.AllowsIn(folder, o.Size-offset) {
			return nil, disk.ErrFull()
		}
		return s.part(ctx, o.WorkspaceID, partOfContent, o.ContentID, offset, size)
	})
	if err := s.places.Write(ctx, o.Place, o.key(), o.Size, content); err != nil {
		return err
	}
	return s.use(ctx, o, s.DB.Now())
}

// MoveAll moves all contents to where they belong, and calls report after each. It ends when a place
// does not answer, or with the error of report.
func (s *Storage) MoveAll(ctx context.Context, report func(Progress) error) error {
	workspaces, err := directory.Workspaces(ctx, s.DB)
	if err != nil {
		return err
	}
	var p Progress
	for _, w := range workspaces {
		count, err := s.misplacedIn(ctx, note.WorkspaceID(w))
		if err != nil {
			return err
		}
		p.All.Files, p.All.Bytes = p.All.Files+count.Files, p.All.Bytes+count.Bytes
	}
	for _, w := range workspaces {
		if err := s.moveAllIn(ctx, note.WorkspaceID(w), &p, report); err != nil {
			return err
		}
	}
	return report(p)
}

func (s *Storage) moveAllIn(ctx context.Context, w note.WorkspaceID, p *Progress, report func(Progress) error) error {
	after := "00000000-0000-0000-0000-000000000000"
	return job.Repeat(ctx, func() (bool, error) {
		found, err := s.misplaced(ctx, w, after)
		if err != nil {
			return false, err
		}
		for _, o := range found {
			after = o.ContentID
			err := s.move(ctx, o)
			switch {
			case err == nil:
				p.Moved.Files, p.Moved.Bytes = p.Moved.Files+1, p.Moved.Bytes+o.Size
			case ctx.Err() != nil || errs.KindOf(err) == errs.KindUnavailable && !bucket.Lacks(err):
				return false, err
			default:
				p.Failed++
				s.Log.ErrorContext(ctx, "file not moved", telemetry.Component("mover"), telemetry.WorkspaceID(w),
					slog.String("content", o.ContentID), telemetry.Err(err))
			}
			if err := report(*p); err != nil {
				return false, err
			}
		}
		return len(found) == postgres.Batch, nil
	})
}

// move moves the content of o to where it belongs.
func (s *Storage) move(ctx context.Context, o object) error {
	if s.Home == "" {
		return s.takeIn(ctx, o, s.DB.Now())
	}
	if o.Place != "" { // the same bucket may have a new address, or somebody has copied it
		size, err := s.places.Size(ctx, s.Home, o.key())
		if err != nil {
			return err
		}
		if size == o.Size {
			return s.adopt(ctx, o)
		}
	}
	to, needed, err := s.begin(ctx, o, s.DB.Now())
	if err != nil || !needed {
		return err
	}
	return s.write(ctx, to)
}

// DeleteObjects is the job that deletes the objects that nothing has used for KeepObjects plus the retention,
// unless another installation uses the workspace's objects there.
type DeleteObjects struct{}

// Kind implements job.Job.
func (DeleteObjects) Kind() string { return "delete-objects" }

// Queue implements job.Job.
func (DeleteObjects) Queue() string { return queue }

// WithObjects returns the workspaces that need the job, also deleted ones.
func (s *Storage) WithObjects(ctx context.Context) ([]string, error) {
	return s.DB.WorkspacesWith(ctx, &object{}, "place in (?, ?)", s.Home, s.Previous)
}

// DeleteObjects runs the job.
func (s *Storage) DeleteObjects(ctx context.Context, in note.WorkspaceID, _ DeleteObjects) error {
	places, unreachable := s.ownPlaces(ctx, in)
	err := job.Repeat(ctx, func() (bool, error) {
		unused, err := s.unused(ctx, in, places, s.DB.Now())
		if err != nil {
			return false, err
		}
		for _, o := range unused {
			failed := s.places.Delete(ctx, o.Place, o.key())
			if err := errors.Join(failed, s.forgetObject(ctx, o, failed == nil, s.DB.Now())); err != nil {
				return false, err
			}
		}
		return len(unused) == postgres.Batch, nil
	})
	return errors.Join(unreachable, err)
}

// DropObjects has all objects of a workspace deleted after the retention, and a day later those that
// somebody may be writing at this moment.
func (s *Storage) DropObjects(tx *gorm.DB) error {
	now := s.DB.Now()
	since := gorm.Expr("case state when 'used' then ?::timestamptz else ? end", now.Add(-KeepObjects), now)
	dropped := postgres.AllRows(tx).Model(&object{}).Updates(map[string]any{"state": "unused", "since": since})
	if dropped.Error != nil || dropped.RowsAffected == 0 {
		return dropped.Error
	}
	return job.Add(tx, DeleteObjects{})
}

// DeleteLeftovers deletes what interrupted writes have left in a folder.
func (s *Storage) DeleteLeftovers(context.Context) error {
	return s.places.Tidy(s.Home, s.DB.Now().Add(-KeepObjects))
}
