package terminal

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"time"
)

// asideDir has the files that were changed locally, in one folder for each pull. No note has a name with a leading dot.
const asideDir = ".noteworks-local"

// movedFile is a file that was put aside. Both names are relative to the folder.
type movedFile struct {
	File string `json:"file"`
	To   string `json:"to"`
}

// keepLocalChange moves a file into asideDir, unless it is missing or has the content that pull wrote. Without a
// hash in the list, a file counts as changed.
func (f *folder) keepLocalChange(name string, done *pulled) error {
	there, sum, err := f.local(name)
	if err != nil || !there || sum != "" && sum == f.Sums[name] {
		return err
	}
	if f.aside == "" {
		if f.aside, err = f.makeAside(); err != nil {
			return err
		}
	}
	to := path.Join(f.aside, name)
	if err := f.root.MkdirAll(path.Dir(to), 0o777); err != nil {
		return err
	}
	if err := f.root.Rename(name, to); err != nil {
		return err
	}
	done.PutAside = append(done.PutAside, movedFile{File: name, To: to})
	return nil
}

// freeFolderNames puts aside each local file that has the name of a folder above one of these files.
func (f *folder) freeFolderNames(names []string, done *pulled) error {
	seen := map[string]bool{".": true}
	for _, name := range names {
		for dir := path.Dir(name); !seen[dir]; dir = path.Dir(dir) {
			seen[dir] = true
			if info, err := f.root.Stat(dir); err != nil || info.IsDir() {
				continue
			}
			if err := f.keepLocalChange(dir, done); err != nil {
				return err
			}
		}
	}
	return nil
}

// makeAside creates a folder that no earlier pull has used.
func (f *folder) makeAside() (string, error) {
	if err := f.root.MkdirAll(asideDir, 0o777); err != nil {
		return "", err
	}
	first := path.Join(asideDir, time.Now().UTC().Format("20060102T150405Z"))
	for dir, n := first, 2; ; n++ {
		if err := f.root.Mkdir(dir, 0o777); !errors.Is(err, fs.ErrExist) {
			return dir, err
		}
		dir = fmt.Sprintf("%s-%d", first, n)
	}
}
