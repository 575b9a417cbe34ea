package file

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/extract"
	"noteworks.dev/services/note/internal/filetext"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
	"noteworks.dev/services/note/internal/storage"
	"noteworks.dev/services/note/internal/usage"
)

const (
	// keepUnused is how long a file is kept that neither its notes, their history nor their open suggestions show.
	keepUnused = 30 * 24 * time.Hour
	// usedInterval is how often a file is looked for in its note.
	usedInterval = 24 * time.Hour
)

// Store reads and writes files.
type Store struct {
	DB      *postgres.DB
	Storage *storage.Storage
}

// StartFile saves a file without content. If the file exists in the same note, it returns that.
func (s Store) StartFile(ctx context.Context, actor note.Actor, f File) (File, error) {
	return postgres.Get(ctx, s.DB, actor.Workspace, func(tx *gorm.DB) (File, error) {
		if err := access.Check(tx, actor, f.Note, note.ToEdit); err != nil {
			return File{}, err
		}
		if err := usage.Check(tx, note.Usage{Bytes: f.Size}); err != nil {
			return File{}, err
		}
		// The id of the content is the file's, unless a deleted file comes back before its content is gone, or
		// while others share it.
		_, err := postgres.Exec(tx, `
insert into note_files (workspace_id, id, note_id, name, type, size, received, hash, content_id, created_at, created_by, used_at, keep_metadata)
select $1, $2, $3, $4, $5, $6, 0, coalesce($7, ''::bytea), case when exists (
	select from file_pieces where own(workspace_id) and content_id = $2 union all
	select from note_files where own(workspace_id) and content_id = $2 union all
	select from file_objects where own(workspace_id) and state = 'used' and content_id = $2 union all
	select from file_objects where own(workspace_id) and state = 'begun' and content_id = $2
) then gen_random_uuid() else $2 end, $8, $9, $8, $10 on conflict do nothing`,
			actor.Workspace, f.ID, f.Note, f.Name, f.Type, f.Size, f.Hash, f.CreatedAt, f.CreatedBy, f.KeepMetadata)
		if err != nil {
			return File{}, fmt.Errorf("insert file %s: %w", f.ID, err)
		}
		started, err := find(tx, tx.Where("id = ? and note_id = ?", f.ID, f.Note), actor, note.ToEdit)
		if err != nil {
			return File{}, err
		}
		if err := s.Storage.CheckRoom(started.Size - started.Received); err != nil {
			return File{}, err
		}
		return started, readIfComplete(tx, started)
	})
}

// find returns the file that query selects, if the actor may do want with the note that it was added to.
func find(tx, query *gorm.DB, actor note.Actor, want note.Act) (File, error) {
	f, found, err := postgres.Take[File](query)
	if err != nil || !found {
		return File{}, cmp.Or(err, ErrNotFound())
	}
	return f, access.Check(tx, actor, f.Note, want)
}

// AddPiece locks a file, calls receive, and saves the changed file and the piece, if the workspace has
// room for it, and the disk for the rest of the file. receive may run again after a deadlock.
func (s Store) AddPiece(ctx context.Context, actor note.Actor, id ID, piece []byte, receive func(*File, Pieces) error) (File, error) {
	return postgres.Get(ctx, s.DB, actor.Workspace, func(tx *gorm.DB) (File, error) {
		f, err := find(tx, tx.Clauses(clause.Locking{Strength: clause.LockingStrengthUpdate}).Where("id = ?", id), actor, note.ToEdit)
		if err != nil {
			return File{}, err
		}
		if err := s.Storage.CheckRoom(f.Size - f.Received); err != nil {
			return File{}, err
		}
		pieces, number, more := storage.Pieces{Tx: tx, Workspace: actor.Workspace, Content: f.ContentID}, f.Received/PieceSize, note.Usage{Bytes: int64(len(piece))}
		if err := receive(&f, pieces); err != nil {
			return File{}, err
		}
		if err := usage.Check(tx, more); err != nil {
			return File{}, err
		}
		if err := pieces.Add(number, piece); err != nil {
			return File{}, err
		}
		if err := tx.Model(&f).Select("type", "received", "hash").Updates(&f).Error; err != nil {
			return File{}, fmt.Errorf("update file %s: %w", id, err)
		}
		if f.Complete() {
			doubled, err := s.Storage.Complete(pieces, string(f.ID), f.Hash)
			if err != nil {
				return File{}, fmt.Errorf("complete file %s: %w", id, err)
			}
			more.Bytes -= doubled
		}
		if err := readIfComplete(tx, f); err != nil {
			return File{}, err
		}
		return f, usage.Add(tx, actor.Workspace, usage.FilesShard, more)
	})
}

// readIfComplete adds the job that reads the text of f, once all of it has arrived.
func readIfComplete(tx *gorm.DB, f File) error {
	if !f.Complete() || !extract.Reads(f.Type) {
		return nil
	}
	return filetext.Later(tx)
}

// File returns a file, if the actor may do want with the note that it was added to.
func (s Store) File(ctx context.Context, actor note.Actor, id ID, want note.Act) (File, error) {
	return postgres.Get(ctx, s.DB, actor.Workspace, func(tx *gorm.DB) (File, error) { return find(tx, tx.Where("id = ?", id), actor, want) })
}

// Open returns a complete file and its content.
func (s Store) Open(ctx context.Context, actor note.Actor, id ID) (File, io.ReadSeeker, error) {
	f, err := postgres.Get(ctx, s.DB, actor.Workspace, func(tx *gorm.DB) (File, error) { return readable(tx, actor, id) })
	if err != nil || !f.Complete() {
		return File{}, nil, cmp.Or(err, ErrNotFound())
	}
	return f, s.Storage.OfFile(ctx, actor.Workspace, string(id), f.Size), nil
}

// Of returns the complete files of a note.
func (s Store) Of(ctx context.Context, actor note.Actor, id note.ID) ([]File, error) {
	return postgres.Get(ctx, s.DB, actor.Workspace, func(tx *gorm.DB) (all []File, err error) {
		if err := access.Check(tx, actor, id, note.ToReadTrashed); err != nil {
			return nil, err
		}
		complete := tx.Where("id = any(array("+filesOf("?")+")) and received = size", id, id)
		if err := complete.Order("created_at, id").Find(&all).Error; err != nil {
			return nil, err
		}
		return all, addOutcomes(tx, all)
	})
}

func addOutcomes(tx *gorm.DB, all []File) error {
	var hashes [][]byte
	for _, f := range all {
		hashes = append(hashes, f.Hash)
	}
	outcomes, err := filetext.Outcomes(tx, hashes)
	for i, f := range all {
		all[i].Search = extract.Unsupported
		if extract.Reads(f.Type) {
			all[i].Search = outcomes[string(f.Hash)]
		}
	}
	return err
}

// Restored counts all files as used now, because an archive does not say when a note last showed them.
func Restored(tx *gorm.DB, now time.Time) error {
	return postgres.AllRows(tx).Table("note_files").Update("used_at", now).Error
}

// ForgetUnused looks for files in their notes, and then deletes those that were not there for a while.
func (s Store) ForgetUnused(ctx context.Context, in note.WorkspaceID) error {
	now := s.DB.Now()
	err := s.changeUnseen(ctx, in, now.Add(-usedInterval), `
update note_files f set used_at = $3
where own(f.workspace_id) and f.id = any($1::uuid[]) and (f.used_at < $2) is true and exists (
	select from (`+NotesOf("f")+`) has
	where exists (select from notes n
			where own(n.workspace_id) and n.id = has.note_id and strpos(n.body, f.id::text) > 0 offset 0)
		or exists (select from note_revisions r
			where own(r.workspace_id) and r.note_id = has.note_id and strpos(r.body, f.id::text) > 0 offset 0)
		or exists (select from note_threads t where own(t.workspace_id) and t.note_id = has.note_id
			and t.resolved_at is null and strpos(t.suggestion, f.id::text) > 0 offset 0)
	offset 0)`, now)
	if err != nil {
		return err
	}
	return s.changeUnseen(ctx, in, now.Add(-keepUnused), `
with gone as (delete from note_files
	where own(workspace_id) and id = any($1::uuid[]) and (used_at < $2) is true returning id)
delete from file_uses where own(workspace_id) and file_id = any(array(select id from gone))`)
}

// changeUnseen runs a statement for the files that were last seen before a time. Its parameters are a
// batch of ids, that time, and args. With "is true", it cannot search all files by the time.
func (s Store) changeUnseen(
	ctx context.Context, in note.WorkspaceID, before time.Time, statement string, args ...any,
) error {
	after := postgres.BeforeAllIDs
	find := func(tx *gorm.DB) ([]string, bool, error) {
		unseen := tx.Table("note_files").Where("used_at < ? and id > ?", before, after)
		ids, err := postgres.Pluck[string](unseen.Order("id").Limit(postgres.MaxFound), "id")
		return ids, len(ids) == postgres.MaxFound, err
	}
	return postgres.InBatches(ctx, s.DB, in, find, func(ids []string) error {
		after = ids[len(ids)-1]
		return s.DB.In(ctx, in, func(tx *gorm.DB) error {
			_, err := postgres.Exec(tx, statement, append([]any{ids, before}, args...)...)
			return err
		})
	})
}
