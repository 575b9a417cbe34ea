package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/url"
	"os"
	"path"
	"path/filepath"
	"strings"

	"gocloud.dev/blob"
	"gocloud.dev/gcerrors"

	"noteworks.dev/services/internal/archive"
	"noteworks.dev/services/internal/bucket"
	"noteworks.dev/services/internal/disk"
	"noteworks.dev/services/noteworks/command"
)

const fileURL, bucketURL = "file://", "s3://"

// local returns the path of an archive that is no object in a bucket.
func local(name string) (path string, is bool) {
	return strings.TrimPrefix(name, fileURL), !strings.HasPrefix(name, bucketURL)
}

// folderOf opens the folder or bucket that an archive is in, and returns its name there.
func folderOf(ctx context.Context, archive string) (*blob.Bucket, string, error) {
	if file, is := local(archive); is {
		whole, err := filepath.Abs(file)
		if err != nil {
			return nil, "", err
		}
		archive = (&url.URL{Scheme: "file", Path: filepath.ToSlash(whole)}).String()
	}
	u, err := url.Parse(archive)
	if err != nil {
		return nil, "", command.Misused("%s is not a URL such as s3://BUCKET/team.zip", command.Printable(archive))
	}
	folder, name := path.Split(u.Path)
	if name == "" {
		return nil, "", command.Misused("%s names no archive: add one such as /team.zip", command.Printable(archive))
	}
	u.Path = folder
	b, err := bucket.Open(ctx, u.String())
	if err != nil {
		return nil, "", fmt.Errorf("%s: %w", command.Printable(archive), err)
	}
	return b, name, nil
}

// openArchive opens the archive with this file name or URL.
func openArchive(ctx context.Context, name string) (*archive.Reader, error) {
	if file, is := local(name); is {
		return archive.Open(file)
	}
	b, key, err := folderOf(ctx, name)
	if err != nil {
		return nil, err
	}
	info, err := b.Attributes(ctx, key)
	if gcerrors.Code(err) == gcerrors.NotFound {
		err = fs.ErrNotExist
	}
	if err != nil {
		return nil, errors.Join(err, b.Close())
	}
	return archive.OpenFrom(&ranges{ctx: ctx, bucket: b, key: key}, info.Size)
}

// write calls fill, and returns the archive that it has written. The archive appears only when it has
// been read again.
func (s *session) write(ctx context.Context, name string, fill func(io.Writer) error) (*archive.Reader, error) {
	file, is := local(name)
	if !is {
		return s.upload(ctx, name, fill)
	}
	written, err := s.writeFile(ctx, name, file, fill)
	if disk.IsFull(err) {
		return nil, fmt.Errorf("the disk for backups is full, so no archive was written; "+
			"enlarge it, or delete archives that you do not need: %w", err)
	}
	return written, err
}

// writeFile is write for a local file. name is its path or URL.
func (s *session) writeFile(
	ctx context.Context, name, file string, fill func(io.Writer) error,
) (*archive.Reader, error) {
	if file != name { // a URL's folders are only names, as in a bucket
		if err := os.MkdirAll(filepath.Dir(file), 0o700); err != nil {
			return nil, fmt.Errorf("write the archive: %w", err)
		}
	}
	deleteLeftovers(filepath.Dir(file))
	part, err := createPart(file)
	if err != nil {
		return nil, fmt.Errorf("write the archive: %w", err)
	}
	defer part.release()
	err = fill(&steady{File: part.File})
	if err == nil {
		err = part.Sync()
	}
	if err = errors.Join(err, part.Close()); err != nil {
		return nil, err
	}
	written, err := s.check(ctx, part.Name())
	if err != nil {
		return nil, fmt.Errorf("%s cannot be read again: %w", name, err)
	}
	if err := os.Rename(part.Name(), file); err != nil {
		return nil, errors.Join(fmt.Errorf("write the archive: %w", err), written.Close())
	}
	return written, nil
}

// steady has a file written to the disk little by little. The system would write minutes of it at once,
// and a database on the same disk would wait for seconds.
type steady struct {
	*os.File
	waiting int
}

// Write implements io.Writer.
func (s *steady) Write(data []byte) (int, error) {
	const most = 4 << 20
	n, err := s.File.Write(data)
	if s.waiting += n; err == nil && s.waiting >= most {
		s.waiting, err = 0, s.Sync()
	}
	return n, err
}

// upload is write for a bucket. What cannot be read again is deleted.
func (s *session) upload(ctx context.Context, name string, fill func(io.Writer) error) (*archive.Reader, error) {
	b, key, err := folderOf(ctx, name)
	if err != nil {
		return nil, err
	}
	defer func() { _ = b.Close() }() // everything is written
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	w, err := b.NewWriter(ctx, key, &blob.WriterOptions{ContentType: "application/zip"})
	if err != nil {
		return nil, fmt.Errorf("write the archive: %w", err)
	}
	if err := fill(w); err != nil {
		cancel() // nothing appears
		_ = w.Close()
		return nil, err
	}
	if err := w.Close(); err != nil {
		return nil, fmt.Errorf("write the archive: %w", err)
	}
	written, err := s.check(ctx, name)
	if err != nil {
		return nil, errors.Join(fmt.Errorf("%s cannot be read again: %w", command.Printable(name), err), b.Delete(context.WithoutCancel(ctx), key))
	}
	return written, nil
}

// ranges reads a blob at any place. Reading on from the last place needs no new request.
type ranges struct {
	ctx    context.Context //nolint:containedctx // io.ReaderAt takes none
	bucket *blob.Bucket
	key    string
	open   *blob.Reader
	at     int64
	// borrowed means that Close leaves the bucket open.
	borrowed bool
}

// ReadAt implements io.ReaderAt.
func (r *ranges) ReadAt(to []byte, from int64) (int, error) {
	const near = 64 << 10 // what lies between two entries, and more
	if skip := from - r.at; r.open != nil && skip > 0 && skip <= near {
		n, err := io.CopyN(io.Discard, r.open, skip)
		r.at += n
		if err != nil {
			return 0, err
		}
	}
	if r.open == nil || r.at != from {
		if err := r.seek(from); err != nil {
			return 0, err
		}
	}
	n, err := io.ReadFull(r.open, to)
	r.at += int64(n)
	if errors.Is(err, io.ErrUnexpectedEOF) {
		err = io.EOF
	}
	return n, err
}

func (r *ranges) seek(to int64) (err error) {
	if r.open != nil {
		_ = r.open.Close() // the rest is not wanted
	}
	r.at = to
	r.open, err = r.bucket.NewRangeReader(r.ctx, r.key, to, -1, nil)
	return err
}

// Close implements io.Closer.
func (r *ranges) Close() error {
	if r.open != nil {
		_ = r.open.Close() // it was only read
	}
	if r.borrowed {
		return nil
	}
	return r.bucket.Close()
}
