// Package storage keeps the contents of files: in the database, or in a folder or bucket. Files with equal
// content share it.
//
// A new content goes into the database first, and a job moves it. An upload can then break off anywhere
// and continue, works while the bucket is unavailable, and no file is recorded without its content.
package storage

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"slices"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/bucket"
	"noteworks.dev/services/internal/disk"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
	"noteworks.dev/services/note/internal/usage"
)

// PieceSize is the size of all pieces of a content but the last.
const PieceSize = 256 << 10

// Storage has the contents of all workspaces.
type Storage struct {
	DB *postgres.DB
	// Home is the URL of the folder or bucket where contents belong; empty for the database.
	Home string
	// Previous is an earlier Home, or empty. Objects are deleted only in these two. Rows can name other
	// places, but those may be another installation's, whose database was copied.
	Previous string
	// Installation is the id of this one, which a copy of the database does not share.
	Installation string
	// Retention delays the deletion of each object, so that a recovered database finds its files.
	Retention time.Duration
	// Reserve is the space that contents must leave free on the database's disk; may be nil.
	Reserve *disk.Reserve
	Log     *slog.Logger

	places bucket.Places
}

// ErrNoFile is the error for a file that does not exist, or whose note the person cannot see.
func ErrNoFile() error { return errs.NotFound("not-found", "There is no such file.") }

// CheckRoom returns an error if so many more bytes in the database would use the reserve.
func (s *Storage) CheckRoom(bytes int64) error {
	if s.Reserve.Allows(bytes) {
		return nil
	}
	return errs.Forbidden("disk-limit-reached",
		"The server's disk is too full for this file. Ask its administrator to make room.")
}

// piece is a part of a content in the database.
type piece struct {
	WorkspaceID note.WorkspaceID
	ContentID   string
	Number      int64 // from 0
	Data        []byte
}

// TableName implements gorm's interface.
func (piece) TableName() string { return "file_pieces" }

// Pieces are those of one content in the database, in a transaction.
type Pieces struct {
	Tx        *gorm.DB
	Workspace note.WorkspaceID
	Content   string
}

func (p Pieces) numbered(number int64) *gorm.DB {
	return p.Tx.Model(&piece{}).Where("content_id = ? and number = ?", p.Content, number)
}

// Add adds a piece.
func (p Pieces) Add(number int64, data []byte) error {
	if err := p.Tx.Create(&piece{p.Workspace, p.Content, number, data}).Error; err != nil {
		return fmt.Errorf("insert piece %d of content %s: %w", number, p.Content, err)
	}
	return nil
}

// AddAll adds a whole content.
func (p Pieces) AddAll(from io.Reader) error {
	data := make([]byte, PieceSize)
	for number := int64(0); ; number++ {
		n, err := io.ReadFull(from, data)
		ended := errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF)
		if err != nil && !ended {
			return err
		}
		if n > 0 {
			if err := p.Add(number, data[:n]); err != nil {
				return err
			}
		}
		if ended {
			return nil
		}
	}
}

// Piece returns one that is not the last.
func (p Pieces) Piece(number int64) ([]byte, error) {
	got, _, err := postgres.Take[piece](p.numbered(number))
	if err == nil && len(got.Data) != PieceSize {
		err = fmt.Errorf("piece %d of content %s has %d bytes", number, p.Content, len(got.Data))
	}
	return got.Data, err
}

// ReplacePiece changes one.
func (p Pieces) ReplacePiece(number int64, data []byte) error {
	return p.numbered(number).Update("data", data).Error
}

// OfFile returns a reader for the content of a complete file, which has this size.
func (s *Storage) OfFile(ctx context.Context, in note.WorkspaceID, id string, size int64) io.ReadSeeker {
	return NewReader(size, func(offset, size int64) ([]byte, error) { return s.part(ctx, in, partOfFile, id, offset, size) })
}

// Content is OfFile by the id of the content.
func (s *Storage) Content(ctx context.Context, in note.WorkspaceID, id string, size int64) io.ReadSeeker {
	return NewReader(size, func(offset, size int64) ([]byte, error) { return s.part(ctx, in, partOfContent, id, offset, size) })
}

// lockContents takes the lock under which contents are shared and deleted, so that a file never shares one
// that disappears.
func lockContents(tx *gorm.DB, in note.WorkspaceID) error {
	const class = 0x6e77_04
	_, err := postgres.Exec(tx, `select pg_advisory_xact_lock($1, hashtext($2))`, class, in)
	return err
}

// Complete gives a file that has just been received the content of an equal one, if there is any.
// Otherwise it has the content moved to where it belongs. It returns how many bytes it has deleted.
func (s *Storage) Complete(p Pieces, file string, hash []byte) (int64, error) {
	if err := lockContents(p.Tx, p.Workspace); err != nil {
		return 0, err
	}
	equal := p.Tx.Table("note_files").Where("hash = ? and received = size and content_id <> ?", hash, p.Content)
	same, found, err := postgres.Take[string](equal.Select("content_id"))
	if err != nil {
		return 0, err
	}
	if !found {
		return 0, s.MoveLater(p.Tx, p.Content)
	}
	if err := p.Tx.Table("note_files").Where("id = ?", file).Update("content_id", same).Error; err != nil {
		return 0, err
	}
	return deletePieces(p.Tx, p.Content)
}

// deletePieces deletes contents in the database, and returns their size.
func deletePieces(tx *gorm.DB, contents ...string) (int64, error) {
	bytes, _, err := postgres.Row(tx, postgres.Value[int64], `
with gone as (delete from file_pieces
	where own(workspace_id) and content_id = any($1::uuid[]) returning octet_length(data) as bytes)
select coalesce(sum(bytes), 0)::bigint from gone`, contents)
	return bytes, err
}

// Keep keeps all contents of a workspace until release is called, also those of deleted files.
func (s *Storage) Keep(ctx context.Context, in note.WorkspaceID) (release func(), err error) {
	release, _, err = s.DB.Reserve(ctx, pg.TakeShared, keeping+string(in))
	return release, err
}

// keeping begins the name of Keep's lock.
const keeping = "dump:"

// ForgetContents deletes the contents that no file has, unless somebody keeps them. DeleteObjects deletes
// their objects later.
func (s *Storage) ForgetContents(ctx context.Context, in note.WorkspaceID) error {
	err := s.forget(ctx, in, s.forgetObjects)
	if err == nil {
		err = s.forgetPieces(ctx, in)
	}
	if errors.Is(err, errKept) {
		return nil
	}
	return err
}

var errKept = errors.New("somebody keeps the contents")

// forget runs a deletion while no file can get the content of another, and counts the bytes that it frees.
func (s *Storage) forget(ctx context.Context, in note.WorkspaceID, deletion func(*gorm.DB) (int64, error)) error {
	return s.DB.In(ctx, in, func(tx *gorm.DB) error {
		const tryLock = `select pg_try_advisory_xact_lock(hashtextextended($1, 0))`
		free, _, err := postgres.Row(tx, postgres.Value[bool], tryLock, keeping+string(in))
		if err != nil {
			return err
		}
		if !free {
			return errKept
		}
		if err := lockContents(tx, in); err != nil {
			return err
		}
		bytes, err := deletion(tx)
		if err != nil || bytes == 0 {
			return err
		}
		return usage.Add(tx, in, usage.FilesShard, note.Usage{Bytes: -bytes})
	})
}

func (s *Storage) forgetObjects(tx *gorm.DB) (int64, error) {
	bytes, _, err := postgres.Row(tx, postgres.Value[int64], `
with lost as (
	select id, case state when 'used' then size else 0 end as bytes from file_objects o
	where own(o.workspace_id) and state <> 'unused' and not exists (
		select from note_files f where f.workspace_id = o.workspace_id and f.content_id = o.content_id)
), unused as (update file_objects set state = 'unused', since = $1
	where own(workspace_id) and id in (select id from lost))
select coalesce(sum(bytes), 0)::bigint from lost`, s.DB.Now())
	return bytes, err
}

func (s *Storage) forgetPieces(ctx context.Context, in note.WorkspaceID) error {
	const perTransaction = 10 // each content may have many pieces
	find := func(tx *gorm.DB) ([]string, bool, error) {
		files := tx.Table("note_files").Where("content_id = file_pieces.content_id")
		withoutFile := tx.Model(&piece{}).Where("number = 0 and not exists (?)", files)
		lost, err := postgres.Pluck[string](withoutFile.Limit(postgres.MaxFound), "content_id")
		return lost, len(lost) == postgres.MaxFound, err
	}
	return postgres.InBatches(ctx, s.DB, in, find, func(batch []string) error {
		for contents := range slices.Chunk(batch, perTransaction) {
			err := s.forget(ctx, in, func(tx *gorm.DB) (int64, error) { return deleteWithoutFile(tx, contents) })
			if err != nil {
				return err
			}
		}
		return nil
	})
}

// deleteWithoutFile deletes the pieces of those contents that still have no file.
func deleteWithoutFile(tx *gorm.DB, contents []string) (int64, error) {
	lost, err := postgres.Rows(tx, postgres.Value[string], `
select content from unnest($1::uuid[]) content
where not exists (select from note_files where own(workspace_id) and content_id = content offset 0)`, contents)
	if err != nil {
		return 0, err
	}
	return deletePieces(tx, lost...)
}
