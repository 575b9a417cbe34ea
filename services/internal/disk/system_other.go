//go:build !linux && !darwin

package disk

import (
	"errors"
	"os"
)

// Free is known only on Linux and macOS.
func Free(string) (bytes int64, known bool) { return 0, false }

func sameDisk(_, _ string) bool { return false }

// TryLock works only on Linux and macOS.
func TryLock(*os.File) error { return errors.ErrUnsupported }

// Unlock closes the file.
func Unlock(f *os.File) error { return f.Close() }
