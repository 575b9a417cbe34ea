package server

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"noteworks.dev/services/internal/disk"
)

const lockFile = "lock"

// lock locks the data directory for this process until disk.Unlock is called or the process ends.
func lock(data string) (*os.File, error) {
	if err := os.MkdirAll(data, 0o755); err != nil {
		return nil, fmt.Errorf("create the data directory: %w", err)
	}
	f, err := os.OpenFile(filepath.Join(data, lockFile), os.O_CREATE|os.O_RDWR, 0o600)
	if err != nil {
		return nil, fmt.Errorf("lock the data directory: %w", err)
	}
	err = disk.TryLock(f)
	if err == nil {
		return f, nil
	}
	_ = f.Close()
	if errors.Is(err, disk.ErrLocked) {
		return nil, fmt.Errorf("the data directory %s is in use by another Noteworks: stop it, or choose another directory (make up DATA=…)", data)
	}
	return nil, fmt.Errorf("lock the data directory %s: %w", data, err)
}
