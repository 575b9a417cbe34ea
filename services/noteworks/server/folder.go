package server

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"noteworks.dev/services/internal/config"
)

// The folders in the data folder.
const (
	postgresDir = "postgres"
	natsDir     = "nats"
	backupsDir  = "backups"
	dumpsDir    = "dumps"
)

// wasUsed reports whether a start on the data folder has ever succeeded. One that was interrupted does not count.
func wasUsed(data string) bool {
	has := func(name string) bool {
		_, err := os.Lstat(filepath.Join(data, name))
		return err == nil
	}
	isOfAnEarlyRelease := has(natsDir) && !has(installationFile) // the first ones wrote no version
	return has(versionFile) || isOfAnEarlyRelease || len(archivesIn(data)) > 0
}

// archivesIn returns the paths of the archives in the data folder's backups, as SLUG/NAME.
func archivesIn(data string) []string {
	found, _ := fs.Glob(os.DirFS(filepath.Join(data, backupsDir)), "*/*.zip") // the pattern is valid
	return found
}

// makePrivate takes back the access that a copy may have given to other users.
func makePrivate(data string) {
	for _, name := range []string{secretsFile, natsDir, backupsDir, dumpsDir} {
		path := filepath.Join(data, name)
		if info, err := os.Lstat(path); err == nil && info.Mode()&fs.ModeSymlink == 0 && info.Mode().Perm()&0o007 != 0 {
			_ = os.Chmod(path, info.Mode().Perm()&0o700) // somebody else may have mounted it for us
		}
	}
}

// explainPermission adds what to do if err means that files of the data folder are not this user's.
func explainPermission(data string, err error) error {
	failed, isOfAFile := errors.AsType[*fs.PathError](err)
	if !errors.Is(err, fs.ErrPermission) || !isOfAFile || failed.Op == "fork/exec" {
		return err
	}
	folder := quoted(absolute(data))
	return fmt.Errorf("%w\n\nThis user cannot read and write all of the data folder, as after a copy by another user. "+
		"To change that:\n\n  sudo chown -R %d:%d %s && chmod -R u+rwX %[4]s", err, os.Geteuid(), os.Getegid(), folder)
}

// outside returns a line for each part of the data that a copy of the data folder would lack.
func outside(data string, lookup config.LookupFunc) (lines []string) {
	if link := absolute(filepath.Join(data, postgresDir)); !isWithin(data, link) {
		lines = append(lines, fmt.Sprintf("A copy of the data folder has no notes, because %s is only a link to %s. "+
			"To change that, stop Noteworks and replace the link with that folder.", link, withoutLinks(link)))
	}
	files, _ := lookup("FILES_URL")
	folder, isLocal := strings.CutPrefix(files, "file://")
	if isSet(lookup, "FILES_URL") && (!isLocal || !isWithin(data, folder)) {
		lines = append(lines, "A copy of the data folder has no attached files, because FILES_URL names another place.")
	}
	return lines
}

// path returns the absolute path of something in the data folder.
func (s *Server) path(name string) string { return absolute(filepath.Join(s.options.Data, name)) }

// absolute returns path as it is if the working directory is gone.
func absolute(path string) string {
	if whole, err := filepath.Abs(path); err == nil {
		return whole
	}
	return path
}

// isWithin reports whether path is in folder, after following links.
func isWithin(folder, path string) bool {
	below, err := filepath.Rel(withoutLinks(absolute(folder)), withoutLinks(absolute(path)))
	return err == nil && filepath.IsLocal(below)
}

// withoutLinks resolves the part of an absolute path that exists.
func withoutLinks(path string) string {
	if target, err := filepath.EvalSymlinks(path); err == nil {
		return target
	}
	if filepath.Dir(path) == path {
		return path
	}
	return filepath.Join(withoutLinks(filepath.Dir(path)), filepath.Base(path))
}

var plainWord = regexp.MustCompile(`^[\w@%+=:,./-]+$`)

// quoted returns a word for a shell.
func quoted(word string) string {
	if plainWord.MatchString(word) {
		return word
	}
	return "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
}
