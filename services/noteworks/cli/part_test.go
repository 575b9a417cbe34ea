package cli

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"noteworks.dev/services/noteworks/command"
)

func namesIn(t *testing.T, folder string) (names []string) {
	t.Helper()
	entries, err := os.ReadDir(folder)
	if err != nil {
		t.Fatal(err)
	}
	for _, entry := range entries {
		names = append(names, entry.Name())
	}
	return names
}

func TestABackupFirstDeletesWhatKilledBackupsHaveLeft(t *testing.T) {
	t.Parallel()
	folder := t.TempDir()
	const old = 2 * abandonedAfter
	var want []string
	for name, file := range map[string]struct {
		age   time.Duration
		stays bool
	}{
		".killed.zip.part-123456781":               {0, false},
		".killed.zip.part-123456781.lock":          {0, false},
		".killed-without-lock.zip.part-123456782":  {old, false},
		".running-without-lock.zip.part-123456783": {time.Hour, true},
		".killed-at-once.zip.part-123456784.lock":  {old, false},
		".starting.zip.part-123456785.lock":        {0, true},
		".download.zip.part-1":                     {old, true},
		".film.mkv.part-123456788":                 {old, true},
		"good.zip":                                 {old, true},
		"good.zip.part-123456786":                  {old, true},
		".hidden.part-123456787.zip":               {old, true},
	} {
		path, changed := filepath.Join(folder, name), time.Now().Add(-file.age)
		content := []byte("PK\x03\x04 is how a zip file begins")
		if strings.Contains(name, ".mkv") {
			content = []byte("another program's file")
		}
		if err := errors.Join(os.WriteFile(path, content, 0o600), os.Chtimes(path, changed, changed)); err != nil {
			t.Fatal(err)
		}
		if file.stays {
			want = append(want, name)
		}
	}
	paused, err := createPart(filepath.Join(folder, "paused.zip"))
	if err != nil {
		t.Fatal(err)
	}
	defer paused.release()
	for _, path := range []string{paused.Name(), paused.lock.Name()} {
		if err := os.Chtimes(path, time.Time{}, time.Now().Add(-old)); err != nil {
			t.Fatal(err)
		}
		want = append(want, filepath.Base(path))
	}

	s := &session{progress: command.ProgressOn(io.Discard)}
	_, err = s.write(t.Context(), filepath.Join(folder, "new.zip"), func(io.Writer) error { return io.ErrClosedPipe })
	if !errors.Is(err, io.ErrClosedPipe) {
		t.Fatal(err)
	}

	slices.Sort(want)
	if got := namesIn(t, folder); !slices.Equal(got, want) {
		t.Errorf("the folder has %q, want %q", got, want)
	}
}

func TestABackupSaysThatItsDiskIsFullAndKeepsTheEarlierArchive(t *testing.T) {
	t.Parallel()
	for _, cause := range []error{syscall.ENOSPC, syscall.EDQUOT} {
		folder := t.TempDir()
		path := filepath.Join(folder, "team.zip")
		if err := os.WriteFile(path, []byte("earlier"), 0o600); err != nil {
			t.Fatal(err)
		}
		s := &session{progress: command.ProgressOn(io.Discard)}
		_, err := s.write(t.Context(), path, func(io.Writer) error { return &fs.PathError{Op: "write", Err: cause} })
		if err == nil || !strings.HasPrefix(err.Error(), "the disk for backups is full") {
			t.Errorf("after %q, the message is %v", cause, err)
		}
		kept, _ := os.ReadFile(path)
		if names := namesIn(t, folder); string(kept) != "earlier" || len(names) != 1 {
			t.Errorf("the folder has %q, and the archive %q", names, kept)
		}
	}
}
