package rpc

import (
	"context"
	"io"

	"connectrpc.com/connect"

	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/internal/rpc"
	"noteworks.dev/services/user/internal/link"
)

// File implements link.Notes.
func (n *Notes) File(ctx context.Context, by link.Link, id string) (link.File, error) {
	ctx = rpc.WithLongerTimeout(ctx, linkTimeout) // for the first piece, the note is parsed
	piece := func(number int64) (*notev1.SharedPiece, error) {
		res, err := n.links.GetSharedPiece(ctx, connect.NewRequest(&notev1.GetSharedPieceRequest{
			WorkspaceId: string(by.Workspace), NoteId: string(by.Page), TopId: topOf(by), PersonId: string(by.By), FileId: id, Number: number,
		}))
		if err != nil {
			return nil, err
		}
		return res.Msg, nil
	}
	first, err := piece(0)
	if err != nil {
		return link.File{}, err
	}
	content := &pieces{held: first.GetData(), length: int64(len(first.GetData())), piece: piece}
	return link.File{Name: first.GetName(), Type: first.GetType(), Size: first.GetSize(), Content: io.NewSectionReader(content, 0, first.GetSize())}, nil
}

// pieces reads a file from the note service, of which it holds one piece.
type pieces struct {
	held   []byte
	number int64 // of held
	length int64 // of all pieces but the last
	piece  func(number int64) (*notev1.SharedPiece, error)
}

// ReadAt implements io.ReaderAt, for one goroutine and within the file.
func (p *pieces) ReadAt(into []byte, at int64) (n int, err error) {
	for n < len(into) {
		from := at + int64(n)
		if number := from / max(p.length, 1); number != p.number {
			next, err := p.piece(number)
			if err != nil {
				return n, err
			}
			p.held, p.number = next.GetData(), number
		}
		if from -= p.number * p.length; from >= int64(len(p.held)) {
			return n, io.ErrUnexpectedEOF
		}
		n += copy(into[n:], p.held[from:])
	}
	return n, nil
}
