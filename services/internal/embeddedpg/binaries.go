package embeddedpg

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

// stateDir is used only when this process is root. It contains copies of the binaries, if PostgreSQL's
// account cannot reach them in their place. Releases up to 0.8.0 also put data there, behind a link.
const stateDir = "/var/lib/noteworks"

// ErrNoBinaries means that PostgreSQL's programs are not where they should be.
var ErrNoBinaries = errors.New("PostgreSQL's programs are missing: run `make ready`")

// binaries is a folder that tools/postgres/fetch has filled: bin, lib, share, and the file version.
type binaries struct{ dir string }

func (b binaries) postgres() string { return filepath.Join(b.dir, "bin", "postgres") }
func (b binaries) initdb() string   { return filepath.Join(b.dir, "bin", "initdb") }

// major returns PostgreSQL's major version, which the data's must equal.
func (b binaries) major() (major int, err error) {
	version, err := os.ReadFile(filepath.Join(b.dir, "version"))
	if err == nil {
		_, err = fmt.Sscanf(string(version), "postgresql-%d.", &major)
	}
	if err != nil {
		return 0, fmt.Errorf("the version of PostgreSQL in %s: %w", b.dir, err)
	}
	return major, nil
}

// prepareBinaries finds the folder, and copies it if the account cannot run it in its place.
func prepareBinaries(dir string, acc account) (binaries, error) {
	bin, err := binariesIn(dir)
	if err != nil {
		return binaries{}, err
	}
	ok, err := runnable(bin, acc)
	if err != nil || ok {
		return bin, err
	}
	copied, err := copyBinaries(bin, stateDir)
	if err != nil {
		return binaries{}, fmt.Errorf("copy PostgreSQL's programs to a place that its account can reach: %w", err)
	}
	return copied, nil
}

// binariesIn returns the given folder as an absolute path; for "" it finds the repository's.
func binariesIn(given string) (binaries, error) {
	dir, err := filepath.Abs(given)
	if err != nil {
		return binaries{}, fmt.Errorf("PostgreSQL's programs: %w", err)
	}
	if given == "" {
		return findBinaries(dir)
	}
	if bin := (binaries{dir}); bin.exist() {
		return bin, nil
	}
	return binaries{}, fmt.Errorf("%s: %w", dir, ErrNoBinaries)
}

// findBinaries looks for .tools/postgres in a directory and in those above it.
func findBinaries(from string) (binaries, error) {
	for dir := from; ; dir = filepath.Dir(dir) {
		if bin := (binaries{filepath.Join(dir, ".tools", "postgres")}); bin.exist() {
			return bin, nil
		}
		if dir == filepath.Dir(dir) {
			return binaries{}, fmt.Errorf("from %s upwards: %w", from, ErrNoBinaries)
		}
	}
}

func (b binaries) exist() bool {
	info, err := os.Stat(b.postgres())
	return err == nil && info.Mode().IsRegular()
}

// runnable reports whether the account can read and execute the programs in their place.
func runnable(bin binaries, acc account) (bool, error) {
	if ok, err := acc.reaches(bin.postgres()); err != nil || !ok {
		return false, err
	}
	if !acc.switched {
		return true, nil
	}
	info, err := os.Stat(bin.postgres())
	if err != nil {
		return false, fmt.Errorf("PostgreSQL's programs: %w", err)
	}
	return acc.may(info, 0o5), nil
}

// copyBinaries copies the folder to one below state, once for each version and number of programs. Two
// processes can do it at the same time: the copy appears by a rename, and the slower process deletes
// its own.
func copyBinaries(bin binaries, state string) (binaries, error) {
	version, err := os.ReadFile(filepath.Join(bin.dir, "version"))
	if err != nil {
		return binaries{}, err
	}
	programs, err := os.ReadDir(filepath.Join(bin.dir, "bin"))
	if err != nil {
		return binaries{}, err
	}
	copied := binaries{filepath.Join(state, fmt.Sprintf("%s-%d", filepath.Base(strings.TrimSpace(string(version))), len(programs)))}
	if copied.exist() {
		return copied, nil
	}
	if err := makeOpenDir(state); err != nil {
		return binaries{}, err
	}
	tmp, err := os.MkdirTemp(state, ".copy-")
	if err != nil {
		return binaries{}, err
	}
	defer func() { _ = os.RemoveAll(tmp) }() // exists only after a failure or a lost race
	if err := copyTree(bin.dir, tmp); err != nil {
		return binaries{}, err
	}
	if err := os.Chmod(tmp, 0o755); err != nil { // another account runs the programs
		return binaries{}, err
	}
	if err := os.Rename(tmp, copied.dir); err != nil && !errors.Is(err, fs.ErrExist) {
		return binaries{}, err
	}
	return copied, nil
}

// makeOpenDir creates a directory that every user can enter, whatever the umask.
func makeOpenDir(dir string) error {
	if _, err := os.Stat(dir); err == nil {
		return nil
	}
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	return os.Chmod(dir, 0o755)
}

// copyTree copies files, directories and links, and makes them readable for every user.
func copyTree(from, to string) error {
	return filepath.WalkDir(from, func(path string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		rel, err := filepath.Rel(from, path)
		if err != nil {
			return err
		}
		return copyEntry(path, filepath.Join(to, rel), d)
	})
}

func copyEntry(from, to string, d fs.DirEntry) error {
	switch {
	case d.IsDir():
		return makeOpenDir(to)
	case d.Type()&fs.ModeSymlink != 0:
		target, err := os.Readlink(from)
		if err != nil {
			return err
		}
		return os.Symlink(target, to)
	default:
		return copyFile(from, to)
	}
}

func copyFile(from, to string) error {
	in, err := os.Open(from)
	if err != nil {
		return err
	}
	defer func() { _ = in.Close() }() // opened for reading only
	info, err := in.Stat()
	if err != nil {
		return err
	}
	mode := fs.FileMode(0o644)
	if info.Mode()&0o100 != 0 {
		mode = 0o755
	}
	out, err := os.OpenFile(to, os.O_CREATE|os.O_EXCL|os.O_WRONLY, mode)
	if err != nil {
		return err
	}
	_, err = io.Copy(out, in)
	return errors.Join(err, out.Chmod(mode), out.Close())
}
