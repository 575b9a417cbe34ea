package server

import (
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/google/uuid"
)

// installationFile is in the data folder. It has a random value, and is never written again.
const installationFile = "installation"

// makeInstallation returns the installation's id, and creates its file at the first start.
func makeInstallation(data string) (string, error) {
	id, err := readInstallation(data)
	if !errors.Is(err, fs.ErrNotExist) {
		return id, err
	}
	if err := writePrivate(filepath.Join(data, installationFile), []byte(rand.Text()+"\n")); err != nil {
		return "", err
	}
	return readInstallation(data)
}

// readInstallation derives the id from the file's value, its inode and its time of birth. Renaming the folder or
// mounting it elsewhere keeps all three, and no program that copies files can keep the last two.
func readInstallation(data string) (string, error) {
	path := filepath.Join(data, installationFile)
	value, err := os.ReadFile(path)
	if err != nil {
		return "", fmt.Errorf("the installation's id: %w", err)
	}
	inode, born, err := originOf(path)
	if err != nil {
		return "", fmt.Errorf("the installation's id: %s: %w", path, err)
	}
	return uuid.NewSHA1(uuid.Nil, fmt.Appendf(value, " %d %d", inode, born)).String(), nil
}
