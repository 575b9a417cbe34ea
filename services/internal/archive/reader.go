package archive

import (
	"archive/zip"
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"hash"
	"io"
	"os"
	"strings"
	"time"
)

const (
	// A real archive is never that much smaller than what it holds. What was made to fill disks is.
	maxRatio, harmless = 200, 10 << 30
	// manifestShare is the room in the manifest for an entry.
	manifestShare = 4 << 10
)

// Reader reads an archive.
type Reader struct {
	Manifest Manifest
	// Size is that of the whole archive.
	Size    int64
	from    Source
	entries map[string]*zip.File
}

// Source is where the bytes of an archive are.
type Source interface {
	io.ReaderAt
	io.Closer
}

// Open opens the archive at path, as OpenFrom does.
func Open(path string) (*Reader, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	info, err := file.Stat()
	if err == nil && info.IsDir() {
		err = errors.New("this is a folder, not an archive")
	}
	if err != nil {
		_ = file.Close() // it was not read
		return nil, err
	}
	return OpenFrom(file, info.Size())
}

// OpenFrom opens an archive of this size. It checks the manifest, and that there is nothing else. The
// entries are checked when they are read. An error closes from.
func OpenFrom(from Source, size int64) (*Reader, error) {
	r := &Reader{Size: size, from: from, entries: map[string]*zip.File{}}
	if err := r.open(); err != nil {
		_ = from.Close() // it was only read
		return nil, err
	}
	return r, nil
}

// Close closes the source.
func (r *Reader) Close() error { return r.from.Close() }

func (r *Reader) open() error {
	z, err := zip.NewReader(r.from, r.Size)
	if err != nil && !errors.Is(err, zip.ErrInsecurePath) {
		return r.explain(err)
	}
	if err := r.list(z); err != nil {
		return err
	}
	if err := r.match(); err != nil {
		return err
	}
	return r.correctCounts()
}

// correctCounts repairs the manifests of releases up to 0.7.0. They also counted the lines of attached files, so
// a file named people.jsonl replaced the number of people.
func (r *Reader) correctCounts() error {
	doubtful := map[string]bool{}
	for _, e := range r.Below("files/") {
		table, isLines := tableOf(e)
		if _, isCounted := r.Manifest.Counts[table]; isLines && isCounted {
			doubtful[table] = true
			delete(r.Manifest.Counts, table)
		}
	}
	for _, e := range r.Below(dataFolder) {
		table, _ := tableOf(e)
		if !doubtful[table] {
			continue
		}
		content := &counted{to: io.Discard, hash: sha256.New()}
		if err := r.Read(e, content); err != nil {
			return err
		}
		r.Manifest.Counts[table] = content.lines
	}
	return nil
}

// explain tells a part of an archive from another file.
func (r *Reader) explain(err error) error {
	start := make([]byte, 4)
	if _, failed := r.from.ReadAt(start, 0); failed == nil && bytes.Equal(start, []byte("PK\x03\x04")) {
		return errors.New("the archive is incomplete: its end is missing")
	}
	return fmt.Errorf("this is no workspace archive (%w)", err)
}

// list collects the entries and reads the manifest.
func (r *Reader) list(z *zip.Reader) error {
	var manifest *zip.File
	var packed, unpacked uint64
	for _, f := range z.File {
		if f.Name == manifestName && manifest == nil {
			manifest = f
			continue
		}
		if strings.HasSuffix(f.Name, "/") && f.UncompressedSize64 == 0 {
			continue // programs that pack folders add them
		}
		if err := checkName(f.Name); err != nil {
			return err
		}
		if r.entries[f.Name] != nil {
			return fmt.Errorf("the archive has two entries %q", f.Name)
		}
		r.entries[f.Name] = f
		packed, unpacked = packed+f.CompressedSize64, unpacked+f.UncompressedSize64
		if packed > uint64(r.Size) || unpacked > harmless && unpacked/maxRatio > uint64(r.Size) { //nolint:gosec // not negative
			return fmt.Errorf("this is no workspace archive: it would unpack to more than %d times its size", maxRatio)
		}
	}
	if manifest == nil {
		return errors.New("this is no workspace archive: it has no " + manifestName)
	}
	return r.readManifest(manifest)
}

func (r *Reader) readManifest(f *zip.File) error {
	from, err := f.Open()
	if err != nil {
		return damaged(manifestName, err)
	}
	defer func() { _ = from.Close() }() // it was only read
	text, err := io.ReadAll(io.LimitReader(from, int64(len(r.entries)+16)*manifestShare))
	if err != nil {
		return damaged(manifestName, err)
	}
	var head struct {
		Format, Program string
		Version         int
	}
	if err := json.Unmarshal(text, &head); err != nil || head.Format != Format || head.Version < 1 {
		return errors.New("this is no workspace archive: its " + manifestName + " is another one")
	}
	if head.Version > Version {
		return fmt.Errorf("the archive was written by a newer Noteworks (%.50q) in format %d; this one reads formats up to %d", head.Program, head.Version, Version)
	}
	if err := json.Unmarshal(text, &r.Manifest); err != nil {
		return damaged(manifestName, err)
	}
	return nil
}

// match compares the manifest with the entries.
func (r *Reader) match() error {
	listed := make(map[string]bool, len(r.Manifest.Entries))
	for _, e := range r.Manifest.Entries {
		f := r.entries[e.Name]
		if f == nil || listed[e.Name] {
			return fmt.Errorf("the archive was changed: %.200q is missing", e.Name)
		}
		if e.Size < 0 || uint64(e.Size) != f.UncompressedSize64 {
			return fmt.Errorf("the archive was changed: %.200q has another size than %s says", e.Name, manifestName)
		}
		listed[e.Name] = true
	}
	for name := range r.entries {
		if !listed[name] {
			return fmt.Errorf("the archive was changed: %.200q is not in %s", name, manifestName)
		}
	}
	return nil
}

// Below returns the entries whose names begin with prefix, in the order in which they were written.
func (r *Reader) Below(prefix string) []Entry {
	var found []Entry
	for _, e := range r.Manifest.Entries {
		if strings.HasPrefix(e.Name, prefix) {
			found = append(found, e)
		}
	}
	return found
}

// Modified returns when an entry was changed last, as far as it is known.
func (r *Reader) Modified(e Entry) time.Time { return r.entries[e.Name].Modified }

// Read writes an entry to to. It returns an error if it was changed, also after to got all of it.
func (r *Reader) Read(e Entry, to io.Writer) error {
	from, err := r.entries[e.Name].Open()
	if err != nil {
		return damaged(e.Name, err)
	}
	defer func() { _ = from.Close() }() // it was only read
	checked := &checked{from: from, hash: sha256.New()}
	n, err := io.Copy(to, io.LimitReader(checked, e.Size+1))
	switch {
	case checked.err != nil:
		return damaged(e.Name, checked.err)
	case err != nil:
		return err
	case n != e.Size || hex.EncodeToString(checked.hash.Sum(nil)) != strings.ToLower(e.SHA256):
		return fmt.Errorf("the archive was changed: the content of %q does not match its hash", e.Name)
	}
	return nil
}

// Verify is Read for all entries, one after the other.
func (r *Reader) Verify(to io.Writer) error {
	for _, e := range r.Manifest.Entries {
		if err := r.Read(e, to); err != nil {
			return err
		}
	}
	return nil
}

func damaged(name string, err error) error {
	return fmt.Errorf("the archive is damaged: %q cannot be read (%w)", name, err)
}

// checked calculates the hash of what is read, and keeps errors apart from those of the writer.
type checked struct {
	from io.Reader
	hash hash.Hash
	err  error
}

// Read implements io.Reader.
func (c *checked) Read(b []byte) (int, error) {
	n, err := c.from.Read(b)
	c.hash.Write(b[:n])
	if err != nil && !errors.Is(err, io.EOF) {
		c.err = err
	}
	return n, err
}
