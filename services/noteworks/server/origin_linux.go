package server

import "golang.org/x/sys/unix"

// originOf returns a file's inode, and its time of birth in nanoseconds, or 0 if the system does not report that.
func originOf(path string) (inode uint64, born int64, err error) {
	var extended unix.Statx_t
	err = unix.Statx(unix.AT_FDCWD, path, 0, unix.STATX_INO|unix.STATX_BTIME, &extended)
	if err == nil && extended.Mask&unix.STATX_BTIME != 0 {
		return extended.Ino, extended.Btime.Sec*1e9 + int64(extended.Btime.Nsec), nil
	}
	var plain unix.Stat_t
	err = unix.Stat(path, &plain)
	return plain.Ino, 0, err
}
