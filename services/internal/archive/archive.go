package archive

import (
	"archive/zip"
	"bytes"
	"compress/flate"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"hash"
	"io"
	"io/fs"
	"path"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"
)

const (
	// Format is the value of Manifest.Format.
	Format = "noteworks-workspace"
	// Version is the format's version. It increases when older programs cannot read new archives.
	Version = 1

	manifestName = "manifest.json"
	dataFolder   = "data/"
)

// Manifest says what an archive holds.
type Manifest struct {
	Format string `json:"format"`
	// Version is that of the format, and Program that of Noteworks.
	Version   int       `json:"version"`
	Program   string    `json:"program"`
	CreatedAt time.Time `json:"createdAt"`
	Workspace Workspace `json:"workspace"`
	// Counts has the number of lines in each entry of data/, by its name without folder and ending.
	Counts  map[string]int64 `json:"counts"`
	Entries []Entry          `json:"entries"`
}

// Workspace is where an archive comes from.
type Workspace struct {
	Slug  string `json:"slug"`
	Title string `json:"title"`
	// DataID is the identity of its data. It is empty without the operator, and before release 0.5.0.
	DataID string `json:"dataId,omitempty"`
	// Installation is the id of the one whose backup this is. It is empty in downloads, and before release 0.9.0.
	Installation string `json:"installation,omitempty"`
	// NotArchived is nil in archives of 0.7.0 and earlier releases.
	NotArchived *NotArchived `json:"notArchived,omitempty"`
}

// NotArchived counts what the workspace had, and people must set up again after a restore.
type NotArchived struct {
	Webhooks      int32 `json:"webhooks"`
	ConnectedApps int32 `json:"connectedApps"`
}

// Entry is a file in the archive.
type Entry struct {
	Name   string `json:"name"`
	Size   int64  `json:"size"`
	SHA256 string `json:"sha256"`
}

// Writer writes an archive. Without Close it is not complete, and no Reader takes it.
type Writer struct {
	zip      *zip.Writer
	manifest Manifest
	open     *counted
}

// NewWriter returns a Writer for an archive that m describes, except for its counts and entries.
func NewWriter(to io.Writer, m Manifest) *Writer {
	m.Format, m.Version, m.Counts, m.Entries = Format, Version, map[string]int64{}, []Entry{}
	w := &Writer{zip: zip.NewWriter(to), manifest: m}
	fast, _ := flate.NewWriter(nil, flate.BestSpeed) // the level exists
	w.zip.RegisterCompressor(zip.Deflate, func(to io.Writer) (io.WriteCloser, error) {
		fast.Reset(to) // a new one for each entry would cost more than the entry; they are never open together
		return fast, nil
	})
	return w
}

// Create begins an entry, which ends when the next one begins. Entries that are compressed already
// should be stored as they are.
func (w *Writer) Create(name string, modified time.Time, stored bool) (io.Writer, error) {
	if err := checkName(name); err != nil {
		return nil, err
	}
	w.finish()
	if modified.IsZero() {
		modified = w.manifest.CreatedAt
	}
	header := &zip.FileHeader{Name: name, Method: zip.Deflate, Modified: modified.UTC()}
	if stored {
		header.Method = zip.Store
	}
	to, err := w.zip.CreateHeader(header)
	if err != nil {
		return nil, fmt.Errorf("entry %s: %w", name, err)
	}
	w.open = &counted{to: to, hash: sha256.New(), entry: Entry{Name: name}}
	return w.open, nil
}

// finish adds the open entry to the manifest.
func (w *Writer) finish() {
	if w.open == nil {
		return
	}
	w.open.entry.SHA256 = hex.EncodeToString(w.open.hash.Sum(nil))
	w.manifest.Entries = append(w.manifest.Entries, w.open.entry)
	if table, isLines := tableOf(w.open.entry); isLines && strings.HasPrefix(w.open.entry.Name, dataFolder) {
		w.manifest.Counts[table] = w.open.lines
	}
	w.open = nil
}

// tableOf returns an entry's name without folder and ending, and whether that is the ending of JSON lines.
func tableOf(e Entry) (string, bool) { return strings.CutSuffix(path.Base(e.Name), ".jsonl") }

// Close writes the manifest, and returns it. It does not close the underlying writer.
func (w *Writer) Close() (Manifest, error) {
	w.finish()
	to, err := w.zip.CreateHeader(&zip.FileHeader{Name: manifestName, Method: zip.Deflate, Modified: w.manifest.CreatedAt.UTC()})
	if err != nil {
		return w.manifest, fmt.Errorf("manifest: %w", err)
	}
	if err := w.manifest.write(to); err != nil {
		return w.manifest, fmt.Errorf("manifest: %w", err)
	}
	return w.manifest, w.zip.Close()
}

// write writes one entry after the other, because all of them as one text would take twice the memory of
// the rest.
func (m Manifest) write(to io.Writer) error {
	entries := m.Entries
	m.Entries = []Entry{}
	head, err := json.MarshalIndent(m, "", " ")
	if err != nil {
		return err
	}
	const end = "]\n}"
	next := strings.TrimSuffix(string(head), end)
	for _, e := range entries {
		line, err := json.Marshal(e)
		if err != nil {
			return err
		}
		if _, err := io.WriteString(to, next+"\n  "+string(line)); err != nil {
			return err
		}
		next = ","
	}
	if len(entries) > 0 {
		next = "\n "
	}
	_, err = io.WriteString(to, next+end+"\n")
	return err
}

// counted is an entry that is being written.
type counted struct {
	to    io.Writer
	hash  hash.Hash
	entry Entry
	lines int64
}

// Write implements io.Writer.
func (c *counted) Write(data []byte) (int, error) {
	n, err := c.to.Write(data)
	c.hash.Write(data[:n])
	c.entry.Size += int64(n)
	c.lines += int64(bytes.Count(data[:n], []byte{'\n'}))
	return n, err
}

// checkName accepts names that every system can unpack, into the folder where it is told to.
func checkName(name string) error {
	odd := func(r rune) bool { return r == '\\' || r == ':' || r == utf8.RuneError || unicode.IsControl(r) }
	if !fs.ValidPath(name) || name == "." || name == manifestName || strings.ContainsFunc(name, odd) {
		return fmt.Errorf("%.200q is no name for an entry", name)
	}
	return nil
}
