package publish

import (
	"cmp"
	"context"
	"io"
	"slices"

	"noteworks.dev/services/api/markdown"
	"noteworks.dev/services/note/internal/file"
	"noteworks.dev/services/note/internal/note"
)

// Piece is a part of a published file. Size is that of the whole file, in bytes.
type Piece struct {
	Name, Type string
	Size       int64
	Data       []byte
}

// ReadPiece returns a piece of a file that a page shows. Every download must begin with number 0, because only
// that one reads the text.
func (s Pages) ReadPiece(ctx context.Context, link Link, in note.ID, id file.ID, number int64) (Piece, error) {
	if err := s.check(ctx, link, in); err != nil {
		return Piece{}, err
	}
	has, err := s.Files.Has(ctx, link.Creator.Workspace, in, id)
	if err != nil || !has {
		return Piece{}, cmp.Or(err, file.ErrNotFound())
	}
	if number == 0 {
		if err := s.requireShown(ctx, link, in, id); err != nil {
			return Piece{}, err
		}
	}
	f, content, err := s.Files.Open(ctx, link.Creator, id)
	if err != nil {
		return Piece{}, err
	}
	if _, err := content.Seek(number*file.PieceSize, io.SeekStart); err != nil {
		return Piece{}, file.ErrNotFound()
	}
	data, err := io.ReadAll(io.LimitReader(content, file.PieceSize))
	return Piece{Name: f.Name, Type: f.Type, Size: f.Size, Data: data}, err
}

func (s Pages) requireShown(ctx context.Context, link Link, in note.ID, id file.ID) error {
	_, public, err := s.open(ctx, link, in)
	if err != nil {
		return err
	}
	shown, err := s.Admission.LinkedIDs(ctx, public.markdown, markdown.File)
	if err != nil || !slices.Contains(shown, string(id)) {
		return cmp.Or(err, file.ErrNotFound())
	}
	return nil
}
