package server

import "golang.org/x/sys/unix"

// originOf returns a file's inode, and its time of birth in nanoseconds.
func originOf(path string) (inode uint64, born int64, err error) {
	var stat unix.Stat_t
	err = unix.Stat(path, &stat)
	return stat.Ino, stat.Btim.Nano(), err
}
