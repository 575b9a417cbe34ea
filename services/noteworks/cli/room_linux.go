package cli

import "syscall"

// freeBytes returns the room in a folder, if the system tells.
func freeBytes(folder string) (int64, bool) {
	var fs syscall.Statfs_t
	if err := syscall.Statfs(folder, &fs); err != nil {
		return 0, false
	}
	return int64(fs.Bavail) * fs.Bsize, true //nolint:gosec // no disk has 8 EiB
}
