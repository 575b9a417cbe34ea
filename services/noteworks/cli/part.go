package cli

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"noteworks.dev/services/internal/disk"
)

const (
	// lockSuffix names the file that a backup locks while it has its part. The part itself is not
	// locked, because on an SMB share that would prevent reading it again.
	lockSuffix = ".lock"
	// abandonedAfter is how long a part without a lock file must be unchanged before it is deleted.
	// Earlier releases write such parts, and so do systems without locks.
	abandonedAfter = 24 * time.Hour
)

// part is the hidden file in which an archive is written and checked.
type part struct {
	*os.File
	lock *os.File
}

// createPart creates the part of an archive. It exists only after its lock is held.
func createPart(archive string) (part, error) {
	lock, err := os.CreateTemp(filepath.Dir(archive), "."+filepath.Base(archive)+".part-*"+lockSuffix)
	if err != nil {
		return part{}, err
	}
	if disk.TryLock(lock) != nil {
		deleteFile(lock)
	}
	file, err := os.OpenFile(strings.TrimSuffix(lock.Name(), lockSuffix), os.O_RDWR|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		deleteFile(lock)
		return part{}, err
	}
	return part{File: file, lock: lock}, nil
}

// release deletes the part, unless it has become the archive, and then its lock file.
func (p part) release() {
	deleteFile(p.File)
	deleteFile(p.lock)
}

// deleteFile closes and deletes a file. It may be closed or deleted already.
func deleteFile(f *os.File) {
	_ = f.Close()
	_ = os.Remove(f.Name())
}

// deleteLeftovers deletes the parts that killed backups have left in a folder. It ignores errors,
// because they must not prevent a backup, and the next one tries again.
func deleteLeftovers(folder string) {
	entries, _ := os.ReadDir(folder)
	partOrLock := regexp.MustCompile(`^\..+\.part-\d{5,10}(\.lock)?$`) // os.CreateTemp chooses the number
	for _, entry := range entries {
		if entry.Type().IsRegular() && partOrLock.MatchString(entry.Name()) {
			deleteIfAbandoned(strings.TrimSuffix(filepath.Join(folder, entry.Name()), lockSuffix))
		}
	}
}

// deleteIfAbandoned deletes the part at path and its lock file, unless its backup may still run.
func deleteIfAbandoned(path string) {
	_, err := os.Stat(path)
	if errors.Is(err, fs.ErrNotExist) {
		deleteIfOld(path + lockSuffix) // a new one may be about to be locked
		return
	}
	if !beginsAsAnArchive(path) {
		return
	}
	lock, err := os.OpenFile(path+lockSuffix, os.O_RDWR, 0)
	if errors.Is(err, fs.ErrNotExist) {
		deleteIfOld(path)
	}
	if err != nil {
		return
	}
	if disk.TryLock(lock) != nil {
		_ = lock.Close()
		return
	}
	_ = os.Remove(path)
	deleteFile(lock)
}

// beginsAsAnArchive reports whether a file is empty or begins as a zip file. Others belong to another program.
func beginsAsAnArchive(path string) bool {
	file, err := os.Open(path)
	if err != nil {
		return false
	}
	defer func() { _ = file.Close() }() // it was only read
	const signature = "PK\x03\x04"
	head, err := io.ReadAll(io.LimitReader(file, int64(len(signature))))
	return err == nil && strings.HasPrefix(signature, string(head))
}

func deleteIfOld(path string) {
	info, err := os.Stat(path)
	if err == nil && time.Since(info.ModTime()) > abandonedAfter {
		_ = os.Remove(path)
	}
}
