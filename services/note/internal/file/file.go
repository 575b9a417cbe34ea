// Package file defines the files in notes: pictures, documents and anything else.
//
// It guarantees:
//   - Who may read a note may read its files, and who may edit it may add some. Package access decides.
//   - A note has every file that somebody who could read it has put into its text. Copied text brings
//     only the files of its source.
//   - A file is received and read in pieces, so that it is never in memory as a whole.
//   - Its type is judged by its content, never by what a client says.
//   - Pictures and videos lose the place and the camera they were taken with, unless they are kept on purpose.
package file

import (
	"crypto/sha256"
	"encoding"
	"fmt"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/extract"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/storage"
)

const (
	// PieceSize is the size of all pieces of a file but the last.
	PieceSize = storage.PieceSize
	// MaxSize is the size of the largest file.
	MaxSize = 512 << 20
	maxName = 255 // characters
)

// ID is the id of a file, a UUID in canonical form.
type ID string

// File is a file in a note. While it is received, it has fewer bytes than Size.
type File struct {
	WorkspaceID note.WorkspaceID
	ID          ID
	Note        note.ID `gorm:"column:note_id"`
	// ContentID names the content in package storage. A file that is still received has one of its own.
	ContentID string
	Name      string
	Type      string // media type; empty before the first piece
	Size      int64
	Received  int64
	CreatedAt time.Time
	CreatedBy note.PersonID
	// Hash is the SHA-256 hash of a complete file. Before that, it is the state of the calculation.
	Hash []byte
	// KeepMetadata stores a picture or a video with its place, time and camera.
	KeepMetadata bool
	// Search is how much of it the search finds; empty while it waits. Only Store.Of sets it.
	Search extract.Outcome `gorm:"-"`
}

// TableName implements gorm's interface.
func (File) TableName() string { return "note_files" }

// Complete reports whether all of the file is there.
func (f *File) Complete() bool { return f.Received == f.Size }

// ErrNotFound is the error for a file that does not exist, or whose note the person cannot see.
func ErrNotFound() error { return storage.ErrNoFile() }

// check returns an error if a new file has no usable name or size.
func (f *File) check() error {
	switch {
	case strings.TrimSpace(f.Name) == "" || utf8.RuneCountInString(f.Name) > maxName:
		return errs.Invalid("invalid-name", "The name of a file has 1 to %d characters.", maxName).WithField("name")
	case strings.ContainsFunc(f.Name, unicode.IsControl) || strings.ContainsAny(f.Name, `/\`):
		return errs.Invalid("invalid-name", "A file name must not contain a slash or a control character.").WithField("name")
	case f.Size < 0:
		return errs.Invalid("invalid-size", "The size of a file is a number of bytes.").WithField("size")
	case f.Size > MaxSize:
		return errs.Invalid("file-too-large", "A file has at most %d MiB.", MaxSize>>20).WithField("size")
	}
	return nil
}

// Receive adds the next piece, which it may change. With the last one, it may also change earlier ones.
func (f *File) Receive(piece []byte, earlier Pieces) error {
	if f.Received == 0 {
		f.Type = typeOf(piece)
		if !f.KeepMetadata { // most metadata is here, and then is never saved
			start := newContent(int64(len(piece)), piece, nil)
			start.isStart = f.isSearchedWhole()
			anonymise(f.Type, start)
		}
	}
	h := sha256.New()
	state, ok := h.(hashState)
	if !ok {
		return fmt.Errorf("the state of %T cannot be saved", h)
	}
	if f.Received > 0 {
		if err := state.UnmarshalBinary(f.Hash); err != nil {
			return errs.Conflict("upload-lost", "The upload cannot be resumed. Please start it again.").WithCause(err)
		}
	}
	if f.Received += int64(len(piece)); f.Complete() && f.isSearchedWhole() {
		if hash, err := f.anonymiseAll(piece, earlier); err != nil || hash != nil {
			f.Hash = hash
			return err
		}
	}
	_, _ = h.Write(piece) // never fails
	if f.Complete() {
		f.Hash = h.Sum(nil)
		return nil
	}
	var err error
	f.Hash, err = state.MarshalBinary()
	return err
}

type hashState interface {
	encoding.BinaryMarshaler
	encoding.BinaryUnmarshaler
}
