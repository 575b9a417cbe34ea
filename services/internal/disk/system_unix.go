//go:build linux || darwin

package disk

import (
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

// TryLock locks a file until it is closed or the process ends. It returns false if the file is locked
// already, or the system has no locks.
func TryLock(f *os.File) bool {
	return syscall.Flock(int(f.Fd()), syscall.LOCK_EX|syscall.LOCK_NB) == nil
}
