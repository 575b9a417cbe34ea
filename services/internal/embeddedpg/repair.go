package embeddedpg

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"syscall"
)

// emptyFolders are those that PostgreSQL needs and does not create again. Some ways to copy leave them out.
func emptyFolders() []string {
	return []string{
		"pg_commit_ts", "pg_dynshmem", "pg_logical/mappings", "pg_logical/snapshots", "pg_multixact/members",
		"pg_multixact/offsets", "pg_notify", "pg_replslot", "pg_serial", "pg_snapshots", "pg_stat", "pg_stat_tmp",
		"pg_subtrans", "pg_tblspc", "pg_twophase",
	}
}

// repair gives a cluster back what a copy may have changed: its owner, its modes and its empty folders. If it cannot
// change the owner, the error is an fs.ErrPermission.
func (h home) repair() error {
	if _, err := os.Stat(filepath.Join(h.cluster(), "PG_VERSION")); errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	root, err := os.OpenRoot(h.cluster()) // root must not follow the account's links to other places
	if err != nil {
		return err
	}
	defer func() { _ = root.Close() }() // it holds no data
	err = fs.WalkDir(root.FS(), ".", func(name string, _ fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		return h.account.adopt(root, name)
	})
	for _, name := range emptyFolders() {
		if err == nil {
			err = h.account.ensureFolder(root, name)
		}
	}
	if err != nil {
		return fmt.Errorf("make %s usable for PostgreSQL: %w", h.cluster(), err)
	}
	return nil
}

// ensureFolder creates a folder that is at most two levels deep, unless it exists.
func (a account) ensureFolder(root *os.Root, name string) error {
	if _, err := root.Lstat(name); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if err := root.MkdirAll(name, 0o700); err != nil {
		return err
	}
	return errors.Join(a.adopt(root, path.Dir(name)), a.adopt(root, name))
}

// adopt makes a file or folder the account's own and private, unless it is already.
func (a account) adopt(root *os.Root, name string) error {
	info, err := root.Lstat(name)
	if err != nil || info.Mode()&fs.ModeSymlink != 0 {
		return err
	}
	if stat, ok := info.Sys().(*syscall.Stat_t); ok && stat.Uid != a.uid {
		if err := root.Lchown(name, int(a.uid), int(a.gid)); err != nil {
			return fmt.Errorf("it belongs to the user %d: %w", stat.Uid, err)
		}
	}
	mode := fs.FileMode(0o600)
	if info.IsDir() {
		mode = 0o700
	}
	if info.Mode().Perm() == mode {
		return nil
	}
	return root.Chmod(name, mode)
}
