package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"slices"
	"strings"
	"time"

	"github.com/aws/smithy-go"
	"gocloud.dev/blob"

	"noteworks.dev/services/internal/archive"
	"noteworks.dev/services/noteworks/retention"
)

// holdSuffix names the file beside a held archive. It contains the time until which the archive stays.
const holdSuffix = ".hold"

// deletedName is the file with the time at which a folder's workspace was deleted on purpose.
const deletedName = "deleted"

// listing is what a command reports about a folder of archives.
type listing struct {
	// Archives has the newest first, and includes the files that cannot be read.
	Archives []retention.Archive `json:"archives,omitempty"`
	// Held are those that this command has held.
	Held []retention.Archive `json:"held,omitempty"`
	// DeletedAt is when the workspace was last deleted on purpose.
	DeletedAt time.Time `json:"deletedAt,omitzero"`
	// Installation is the one that has listed the folder.
	Installation string `json:"installation,omitempty"`
	// Folders are those two levels below, which are the workspaces of an operator's store.
	Folders []string `json:"folders,omitempty"`
}

// readFolderOf is readFolder for the folder of an archive.
func readFolderOf(ctx context.Context, archive string) (listing, error) {
	folder, _, err := folderOf(ctx, archive)
	if err != nil {
		return listing{}, err
	}
	defer func() { _ = folder.Close() }() // it was only read
	return readFolder(ctx, folder)
}

// readFolder fails only if the folder cannot be listed. S3 also lists objects that it refuses to return, such as
// those in cold storage.
func readFolder(ctx context.Context, folder *blob.Bucket) (found listing, _ error) {
	files, err := filesIn(ctx, folder)
	if err != nil {
		return found, fmt.Errorf("list the archives: %w", err)
	}
	for name, file := range files {
		if strings.HasSuffix(name, ".zip") {
			a := readArchive(ctx, folder, file)
			a.HeldUntil = heldUntil(ctx, folder, files[name+holdSuffix])
			found.Archives = append(found.Archives, a)
		}
	}
	if file := files[deletedName]; file != nil {
		found.DeletedAt, err = timeIn(ctx, folder, deletedName)
		if err != nil {
			found.Archives = append(found.Archives, unreadable(file, err))
		}
	}
	slices.SortFunc(found.Archives, retention.NewestFirst)
	return found, ctx.Err()
}

func filesIn(ctx context.Context, folder *blob.Bucket) (map[string]*blob.ListObject, error) {
	files := map[string]*blob.ListObject{}
	for list := folder.List(&blob.ListOptions{Delimiter: "/"}); ; {
		file, err := list.Next(ctx)
		if errors.Is(err, io.EOF) {
			return files, nil
		}
		if err != nil {
			return nil, err
		}
		files[file.Key] = file
	}
}

// readArchive reads only the manifest.
func readArchive(ctx context.Context, folder *blob.Bucket, file *blob.ListObject) retention.Archive {
	r, err := archive.OpenFrom(&ranges{ctx: ctx, bucket: folder, key: file.Key, borrowed: true}, file.Size)
	if err != nil {
		return unreadable(file, err)
	}
	defer func() { _ = r.Close() }() // it was only read
	m := r.Manifest
	if m.Counts["people"] == 0 {
		return unreadable(file, errors.New("it has no people"))
	}
	return retention.Archive{
		Name: file.Key, Time: m.CreatedAt, DataID: m.Workspace.DataID, Notes: m.Counts["notes"], Bytes: file.Size,
		Installation: m.Workspace.Installation,
	}
}

// unreadable takes the time from the file's name if it can, because copying a bucket changes the other one.
func unreadable(file *blob.ListObject, cause error) retention.Archive {
	a := retention.Archive{Name: file.Key, Time: file.ModTime.UTC(), Bytes: file.Size, Error: reasonOf(cause)}
	stamp, _, _ := strings.Cut(file.Key, "Z")
	if at, err := time.Parse("20060102T150405", stamp); err == nil {
		a.Time = at
	}
	return a
}

// reasonOf leaves out paths and the ids of requests, so that many reasons fit into a Job's termination message.
func reasonOf(err error) string {
	if refusal, is := errors.AsType[smithy.APIError](err); is {
		return fmt.Sprintf("%s: %.200s", refusal.ErrorCode(), refusal.ErrorMessage())
	}
	if failure, is := errors.AsType[*fs.PathError](err); is {
		return failure.Err.Error()
	}
	return fmt.Sprintf("%.200s", err)
}

// heldUntil takes the file beside an archive, or nil. One that cannot be read holds from the time it was written.
func heldUntil(ctx context.Context, folder *blob.Bucket, hold *blob.ListObject) time.Time {
	if hold == nil {
		return time.Time{}
	}
	until, err := timeIn(ctx, folder, hold.Key)
	if err != nil {
		return hold.ModTime.Add(retention.Hold).UTC()
	}
	return until
}

func timeIn(ctx context.Context, folder *blob.Bucket, name string) (time.Time, error) {
	text, err := folder.ReadAll(ctx, name)
	if err != nil {
		return time.Time{}, err
	}
	return time.Parse(time.RFC3339, strings.TrimSpace(string(text)))
}
