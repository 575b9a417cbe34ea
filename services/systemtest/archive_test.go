package systemtest

import (
	"bytes"
	"encoding/json"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"connectrpc.com/connect"

	"noteworks.dev/services/internal/archive"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/internal/transfer"
	"noteworks.dev/services/noteworks/cli"
	"noteworks.dev/test/client"
	"noteworks.dev/test/testenv"
)

// lived is a workspace that has been used in every way.
type lived struct {
	*world
	ann, bob     *client.Client
	plan, shared client.Note
	thread, file string
	token        apiToken
	deleted      string // a note's id
	link         publicLink
	invited      invitation
}

// live fills the default workspace.
func live(w *world) *lived {
	l := &lived{world: w, ann: w.owner(), bob: w.signUp("bob")}
	cleo, dora := w.signUp("cleo"), w.signUp("dora")
	var err error
	l.shared, err = l.ann.Create(w.ctx(), "Shared: with *all*/of us?", "")
	w.must(err)
	_, err = l.ann.Do(w.ctx(), http.MethodPost, "/api/v1/notes", nil, map[string]any{"title": "Plan", "body": "first", "tags": []string{"Über", "b"}}, &l.plan)
	w.must(err)
	at := "/api/v1/notes/" + l.plan.ID
	l.file = w.upload(l.ann, l.plan.ID, "budget.csv", "a,b\n1,2\n")
	same := w.upload(l.ann, l.shared.ID, "copy.csv", "a,b\n1,2\n")
	l.plan, err = l.ann.Change(w.ctx(), l.plan.ID, l.plan.Version, "Grüße aus [hier](/files/"+l.file+") und [dort](/n/"+l.shared.ID+")")
	w.must(err)
	l.shared, err = l.ann.Change(w.ctx(), l.shared.ID, l.shared.Version, "- [ ] Check ![](/files/"+same+")")
	w.must(err)
	w.must(l.ann.Share(w.ctx(), l.plan.ID, l.bob.User().ID, "editor"))
	group := w.do(l.ann, http.MethodPost, "/api/v1/groups", map[string]any{"name": "Design", "members": []string{cleo.User().ID}})
	w.tell(l.ann, http.MethodPut, at+"/groups/"+group, map[string]string{"role": "commenter"})
	w.tell(l.ann, http.MethodPut, "/api/v1/notes/"+l.shared.ID+"/groups/everybody", map[string]string{"role": "viewer"})
	w.tell(l.bob, http.MethodPost, at+"/changes", map[string]any{"version": l.plan.Version, "change": []any{[]any{0, "Viele "}, edit(l.plan.Body)}, "key": "k"})
	l.thread = w.do(l.bob, http.MethodPost, at+"/threads", map[string]any{
		"body": "Why?", "id": "0190aaaa-0000-7000-8000-000000000007", "anchor": map[string]int{"version": l.plan.Version + 1, "from": 0, "to": 5},
	})
	w.do(l.ann, http.MethodPost, at+"/threads/"+l.thread+"/comments", map[string]string{"body": "Because.", "id": threadID})
	w.tell(l.ann, http.MethodPut, at+"/notifications", map[string]any{"level": "everything", "changes": true})
	w.tell(l.ann, http.MethodPut, "/api/v1/notifications/time-zone", map[string]string{"timeZone": "Asia/Tokyo"})
	w.tell(l.ann, http.MethodPut, at+"/pin", nil)
	w.tell(l.bob, http.MethodPut, at+"/archive", nil)
	gone, err := l.ann.Create(w.ctx(), "Plan", "thrown away")
	w.must(err)
	w.do(l.ann, http.MethodDelete, "/api/v1/notes/"+gone.ID, nil)
	l.deleted = w.page(l.ann, "Deleted", "")
	w.tell(l.ann, http.MethodDelete, noteAt(l.deleted), nil)
	w.tell(l.ann, http.MethodDelete, noteAt(l.deleted, "?permanently=true"), nil)
	chapter := w.do(l.bob, http.MethodPost, "/api/v1/notes", map[string]any{"title": "Chapter", "parentId": l.plan.ID})
	for _, title := range []string{"Last", "First"} {
		page := w.do(l.bob, http.MethodPost, "/api/v1/notes", map[string]any{"title": title, "body": "![](/files/" + same + ")", "parentId": chapter})
		w.tell(l.bob, http.MethodPost, noteAt(page, "/move"), map[string]any{"parentId": chapter, "after": nil})
	}
	w.tell(l.bob, http.MethodPut, noteAt(chapter, "/restricted"), nil)
	w.tell(l.bob, http.MethodPut, noteAt(chapter, "/retirement"), args{"replacementId": l.plan.ID})
	w.tell(l.bob, http.MethodPut, at+"/verification", args{"months": 12, "reviewerId": l.ann.User().ID})
	w.tell(l.bob, http.MethodPut, at+"/lock", nil)
	secret, err := l.ann.Create(w.ctx(), "Secret", "for me")
	w.must(err)
	_, err = dora.Do(w.ctx(), http.MethodPost, "/api/v1/notes/"+secret.ID+"/access-requests", nil, nil, nil)
	w.must(err)
	assistant := w.assistant(w.narrowed(l.ann, args{"below": secret.ID, "noSharing": true}).Token())
	assistant.calls("append_to_note", args{"id": secret.ID, "text": "and you"})
	assistant.calls("suggest_edit", edits(secret.ID, assistant.calls("append_to_note", args{"id": secret.ID, "text": "alone"}).Version, "alone", "\"all\""))
	l.token, l.link, l.invited = w.apiToken(l.ann, "write"), w.publicLink(l.ann, l.plan.ID, "viewer"), w.invite(l.ann, "eve@example.com")
	w.tell(l.ann, http.MethodPost, noteAt(l.plan.ID, "/links"), siteNamed("plan"))
	w.addApp(dora)
	w.tell(l.ann, http.MethodPost, "/api/v1/users/"+dora.User().ID+"/deactivate", nil)
	return l
}

// tell sends a request that has to succeed.
func (w *world) tell(c *client.Client, method, path string, body any) {
	w.t.Helper()
	_, err := c.Do(w.ctx(), method, path, nil, body, nil)
	w.must(err)
}

func (w *world) upload(c *client.Client, noteID, name, content string) (id string) {
	w.t.Helper()
	id, err := c.Upload(w.ctx(), noteID, name, []byte(content))
	w.must(err)
	return id
}

// edit returns the part of a change that keeps a text.
func edit(text string) int { return len([]rune(text)) }

// backup writes an archive of a workspace, and returns its manifest. It waits until the workspace has its
// first note and no job waits: either would change it afterwards.
func (w *world) backup(slug string) (path string, m archive.Manifest) {
	w.t.Helper()
	servicetest.Eventually(w.t, "a workspace at rest", func() bool {
		path = filepath.Join(w.t.TempDir(), slug+".zip")
		requireSaid(w, w.command("backup", path, "--workspace", slug), "is complete")
		r, err := archive.Open(path)
		w.must(err)
		m = r.Manifest
		w.must(r.Close())
		return m.Counts["notes"] > 0 && m.Counts["jobs"] == 0
	})
	return path, m
}

// requireSame waits until the workspace's archive has the same hashes, except that of the audit log, which
// records the restore. What the restore has caused takes a moment.
func (w *world) requireSame(slug string, want archive.Manifest) {
	w.t.Helper()
	withoutLog := func(all []archive.Entry) []archive.Entry {
		isLog := func(e archive.Entry) bool { return e.Name == "data/audit_entries.jsonl" }
		return slices.DeleteFunc(slices.Clone(all), isLog)
	}
	want.Entries = withoutLog(want.Entries)
	var got archive.Manifest
	defer func() {
		for i, e := range got.Entries {
			if w.t.Failed() && (i >= len(want.Entries) || e != want.Entries[i]) {
				w.t.Errorf("%v is another entry than in the first archive", e)
			}
		}
	}()
	servicetest.Eventually(w.t, "the same hashes", func() bool {
		_, got = w.backup(slug)
		got.Entries = withoutLog(got.Entries)
		return slices.Equal(got.Entries, want.Entries)
	})
}

func TestAnArchiveIsTheWholeWorkspace(t *testing.T) {
	t.Parallel()
	s := &settings{of: map[string]map[string]string{}}
	from := live(startWorld(t, func(w *world) launcher { return s.around(w.withFilesInAFolder()) }))
	to := startWorld(t, (*world).inThisProcess)
	identified{operate(from.world), s}.exec("note", `insert into note_edit_keys (workspace_id, note_id, person_id, keys)
select workspace_id, id, owner_id, '{old,older}' from notes where id = '`+from.plan.ID+`'`) // as after a day
	requireSaid(from.world, from.command("files", "move"), "iles")
	if stored, err := os.ReadDir(from.filesDir()); err != nil || len(stored) != 1 {
		t.Errorf("the files of one workspace are in %d folders (%v)", len(stored), err)
	}
	path, m := from.backup("default")
	for table, rows := range m.Counts {
		if rows == 0 && table != "identities" && table != "jobs" { // jobs are done, and there is no identity provider
			t.Errorf("the test has nothing in %s", table)
		}
	}
	early := to.owner()
	requireSaid(to, to.command("restore", path), "has everything of")
	to.requireSame("default", m)
	if _, err := early.List(to.ctx(), ""); client.StatusOf(err) != http.StatusUnauthorized {
		t.Errorf("the first owner is still there: %v", err)
	}
	from.worksIn(to)

	requireSaid(from.world, from.command("restore", path, "--workspace", "other"), "has everything of") // in the same installation
	from.requireSame("other", m)
	for _, slug := range []string{"default", "other"} {
		var out, complaint bytes.Buffer
		status := cli.Run(to.ctx(), []string{"restore", path, "--workspace", slug, "--data", from.data}, &out, &complaint)
		if status != 1 || !strings.Contains(complaint.String(), "is not empty") {
			t.Errorf("a second time: %d, %s", status, &complaint)
		}
	}
}

// worksIn requires that everybody goes on in the restored workspace.
func (l *lived) worksIn(to *world) {
	to.t.Helper()
	ann, bob := client.New(to.stack.URL(), nil), client.New(to.stack.URL(), nil)
	_, password := l.stack.Owner("default")
	to.must(ann.Login(to.ctx(), l.ann.User().Email, password))
	to.must(bob.Login(to.ctx(), "bob@example.com", "correct horse battery staple"))
	live := to.watch(bob, "")
	n, err := ann.Note(to.ctx(), l.plan.ID)
	to.must(err)
	_, err = ann.Change(to.ctx(), n.ID, n.Version, n.Body+"!")
	to.must(err)
	to.waitFor(live, "note.v1.NoteChanged", n.ID)
	requireSaid(to, to.firstTask(bob, l.shared.ID).Text, "Check")

	for query, want := range map[string]string{"q=Grüße": l.plan.ID, "q=because": l.plan.ID, "view=pinned": l.plan.ID, "tag=über": l.plan.ID} {
		servicetest.Eventually(to.t, query+" finds the note", func() bool {
			found, err := ann.List(to.ctx(), query)
			return err == nil && len(found) == 1 && found[0].ID == want
		})
	}
	var thread struct {
		Comments []struct{ Author struct{ Name string } }
	}
	_, err = ann.Do(to.ctx(), http.MethodGet, "/api/v1/notes/"+n.ID+"/threads/"+l.thread, nil, nil, &thread)
	if to.must(err); len(thread.Comments) != 2 || thread.Comments[0].Author.Name != "bob" {
		to.t.Errorf("the comments are %+v", thread)
	}
	if _, err := bob.Do(to.ctx(), http.MethodGet, "/api/v1/files/"+l.file, nil, nil, nil); err != nil {
		to.t.Errorf("the file: %v", err)
	}
	if _, err := client.New(to.stack.URL(), nil).WithToken(l.token.Token).Note(to.ctx(), n.ID); err != nil {
		to.t.Errorf("by API token: %v", err)
	}
	if body := to.read(l.link); !strings.Contains(body, "Grüße") {
		to.t.Errorf("by public link: %s", body)
	}
	requireSaid(to, to.fetch("/robots.txt")+to.fetch("/s/plan/"), "/s/plan/sitemap.xml", "301 Moved")
	to.refused(bob, "id-taken", http.MethodPost, "/api/v1/notes", fields{"id": l.deleted})
	fay := to.signUp("fay") // everybody includes those who come later
	servicetest.Eventually(to.t, "a new person sees what is shared with everybody", func() bool {
		_, err := fay.Note(to.ctx(), l.shared.ID)
		return err == nil
	})
	if err := client.New(to.stack.URL(), nil).Login(to.ctx(), "dora@example.com", "correct horse battery staple"); err == nil {
		to.t.Error("a deactivated person can sign in")
	}
}

// A restore is two commits. What the first one left behind is replaced when the command is repeated.
func TestARestoreThatBreaksOffIsRepeated(t *testing.T) {
	t.Parallel()
	testenv.Long(t, "it copies whole workspaces several times")
	w, to := newWorkspace(t), newWorkspace(t)
	ann := w.owner()
	n, err := ann.Create(w.ctx(), "Plan", "text")
	w.must(err)
	w.upload(ann, n.ID, "a.txt", strings.Repeat("long ", 200_000))
	path, m := w.backup(w.slug)
	_, before := w.backup(to.slug)

	for _, committed := range []bool{false, true} {
		w.breakOff(path, to.slug, committed)
		if !committed {
			w.requireSame(to.slug, before)
		}
	}
	requireSaid(w, w.command("restore", path, "--workspace", to.slug), "has everything of")
	w.requireSame(to.slug, m)
}

// breakOff sends the note service's part of an archive, and ends before or after its commit.
func (w *world) breakOff(path, slug string, committed bool) {
	w.t.Helper()
	content, err := os.ReadFile(filepath.Join(w.data, "admin.json"))
	w.must(err)
	var access cli.Access
	w.must(json.Unmarshal(content, &access))
	ctx := w.ctx()
	_, target, err := transfer.NewClient(access.Services["user"], access.Token).Describe(ctx, slug, "")
	w.must(err)
	notes := transfer.NewClient(access.Services["note"], access.Token)
	_, part, err := notes.Describe(ctx, slug, "")
	w.must(err)
	load := notes.Load(ctx, transfer.Target{Workspace: target.Workspace, People: target.People})
	defer load.Close()
	from, err := archive.Open(path)
	w.must(err)
	defer func() { _ = from.Close() }()
	for _, name := range part.Entries {
		for _, e := range from.Below(name) {
			to, err := load.Create(e.Name, time.Time{})
			w.must(err)
			w.must(from.Read(e, to))
		}
	}
	w.must(load.Complete())
	if committed {
		w.must(load.Commit())
	}
}

func TestOnlyAdministratorsGetAnArchive(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	var secrets struct{ Callers map[string]string }
	content, err := os.ReadFile(filepath.Join(w.data, "secrets.json"))
	w.must(err)
	w.must(json.Unmarshal(content, &secrets))
	address, _ := w.stack.UserRPC()
	for caller, want := range map[string]connect.Code{"": connect.CodeUnauthenticated, "note": connect.CodePermissionDenied} {
		user := transfer.NewClient(address, secrets.Callers[caller])
		_, _, described := user.Describe(w.ctx(), w.slug, "")
		_, dumped := user.Dump(w.ctx(), "00000000-0000-0000-0000-000000000000")
		load := user.Load(w.ctx(), transfer.Target{})
		loaded := load.Complete()
		load.Close()
		for _, err := range []error{described, dumped, loaded} {
			if connect.CodeOf(err) != want {
				t.Errorf("%q: %v, want %v", caller, err, want)
			}
		}
	}
	for slug, want := range map[string]string{"nobody": "does not exist", "a b": "slug"} {
		var out, complaint bytes.Buffer
		if status := cli.Run(w.ctx(), []string{"backup", filepath.Join(t.TempDir(), "a.zip"), "--workspace", slug, "--data", w.data}, &out, &complaint); status != 1 || !strings.Contains(complaint.String(), want) {
			t.Errorf("%s: %d, %s", slug, status, &complaint)
		}
	}
}
