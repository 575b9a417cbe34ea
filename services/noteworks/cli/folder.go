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

// listing is what a command reports about a folder of archives.
type listing struct {
	// Archives are those that can be restored, the newest first.
	Archives []retention.Archive `json:"archives,omitempty"`
	// Held are those that this command has held.
	Held []retention.Archive `json:"held,omitempty"`
}

// listArchives prints the archives in the folder of a file, which need not exist.
func listArchives(ctx context.Context, s *session) error {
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
	defer func() { _ = folder.Close() }() // it was only read
	all, err := archivesIn(ctx, folder)
	if err != nil {
		return err
	}
	return indented(s.out, listing{Archives: all})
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
		if a.HeldUntil, err = heldUntil(ctx, folder, a.Name); err != nil {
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

func heldUntil(ctx context.Context, folder *blob.Bucket, name string) (time.Time, error) {
	text, err := folder.ReadAll(ctx, name+holdSuffix)
	if gcerrors.Code(err) == gcerrors.NotFound {
		return time.Time{}, nil
	}
	if err != nil {
		return time.Time{}, err
	}
	return time.Parse(time.RFC3339, strings.TrimSpace(string(text)))
}
