package embeddedpg

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"

	"noteworks.dev/services/internal/disk"
)

// ErrInUse means that another running server uses the data directory.
var ErrInUse = errors.New("the data directory is in use by another process")

// home is a locked data directory and the account that owns its contents.
//
//	cluster/      PostgreSQL's own files (PGDATA)
//	superuser     the superuser's password
//	postgres.log  the server's log
//	socket        the path of the last server's socket directory
//	lock          locked while a process uses the directory
type home struct {
	dir     string
	account account
	lock    *os.File
	handle  *os.File // the open directory if the account cannot reach it by its path; see forProgram
}

func (h home) cluster() string      { return filepath.Join(h.dir, "cluster") }
func (h home) passwordFile() string { return filepath.Join(h.dir, "superuser") }
func (h home) socketFile() string   { return filepath.Join(h.dir, "socket") }

// openHome creates or finds the data directory, and locks it.
func openHome(dataDir string, acc account) (home, error) {
	if dataDir == "" {
		return home{}, errors.New("PostgreSQL needs a data directory")
	}
	asked, err := filepath.Abs(dataDir)
	if err != nil {
		return home{}, fmt.Errorf("data directory %s: %w", dataDir, err)
	}
	dir, err := locate(asked)
	if err != nil {
		return home{}, fmt.Errorf("data directory %s: %w", asked, err)
	}
	h := home{dir: dir, account: ownerOf(filepath.Join(dir, "cluster"), acc)}
	if err := h.account.own(dir); err != nil {
		return home{}, err
	}
	if info, err := os.Stat(dir); err == nil && info.Mode().Perm()&0o007 != 0 {
		return home{}, fmt.Errorf("PostgreSQL needs a private folder, but the file system of %s ignores permissions, "+
			"as /mnt/c does under WSL: choose a data folder elsewhere, such as in your home", dir)
	}
	if h.lock, err = lockFile(filepath.Join(dir, "lock")); err != nil {
		return home{}, fmt.Errorf("%s: %w", asked, err)
	}
	if h.handle, err = h.account.openIfUnreachable(dir); err != nil {
		return home{}, errors.Join(err, h.unlock())
	}
	return h, nil
}

// ownerOf returns the account that created the cluster, if it exists: a cluster that was created by
// a normal user and then started as root still belongs to that user.
func ownerOf(path string, acc account) account {
	info, err := os.Stat(path)
	if err != nil || !acc.switched {
		return acc
	}
	if st, ok := info.Sys().(*syscall.Stat_t); ok && st.Uid != rootUID {
		return account{uid: st.Uid, gid: st.Gid, switched: true}
	}
	return acc
}

// locate returns the real directory behind the requested one, and creates it if necessary.
func locate(asked string) (string, error) {
	if target, dangles := danglingLink(asked); dangles {
		return "", fmt.Errorf("it is a link to %s, which does not exist", target)
	}
	if err := os.MkdirAll(filepath.Dir(asked), 0o755); err != nil { // only the data directory itself is private
		return "", err
	}
	if err := os.Mkdir(asked, 0o700); err != nil && !errors.Is(err, fs.ErrExist) {
		return "", err
	}
	return filepath.EvalSymlinks(asked)
}

// lockFile takes the lock or fails immediately. The kernel releases it when the process ends.
func lockFile(path string) (*os.File, error) {
	f, err := os.OpenFile(path, os.O_CREATE|os.O_RDWR, 0o600)
	if err != nil {
		return nil, err
	}
	if err := disk.TryLock(f); err != nil {
		holder, _ := io.ReadAll(io.LimitReader(f, 32)) // only for the error message
		closeErr := f.Close()
		if errors.Is(err, disk.ErrLocked) {
			return nil, errors.Join(inUse(strings.TrimSpace(string(holder))), closeErr)
		}
		return nil, errors.Join(fmt.Errorf("lock: %w", err), closeErr)
	}
	if err := writeOwner(f); err != nil {
		return nil, errors.Join(err, f.Close())
	}
	return f, nil
}

func inUse(holder string) error {
	if holder == "" {
		return ErrInUse
	}
	return fmt.Errorf("%w (process %s)", ErrInUse, holder)
}

// writeOwner writes this process's id into the lock file, for people and for the error message
// above.
func writeOwner(f *os.File) error {
	if err := f.Truncate(0); err != nil {
		return fmt.Errorf("lock: %w", err)
	}
	if _, err := f.WriteAt(fmt.Appendf(nil, "%d\n", os.Getpid()), 0); err != nil {
		return fmt.Errorf("lock: %w", err)
	}
	return nil
}

func (h home) unlock() error {
	if h.handle != nil {
		_ = h.handle.Close() // it holds no data
	}
	if err := disk.Unlock(h.lock); err != nil {
		return fmt.Errorf("unlock %s: %w", h.dir, err)
	}
	return nil
}
