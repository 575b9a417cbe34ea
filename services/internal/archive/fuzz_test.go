package archive_test

import (
	"archive/zip"
	"bytes"
	"io"
	"testing"
	"time"

	"noteworks.dev/services/internal/archive"
)

type inMemory struct{ *bytes.Reader }

func (inMemory) Close() error { return nil }

func open(content []byte) (*archive.Reader, error) {
	return archive.OpenFrom(inMemory{bytes.NewReader(content)}, int64(len(content)))
}

// FuzzArchive changes a whole file, and also only its manifest, which a checksum would otherwise protect.
func FuzzArchive(f *testing.F) {
	var seed bytes.Buffer
	w := archive.NewWriter(&seed, archive.Manifest{Program: "1.2.3", CreatedAt: time.Unix(1, 0)})
	entry, _ := w.Create("data/notes.jsonl", time.Time{}, false)
	_, _ = io.WriteString(entry, "{}\n")
	_, _ = w.Close()
	original, err := zip.NewReader(bytes.NewReader(seed.Bytes()), int64(seed.Len()))
	if err != nil {
		f.Fatal(err)
	}
	notes, manifest := original.File[0], original.File[len(original.File)-1]
	text, _ := manifest.Open()
	described, _ := io.ReadAll(text)
	withManifest := func(text []byte) []byte {
		var file bytes.Buffer
		z := zip.NewWriter(&file)
		_ = z.Copy(notes)
		to, _ := z.Create(manifest.Name)
		_, _ = to.Write(text)
		_ = z.Close()
		return file.Bytes()
	}
	if _, err := open(withManifest(described)); err != nil {
		f.Fatal(err)
	}
	f.Add(seed.Bytes())
	f.Add(described)
	f.Fuzz(func(t *testing.T, input []byte) {
		for _, content := range [][]byte{input, withManifest(input)} {
			r, err := open(content)
			if err != nil || r.Verify(io.Discard) != nil {
				continue
			}
			for _, e := range r.Below("") {
				if err := r.Read(e, io.Discard); err != nil {
					t.Errorf("a verified archive cannot be read: %v", err)
				}
			}
		}
	})
}
