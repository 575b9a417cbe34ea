package server_test

import (
	"fmt"
	"net/http"
	"testing"

	"noteworks.dev/services/api/edit"
	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/api/gen/rest/noterest"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/note/server"
)

// together starts all while the notes are locked, so that they queue, and then releases the lock.
func (w *world) together(all ...func() answer) []answer {
	w.t.Helper()
	release := w.locks("lock table notes in access exclusive mode")
	asked := make(chan struct{}, len(all))
	for i, do := range all {
		all[i] = func() answer {
			asked <- struct{}{}
			return do()
		}
	}
	answers := make(chan []answer, 1)
	go func() { answers <- atOnce(all...) }()
	for range all {
		<-asked
	}
	servicetest.Eventually(w.t, "a transaction that waits for the table", func() bool {
		return w.db.Count(w.t, `select count(*) from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'
			and query similar to '%(select n.typing_since|idempotency_keys k)%'`) > 0
	})
	release()
	return <-answers
}

func patient(c *server.Config) {
	c.Database.AcquireTimeout, c.Database.LockTimeout = timeout, timeout
}

func TestEditsThatWaitGoTogetherAndEachIsAnsweredForItself(t *testing.T) {
	t.Parallel()
	w := startWorld(t, patient)
	other := newID()
	const each = 24
	var (
		all  []func() answer
		want []int
		ok   []*person
		edit []noterest.Note
	)
	add := func(p *person, n noterest.Note, version int32, status int) {
		all = append(all, func() answer {
			return p.do("PATCH", notes+"/"+n.Id, map[string]any{"body": "by " + p.name, "tags": []string{n.Title}}, ifMatch(version))
		})
		want = append(want, status)
		if status == http.StatusOK {
			ok, edit = append(ok, p), append(edit, n)
		}
	}
	for i := range each { // new people each time, because one has only a few requests in progress
		ann, bob, elsewhere := w.person("Ann"), w.person("Bob"), w.personOf(other, "Cat")
		add(ann, ann.writes(fmt.Sprint("a", i), ""), 1, http.StatusOK)
		add(elsewhere, elsewhere.writes(fmt.Sprint("c", i), ""), 1, http.StatusOK)
		add(bob, ann.writes("not Bob's", ""), 1, http.StatusNotFound)
		add(elsewhere, ann.writes("of another workspace", ""), 1, http.StatusNotFound)
		add(ann, ann.writes("old", ""), 7, http.StatusPreconditionFailed)
		read := ann.writes("for reading", "")
		ann.shares(read.Id, bob, "viewer")
		add(bob, read, 1, http.StatusForbidden)
	}
	for i, a := range w.together(all...) {
		if a.Status != want[i] {
			t.Errorf("%s: %d %s, want %d", a.What, a.Status, a.Body, want[i])
		}
	}
	for i, n := range edit {
		got := ok[i].reads(n.Id)
		if got.Version != 2 || got.Body != "by "+ok[i].name || len(got.Tags) != 1 || got.Tags[0] != n.Title {
			t.Errorf("%s is now %+v", n.Title, got)
		}
		if ann := ok[i]; ann.name == "Ann" {
			m, e := about[*notev1.NoteChanged](w.heard, n.Id)
			if m.GetVersion() != 2 || m.GetActorId() != ann.id || e.WorkspaceID != ann.workspace || e.TraceParent == "" {
				t.Errorf("told: %v in %s by trace %q", m, e.WorkspaceID, e.TraceParent)
			}
		}
	}
	held := w.db.Count(t, "select sum(bytes) from note_usage where workspace_id = $1", w.workspace)
	if held != each*len("by Ann") {
		t.Errorf("%d bytes are counted", held)
	}
	// The first few run immediately, and the rest of the 144 together. Most of them are rejected.
	if n := w.db.Count(t, "select count(distinct xmin::text) from notes where version = 2"); n > 6 {
		t.Errorf("%d transactions for %d edits", n, len(edit))
	}
}

func TestEveryKindOfChangeOfContentSharesATransactionWithOthers(t *testing.T) {
	t.Parallel()
	w := startWorld(t, patient)
	other := newID()
	const each = 12
	var (
		all  []func() answer
		want []int
	)
	add := func(status int, p *person, method, path string, body any, headers ...header) {
		all, want = append(all, func() answer { return p.do(method, notes+path, body, headers...) }), append(want, status)
	}
	for i := range each {
		ann, bob, cat := w.person("Ann"), w.person("Bob"), w.personOf(other, "Cat")
		add(http.StatusOK, ann, "PATCH", "/"+ann.writes("to change", "12345").Id, map[string]any{"body": "123"}, ifMatch(1))
		add(http.StatusCreated, ann, "POST", "", map[string]any{"body": "new", "tags": []string{"a"}}, header{"Idempotency-Key", fmt.Sprint(i)})
		add(http.StatusCreated, cat, "POST", "", map[string]any{"body": "elsewhere"})
		add(http.StatusConflict, bob, "POST", "", map[string]any{"id": ann.writes("taken", "").Id})
		add(http.StatusOK, ann, "POST", "/"+ann.writes("to type into", "").Id+"/changes", map[string]any{"version": 1, "change": []any{[]any{0, "x"}}, "key": "k"})
	}
	const queued = "select count(distinct xmin::text) from outbox where type in ('note.v1.NoteCreated', 'note.v1.NoteChanged')"
	before := w.db.Count(t, queued)
	for i, a := range w.together(all...) {
		if a.Status != want[i] {
			t.Errorf("%s: %d %s, want %d", a.What, a.Status, a.Body, want[i])
		}
	}
	if n := w.db.Count(t, queued) - before; n < 1 || n >= 2*each {
		t.Errorf("%d transactions for %d changes of each kind", n, each)
	}
	if off := w.db.Count(t, `select count(*) from (
		select workspace_id, sum(notes), sum(bytes) from note_usage group by 1
		except select workspace_id, count(*) filter (where trashed_at is null), sum(octet_length(body)) from notes group by 1) wrong`); off != 0 {
		t.Errorf("the usage of %d workspaces is wrong", off)
	}
}

// If a client saves twice without waiting for the first response, the second save is rejected,
// because its version is outdated by then.
func TestOfTwoEditsOfANoteThatWaitOneIsStale(t *testing.T) {
	t.Parallel()
	w := startWorld(t, patient)
	ann := w.person("Ann")
	var all []func() answer
	for lane := 0; lane < event.Lanes; {
		n := ann.writes("Twice", "")
		if event.LaneOf(n.Id) != lane {
			continue
		}
		lane++
		for _, body := range []string{"one", "two"} {
			all = append(all, func() answer { return ann.do("PATCH", notes+"/"+n.Id, map[string]any{"body": body}, ifMatch(1)) })
		}
	}
	statuses := map[int]int{}
	for _, a := range w.together(all...) {
		statuses[a.Status]++
	}
	if statuses[http.StatusOK] != event.Lanes || statuses[http.StatusPreconditionFailed] != event.Lanes {
		t.Errorf("answers: %v", statuses)
	}
}

func TestAnEditThatContinuesItsAuthorsWordsStaysWithThem(t *testing.T) {
	t.Parallel()
	ann := newWorkspace(t).person("Ann")
	for key, want := range map[string]string{"continue-1": "Anna Bert", "other": "An Bertna"} {
		n := ann.writes("Plan", "An")
		ann.types(n, 1, edit.Replace(2, 2, 2, " Bert"), "first").Want(http.StatusOK)
		ann.types(n, 1, edit.Replace(2, 2, 2, "na"), key).Want(http.StatusOK)
		if got := ann.reads(n.Id).Body; got != want {
			t.Errorf("with the key %s, the text is %q", key, got)
		}
	}
}
