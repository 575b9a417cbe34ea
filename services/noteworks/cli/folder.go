package cli

import (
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

	"noteworks.dev/services/noteworks/retention"
)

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
	return withFolder(ctx, s, func(folder *blob.Bucket) (listing, error) {
		if err := checkListable(s.words[0], 0); err != nil {
			return listing{}, err
		}
		found, err := readFolder(ctx, folder)
		found.Installation = s.installation
		return found, err
	})
}

// checkListable reads the local folder of a file, and this many levels below. Package blob silently skips what it
// cannot read there.
func checkListable(path string, levels int) error {
	file, isLocal := local(path)
	if !isLocal {
		return nil
	}
	entries, err := os.ReadDir(filepath.Dir(file))
	if err != nil {
		return err
	}
	for _, entry := range entries {
		_, err := entry.Info()
		if err == nil && levels > 0 && entry.IsDir() && entry.Name() != "lost+found" {
			err = checkListable(filepath.Join(filepath.Dir(file), entry.Name(), "any"), levels-1)
		}
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	return nil
}

// markDeleted leaves an empty folder alone. It deletes leftovers, because no backup follows.
func markDeleted(ctx context.Context, s *session) error {
	return withFolder(ctx, s, func(folder *blob.Bucket) (listing, error) {
		if file, is := local(s.words[0]); is {
			deleteLeftovers(filepath.Dir(file))
		}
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
		if err := checkListable(s.words[0], 2); err != nil {
			return found, err
		}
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
func prune(ctx context.Context, path string, policy retention.Policy) (listing, error) {
	folder, name, err := folderOf(ctx, path)
	if err != nil {
		return listing{}, err
	}
	defer func() { _ = folder.Close() }() // everything is done
	found, err := readFolder(ctx, folder)
	if err != nil {
		return listing{}, err
	}
	all := found.Archives
	newest := slices.IndexFunc(all, named(name))
	if newest < 0 || all[newest].Error != "" {
		return listing{}, fmt.Errorf("%s cannot be read again, so no older archive is deleted", name)
	}
	installation := all[newest].Installation
	hold, expired := retention.Plan(all, all[newest], policy)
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
	return listing{Archives: all, Held: hold, DeletedAt: found.DeletedAt, Installation: installation}, nil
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
