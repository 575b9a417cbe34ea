package importer

import (
	"bufio"
	"compress/flate"
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"noteworks.dev/services/internal/disk"
)

// files are those that the script knows, by their numbers.
type files struct{ all []file }

// file is read in parts.
type file interface {
	io.ReaderAt
	io.Closer
}

// named is a file that somebody named, or one in a folder that somebody named.
type named struct {
	// Path begins with the folder's name, as in a browser.
	Path    string `json:"path"`
	File    int    `json:"file"`
	Size    int64  `json:"size"`
	Changed int64  `json:"changed"` // in milliseconds
}

// add lists the files and folders at paths.
func (f *files) add(paths []string) ([]named, error) {
	all := []named{}
	for _, path := range paths {
		whole, err := filepath.Abs(path) // "." has a name, too
		if err != nil {
			return nil, err
		}
		err = filepath.WalkDir(whole, func(at string, entry fs.DirEntry, err error) error {
			if err != nil || entry.IsDir() {
				return err
			}
			var size, changed int64
			switch info, err := os.Stat(at); { // of what a link leads to
			case err != nil: // reading it will say why
			case !info.Mode().IsRegular():
				return nil
			default:
				size, changed = info.Size(), info.ModTime().UnixMilli()
			}
			name, err := filepath.Rel(filepath.Dir(whole), at)
			if err != nil {
				return err
			}
			all = append(all, named{filepath.ToSlash(name), len(f.all), size, changed})
			f.all = append(f.all, onDisk(at))
			return nil
		})
		if err != nil {
			return nil, fmt.Errorf("read the files: %w", err)
		}
	}
	return all, nil
}

func (f *files) read(number int, from, length int64) ([]byte, error) {
	data := make([]byte, length)
	n, err := f.all[number].ReadAt(data, from)
	if errors.Is(err, io.EOF) && int64(n) == length {
		err = nil
	}
	return data[:n], err
}

// unpack adds a file that is packed in a zip file, and returns its number. offset is where its header
// begins.
func (f *files) unpack(zip int, offset, method, packed, size int64) (int, error) {
	const fixed = 30 // bytes, before the name and other fields
	header, err := f.read(zip, offset, fixed)
	if err != nil {
		return 0, err
	}
	start := offset + fixed + int64(header[26]) + int64(header[27])<<8 + int64(header[28]) + int64(header[29])<<8
	content := io.NewSectionReader(f.all[zip], start, packed)
	const stored, deflated = 0, 8
	switch method {
	case stored:
		f.all = append(f.all, plain{content})
	case deflated:
		f.all = append(f.all, &deflatedFile{content: content, size: size})
	default:
		return 0, fmt.Errorf("packed by an unknown method (%d)", method)
	}
	return len(f.all) - 1, nil
}

// gunzip adds a part of a file, unpacked, and returns its number and size. It ends soon after most bytes.
func (f *files) gunzip(ctx context.Context, number int, from, length, most int64) (string, error) {
	const piece = 1 << 20
	unpacked, err := gzip.NewReader(bufio.NewReaderSize(io.NewSectionReader(f.all[number], from, length), piece))
	if err != nil {
		return "", err
	}
	whole, err := disk.TempFile()
	if err != nil {
		return "", err
	}
	f.all = append(f.all, &deflatedFile{whole: whole})
	var size, n int64
	for size <= most && err == nil && ctx.Err() == nil {
		n, err = io.CopyN(whole, unpacked, piece)
		size += n
	}
	if errors.Is(err, io.EOF) {
		err = nil
	}
	return fmt.Sprintf("%d %d", len(f.all)-1, size), err
}

func (f *files) close() {
	for _, one := range f.all {
		_ = one.Close() // it was only read
	}
}

// onDisk is opened for each part, since there can be more files than a process may have open.
type onDisk string

func (path onDisk) ReadAt(data []byte, from int64) (int, error) {
	opened, err := os.Open(string(path))
	if err != nil {
		return 0, err
	}
	defer func() { _ = opened.Close() }() // it was only read
	return opened.ReadAt(data, from)
}

func (onDisk) Close() error { return nil }

type plain struct{ *io.SectionReader }

func (plain) Close() error { return nil }

// deflatedFile is unpacked while it is read from its start to its end. Read in another order, it is
// unpacked into a temporary file.
type deflatedFile struct {
	content  *io.SectionReader
	size     int64
	unpacked io.ReadCloser
	at       int64
	whole    *os.File
}

func (d *deflatedFile) ReadAt(data []byte, from int64) (int, error) {
	switch {
	case d.whole != nil:
		return d.whole.ReadAt(data, from)
	case from == 0:
		d.begin()
	case from != d.at || d.unpacked == nil:
		if err := d.spool(); err != nil {
			return 0, err
		}
		return d.whole.ReadAt(data, from)
	}
	n, err := io.ReadFull(d.unpacked, data)
	if d.at += int64(n); d.at == d.size {
		d.unpacked = nil // and its memory
	}
	return n, err
}

func (d *deflatedFile) begin() {
	d.unpacked, d.at = flate.NewReader(bufio.NewReader(io.NewSectionReader(d.content, 0, d.content.Size()))), 0
}

func (d *deflatedFile) spool() (err error) {
	if d.whole, err = disk.TempFile(); err != nil {
		return err
	}
	d.begin()
	_, err = io.CopyN(d.whole, d.unpacked, d.size)
	d.unpacked = nil
	return err
}

func (d *deflatedFile) Close() error {
	if d.whole == nil {
		return nil
	}
	return d.whole.Close()
}
