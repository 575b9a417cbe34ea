package server_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"connectrpc.com/connect"

	adminv1 "noteworks.dev/services/api/gen/admin/v1"
	"noteworks.dev/services/api/gen/admin/v1/adminv1connect"
	"noteworks.dev/services/api/gen/rest/noterest"
	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/internal/testing/s3test"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/note/internal/file"
	"noteworks.dev/services/note/server"
)

const adminToken = "the token of people on call"

// storedAt makes the service store files at a URL.
func storedAt(url string) option {
	return func(c *server.Config) {
		c.FilesURL = url
		c.Callers.Tokens += ",admin=" + adminToken
	}
}

// inPlaces runs a test with a folder and with a bucket.
func inPlaces(t *testing.T, run func(t *testing.T, url string)) {
	t.Helper()
	for name, start := range map[string]func(testing.TB) string{
		"folder": func(t testing.TB) string { return "file://" + t.TempDir() },
		"bucket": s3test.Start,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			run(t, start(t))
		})
	}
}

// moved waits until all contents are in the place that the settings name.
func (w *world) moved() {
	w.t.Helper()
	servicetest.Eventually(w.t, "all contents in their place", func() bool { return w.outside() == 0 })
}

// outside counts the contents that are elsewhere than the settings say.
func (w *world) outside() int {
	w.t.Helper()
	return w.db.Count(w.t, `select count(distinct f.content_id) from note_files f left join file_objects o on o.content_id = f.content_id and o.state = 'used'
		where f.received = f.size and f.size > 0 and coalesce(o.place, '') <> $1`, w.cfg.FilesURL)
}

func (p *person) requireFile(f noterest.File, content []byte) {
	p.t.Helper()
	if got := p.do("GET", files+f.Id, nil).Want(http.StatusOK); !bytes.Equal(got.Body, content) {
		p.t.Errorf("%s: %d bytes instead of %d", f.Name, len(got.Body), len(content))
	}
}

func TestFilesAreStoredWhereTheSettingSays(t *testing.T) {
	t.Parallel()
	inPlaces(t, func(t *testing.T, url string) {
		g := startWorld(t, storedAt(url)).governed()
		g.applies(&workspacev1.Policy{})
		ann := g.person("Ann")
		one, two := ann.writes("One", ""), ann.writes("Two", "")
		content := noise(7*file.PieceSize + 1000)
		first := ann.attaches(one, "a.bin", content)
		g.moved()
		if left := g.db.Count(t, "select count(*) from file_pieces"); left != 0 {
			t.Errorf("%d pieces are left in the database", left)
		}
		second := ann.attaches(two, "b.bin", content) // shares the content
		ann.requireFile(first, content)
		ann.requireFile(second, content)
		from, to := file.PieceSize-10, 6*file.PieceSize+10
		some := ann.do("GET", files+first.Id, nil, header{"Range", fmt.Sprintf("bytes=%d-%d", from, to-1)}).Want(http.StatusPartialContent)
		if !bytes.Equal(some.Body, content[from:to]) {
			t.Error("a range differs")
		}
		if head := ann.do("HEAD", files+first.Id, nil).Want(http.StatusOK); head.Header.Get("Content-Length") != fmt.Sprint(len(content)) {
			t.Errorf("HEAD: %v", head.Header)
		}
		if used := g.bytesUsed(); used != len(content) {
			t.Errorf("%d bytes are counted for two files with the same %d", used, len(content))
		}

		for _, n := range []noterest.Note{one, two} {
			ann.trashes(n.Id)
			ann.destroys(n.Id)
		}
		g.restart() // tidies up
		servicetest.Eventually(t, "the space is free", func() bool { return g.bytesUsed() == 0 })
		if n := g.db.Count(t, "select count(*) from file_objects"); n != 1 {
			t.Errorf("%d objects, and not one that a running backup may read", n)
		}
		g.clock.Move(25 * time.Hour)
		g.restart()
		g.requireNoObjects()

		ann.renews()
		ann.attaches(ann.writes("Three", ""), "c.bin", content)
		g.moved()
		g.user.say(g.workspace, &workspacev1.WorkspaceDeleted{WorkspaceId: g.workspace})
		servicetest.Eventually(t, "the workspace is deleted", func() bool { return g.db.Count(t, "select count(*) from notes") == 0 })
		g.requireNoObjects()
	})
}

// requireNoObjects waits until all objects are deleted.
func (w *world) requireNoObjects() {
	w.t.Helper()
	servicetest.Eventually(w.t, "no objects", func() bool { return w.db.Count(w.t, "select count(*) from file_objects") == 0 })
	dir, isFolder := strings.CutPrefix(w.cfg.FilesURL, "file://")
	if !isFolder {
		return
	}
	if err := filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if err == nil && !d.IsDir() {
			err = errors.New("it is left: " + path)
		}
		return err
	}); err != nil {
		w.t.Error(err)
	}
}

func TestNotesGoOnWithoutThePlaceOfFiles(t *testing.T) {
	t.Parallel()
	s3 := s3test.New(t)
	w := startWorld(t, storedAt(s3.URL))
	w.db.Exec(t, `insert into workspaces values ($1, 'team', 'Team', 1)`, w.workspace)
	ann := w.person("Ann")
	n := ann.writes("Plan", "")
	before := ann.attaches(n, "before.txt", []byte("before"))
	w.moved()

	s3.Down()
	ann.do("GET", files+before.Id, nil).Problem(http.StatusServiceUnavailable, "file-storage-unavailable")
	ann.do("GET", files+before.Id, nil, header{"Range", "bytes=1-2"}).Problem(http.StatusServiceUnavailable, "file-storage-unavailable")
	n = ann.changes(n, map[string]any{"body": "goes on"})
	during := ann.attaches(n, "during.txt", []byte("during"))
	ann.requireFile(during, []byte("during")) // from the database
	w.requireReady(http.StatusOK)
	stream := w.startsToMove(t.Context())
	for stream.Receive() { // it has nothing to say
	}
	if err := stream.Err(); connect.CodeOf(err) != connect.CodeUnavailable || !strings.Contains(err.Error(), "connection refused") {
		t.Errorf("the command says %v", err)
	}

	s3.Up(t)
	ann.requireFile(before, []byte("before"))
	w.clock.Move(10 * time.Minute)
	w.restart()
	w.moved()
	ann.renews()
	ann.requireFile(during, []byte("during"))
}

// moves runs the command's call, and returns its last message.
func (w *world) moves() *adminv1.MovedFiles {
	w.t.Helper()
	stream := w.startsToMove(w.t.Context())
	defer stream.Close()
	var last *adminv1.MovedFiles
	for stream.Receive() {
		last = stream.Msg()
	}
	if stream.Err() != nil {
		w.t.Fatal(stream.Err())
	}
	return last
}

func (w *world) startsToMove(ctx context.Context) *connect.ServerStreamForClient[adminv1.MovedFiles] {
	w.t.Helper()
	req := connect.NewRequest(&adminv1.MoveFilesRequest{})
	req.Header().Set("Authorization", "Bearer "+adminToken)
	stream, err := adminv1connect.NewFileServiceClient(http.DefaultClient, "http://"+w.srv.RPCAddr()).MoveFiles(ctx, req)
	if err != nil {
		w.t.Fatal(err)
	}
	return stream
}

func TestFilesMoveWhilePeopleWork(t *testing.T) {
	t.Parallel()
	w := startWorld(t, storedAt(""))
	w.db.Exec(t, `insert into workspaces values ($1, 'team', 'Team', 1)`, w.workspace)
	ann := w.person("Ann")
	n := ann.writes("Plan", "")
	contents := map[noterest.File][]byte{}
	add := func(size int) {
		content := noise(size)
		contents[ann.attaches(n, fmt.Sprintf("%d.bin", len(contents)), content)] = content
	}
	for i := range 5 {
		add(i*file.PieceSize + 100)
	}
	for _, to := range []string{s3test.Start(t), "file://" + t.TempDir(), s3test.Start(t), ""} {
		w.cfg.FilesURL = to
		w.restart()
		stop, working := make(chan struct{}), sync.WaitGroup{}
		working.Go(func() {
			for {
				select {
				case <-stop:
					return
				default:
				}
				add(file.PieceSize + 1)
				for f, content := range contents {
					ann.requireFile(f, content)
				}
			}
		})
		moved := w.moves()
		close(stop)
		working.Wait()
		if moved.GetFiles() < 5 || moved.GetFailed() != 0 {
			t.Errorf("to %q: %v", to, moved)
		}
		w.moved()
		if again := w.moves(); again.GetFiles() != 0 || again.GetAllFiles() != 0 {
			t.Errorf("again to %q: %v", to, again)
		}
	}
	for f, content := range contents {
		ann.requireFile(f, content)
	}
	if held := w.db.Count(t, "select sum(octet_length(data)) from file_pieces"); held != w.bytesUsed() {
		t.Errorf("%d bytes are stored, and %d counted", held, w.bytesUsed())
	}
}

func TestAMoveThatIsStoppedIsContinued(t *testing.T) {
	t.Parallel()
	w := startWorld(t, storedAt(""))
	w.db.Exec(t, `insert into workspaces values ($1, 'team', 'Team', 1)`, w.workspace)
	ann := w.person("Ann")
	n := ann.writes("Plan", "")
	contents := map[noterest.File][]byte{}
	const all = 20
	for i := range all {
		content := noise(file.PieceSize + i)
		contents[ann.attaches(n, fmt.Sprintf("%d.bin", i), content)] = content
	}
	w.cfg.FilesURL = s3test.Start(t)
	w.restart()

	ctx, stop := context.WithCancel(t.Context())
	stream := w.startsToMove(ctx)
	if !stream.Receive() || stream.Msg().GetFiles() != 1 || stream.Msg().GetAllFiles() != all {
		t.Fatalf("the first message is %v, %v", stream.Msg(), stream.Err())
	}
	stop()
	stream.Close()
	w.logs.Await(t, `"files moved"`)
	left := w.outside()
	if left == 0 {
		t.Error("it was not stopped")
	}
	if rest := w.moves(); rest.GetAllFiles() == 0 || rest.GetAllFiles() > int64(left) {
		t.Errorf("%d files were left, and then it moved %v", left, rest)
	}
	w.moved()
	for f, content := range contents {
		ann.requireFile(f, content)
	}
}

func TestAPlaceWithANewAddressIsFoundByTheMove(t *testing.T) {
	t.Parallel()
	before, after := filepath.Join(t.TempDir(), "before"), filepath.Join(t.TempDir(), "after")
	if err := os.Mkdir(before, 0o700); err != nil {
		t.Fatal(err)
	}
	w := startWorld(t, storedAt("file://"+before))
	w.db.Exec(t, `insert into workspaces values ($1, 'team', 'Team', 1)`, w.workspace)
	ann := w.person("Ann")
	f := ann.attaches(ann.writes("Plan", ""), "a.txt", []byte("hello"))
	w.moved()
	if err := os.Rename(before, after); err != nil {
		t.Fatal(err)
	}
	w.cfg.FilesURL = "file://" + after
	w.restart()
	ann.do("GET", files+f.Id, nil).Problem(http.StatusServiceUnavailable, "file-storage-unavailable")
	if moved := w.moves(); moved.GetFiles() != 1 || moved.GetFailed() != 0 {
		t.Errorf("moved: %v", moved)
	}
	ann.requireFile(f, []byte("hello"))
	if n := w.db.Count(t, "select count(*) from file_objects"); n != 1 {
		t.Errorf("%d objects: it was copied", n)
	}
}
