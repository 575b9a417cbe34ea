package embeddedpg

import (
	"archive/tar"
	"compress/gzip"
	"context"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
)

// Dump writes all databases and roles as a tar.gz of the server's files, below the folder name. Unpacked, that folder
// is a data directory. It stops the server meanwhile, and leaves it stopped after an error.
//
// An SQL dump would need pg_dump and pg_restore, which PostgreSQL's package from npm lacks.
func (s *Server) Dump(ctx context.Context, to io.Writer, name string) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := s.shutdown(ctx); err != nil {
		return err
	}
	packed, _ := gzip.NewWriterLevel(to, gzip.BestSpeed) // the level is valid
	files := tar.NewWriter(packed)
	err := s.home.eachDumped(func(path string, info fs.FileInfo) error {
		if err := ctx.Err(); err != nil {
			return err
		}
		return pack(files, filepath.Join(s.home.dir, path), filepath.Join(name, path), info)
	})
	if err != nil {
		return err
	}
	if err := errors.Join(files.Close(), packed.Close()); err != nil {
		return err
	}
	return s.boot(ctx)
}

// DumpSize returns the bytes that Dump reads. It writes fewer.
func (s *Server) DumpSize() (bytes int64, err error) {
	err = s.home.eachDumped(func(_ string, info fs.FileInfo) error {
		bytes += info.Size()
		return nil
	})
	return bytes, err
}

// eachDumped visits the data directory itself, the password, and all of the cluster. Paths are relative. It follows
// links, such as that of a write-ahead log on another disk.
func (h home) eachDumped(visit func(path string, info fs.FileInfo) error) error {
	var walk func(path string) error
	walk = func(path string) error {
		info, err := os.Stat(filepath.Join(h.dir, path))
		if errors.Is(err, fs.ErrNotExist) {
			return nil // a running server has just deleted it
		}
		if err != nil {
			return err
		}
		if err := visit(path, info); err != nil || !info.IsDir() {
			return err
		}
		if path == "." {
			return errors.Join(walk(filepath.Base(h.passwordFile())), walk(filepath.Base(h.cluster())))
		}
		entries, err := os.ReadDir(filepath.Join(h.dir, path))
		for _, entry := range entries {
			if err == nil {
				err = walk(filepath.Join(path, entry.Name()))
			}
		}
		return err
	}
	return walk(".")
}

func pack(to *tar.Writer, path, name string, info fs.FileInfo) error {
	header, err := tar.FileInfoHeader(info, "")
	if err != nil {
		return err
	}
	header.Name = name
	if err := to.WriteHeader(header); err != nil || !info.Mode().IsRegular() {
		return err
	}
	file, err := os.Open(path)
	if err != nil {
		return err
	}
	_, err = io.Copy(to, file)
	return errors.Join(err, file.Close())
}
