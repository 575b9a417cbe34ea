package bucket

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"sync"
	"time"

	"gocloud.dev/blob"
	"gocloud.dev/blob/fileblob"
	"gocloud.dev/gcerrors"

	"noteworks.dev/services/internal/disk"
	"noteworks.dev/services/internal/errs"
)

// CodeUnavailable is the code of errors of places.
const CodeUnavailable = "file-storage-unavailable"

const (
	// answerTime is how long a place may take for something small.
	answerTime = 10 * time.Second
	// slowest is the lowest speed of a place, in bytes a second.
	slowest = 128 << 10
)

// Places reads and writes blobs in several folders and buckets, each named by its URL. The zero value
// is ready. If a place does not do what it should, the error is an errs.Unavailable.
type Places struct {
	mu   sync.Mutex
	open map[string]*blob.Bucket
}

func (p *Places) at(ctx context.Context, place string) (*blob.Bucket, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if b := p.open[place]; b != nil {
		return b, nil
	}
	b, err := Open(ctx, place)
	if err != nil {
		return nil, err
	}
	if p.open == nil {
		p.open = map[string]*blob.Bucket{}
	}
	p.open[place] = b
	return b, nil
}

// Read returns size bytes of a blob from offset on, or fewer at its end.
func (p *Places) Read(ctx context.Context, place, key string, offset, size int64) (data []byte, err error) {
	err = p.do(ctx, place, answerTime, func(ctx context.Context, b *blob.Bucket) error {
		r, err := b.NewRangeReader(ctx, key, offset, size, nil)
		if err != nil {
			return err
		}
		defer func() { _ = r.Close() }() // everything was read
		data, err = io.ReadAll(r)
		return err
	})
	return data, err
}

// Size returns the size of a blob, or -1 if it does not exist.
func (p *Places) Size(ctx context.Context, place, key string) (size int64, err error) {
	err = p.do(ctx, place, answerTime, func(ctx context.Context, b *blob.Bucket) error {
		a, err := b.Attributes(ctx, key)
		if Lacks(err) {
			size = -1
			return nil
		}
		if err == nil {
			size = a.Size
		}
		return err
	})
	return size, err
}

// Write stores a blob of this size. When it returns, the blob is there also after a power failure;
// after an error, it is there as a whole or not at all. An error of from is returned unchanged.
func (p *Places) Write(ctx context.Context, place, key string, size int64, from io.Reader) error {
	reader := &source{Reader: from}
	err := p.do(ctx, place, answerTime+time.Duration(size/slowest)*time.Second, func(ctx context.Context, b *blob.Bucket) error {
		if err := upload(ctx, b, key, reader); err != nil {
			return err
		}
		return flush(place, key)
	})
	if reader.err != nil {
		return reader.err
	}
	return err
}

// upload writes a blob, or nothing. After a failed read or write, Bucket.Upload would leave the first
// part in a folder, in place of an earlier blob.
func upload(ctx context.Context, b *blob.Bucket, key string, from io.Reader) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	w, err := b.NewWriter(ctx, key, &blob.WriterOptions{ContentType: "application/octet-stream", MaxConcurrency: 1})
	if err != nil {
		return err
	}
	if _, err := io.Copy(w, from); err != nil {
		cancel()
		_ = w.Close() // it reports the cancellation
		return err
	}
	return w.Close()
}

// source records why it cannot be read.
type source struct {
	io.Reader
	err error
}

// Read implements io.Reader.
func (s *source) Read(p []byte) (int, error) {
	n, err := s.Reader.Read(p)
	if err != nil && !errors.Is(err, io.EOF) {
		s.err = err
	}
	return n, err
}

// Folder returns the path of a place that is a folder.
func Folder(place string) (path string, is bool) {
	u, err := url.Parse(place)
	if err != nil || u.Scheme != fileblob.Scheme {
		return "", false
	}
	return filepath.Clean(u.Path), true
}

// flush has the operating system write a file, and the folders that it is in, to the disk.
func flush(place, key string) error {
	root, is := Folder(place)
	if !is {
		return nil
	}
	for path := filepath.Join(root, key); len(path) >= len(root); path = filepath.Dir(path) {
		f, err := os.Open(path)
		if err != nil {
			return err
		}
		if err := errors.Join(f.Sync(), f.Close()); err != nil {
			return err
		}
	}
	return nil
}

// Delete deletes a blob, if it and its folder exist.
func (p *Places) Delete(ctx context.Context, place, key string) error {
	err := p.do(ctx, place, answerTime, func(ctx context.Context, b *blob.Bucket) error {
		err := b.Delete(ctx, key)
		if Lacks(err) {
			return nil
		}
		return err
	})
	return ignoreMissing(err)
}

// Tidy deletes what writes to a folder have left that were broken off by a crash before this time. S3
// servers hide such parts, and delete them by a rule of the bucket.
func (p *Places) Tidy(place string, before time.Time) error {
	root, is := Folder(place)
	if !is {
		return nil
	}
	return filepath.WalkDir(root, func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || filepath.Ext(path) != ".tmp" {
			return err
		}
		info, err := d.Info()
		if err != nil || info.ModTime().After(before) {
			return ignoreMissing(err)
		}
		return ignoreMissing(os.Remove(path))
	})
}

// ignoreMissing is for a file that was renamed or deleted meanwhile.
func ignoreMissing(err error) error {
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return err
}

// Lacks reports whether err means that a place answers, but does not have the blob.
func Lacks(err error) bool { return gcerrors.Code(err) == gcerrors.NotFound }

func (p *Places) do(ctx context.Context, place string, limit time.Duration, with func(context.Context, *blob.Bucket) error) error {
	limited, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	b, err := p.at(limited, place)
	if err == nil {
		err = with(limited, b)
	}
	switch {
	case err == nil:
		return nil
	case ctx.Err() != nil: // the caller has left
		return errors.Join(ctx.Err(), err)
	case disk.IsFull(err):
		return disk.ErrFull().WithCause(err)
	}
	return errs.Unavailable(CodeUnavailable, "The file storage is unavailable. Please try again later.").WithCause(err)
}
