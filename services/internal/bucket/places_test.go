package bucket_test

import (
	"bytes"
	"errors"
	"io"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"syscall"
	"testing"
	"testing/iotest"
	"time"

	"noteworks.dev/services/internal/bucket"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/testing/s3test"
)

func TestPlacesReadPartsOfWhatTheyWrote(t *testing.T) {
	t.Parallel()
	content := make([]byte, 20<<20) // an S3 server gets it in several parts
	for i := range content {
		content[i] = byte(rand.Int())
	}
	for name, place := range map[string]string{"folder": "file://" + t.TempDir(), "bucket": s3test.Start(t)} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			var p bucket.Places
			if err := p.Write(t.Context(), place, "a/b", int64(len(content)), bytes.NewReader(content)); err != nil {
				t.Fatal(err)
			}
			const from = 15 << 20
			if got, err := p.Read(t.Context(), place, "a/b", from, 1000); err != nil || !bytes.Equal(got, content[from:from+1000]) {
				t.Errorf("%d bytes, %v", len(got), err)
			}
			if got, err := p.Read(t.Context(), place, "a/b", int64(len(content)-5), 1000); err != nil || !bytes.Equal(got, content[len(content)-5:]) {
				t.Errorf("at the end: %d bytes, %v", len(got), err)
			}
			if size, err := p.Size(t.Context(), place, "a/b"); err != nil || size != int64(len(content)) {
				t.Errorf("the size is %d, %v", size, err)
			}

			for range 2 { // the second time, there is nothing to delete
				if err := p.Delete(t.Context(), place, "a/b"); err != nil {
					t.Fatal(err)
				}
			}
			if size, err := p.Size(t.Context(), place, "a/b"); err != nil || size != -1 {
				t.Errorf("after it was deleted: %d, %v", size, err)
			}
			if _, err := p.Read(t.Context(), place, "a/b", 0, 1); !bucket.Lacks(err) || errs.KindOf(err) != errs.KindUnavailable {
				t.Errorf("after it was deleted: %v", err)
			}
		})
	}
}

func TestAWriteThatBreaksOffLeavesNoBlob(t *testing.T) {
	t.Parallel()
	for name, place := range map[string]string{"folder": "file://" + t.TempDir(), "bucket": s3test.Start(t)} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			var p bucket.Places
			broken := errors.New("broken off")
			from := io.MultiReader(bytes.NewReader(make([]byte, 10<<20)), iotest.ErrReader(broken))
			if err := p.Write(t.Context(), place, "key", 20<<20, from); err != broken { //nolint:errorlint // unchanged
				t.Errorf("the error is %v", err)
			}
			if size, err := p.Size(t.Context(), place, "key"); err != nil || size != -1 {
				t.Errorf("there are %d bytes, %v", size, err)
			}
		})
	}
}

// A limit on the size of files stands in for the full disk. It holds for a whole process, so the test
// starts itself again.
func TestAWriteThatFillsTheDiskLeavesTheEarlierBlob(t *testing.T) {
	t.Parallel()
	const variable, limit = "BUCKET_TEST_LIMITED", 1 << 20
	if os.Getenv(variable) == "" {
		limited := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^"+t.Name()+"$")
		limited.Env = append(os.Environ(), variable+"=1")
		if out, err := limited.CombinedOutput(); err != nil {
			t.Errorf("%v\n%s", err, out)
		}
		return
	}
	if err := syscall.Setrlimit(syscall.RLIMIT_FSIZE, &syscall.Rlimit{Cur: limit, Max: limit}); err != nil {
		t.Fatal(err)
	}
	var p bucket.Places
	place := "file://" + t.TempDir()
	if err := p.Write(t.Context(), place, "key", 5, bytes.NewReader(make([]byte, 5))); err != nil {
		t.Fatal(err)
	}
	err := p.Write(t.Context(), place, "key", 2*limit, bytes.NewReader(make([]byte, 2*limit)))
	if !errors.Is(err, syscall.EFBIG) {
		t.Errorf("the error is %v", err)
	}
	if size, err := p.Size(t.Context(), place, "key"); err != nil || size != 5 {
		t.Errorf("there are %d bytes, %v", size, err)
	}
}

func TestAPlaceThatIsAwayIsUnavailable(t *testing.T) {
	t.Parallel()
	s3 := s3test.New(t)
	s3.Down()
	var p bucket.Places
	for _, place := range []string{s3.URL, "file://" + filepath.Join(t.TempDir(), "missing")} {
		if _, err := p.Read(t.Context(), place, "key", 0, 1); errs.KindOf(err) != errs.KindUnavailable || bucket.Lacks(err) {
			t.Errorf("%s: %v", place, err)
		}
	}
}

func TestTidyDeletesWhatACrashHasLeft(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	for _, name := range []string{"key", "key.123.tmp"} {
		if err := os.WriteFile(filepath.Join(dir, name), nil, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	var p bucket.Places
	for _, c := range []struct {
		before time.Time
		want   []string
	}{
		{time.Now().Add(-time.Hour), []string{"key", "key.123.tmp"}}, // somebody may still write it
		{time.Now().Add(time.Hour), []string{"key"}},
	} {
		if err := p.Tidy("file://"+dir, c.before); err != nil {
			t.Fatal(err)
		}
		if got := names(t, dir); !slices.Equal(got, c.want) {
			t.Errorf("there are %q, want %q", got, c.want)
		}
	}
}
