package server

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"syscall"
)

// lock locks the data directory for this process until unlock is called or the process ends.
func lock(data string) (*os.File, error) {
	if err := os.MkdirAll(data, 0o755); err != nil {
		return nil, fmt.Errorf("create the data directory: %w", err)
	}
	f, err := os.OpenFile(filepath.Join(data, "lock"), os.O_CREATE|os.O_RDWR, 0o600)
	if err != nil {
		return nil, fmt.Errorf("lock the data directory: %w", err)
	}
	err = syscall.Flock(int(f.Fd()), syscall.LOCK_EX|syscall.LOCK_NB)
	if err == nil {
		return f, nil
	}
	_ = f.Close()
	if errors.Is(err, syscall.EWOULDBLOCK) {
		return nil, fmt.Errorf("the data directory %s is in use by another Noteworks: stop it, or choose another directory (make up DATA=…)", data)
	}
	return nil, fmt.Errorf("lock the data directory %s: %w", data, err)
}

// unlock does not only close the file: a child process shares the lock between fork and exec.
func unlock(f *os.File) error {
	released := syscall.Flock(int(f.Fd()), syscall.LOCK_UN)
	return errors.Join(released, f.Close())
}
