package server_test

import (
	"fmt"
	"math"
	"net/http"
	"sync/atomic"
	"testing"

	"noteworks.dev/services/api/gen/rest/noterest"
	"noteworks.dev/services/internal/disk"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/note/internal/file"
	"noteworks.dev/services/note/server"
)

// reserving gives the service a reserve on the disk of dir.
func reserving(dir string, bytes func() int64) option {
	return func(c *server.Config) { c.Reserve = &disk.Reserve{Dir: dir, Bytes: bytes} }
}

func TestUploadsLeaveTheReserveForTypingAndDeleting(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	var room atomic.Int64 // beyond the reserve
	w := startWorld(t, reserving(dir, func() int64 {
		free, _ := disk.Free(dir)
		return free - room.Load()
	}))
	ann := w.person("Ann")
	n, other := ann.writes("Plan", ""), ann.writes("Old", "")
	begin := func(size int) answer {
		path := fmt.Sprintf("%s/%s/files?name=a.bin&size=%d", notes, n.Id, size)
		return ann.sends("POST", path, noise(file.PieceSize))
	}

	room.Store(file.MaxSize / 2)
	begin(file.MaxSize).Problem(http.StatusForbidden, "disk-limit-reached")
	if started := w.db.Count(t, "select count(*) from note_files"); started != 0 {
		t.Errorf("%d files were started", started)
	}
	f := read[noterest.File](begin(2 * file.PieceSize).Want(http.StatusCreated))

	room.Store(-file.MaxSize) // others have used the space meanwhile
	rest := fmt.Sprintf("%s%s?offset=%d", files, f.Id, f.Received)
	ann.sends("PATCH", rest, noise(file.PieceSize)).Problem(http.StatusForbidden, "disk-limit-reached")
	ann.changes(n, map[string]any{"body": "goes on"})
	ann.do("DELETE", notes+"/"+other.Id, nil).Want(http.StatusNoContent)

	room.Store(file.MaxSize)
	f = read[noterest.File](ann.sends("PATCH", rest, noise(file.PieceSize)).Want(http.StatusOK))
	if f.Received != f.Size {
		t.Errorf("the upload did not continue: %+v", f)
	}
}

func TestAFileStaysInTheDatabaseWhileItsCopyInTheFolderWouldUseTheReserve(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	const checksOfTheUpload = 2 // of the file, and of its only piece
	var checks atomic.Int64
	var hasRoom atomic.Bool
	w := startWorld(t, storedAt("file://"+dir), reserving(dir, func() int64 {
		if checks.Add(1) <= checksOfTheUpload || hasRoom.Load() {
			return 0
		}
		return math.MaxInt64
	}))
	ann := w.person("Ann")
	f := ann.attaches(ann.writes("Plan", ""), "a.txt", []byte("content"))
	servicetest.Eventually(t, "the move fails", func() bool {
		return w.db.Count(t, "select count(*) from river_job where errors::text like '%disk-full%'") > 0
	})
	ann.requireFile(f, []byte("content"))

	hasRoom.Store(true)
	w.moved()
	ann.requireFile(f, []byte("content"))
}

func TestAChangeThatFindsTheDiskFullSaysSoAndCanBeRepeated(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ann := w.person("Ann")
	n := ann.writes("Plan", "")
	w.db.Exec(t, `create function full_disk() returns trigger language plpgsql as 'begin raise disk_full; end'`)
	w.db.Exec(t, `create trigger full_disk before insert on outbox execute function full_disk()`)
	keystroke := map[string]any{"version": n.Version, "change": []any{[]any{0, "a"}}, "key": "a"}

	ann.do("POST", notes+"/"+n.Id+"/changes", keystroke).Problem(http.StatusServiceUnavailable, "disk-full")
	ann.do("DELETE", notes+"/"+n.Id, nil).Problem(http.StatusServiceUnavailable, "disk-full")

	w.db.Exec(t, `drop trigger full_disk on outbox`)
	ann.do("POST", notes+"/"+n.Id+"/changes", keystroke).Want(http.StatusOK)
}
