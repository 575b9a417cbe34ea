package file

import "bytes"

// Pieces are the saved pieces of a file that is being received, by their numbers from 0.
type Pieces interface {
	Piece(number int64) ([]byte, error)
	ReplacePiece(number int64, data []byte) error
}

// content reads and overwrites a file at any place. It holds the last piece and one other. After an error,
// which save returns, the file seems to have ended.
type content struct {
	size    int64
	last    []byte
	earlier Pieces
	// isStart means that this is only the first piece, and that the whole file is anonymised later.
	isStart bool

	held   []byte
	number int64 // of held
	dirty  bool  // held is not saved

	changed bool // a piece before the last
	err     error
}

func newContent(size int64, last []byte, earlier Pieces) *content {
	return &content{size: size, last: last, earlier: earlier}
}

// from returns the rest of the piece that contains at, or nothing outside of the file.
func (c *content) from(at int64) []byte {
	if at < 0 || at >= c.size || c.err != nil {
		return nil
	}
	if c.inLast(at) {
		return c.last[at%PieceSize:]
	}
	if number := at / PieceSize; c.held == nil || number != c.number {
		if c.save() != nil {
			return nil
		}
		if c.held, c.err = c.earlier.Piece(number); c.err != nil {
			return nil
		}
		c.number = number
	}
	return c.held[at%PieceSize:]
}

func (c *content) inLast(at int64) bool { return at >= c.size-int64(len(c.last)) }

// read fills into, and reports whether the file has that much.
func (c *content) read(at int64, into []byte) bool {
	for len(into) > 0 {
		n := copy(into, c.from(at))
		if n == 0 {
			return false
		}
		at, into = at+int64(n), into[n:]
	}
	return true
}

// overwrite replaces length bytes by as much of start as there is room for, and the rest by zeros.
func (c *content) overwrite(at, length int64, start []byte) {
	for length > 0 {
		part := c.from(at)
		if part = part[:min(int64(len(part)), length)]; len(part) == 0 {
			return
		}
		n := min(len(start), len(part))
		if !bytes.Equal(part[:n], start[:n]) || len(bytes.TrimLeft(part[n:], "\x00")) > 0 {
			clear(part[copy(part, start):])
			c.dirty = c.dirty || !c.inLast(at)
			c.changed = c.changed || c.dirty
		}
		at, length, start = at+int64(len(part)), length-int64(len(part)), start[n:]
	}
}

// save saves what was overwritten before the last piece.
func (c *content) save() error {
	if c.dirty && c.err == nil {
		c.dirty, c.err = false, c.earlier.ReplacePiece(c.number, c.held)
	}
	return c.err
}
