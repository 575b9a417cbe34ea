package server

import (
	"errors"
	"fmt"
	"io"
	"os"
)

// writePrivate replaces a file atomically. Only its owner can read it.
func writePrivate(path string, content []byte) error {
	return replaceFile(path, path+".new", func(to io.Writer) error {
		_, err := to.Write(content)
		return err
	})
}

// replaceFile fills the file part, and renames it to path when it is on the disk.
func replaceFile(path, part string, fill func(io.Writer) error) error {
	file, err := os.OpenFile(part, os.O_CREATE|os.O_TRUNC|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	if err = fill(file); err == nil {
		err = file.Sync()
	}
	if err = errors.Join(err, file.Close()); err == nil {
		err = os.Rename(part, path)
	}
	if err != nil {
		return errors.Join(fmt.Errorf("write %s: %w", path, err), os.Remove(part))
	}
	return nil
}
