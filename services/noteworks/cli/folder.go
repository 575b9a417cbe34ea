package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"gocloud.dev/blob"
	"gocloud.dev/gcerrors"

	"noteworks.dev/services/internal/archive"
	"noteworks.dev/services/noteworks/retention"
)

// holdSuffix names the file beside a held archive. It contains the time until which the archive stays.
const holdSuffix = ".hold"

// deletedName is the file with the time at which a folder's workspace was deleted on purpose.
const deletedName = "deleted"

// listing is what a command reports about a folder of archives.
type listing struct {
	// Archives are those that can be restored, the newest first.
	Archives []retention.Archive `json:"archives,omitempty"`
	// Held are those that this command has held.
	Held []retention.Archive `json:"held,omitempty"`
	// DeletedAt is when the workspace was last deleted on purpose.
	DeletedAt time.Time `json:"deletedAt,omitzero"`
	// Folders are those two levels below, which are the workspaces of an operator's store.
	Folders []string `json:"folders,omitempty"`
}

// withFolder prints what do finds in the folder of a file. Neither has to exist.
func withFolder(ctx context.Context, s *session, do func(*blob.Bucket) (listing, error)) error {
	path, err := s.file()
	if err != nil {
		return err
	}
	if file, is := local(path); is {
		if _, err := os.Stat(filepath.Dir(file)); errors.Is(err, fs.ErrNotExist) {
			return indented(s.out, listing{})
		}
	}
	folder, _, err := folderOf(ctx, path)
	if err != nil {
		return err
	}
	defer func() { _ = folder.Close() }() // everything is done
	found, err := do(folder)
	if err != nil {
		return err
	}
	return indented(s.out, found)
}

func listArchives(ctx context.Context, s *session) error {
	return withFolder(ctx, s, func(folder *blob.Bucket) (found listing, err error) {
		if found.Archives, err = archivesIn(ctx, folder); err != nil {
			return found, err
		}
		found.DeletedAt, err = timeIn(ctx, folder, deletedName)
		return found, err
	})
}

// markDeleted leaves an empty folder alone.
func markDeleted(ctx context.Context, s *session) error {
	return withFolder(ctx, s, func(folder *blob.Bucket) (listing, error) {
		files, _, err := folder.ListPage(ctx, blob.FirstPageToken, 1, nil)
		if err != nil || len(files) == 0 {
			return listing{}, err
		}
		now := time.Now().UTC()
		return listing{DeletedAt: now}, folder.WriteAll(ctx, deletedName, []byte(now.Format(time.RFC3339Nano)), nil)
	})
}

func listFolders(ctx context.Context, s *session) error {
	return withFolder(ctx, s, func(store *blob.Bucket) (found listing, _ error) {
		for list := store.List(nil); ; {
			file, err := list.Next(ctx)
			if errors.Is(err, io.EOF) {
				slices.Sort(found.Folders)
				return listing{Folders: slices.Compact(found.Folders)}, nil
			}
			if err != nil {
				return found, fmt.Errorf("list the folders: %w", err)
			}
			if parts := strings.Split(file.Key, "/"); len(parts) == 3 && strings.HasSuffix(file.Key, ".zip") {
				found.Folders = append(found.Folders, parts[0]+"/"+parts[1])
			}
		}
	})
}

// prune deletes older archives beside the one at path, by the rules of package retention.
func prune(ctx context.Context, path string, keep int) (listing, error) {
	folder, name, err := folderOf(ctx, path)
	if err != nil {
		return listing{}, err
	}
	defer func() { _ = folder.Close() }() // everything is done
	all, err := archivesIn(ctx, folder)
	if err != nil {
		return listing{}, err
	}
	newest := slices.IndexFunc(all, named(name))
	if newest < 0 {
		return listing{}, fmt.Errorf("%s cannot be read again, so no older archive is deleted", name)
	}
	hold, expired := retention.Plan(all, all[newest], keep)
	for _, a := range hold {
		if err := folder.WriteAll(ctx, a.Name+holdSuffix, []byte(a.HeldUntil.Format(time.RFC3339)), nil); err != nil {
			return listing{}, fmt.Errorf("hold the older archive %s: %w", a.Name, err)
		}
		all[slices.IndexFunc(all, named(a.Name))] = a
	}
	for _, a := range expired {
		if err := deleteArchive(ctx, folder, a.Name); err != nil {
			return listing{}, err
		}
		all = slices.DeleteFunc(all, named(a.Name))
	}
	return listing{Archives: all, Held: hold}, nil
}

func named(name string) func(retention.Archive) bool {
	return func(a retention.Archive) bool { return a.Name == name }
}

func deleteArchive(ctx context.Context, folder *blob.Bucket, name string) error {
	for _, key := range []string{name, name + holdSuffix} {
		if err := folder.Delete(ctx, key); err != nil && gcerrors.Code(err) != gcerrors.NotFound {
			return fmt.Errorf("delete the older archive %s: %w", name, err)
		}
	}
	return nil
}

// archivesIn returns the archives of a folder, the newest first. Files that cannot be restored are left out,
// so they are neither counted nor deleted.
func archivesIn(ctx context.Context, folder *blob.Bucket) ([]retention.Archive, error) {
	var all []retention.Archive
	for list := folder.List(&blob.ListOptions{Delimiter: "/"}); ; {
		file, err := list.Next(ctx)
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return nil, fmt.Errorf("list the archives: %w", err)
		}
		a, usable := readArchive(ctx, folder, file)
		if !usable {
			continue
		}
		if a.HeldUntil, err = timeIn(ctx, folder, a.Name+holdSuffix); err != nil {
			return nil, fmt.Errorf("read %s: %w", a.Name+holdSuffix, err)
		}
		all = append(all, a)
	}
	slices.SortFunc(all, func(a, b retention.Archive) int {
		return cmp.Or(b.Time.Compare(a.Time), strings.Compare(b.Name, a.Name))
	})
	return all, nil
}

// readArchive reads only the manifest.
func readArchive(ctx context.Context, folder *blob.Bucket, file *blob.ListObject) (_ retention.Archive, usable bool) {
	if !strings.HasSuffix(file.Key, ".zip") {
		return retention.Archive{}, false
	}
	r, err := archive.OpenFrom(&ranges{ctx: ctx, bucket: folder, key: file.Key, borrowed: true}, file.Size)
	if err != nil {
		return retention.Archive{}, false
	}
	defer func() { _ = r.Close() }() // it was only read
	m := r.Manifest
	return retention.Archive{
		Name: file.Key, Time: m.CreatedAt, DataID: m.Workspace.DataID, Notes: m.Counts["notes"], Bytes: file.Size,
	}, m.Counts["people"] > 0
}

// timeIn returns the time in a file, or zero if there is no such file.
func timeIn(ctx context.Context, folder *blob.Bucket, name string) (time.Time, error) {
	text, err := folder.ReadAll(ctx, name)
	if gcerrors.Code(err) == gcerrors.NotFound {
		return time.Time{}, nil
	}
	if err != nil {
		return time.Time{}, err
	}
	return time.Parse(time.RFC3339, strings.TrimSpace(string(text)))
}
