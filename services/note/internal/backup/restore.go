package backup

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"
	"gorm.io/gorm"

	"noteworks.dev/services/internal/dataid"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/internal/transfer"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/cleanup"
	"noteworks.dev/services/note/internal/directory"
	"noteworks.dev/services/note/internal/file"
	"noteworks.dev/services/note/internal/filetext"
	"noteworks.dev/services/note/internal/index"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
	"noteworks.dev/services/note/internal/storage"
	"noteworks.dev/services/note/internal/usage"
)

// Load implements transfer.Store. There are no events about the restored notes: nobody has them on a
// screen yet.
func (a Archive) Load(ctx context.Context, target transfer.Target, from transfer.Reader, commit func() error) error {
	workspace := note.WorkspaceID(target.Workspace)
	return a.DB.Fill(ctx, target.Workspace, func(tx *gorm.DB) error {
		if err := directory.LockFirstOwner(tx, workspace); err != nil {
			return err
		}
		if err := a.clearForgotten(tx, target); err != nil {
			return err
		}
		found, err := a.load(tx, workspace, from)
		if err != nil {
			return err
		}
		if err := checkContents(tx); err != nil {
			return err
		}
		if err := access.Restored(tx, workspace, a.DB.Now()); pg.IsUniqueViolation(err, "scope_roles_pkey") {
			return errs.Invalid("invalid-archive", "The archive shares a note with its owner.").WithCause(err)
		} else if err != nil {
			return fmt.Errorf("derive the roles: %w", err)
		}
		if err := derive(tx, workspace, found.entries); err != nil {
			return err
		}
		if err := found.adjust(tx, a.DB.Now()); err != nil {
			return err
		}
		if err := dataid.Add(tx, target.Workspace, target.Identity); err != nil {
			return err
		}
		return commit()
	})
}

// derive calculates what an archive does not hold, or did not in earlier releases.
func derive(tx *gorm.DB, workspace note.WorkspaceID, entries map[string]bool) error {
	if !entries[transfer.TableEntry("file_uses")] {
		if _, err := postgres.Exec(tx, `select find_file_uses()`); err != nil {
			return fmt.Errorf("find the files that notes show: %w", err)
		}
	}
	if !entries[transfer.TableEntry("deleted_notes")] { // in later archives, it would move files that are in place
		if _, err := postgres.Exec(tx, `select repair_deleted_notes()`); err != nil {
			return fmt.Errorf("retire the ids of deleted notes: %w", err)
		}
	}
	if err := index.Restored(tx); err != nil {
		return fmt.Errorf("index the notes: %w", err)
	}
	if err := filetext.Later(tx); err != nil {
		return err
	}
	if _, err := usage.Correct(tx, workspace); err != nil {
		return fmt.Errorf("count the notes: %w", err)
	}
	return nil
}

// clearForgotten makes an empty workspace really empty. Notes that none of its people see are left
// from a restore that broke off between the commits of both services.
func (a Archive) clearForgotten(tx *gorm.DB, target transfer.Target) error {
	welcome := note.Welcome("", "", time.Time{})
	var used int64
	err := tx.Model(&postgres.Note{}).
		Joins("join unnest(?::uuid[]) p (id) on "+access.Sees("notes.id", "p.id"), postgres.Array(target.People)).
		Where("(title, body) <> (?, ?)", welcome.Title, welcome.Body).Count(&used).Error
	if err != nil {
		return err
	}
	if used > 0 {
		return errs.Conflict("workspace-not-empty", "The workspace is not empty: it has %d notes. An archive can only fill a new workspace.", used)
	}
	for _, table := range cleanup.Tables() {
		if err := postgres.AllRows(tx).Table(table).Delete(nil).Error; err != nil {
			return fmt.Errorf("clear %s: %w", table, err)
		}
	}
	return a.Storage.DropObjects(tx)
}

// load writes the tables and the files. The jobs are left to adjust.
func (a Archive) load(tx *gorm.DB, workspace note.WorkspaceID, from transfer.Reader) (*loaded, error) {
	found := &loaded{entries: map[string]bool{}}
	tables := a.State.Loaders()
	for _, t := range slices.Concat(copied(), Archived(), earlier()) {
		tables[transfer.TableEntry(t.Name)] = t
	}
	err := transfer.Each(from, func(name string, content io.Reader) error {
		found.isMove = found.isMove || transfer.IsState(name)
		if name == transfer.TableEntry("people") {
			content = io.TeeReader(content, &found.owner)
		}
		if t, known := tables[name]; known {
			found.entries[name] = true
			return t.Load(tx, string(workspace), content)
		}
		if name == jobsEntry || name == earlierJobsEntry {
			return found.readJobs(workspace, content)
		}
		return a.loadContent(tx, workspace, name, content)
	})
	return found, err
}

func (a Archive) loadContent(tx *gorm.DB, workspace note.WorkspaceID, name string, from io.Reader) error {
	path, isFile := strings.CutPrefix(name, filesFolder)
	id, _, _ := strings.Cut(path, "/")
	if _, err := uuid.Parse(id); err != nil || !isFile {
		return transfer.ErrUnknown(name)
	}
	if err := (storage.Pieces{Tx: tx, Workspace: workspace, Content: id}).AddAll(from); err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	return a.Storage.MoveLater(tx, id)
}

// checkContents returns an error if a file lacks a part of its content.
func checkContents(tx *gorm.DB) error {
	stored := tx.Table("file_pieces").Select("coalesce(sum(octet_length(data)), 0)").
		Where("content_id = note_files.content_id")
	f, lacks, err := postgres.Take[file.File](tx.Select("name").Where("size <> (?)", stored))
	if err == nil && lacks {
		err = errs.Invalid("invalid-archive", "The archive lacks the content of the file %q.", f.Name)
	}
	return err
}
