package terminal

import (
	"archive/zip"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"slices"
	"strings"
)

// listFile says which files of a folder pull wrote. partFile is the one that is being written.
const listFile, partFile = ".noteworks.json", ".noteworks.part"

// folder is a copy of an export. Nothing outside of it can be reached, also not by a symbolic link. The JSON is listFile.
type folder struct {
	Source string   `json:"source"`
	Files  []string `json:"files"`
	// Sums has the SHA-256 of each file as the last complete pull left it. Lists of 0.8.0 have none.
	Sums map[string]string `json:"sha256,omitempty"`

	root      *os.Root
	wasPulled bool   // it had listFile
	aside     string // this pull's folder in asideDir, once it exists
}

// pulled says what happened to the files.
type pulled struct {
	Added     []string    `json:"added"`
	Changed   []string    `json:"changed"`
	Deleted   []string    `json:"deleted"`
	Unchanged int         `json:"unchanged"`
	PutAside  []movedFile `json:"putAside"`
}

func openFolder(dir, source string) (*folder, error) {
	if err := os.MkdirAll(dir, 0o777); err != nil { //nolint:gosec // the person's umask decides
		return nil, err
	}
	root, err := os.OpenRoot(dir)
	if err != nil {
		return nil, err
	}
	f := &folder{Source: source, root: root}
	switch text, unread := root.ReadFile(listFile); {
	case errors.Is(unread, fs.ErrNotExist):
	case unread != nil:
		err = unread
	case json.Unmarshal(text, f) != nil || slices.ContainsFunc(f.Files, hidden):
		err = fmt.Errorf("%s is damaged. Pull into a new folder", path.Join(dir, listFile))
	case f.Source != source:
		err = fmt.Errorf("%s is a copy of %s. Pull into another folder", dir, f.Source)
	default:
		f.wasPulled = true
	}
	if err != nil {
		return nil, errors.Join(err, root.Close())
	}
	slices.Sort(f.Files)
	return f, nil
}

// hidden reports whether a name leaves the folder or begins a part with a dot, as Git's files do. No export has one.
func hidden(name string) bool { return !fs.ValidPath(name) || strings.Contains("/"+name, "/.") }

// update makes the folder have these files in place of the earlier ones.
func (f *folder) update(files []*zip.File) (pulled, error) {
	done := pulled{Added: []string{}, Changed: []string{}, Deleted: []string{}, PutAside: []movedFile{}}
	names, wanted := []string{}, map[string]bool{}
	for _, one := range files {
		names, wanted[one.Name] = append(names, one.Name), true
	}
	if err := f.check(files); err != nil {
		return done, err
	}
	earlier := f.Files
	if err := f.list(slices.Concat(earlier, names)); err != nil { // a pull that ends early leaves no file that seems to be somebody else's
		return done, err
	}
	if err := f.freeFolderNames(f.Files, &done); err != nil {
		return done, err
	}
	for _, name := range earlier { // first, because a new name may be the same one for the system
		if wanted[name] {
			continue
		}
		if err := f.keepLocalChange(name, &done); err != nil {
			return done, err
		}
		if err := f.remove(name); err != nil {
			return done, err
		}
		done.Deleted = append(done.Deleted, name)
	}
	sums := map[string]string{}
	for _, one := range files {
		sum, err := f.put(one, &done)
		if err != nil {
			return done, fmt.Errorf("%s: %w", one.Name, err)
		}
		sums[one.Name] = sum
	}
	f.Sums = sums
	return done, f.list(names)
}

// check returns an error if a first pull would replace a file: it may have been given the wrong folder. Later ones
// put such a file aside, because they may run unattended.
func (f *folder) check(files []*zip.File) error {
	for _, one := range files {
		if hidden(one.Name) {
			return fmt.Errorf("the download has the name %q, which no note has", one.Name)
		}
		if f.wasPulled {
			continue
		}
		there, sum, err := f.local(one.Name)
		if err != nil {
			return err
		}
		if !there {
			continue
		}
		theirs, err := sumOf(one.Open())
		if err != nil {
			return err
		}
		if sum != theirs {
			return fmt.Errorf("%s is not from an earlier pull, and a note has its name. Move it away; the folder is as it was", one.Name)
		}
	}
	return nil
}

// local reports whether the folder has something of that name. Its hash is empty unless it is an ordinary file.
func (f *folder) local(name string) (there bool, sum string, err error) {
	info, err := f.root.Lstat(name)
	if errors.Is(err, fs.ErrNotExist) {
		return false, "", nil
	}
	if err != nil || !info.Mode().IsRegular() {
		return true, "", err
	}
	sum, err = sumOf(f.root.Open(name))
	return true, sum, err
}

func sumOf(content io.ReadCloser, err error) (string, error) {
	if err != nil {
		return "", err
	}
	sum := sha256.New()
	_, err = io.Copy(sum, content)
	return hex.EncodeToString(sum.Sum(nil)), errors.Join(err, content.Close())
}

// put writes a file unless it is there as it is, and returns its hash.
func (f *folder) put(file *zip.File, done *pulled) (string, error) {
	theirs, err := sumOf(file.Open())
	if err != nil {
		return "", err
	}
	switch there, sum, err := f.local(file.Name); {
	case err != nil:
		return "", err
	case sum == theirs:
		done.Unchanged++
		return theirs, nil
	case there:
		done.Changed = append(done.Changed, file.Name)
	default:
		done.Added = append(done.Added, file.Name)
	}
	if err := f.keepLocalChange(file.Name, done); err != nil {
		return "", err
	}
	content, err := file.Open()
	if err != nil {
		return "", err
	}
	return theirs, errors.Join(f.write(file.Name, content), content.Close())
}

// write replaces a file at once, so that readers never see a part of it.
func (f *folder) write(name string, content io.Reader) error {
	if err := f.root.MkdirAll(path.Dir(name), 0o777); err != nil {
		return err
	}
	part, err := f.root.Create(partFile)
	if err != nil {
		return err
	}
	_, err = io.Copy(part, content)
	if err := errors.Join(err, part.Close()); err != nil {
		return err
	}
	return f.root.Rename(partFile, name)
}

// remove deletes a file, and the folders above it that are empty then.
func (f *folder) remove(name string) error {
	if err := f.root.Remove(name); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	for dir := path.Dir(name); dir != "." && f.root.Remove(dir) == nil; {
		dir = path.Dir(dir)
	}
	return nil
}

// list saves which files are ours.
func (f *folder) list(names []string) error {
	f.Files = slices.Compact(slices.Sorted(slices.Values(names)))
	text, err := json.MarshalIndent(f, "", "  ")
	if err != nil {
		return err
	}
	return f.write(listFile, strings.NewReader(string(text)+"\n"))
}
