package embeddedpg

import (
	"os"
	"path/filepath"
	"syscall"
	"testing"
)

// reachable is a directory that every user can enter, like /var/lib/noteworks.
func reachable(t *testing.T) string {
	t.Helper()
	dir, err := os.MkdirTemp("/tmp", "noteworks-state-")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = os.RemoveAll(dir) })
	if err := os.Chmod(dir, 0o755); err != nil {
		t.Fatal(err)
	}
	return dir
}

// A child process has copies of all descriptors between fork and exec.
func TestUnlockingFreesTheDirectoryWhileACopyOfTheDescriptorIsOpen(t *testing.T) {
	t.Parallel()
	path := filepath.Join(t.TempDir(), "lock")
	lock, err := lockFile(path)
	if err != nil {
		t.Fatal(err)
	}
	inherited, err := syscall.Dup(int(lock.Fd()))
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = syscall.Close(inherited) }()

	if err := (home{lock: lock}).unlock(); err != nil {
		t.Fatal(err)
	}
	next, err := lockFile(path)
	if err != nil {
		t.Fatal(err)
	}
	_ = next.Close()
}
