// Package disk recognises a full disk, keeps a reserve of free space on one, and locks files. Imports errs
// and the standard library.
package disk

import (
	"errors"
	"os"
	"syscall"
	"time"

	"noteworks.dev/services/internal/errs"
)

// ErrLocked means that another process has locked a file.
var ErrLocked = errors.New("the file is locked")

// CodeFull is the code of ErrFull.
const CodeFull = "disk-full"

// ErrFull returns the error for callers whose change the server has no space for. It is an
// errs.Unavailable, so clients keep the change and repeat it.
func ErrFull() *errs.Error {
	const detail = "The server's disk is full. Try again when its administrator has made room."
	return errs.Unavailable(CodeFull, detail).WithRetryAfter(time.Second)
}

// IsFull reports whether a file operation failed because the disk is full, or its quota is used up.
func IsFull(err error) bool {
	return errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EDQUOT)
}

// Reserve is space on one disk that large writes must leave free. A nil Reserve allows everything,
// and so does one whose free space is unknown.
type Reserve struct {
	// Dir is a directory on the disk.
	Dir string
	// Bytes returns the present size of the reserve.
	Bytes func() int64
}

// Allows reports whether the reserve remains after so many more bytes are written to its disk.
func (r *Reserve) Allows(bytes int64) bool {
	if r == nil || bytes == 0 {
		return true
	}
	free, known := Free(r.Dir)
	return !known || free-bytes >= r.Bytes()
}

// AllowsIn is Allows for a write to a directory that may be on another disk.
func (r *Reserve) AllowsIn(dir string, bytes int64) bool {
	return r.Allows(bytes) || !sameDisk(r.Dir, dir)
}

// TempFile returns a temporary file without a name. Its space is freed when it is closed, and also
// when the process is killed. Windows does not support this.
func TempFile() (*os.File, error) {
	f, err := os.CreateTemp("", "noteworks-*")
	if err != nil {
		return nil, err
	}
	if err := os.Remove(f.Name()); err != nil {
		return nil, errors.Join(err, f.Close())
	}
	return f, nil
}
