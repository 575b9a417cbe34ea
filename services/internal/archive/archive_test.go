package archive_test

import (
	"archive/zip"
	"bytes"
	"encoding/json"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"noteworks.dev/services/internal/archive"
)

type file struct{ name, content string }

// write returns an archive of these files.
func write(t *testing.T, files ...file) []byte {
	t.Helper()
	var to bytes.Buffer
	w := archive.NewWriter(&to, archive.Manifest{Program: "1.2.3", CreatedAt: time.Unix(1, 0)})
	for _, f := range files {
		entry, err := w.Create(f.name, time.Time{}, strings.HasPrefix(f.name, "files/"))
		if err != nil {
			t.Fatal(err)
		}
		if _, err := io.WriteString(entry, f.content); err != nil {
			t.Fatal(err)
		}
	}
	if _, err := w.Close(); err != nil {
		t.Fatal(err)
	}
	return to.Bytes()
}

func some(t *testing.T) []byte {
	t.Helper()
	return write(t, file{"data/notes.jsonl", "{}\n{}\n"}, file{"files/1/a.txt", "stored as it is"}, file{"notes/Ä.md", ""})
}

// read opens and verifies an archive.
func read(t *testing.T, content []byte) (*archive.Reader, error) {
	t.Helper()
	path := filepath.Join(t.TempDir(), "a.zip")
	if err := os.WriteFile(path, content, 0o600); err != nil {
		t.Fatal(err)
	}
	r, err := archive.Open(path)
	if err != nil {
		return nil, err
	}
	t.Cleanup(func() { _ = r.Close() })
	return r, r.Verify(io.Discard)
}

func TestWhatWasWrittenIsRead(t *testing.T) {
	t.Parallel()
	r, err := read(t, some(t))
	if err != nil {
		t.Fatal(err)
	}
	if m := r.Manifest; m.Counts["notes"] != 2 || len(m.Entries) != 3 || m.Program != "1.2.3" || m.Version != archive.Version {
		t.Errorf("the manifest is %+v", m)
	}
	var content bytes.Buffer
	if below := r.Below("files/"); len(below) != 1 || r.Read(below[0], &content) != nil || content.String() != "stored as it is" {
		t.Errorf("%v: %q", below, &content)
	}
}

func TestNoPartOfAnArchiveIsTakenForIt(t *testing.T) {
	t.Parallel()
	whole := some(t)
	for length := range whole {
		if _, err := read(t, whole[:length]); err == nil {
			t.Fatalf("%d of %d bytes are read as a whole archive", length, len(whole))
		}
	}
	_, err := read(t, whole[:len(whole)-30])
	if err == nil || !strings.Contains(err.Error(), "incomplete") {
		t.Errorf("without its end: %v", err)
	}
}

func TestAChangedByteIsNoticed(t *testing.T) {
	t.Parallel()
	content := some(t)
	at := bytes.Index(content, []byte("stored as"))
	content[at]++
	if _, err := read(t, content); err == nil || !strings.Contains(err.Error(), `damaged: "files/1/a.txt"`) {
		t.Errorf("got %v", err)
	}
}

// rezip writes a zip file as no Writer does.
func rezip(t *testing.T, manifest any, files ...file) []byte {
	t.Helper()
	text, err := json.Marshal(manifest)
	if err != nil {
		t.Fatal(err)
	}
	var to bytes.Buffer
	w := zip.NewWriter(&to)
	for _, f := range append(files, file{"manifest.json", string(text)}) {
		entry, err := w.CreateHeader(&zip.FileHeader{Name: f.name, Method: zip.Deflate})
		if err != nil {
			t.Fatal(err)
		}
		if _, err := io.WriteString(entry, f.content); err != nil {
			t.Fatal(err)
		}
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	return to.Bytes()
}

func TestOtherFilesAreRefusedWithTheReason(t *testing.T) {
	t.Parallel()
	manifest := func(entries ...archive.Entry) archive.Manifest {
		return archive.Manifest{Format: archive.Format, Version: archive.Version, Entries: entries}
	}
	const hashOfA = "ca978112ca1bbdcafac231b39a23dc4da786eff8147c4e72b9807785afee48bb"
	a := archive.Entry{Name: "a", Size: 1, SHA256: hashOfA}
	newer := manifest()
	newer.Version, newer.Program = archive.Version+1, "9.9.9"
	for want, content := range map[string][]byte{
		"no workspace archive (":              []byte("hello"),
		"this is no workspace archive (zip":   {},
		"it has no manifest.json":             slices.Concat([]byte("PK\x05\x06"), make([]byte, 18)),
		"its manifest.json is another one":    rezip(t, []int{1}),
		"written by a newer Noteworks (\"9.9": rezip(t, newer),
		`"a" is missing`:                      rezip(t, manifest(a)),
		`"b" is not in manifest.json`:         rezip(t, manifest(a), file{"a", "a"}, file{"b", "b"}),
		"two entries":                         rezip(t, manifest(a), file{"a", "a"}, file{"a", "a"}),
		"another size":                        rezip(t, manifest(a), file{"a", "aa"}),
		"does not match its hash":             rezip(t, manifest(a), file{"a", "b"}),
		`"../a" is no name`:                   rezip(t, manifest(), file{"../a", "a"}),
		`"/a" is no name`:                     rezip(t, manifest(), file{"/a", "a"}),
		`"a\\b" is no name`:                   rezip(t, manifest(), file{`a\b`, "a"}),
		`"c:a" is no name`:                    rezip(t, manifest(), file{"c:a", "a"}),
		`"a\x00" is no name`:                  rezip(t, manifest(), file{"a\x00", "a"}),
		"more than 200 times its size":        bomb(t),
		`"data/notes.jsonl" cannot be read (`: swapped(t),
	} {
		if _, err := read(t, content); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("want %q, got %v", want, err)
		}
	}
	if _, err := archive.Open(t.TempDir()); err == nil || !strings.Contains(err.Error(), "a folder") {
		t.Errorf("a folder: %v", err)
	}
}

func TestAnArchiveMayBePackedAgain(t *testing.T) {
	t.Parallel()
	r, err := read(t, some(t))
	if err != nil {
		t.Fatal(err)
	}
	files := []file{{"notes/", ""}, {"data/", ""}}
	for _, e := range slices.Backward(r.Manifest.Entries) {
		var content strings.Builder
		if err := r.Read(e, &content); err != nil {
			t.Fatal(err)
		}
		files = append(files, file{e.Name, content.String()})
	}
	if _, err := read(t, rezip(t, r.Manifest, files...)); err != nil {
		t.Error(err)
	}
}

// bomb returns a small file that says it holds a terabyte.
func bomb(t *testing.T) []byte {
	t.Helper()
	var to bytes.Buffer
	w := zip.NewWriter(&to)
	entry, err := w.CreateRaw(&zip.FileHeader{Name: "a", Method: zip.Deflate, CompressedSize64: 4, UncompressedSize64: 1 << 40})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := entry.Write([]byte("1234")); err != nil {
		t.Fatal(err)
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	return to.Bytes()
}

// swapped returns an archive with a compressed entry that is nonsense.
func swapped(t *testing.T) []byte {
	t.Helper()
	content := write(t, file{"data/notes.jsonl", strings.Repeat("abc\n", 100)})
	at := bytes.Index(content, []byte("notes.jsonl")) + len("notes.jsonl") + 9 // after the time in the extra field
	copy(content[at:], "\xff\xff\xff\xff\xff\xff")
	return content
}
