package embeddedpg

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
)

// Missing says why a data directory has no cluster, or returns "" if it has one. It changes nothing.
func Missing(dataDir string) (reason string, err error) {
	if target, dangles := danglingLink(dataDir); dangles {
		return dataDir + " is a link to " + target + ", which does not exist", nil
	}
	h := home{dir: dataDir}
	if _, err := os.Stat(filepath.Join(h.next().cluster(), "PG_VERSION")); err == nil {
		if _, err := os.Stat(h.cluster()); isAbsent(err) {
			return "", nil // Start finishes this upgrade
		}
	}
	for _, name := range []string{"", "cluster", "cluster/PG_VERSION", "cluster/global/pg_control", "cluster/base"} {
		path := filepath.Join(dataDir, name)
		if _, err := os.Stat(path); isAbsent(err) {
			return path + " does not exist", nil
		} else if err != nil {
			return "", err
		}
	}
	return "", nil
}

func isAbsent(err error) bool {
	return errors.Is(err, fs.ErrNotExist) || errors.Is(err, syscall.ENOTDIR)
}

func danglingLink(path string) (target string, dangles bool) {
	target, notLink := os.Readlink(path)
	_, err := os.Stat(path)
	return target, notLink == nil && isAbsent(err)
}

// HasTables reports whether a database exists and has tables.
func (s *Server) HasTables(ctx context.Context, database string) (bool, error) {
	const noSuchDatabase = "3D000" // also if only its folder is missing
	tables, err := texts(ctx, s, database, "select tablename::text from pg_tables where schemaname = 'public' limit 1")
	if isCode(err, noSuchDatabase) {
		return false, nil
	}
	return len(tables) > 0, err
}

// PutAside moves what is left of a cluster into a new folder of this name in the data directory, which may be a disk
// of its own. The next Start creates an empty cluster. It returns the new place, or "" if there was nothing to move.
func PutAside(dataDir, name string) (string, error) {
	info, err := os.Stat(dataDir)
	if _, dangles := danglingLink(dataDir); dangles || err == nil && !info.IsDir() {
		return dataDir + "." + name, os.Rename(dataDir, dataDir+"."+name)
	}
	h, aside := home{dir: dataDir}, filepath.Join(dataDir, name)
	if _, err := os.Lstat(h.cluster()); isAbsent(err) {
		return "", nil
	}
	if h.lock, err = lockFile(filepath.Join(dataDir, "lock")); err != nil {
		return "", err
	}
	defer func() { _ = h.unlock() }() // the end of the process releases it, too
	if err := os.Mkdir(aside, 0o700); err != nil {
		return "", err
	}
	for _, path := range []string{h.cluster(), h.passwordFile(), h.next().dir} {
		if err := os.Rename(path, filepath.Join(aside, filepath.Base(path))); err != nil && !isAbsent(err) {
			return "", err
		}
	}
	return aside, nil
}
