package cli

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"noteworks.dev/services/noteworks/command"
	"noteworks.dev/services/noteworks/retention"
)

// Nightly is the default backup of one workspace of the single binary.
type Nightly struct {
	// Data is the data directory of the Noteworks that has the workspace Slug.
	Data, Slug string
	// Folder is the workspace's own, as a path or an s3:// URL. Those of other workspaces are beside it.
	Folder string
	// Private means that Folder is in the data directory, so its archives are ours whichever installation they name.
	Private bool
	// Installation is the id of ours.
	Installation string
}

// BackUp writes an archive through the running services, deletes older nightly ones, and tells the owner.
func (n Nightly) BackUp(ctx context.Context) error {
	o := &options{
		program: "noteworks", data: n.Data, workspace: n.Slug, installation: n.Installation,
		policy: retention.Policy{Keep: retention.NightlyKeep, Private: n.Private},
	}
	path := n.Address(time.Now().UTC().Format("20060102T150405Z-") + retention.Nightly + ".zip")
	if file, isLocal := local(path); isLocal {
		o.store = filepath.Dir(filepath.Dir(file))
		path = fileURL + file // creates the folder
	}
	o.words = []string{path}
	return backup(ctx, &session{options: o, out: io.Discard, progress: command.ProgressOn(io.Discard)})
}

// Newest returns the newest archive in the folder that can be read and is ours. It needs no running services.
func (n Nightly) Newest(ctx context.Context) (_ retention.Archive, found bool, _ error) {
	path := n.Address("any.zip")
	if file, isLocal := local(path); isLocal {
		if _, err := os.Stat(filepath.Dir(file)); errors.Is(err, fs.ErrNotExist) {
			return retention.Archive{}, false, nil
		}
	}
	if err := checkListable(path, 0); err != nil {
		return retention.Archive{}, false, err
	}
	all, err := readFolderOf(ctx, path)
	if err != nil {
		return retention.Archive{}, false, err
	}
	for _, a := range all.Archives {
		if a.Error == "" && (n.Private || a.Installation == n.Installation) {
			return a, true, nil
		}
	}
	return retention.Archive{}, false, nil
}

// Address returns the path or URL of the archive with this name.
func (n Nightly) Address(name string) string {
	if folder, isLocal := local(n.Folder); isLocal {
		return filepath.Join(folder, name)
	}
	folder, query, _ := strings.Cut(n.Folder, "?")
	return strings.TrimSuffix(strings.TrimSuffix(folder, "/")+"/"+name+"?"+query, "?")
}
