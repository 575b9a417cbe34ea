package testenv

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"syscall"
	"testing"
)

// Repository returns the folder of go.mod, above the package under test.
func Repository(t testing.TB) string {
	t.Helper()
	dir, err := os.Getwd()
	if err != nil {
		t.Fatal(err)
	}
	for ; ; dir = filepath.Dir(dir) {
		if _, err := os.Stat(filepath.Join(dir, "go.mod")); err == nil {
			return dir
		}
		if dir == filepath.Dir(dir) {
			t.Fatal("no go.mod above the working directory")
		}
	}
}

// InstallPostgres fetches PostgreSQL into .tools/postgres unless it is there. It does not need make, so
// `go test -short` works in a fresh clone.
func InstallPostgres(t testing.TB) {
	t.Helper()
	root := Repository(t)
	script := filepath.Join(root, "tools", "postgres", "fetch")
	folder := filepath.Join(root, ".tools", "postgres")
	defer Lock(t, script)()
	if _, err := os.Stat(filepath.Join(folder, "version")); err == nil { // the script writes it last
		return
	}
	run(t, script, folder)
}

// Targets of the Makefile that several packages need.
const (
	WebApp      = "web/dist/index.html"
	WebPackages = "web/node_modules/.package-lock.json"
)

// made holds the targets that this process has made. A link to an installed program always looks outdated
// to make, which would replace it while another test starts it.
var made sync.Map //nolint:gochecknoglobals // files belong to the process

// Make brings a file up to date that is a target of the Makefile, and returns its absolute path. It makes t
// a long test. `make tools` builds all such files ahead of time.
func Make(t testing.TB, target string) string {
	t.Helper()
	Long(t, "it needs "+target)
	root := Repository(t)
	defer Lock(t, filepath.Join(root, "Makefile"))()
	if _, done := made.Load(target); !done {
		run(t, "env", "MAKEFLAGS=", "make", "-C", root, target)
		made.Store(target, true)
	}
	return filepath.Join(root, target)
}

// Lock waits until no other test, in this process or another, has locked the file.
func Lock(t testing.TB, path string) (unlock func()) {
	t.Helper()
	file, err := os.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	if err := syscall.Flock(int(file.Fd()), syscall.LOCK_EX); err != nil {
		t.Fatal(errors.Join(err, file.Close()))
	}
	return func() { _ = file.Close() } // opened for reading only
}

func run(t testing.TB, program string, args ...string) {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), program, args...)
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%s: %v\n%s", cmd, err, out)
	}
}
