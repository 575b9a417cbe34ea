//go:build linux

package main

import (
	"archive/tar"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
)

const (
	// siteArchive is the built web app, in the gateway's image and in Tilt's updates.
	siteArchive = "web.tar"
	// siteFolder is writable in every pod, although the file system is read-only.
	siteFolder = "/dev/shm/web"
)

// serveSite makes the program serve the image's web app from folder, if the image has one.
func serveSite(archive, folder string) error {
	file, err := os.Open(archive)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	defer func() { _ = file.Close() }() // opened for reading only
	return errors.Join(installSite(file, folder), os.Setenv("WEB_DIR", folder))
}

// installSite makes the files in folder those of the archive. The folder itself stays, because the
// gateway keeps it open.
func installSite(archive io.Reader, folder string) error {
	if err := os.MkdirAll(folder, 0o750); err != nil {
		return err
	}
	root, err := os.OpenRoot(folder)
	if err != nil {
		return err
	}
	defer func() { _ = root.Close() }() // it holds no data
	current := map[string]bool{}
	err = eachFile(archive, func(name string, content io.Reader) error {
		current[name] = true
		data, err := io.ReadAll(content)
		if err != nil {
			return err
		}
		return errors.Join(root.MkdirAll(path.Dir(name), 0o750), root.WriteFile(".part", data, 0o600), root.Rename(".part", name))
	})
	if err != nil {
		return err
	}
	return fs.WalkDir(root.FS(), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || current[name] {
			return err
		}
		return root.Remove(name)
	})
}

// eachFile calls do with each regular file of a tar archive.
func eachFile(archive io.Reader, do func(name string, content io.Reader) error) error {
	for files := tar.NewReader(archive); ; {
		header, err := files.Next()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return fmt.Errorf("read the archive: %w", err)
		}
		if header.Typeflag != tar.TypeReg {
			continue
		}
		if err := do(path.Clean(header.Name), files); err != nil {
			return fmt.Errorf("%s: %w", header.Name, err)
		}
	}
}
