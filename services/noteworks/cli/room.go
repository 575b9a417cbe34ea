package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"math"
	"path/filepath"
	"strings"
	"time"

	"noteworks.dev/services/internal/disk"
	"noteworks.dev/services/noteworks/retention"
)

var errNoRoom = errors.New("the backup was skipped, because nightly archives would take over half of the room")

// withinRoom returns a writer that fails with errNoRoom when the nightly archive at path gets too large for the
// disk of --store. Nothing says in advance how large it will be. A bucket has no limit.
func (s *session) withinRoom(ctx context.Context, path string, from stack, to io.Writer) (io.Writer, error) {
	store, isLocal := local(s.store)
	free, known := disk.Free(store)
	if !isLocal || !known {
		return to, nil
	}
	replaced, err := s.replacedBytes(ctx, path, from)
	if err != nil {
		return nil, err
	}
	return &room{to: to, own: nightlyBytes(store), free: free, replaced: replaced}, nil
}

// replacedBytes returns the size of the archives that a backup to path deletes, unless it has lost notes.
func (s *session) replacedBytes(ctx context.Context, path string, from stack) (bytes int64, _ error) {
	found, err := readFolderOf(ctx, path)
	if err != nil || s.policy.Keep == 0 {
		return 0, err
	}
	next := retention.Archive{
		Name: filepath.Base(path), Time: time.Now(), Notes: math.MaxInt32,
		DataID: from.user.Data.GetIdentity().GetId(), Installation: s.installation,
	}
	_, expired := retention.Plan(append(found.Archives, next), next, s.policy)
	for _, a := range expired {
		bytes += a.Bytes
	}
	return bytes, nil
}

// nightlyBytes returns the size of the nightly archives of all workspaces in a store, also of unfinished ones.
func nightlyBytes(store string) (bytes int64) {
	// What cannot be read is not ours, or has just been deleted.
	_ = filepath.WalkDir(store+string(filepath.Separator), func(path string, entry fs.DirEntry, _ error) error {
		if strings.Contains(filepath.Base(path), "-"+retention.Nightly+".zip") {
			if info, err := entry.Info(); err == nil {
				bytes += info.Size()
			}
		}
		return nil
	})
	return bytes
}

// room limits an archive. It must fit when the archives that it replaces are gone, and until then, it leaves half
// of the free space.
type room struct {
	to io.Writer
	// All are numbers of bytes. own includes replaced.
	own, replaced, free, written int64
}

// Write implements io.Writer.
func (r *room) Write(data []byte) (int, error) {
	r.written += int64(len(data))
	if !retention.Fits(r.own-r.replaced, r.written, r.free+r.replaced) || !retention.Fits(0, r.written, r.free) {
		return 0, fmt.Errorf("%w (they have %d MiB, and %d MiB are free): enlarge the disk, or back up to a bucket",
			errNoRoom, r.own>>20, r.free>>20)
	}
	return r.to.Write(data)
}
