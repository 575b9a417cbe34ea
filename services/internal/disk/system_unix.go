//go:build linux || darwin

package disk

import (
	"errors"
	"os"
	"syscall"
)

// Free returns how many bytes an ordinary account can still write to the disk of a directory, if the
// system reports that.
func Free(dir string) (bytes int64, known bool) {
	var fs syscall.Statfs_t
	if err := syscall.Statfs(dir, &fs); err != nil || fs.Blocks == 0 { // some network file systems report no size
		return 0, false
	}
	return int64(fs.Bavail * uint64(fs.Bsize)), true
}

func sameDisk(a, b string) bool {
	var first, second syscall.Stat_t
	return syscall.Stat(a, &first) == nil && syscall.Stat(b, &second) == nil && first.Dev == second.Dev
}

// TryLock locks a file until Unlock is called or the process ends. It returns ErrLocked if another has the lock.
func TryLock(f *os.File) error {
	err := syscall.Flock(int(f.Fd()), syscall.LOCK_EX|syscall.LOCK_NB)
	if errors.Is(err, syscall.EWOULDBLOCK) {
		return ErrLocked
	}
	return err
}

// Unlock releases the lock, and closes the file. Closing is not enough: a child process shares the lock between
// fork and exec.
func Unlock(f *os.File) error {
	released := syscall.Flock(int(f.Fd()), syscall.LOCK_UN)
	return errors.Join(released, f.Close())
}
