package server_test

import (
	"bytes"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/time/rate"

	"noteworks.dev/services/api/gen/rest/noterest"
	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/internal/transfer"
	"noteworks.dev/services/note/internal/backup"
	"noteworks.dev/services/note/internal/file"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/storage"
)

const files = "/api/v1/files/"

// sends sends a part of a file.
func (p *person) sends(method, path string, content []byte, headers ...header) answer {
	p.t.Helper()
	r := p.request(p.t.Context(), method, path, bytes.NewReader(content), headers...)
	r.Header.Set("Content-Type", "application/octet-stream")
	return servicetest.Send(p.t, http.DefaultTransport, r)
}

func (p *person) attaches(n noterest.Note, name string, content []byte) noterest.File {
	p.t.Helper()
	return p.uploads(notes+"/"+n.Id+"/files?name="+url.QueryEscape(name), content)
}

// uploads goes on until the file is whole. A busy service takes only the beginning of a request.
func (p *person) uploads(path string, content []byte) noterest.File {
	p.t.Helper()
	f := read[noterest.File](p.sends("POST", path, content).Want(http.StatusCreated))
	for f.Received < f.Size {
		next := fmt.Sprintf("%s%s?offset=%d", files, f.Id, f.Received)
		before := f.Received
		f = read[noterest.File](p.sends("PATCH", next, content[before:]).Want(http.StatusOK))
		if f.Received <= before {
			p.t.Fatalf("the upload does not advance: %+v", f)
		}
	}
	return f
}

// noise returns content that no other call returns.
func noise(size int) []byte {
	content := make([]byte, size)
	for i := range content {
		content[i] = byte(rand.Int())
	}
	return content
}

func (w *world) bytesUsed() int {
	w.t.Helper()
	return w.db.Count(w.t, "select coalesce(sum(bytes), 0) from note_usage where workspace_id = $1", w.workspace)
}

func TestAFileIsSentInPartsAndReadInAny(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	n := ann.writes("Plan", "")
	content := noise(3*file.PieceSize + 1000)
	id := newID()
	begin := fmt.Sprintf("%s/%s/files?name=%s&size=%d&id=%s", notes, n.Id, "Pl%C3%A4ne%20%26%20mehr.bin", len(content), id)

	// The connection breaks in the second piece: the first is kept.
	part := content[:file.PieceSize+5000]
	f := read[noterest.File](ann.sends("POST", begin, part).Want(http.StatusCreated))
	if f.Received != file.PieceSize || f.Size != int64(len(content)) || f.Id != id {
		t.Fatalf("after the first part: %+v", f)
	}
	ann.do("GET", files+id, nil).Problem(http.StatusNotFound, "not-found")
	if again := read[noterest.File](ann.sends("POST", begin, part).Want(http.StatusCreated)); again.Received != f.Received {
		t.Errorf("repeated: %+v", again)
	}
	refused := ann.sends("PATCH", files+id+"?offset=5", content[5:]).Problem(http.StatusConflict, "offset-differs")
	if !strings.Contains(string(refused.Body), fmt.Sprintf(`"received":%d`, file.PieceSize)) {
		t.Errorf("it does not say where to go on: %s", refused.Body)
	}
	ann.sends("PATCH", fmt.Sprintf("%s%s?offset=%d", files, id, f.Received), content[f.Received:][:1000]).Problem(http.StatusBadRequest, "part-too-small")
	for f.Received < f.Size { // a request that takes seconds is cut short
		from := f.Received
		rest := ann.sends("PATCH", fmt.Sprintf("%s%s?offset=%d", files, id, from), content[from:])
		if f = read[noterest.File](rest.Want(http.StatusOK)); f.Received <= from || f.Received > f.Size {
			t.Fatalf("after the part from %d: %+v", from, f)
		}
	}

	whole := ann.do("GET", files+id, nil).Want(http.StatusOK)
	if !bytes.Equal(whole.Body, content) {
		t.Error("the content differs")
	}
	if d := whole.Header.Get("Content-Disposition"); d != "attachment; filename*=utf-8''Pl%C3%A4ne%20&%20mehr.bin" {
		t.Errorf("the name is given as %s", d)
	}
	from, to := file.PieceSize-10, 2*file.PieceSize+10
	some := ann.do("GET", files+id, nil, header{"Range", fmt.Sprintf("bytes=%d-%d", from, to-1)}).Want(http.StatusPartialContent)
	if !bytes.Equal(some.Body, content[from:to]) {
		t.Error("a range over three pieces differs")
	}
	ann.do("GET", files+id, nil, header{"If-None-Match", whole.Header.Get("ETag")}).Want(http.StatusNotModified)
	if head := ann.do("HEAD", files+id, nil).Want(http.StatusOK); head.Header.Get("Content-Length") != fmt.Sprint(len(content)) {
		t.Errorf("HEAD: %v", head.Header)
	}
	list := read[noterest.FileList](ann.do("GET", notes+"/"+n.Id+"/files", nil).Want(http.StatusOK)).Items
	if len(list) == 1 {
		f.Search = list[0].Search // only the list has it
	}
	if len(list) != 1 || list[0] != f || f.Name != "Pläne & mehr.bin" {
		t.Errorf("the note's files: %+v", list)
	}
}

func TestADownloadThatFailsIsNoWholeFile(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	f := ann.attaches(ann.writes("Plan", ""), "a.bin", noise(8*file.PieceSize))
	w.db.Exec(t, `delete from file_pieces where workspace_id = $1 and number > 2`, w.workspace)
	res, err := http.DefaultTransport.RoundTrip(ann.request(t.Context(), "GET", files+f.Id, nil))
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = res.Body.Close() }()
	if content, err := io.ReadAll(res.Body); err == nil || len(content) == 0 {
		t.Errorf("%d bytes arrived, and then: %v", len(content), err)
	}
}

func TestWhoSeesANoteSeesItsFiles(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob, eve := w.person("Ann"), w.person("Bob"), w.person("Eve")
	n := ann.writes("Plan", "")
	f := ann.attaches(n, "a.txt", []byte("hello"))
	path, list := files+f.Id, notes+"/"+n.Id+"/files"
	bob.do("GET", path, nil).Problem(http.StatusNotFound, "not-found")

	ann.shares(n.Id, bob, "viewer")
	if got := bob.do("GET", path, nil).Want(http.StatusOK); string(got.Body) != "hello" || got.Header.Get("Cache-Control") != "private, no-cache" {
		t.Errorf("%s, %v", got.Body, got.Header)
	}
	bob.sends("POST", list+"?name=b.txt", []byte("b")).Problem(http.StatusForbidden, "role-too-low")
	bob.sends("PATCH", path+"?offset=5", []byte("b")).Problem(http.StatusForbidden, "role-too-low")
	ann.do("DELETE", notes+"/"+n.Id+"/shares/"+bob.id, nil).Want(http.StatusNoContent)
	bob.do("GET", path, nil).Problem(http.StatusNotFound, "not-found")

	stranger := w.personOf(newID(), "Zoe")
	for _, p := range []*person{eve, stranger} {
		p.do("GET", path, nil).Problem(http.StatusNotFound, "not-found")
		p.do("GET", list, nil).Problem(http.StatusNotFound, "not-found")
		p.sends("POST", list+"?name=b.txt", []byte("b")).Problem(http.StatusNotFound, "not-found")
		p.sends("PATCH", path+"?offset=5", []byte("b")).Problem(http.StatusNotFound, "not-found")
		mine := p.writes("Mine", "") // and not by the id of another's file
		p.sends("POST", notes+"/"+mine.Id+"/files?name=b.txt&id="+f.Id, []byte("b"))
		if got := ann.do("GET", path, nil); string(got.Body) != "hello" {
			t.Errorf("%s changed it to %s", p.name, got.Body)
		}
	}
}

func TestEqualFilesTakeTheSpaceOfOne(t *testing.T) {
	t.Parallel()
	g := startWorld(t).governed()
	g.applies(&workspacev1.Policy{})
	ann := g.person("Ann")
	one, two := ann.writes("One", ""), ann.writes("Two", "")
	content := noise(file.PieceSize + 1)
	first := ann.attaches(one, "a.bin", content)
	second := ann.attaches(two, "b.bin", content)
	if used := g.bytesUsed(); used != len(content) {
		t.Errorf("%d bytes are counted for two files with the same %d", used, len(content))
	}

	// The content stays as long as one of them does.
	ann.trashes(one.Id)
	ann.destroys(one.Id)
	ann.do("GET", files+first.Id, nil).Problem(http.StatusNotFound, "not-found")
	g.restart() // tidies up
	if got := ann.do("GET", files+second.Id, nil).Want(http.StatusOK); !bytes.Equal(got.Body, content) {
		t.Error("the other file is damaged")
	}
	ann.trashes(two.Id)
	ann.destroys(two.Id)
	g.restart()
	servicetest.Eventually(t, "the space is free", func() bool {
		return g.bytesUsed() == 0 && g.db.Count(t, "select count(*) from file_pieces") == 0
	})

	g.applies(bytesLimit(file.PieceSize))
	three := ann.writes("Three", "")
	list := notes + "/" + three.Id + "/files?name=a.bin"
	ann.sends("POST", list, content).Problem(http.StatusForbidden, "storage-limit-reached")
	ann.sends("POST", list, content[1:]).Want(http.StatusCreated)
	ann.sends("POST", list, []byte("x")).Problem(http.StatusForbidden, "storage-limit-reached")
}

func TestADeletedFileComesBackWithItsId(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	content := noise(file.PieceSize + 1)
	lost, kept := ann.writes("Lost", ""), ann.writes("Kept", "")
	first := ann.attaches(lost, "a.bin", content)
	second := ann.attaches(kept, "b.bin", content) // shares the content
	alone := ann.attaches(lost, "c.bin", noise(10))
	ann.trashes(lost.Id)
	ann.destroys(lost.Id)

	again := ann.writes("Again", "")
	for id, text := range map[string][]byte{first.Id: noise(file.PieceSize + 1), alone.Id: noise(10)} {
		ann.uploads(notes+"/"+again.Id+"/files?name=new&id="+id, text)
		if got := ann.do("GET", files+id, nil).Want(http.StatusOK); !bytes.Equal(got.Body, text) {
			t.Error("the file has another content than was sent")
		}
	}
	if got := ann.do("GET", files+second.Id, nil).Want(http.StatusOK); !bytes.Equal(got.Body, content) {
		t.Error("the file that shared the content is damaged")
	}
}

// entries are those of an archive, by their names.
type entries map[string]*bytes.Buffer

func (e entries) Create(name string, _ time.Time) (io.Writer, error) {
	e[name] = &bytes.Buffer{}
	return e[name], nil
}

func TestAFileThatIsDeletedDuringABackupIsInIt(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ann := w.person("Ann")
	n := ann.writes("Plan", "")
	content := noise(file.PieceSize + 1)
	f := ann.attaches(n, "a.bin", content)
	store := &storage.Storage{DB: w.database()}
	tidy := func() {
		if err := store.ForgetContents(t.Context(), note.WorkspaceID(w.workspace)); err != nil {
			t.Fatal(err)
		}
	}
	dumped := entries{}
	from := backup.Archive{DB: store.DB, Storage: store, Limit: rate.NewLimiter(rate.Inf, file.PieceSize)}
	if err := from.Dump(t.Context(), transfer.Request{Workspace: w.workspace}, func() error {
		ann.trashes(n.Id)
		ann.destroys(n.Id)
		tidy()
		return nil
	}, dumped); err != nil {
		t.Fatal(err)
	}
	if got := dumped["files/"+f.Id+"/a.bin"]; got == nil || !bytes.Equal(got.Bytes(), content) {
		t.Errorf("the file's content is not among %v", slices.Collect(maps.Keys(dumped)))
	}
	tidy()
	if left := w.db.Count(t, "select count(*) from file_pieces"); left != 0 {
		t.Errorf("%d pieces are left after the backup", left)
	}
}

func TestAFileThatNothingShowsIsDeletedAfterAMonth(t *testing.T) {
	t.Parallel()
	w := startWorld(t).governed()
	w.applies(&workspacev1.Policy{})
	ann := w.person("Ann")
	n := ann.writes("Plan", "")
	lost, shown, before := ann.attaches(n, "a", []byte("a")), ann.attaches(n, "b", []byte("b")), ann.attaches(n, "c", []byte("c"))
	link := func(f noterest.File) map[string]any { return map[string]any{"body": "![](/files/" + f.Id + ")"} }
	n = ann.changes(n, link(before))
	w.clock.Move(time.Hour)
	ann.renews()
	ann.changes(n, link(shown))

	left := func() int { return w.db.Count(t, "select count(*) from note_files") }
	w.clock.Move(29 * 24 * time.Hour)
	w.restart()
	servicetest.Eventually(t, "the files in use are found", func() bool {
		return w.db.Count(t, "select count(*) from note_files where used_at = (select max(used_at) from note_files)") == 2
	})
	if left() != 3 {
		t.Fatal("a file was deleted too early")
	}
	w.clock.Move(2 * 24 * time.Hour)
	w.restart()
	servicetest.Eventually(t, "the lost file is deleted", func() bool { return left() == 2 })
	ann.renews()
	ann.do("GET", files+lost.Id, nil).Problem(http.StatusNotFound, "not-found")
	for _, f := range []noterest.File{shown, before} {
		ann.do("GET", files+f.Id, nil).Want(http.StatusOK)
	}
}

func TestOddFilesAreRefused(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	n := ann.writes("Plan", "")
	list := notes + "/" + n.Id + "/files"
	for _, c := range []struct {
		query, content string
		status         int
		code           string
	}{
		{"", "x", 400, "invalid-name"},
		{"?name=", "x", 400, "invalid-name"},
		{"?name=%20", "x", 400, "invalid-name"},
		{"?name=a/b", "x", 400, "invalid-name"},
		{"?name=..%5Cb", "x", 400, "invalid-name"},
		{"?name=a%0Ab", "x", 400, "invalid-name"},
		{"?name=" + strings.Repeat("a", 256), "x", 400, "invalid-name"},
		{"?name=a&size=-1", "x", 400, "invalid-size"},
		{"?name=a&size=0", "x", 400, "size-differs"},
		{"?name=a&size=9999999999", "x", 400, "file-too-large"},
		{"?name=a&size=100", "x", 400, "part-too-small"},
		{"?name=a&id=A", "x", 400, "invalid-id"},
	} {
		ann.sends("POST", list+c.query, []byte(c.content)).Problem(c.status, c.code)
	}
	ann.do("POST", list+"?name=a", "{}").Problem(http.StatusUnsupportedMediaType, "unsupported-media-type")
	ann.sends("POST", list+"?name=a", []byte("x"), header{"Content-Encoding", "gzip"}).Problem(http.StatusUnsupportedMediaType, "unsupported-encoding")
	ann.sends("PATCH", files+"x?offset=0", []byte("x")).Problem(http.StatusNotFound, "not-found")
	empty := ann.attaches(n, "empty", nil)
	if got := ann.do("GET", files+empty.Id, nil).Want(http.StatusOK); len(got.Body) > 0 {
		t.Errorf("an empty file has %q", got.Body)
	}
}
