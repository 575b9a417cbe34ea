package server_test

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/api/gen/rest/noterest"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/note/server"
	"noteworks.dev/test/testenv"
)

// atOnce runs all functions concurrently and returns their results.
func atOnce[T any](all ...func() T) []T {
	got := make([]T, len(all))
	var started, done sync.WaitGroup
	started.Add(len(all))
	for i, do := range all {
		done.Go(func() {
			started.Done()
			started.Wait()
			got[i] = do()
		})
	}
	done.Wait()
	return got
}

func TestOfTwoConcurrentEditsOneIsRejected(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.person("Ann"), w.person("Bob")
	n := ann.writes("Plan", "")
	ann.shares(n.Id, bob, "editor")
	path := notes + "/" + n.Id
	for round := range 10 {
		var all []func() answer
		for _, p := range []*person{ann, bob} {
			all = append(all, func() answer {
				return p.do("PATCH", path, map[string]any{"body": fmt.Sprintf("%s %d", p.name, round)}, ifMatch(n.Version))
			})
		}
		var won, lost []answer
		for _, a := range atOnce(all...) {
			if a.Status == http.StatusOK {
				won = append(won, a)
			} else {
				lost = append(lost, a.Problem(http.StatusPreconditionFailed, "stale"))
			}
		}
		if len(won) != 1 {
			t.Fatalf("round %d: %d of two succeeded", round, len(won))
		}
		n = read[noterest.Note](won[0])
		if current := read[noterest.StaleProblem](lost[0]).Current; current.Body != n.Body || current.Version != n.Version {
			t.Fatalf("the problem contains %+v, not %+v", current, n)
		}
	}
	if got := ann.reads(n.Id); got.Version != 11 || got.Body != n.Body {
		t.Fatalf("in the end: %+v", got)
	}
}

func TestOneIdempotencyKey(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ann, bob := w.person("Ann"), w.person("Bob")
	key := header{"Idempotency-Key", "key-1"}
	write := func() answer { return ann.do("POST", notes, map[string]any{"title": "Once"}, key) }
	got := atOnce(write, write, write, write)
	id := read[noterest.Note](got[0].Want(http.StatusCreated)).Id
	for _, a := range got {
		if other := read[noterest.Note](a.Want(http.StatusCreated)).Id; other != id {
			t.Fatalf("two notes: %s and %s", id, other)
		}
	}
	if again := write().Want(http.StatusCreated); again.Header.Get("Idempotent-Replayed") != "true" || read[noterest.Note](again).Id != id {
		t.Fatalf("again: %v %s", again.Header, again.Body)
	}
	ann.do("POST", notes, map[string]any{"title": "Other"}, key).Problem(http.StatusUnprocessableEntity, "idempotency-key-reused")
	if other := read[noterest.Note](bob.do("POST", notes, map[string]any{"title": "Once"}, key).Want(http.StatusCreated)); other.Id == id || other.Owner.Id != bob.id {
		t.Fatal("the key of one person was used for another")
	}
	if n := w.db.Count(t, "select count(*) from notes"); n != 2 {
		t.Fatalf("%d notes", n)
	}
	ann.do("DELETE", notes+"/"+id, nil).Want(http.StatusNoContent)
	ann.do("DELETE", notes+"/"+id+"?permanently=true", nil).Want(http.StatusNoContent)
	write().Problem(http.StatusConflict, "note-deleted")
	w.clock.Move(25 * time.Hour)
	ann.token = w.user.token(t, ann.workspace, ann.id, w.clock.Now())
	if fresh := read[noterest.Note](write().Want(http.StatusCreated)); fresh.Id == id {
		t.Fatal("the key was still used after a day")
	}
}

func TestTheKeyOfANoteThatIsDatedBackIsKeptForADay(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	w.person("Ann").do("POST", notes, map[string]any{"createdAt": "2020-01-01T00:00:00Z"}, header{"Idempotency-Key", "k"}).Want(http.StatusCreated)
	const recent = `select count(*) from idempotency_keys
		where workspace_id = $1 and created_at > now() - interval '1 hour'`
	if w.db.Count(t, recent, w.workspace) != 1 {
		t.Error("the key is as old as its note, so that the sweeper deletes it")
	}
}

func TestTwoReplicasThatGetOneRequestCreateOneNote(t *testing.T) {
	t.Parallel()
	w := startWorld(t, patient)
	ann := w.person("Ann")
	id := newID()
	commit := w.locks(`
with n as (
	insert into notes (workspace_id, id, owner_id, title, body, tags, version, created_at, updated_at, updated_by)
	values ($1, $2, $3, 'First', '', '[]', 1, now(), now(), $3)
), place as (insert into places values ($1, $2, $2))
insert into scope_roles values ($1, $2, $3, false, 4)`, ann.workspace, id, ann.id)
	second := make(chan answer, 1)
	go func() { second <- ann.do("POST", notes, map[string]any{"id": id, "title": "Second"}) }()
	servicetest.Eventually(t, "the second request", func() bool { return w.waiting() == 1 })
	commit()
	if got := read[noterest.Note]((<-second).Want(http.StatusCreated)); got.Title != "First" {
		t.Errorf("the second request got %+v", got)
	}
}

func TestTwoDeletesAtOnce(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	n := ann.writes("Plan", "")
	trash := func() answer { return ann.do("DELETE", notes+"/"+n.Id, nil) }
	statuses := map[int]int{}
	for _, a := range atOnce(trash, trash) {
		statuses[a.Status]++
	}
	if statuses[http.StatusNoContent] != 1 || statuses[http.StatusNotFound] != 1 {
		t.Fatalf("answers: %v", statuses)
	}
	allAbout[*notev1.NoteTrashed](w.heard, n.Id, 1)
}

// holding runs do while another transaction has executed statement and locks the note's row. do
// must wait for the row; then the transaction commits.
func (w *world) holding(n noterest.Note, statement string, args []any, do func() answer) answer {
	w.t.Helper()
	ctx := w.t.Context()
	tx, err := w.db.Superuser.Begin(ctx)
	if err != nil {
		w.t.Fatal(err)
	}
	defer func() { _ = tx.Rollback(context.WithoutCancel(ctx)) }()
	for _, s := range []struct {
		sql  string
		args []any
	}{{rowOf, []any{n.Id}}, {statement, args}} {
		if _, err := tx.Exec(ctx, s.sql, s.args...); err != nil {
			w.t.Fatal(err)
		}
	}
	done := make(chan answer, 1)
	go func() { done <- do() }()
	servicetest.Eventually(w.t, "waiting for the row", func() bool { return w.waiting() > 0 })
	if err := tx.Commit(ctx); err != nil {
		w.t.Fatal(err)
	}
	return <-done
}

// Like Unshare: it deletes the grant and the role.
const unshare = `with g as (delete from grants where note_id = $1 and principal_id = $2) delete from scope_roles where scope_id = $1 and principal_id = $2`

func TestAnEditDuringTheLossOfAccessIsRejected(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ann, bob := w.person("Ann"), w.person("Bob")
	n := ann.writes("Plan", "")
	ann.shares(n.Id, bob, "editor")
	w.holding(n, unshare, []any{n.Id, bob.id}, func() answer {
		return bob.do("PATCH", notes+"/"+n.Id, map[string]any{"body": "too late"}, ifMatch(1))
	}).Problem(http.StatusNotFound, "not-found")
	if got := ann.reads(n.Id); got.Version != 1 || got.Body != "" {
		t.Fatalf("the rejected edit was saved: %+v", got)
	}
}

func TestAPersonWhoHasJustLostAccessReceivesNoEvent(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ann, bob := w.person("Ann"), w.person("Bob")
	n := ann.writes("Plan", "")
	ann.shares(n.Id, bob, "editor")
	w.holding(n, unshare, []any{n.Id, bob.id}, func() answer {
		return ann.do("PATCH", notes+"/"+n.Id, map[string]any{"body": "for nobody else"}, ifMatch(1))
	}).Want(http.StatusOK)
	if _, e := about[*notev1.NoteChanged](w.heard, n.Id); !same(e.Audience, ids(ann)) {
		t.Fatalf("sent to %v, want only ann (%s)", e.Audience, ann.id)
	}
}

// Like Pin.
const pin = `insert into note_marks select workspace_id, id, $2, true, false, now() from notes where id = $1`

func TestConcurrentPinAndArchiveBothSucceed(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ann := w.person("Ann")
	n := ann.writes("Plan", "")
	w.holding(n, pin, []any{n.Id, ann.id}, func() answer { return ann.do("PUT", notes+"/"+n.Id+"/archive", nil) }).Want(http.StatusNoContent)
	if got := ann.reads(n.Id); !got.Pinned || !got.Archived {
		t.Fatalf("pinned %v, archived %v", got.Pinned, got.Archived)
	}
}

func TestAConcurrentSecondPinCreatesNoEvent(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ann := w.person("Ann")
	n := ann.writes("Plan", "")
	w.holding(n, pin, []any{n.Id, ann.id}, func() answer { return ann.do("PUT", notes+"/"+n.Id+"/pin", nil) }).Want(http.StatusNoContent)
	ann.do("DELETE", notes+"/"+n.Id+"/pin", nil).Want(http.StatusNoContent)
	if first, _ := about[*notev1.NotePinned](w.heard, n.Id); first.Pinned {
		t.Error("the second pin was published")
	}
}

func TestALockedNoteBlocksNoOther(t *testing.T) {
	t.Parallel()
	w := startWorld(t, func(c *server.Config) { c.Database.LockTimeout = 100 * time.Millisecond })
	ann := w.person("Ann")
	held := ann.writes("Held", "")
	var others []noterest.Note
	for range 8 { // in every lane
		others = append(others, ann.writes("Free", ""))
	}
	w.locks(rowOf, held.Id)
	refused := ann.do("PATCH", notes+"/"+held.Id, map[string]any{"body": "x"}, ifMatch(1)).Problem(http.StatusServiceUnavailable, "busy")
	if refused.Header.Get("Retry-After") == "" {
		t.Error("Retry-After is missing")
	}
	for _, n := range others {
		ann.changes(n, map[string]any{"body": "x"})
	}
}

// A replica that hangs before its commit holds one lane of the outbox and its shard of the usage.
func TestACommitThatHangsStopsOnlyTheNotesOfItsLane(t *testing.T) {
	t.Parallel()
	testenv.Long(t, "it waits for two timeouts")
	w := startWorld(t, patient, func(c *server.Config) { c.Database.LockTimeout = 2 * time.Second })
	ann := w.person("Ann")
	inLane := map[int]noterest.Note{}
	for len(inLane) < event.Lanes {
		n := ann.writes("Plan", "")
		inLane[event.LaneOf(n.Id)] = n
	}
	release := w.locks("select pg_advisory_xact_lock($1, 0) from note_usage where shard = 0 for update", laneClass)
	first := inLane[0]
	held := func() answer { return ann.do("PATCH", notes+"/"+first.Id, map[string]any{"body": "x"}, ifMatch(1)) }
	held().Problem(http.StatusServiceUnavailable, "busy")

	w.whileWaiting(held, func() {
		for lane := 1; lane < event.Lanes; lane++ {
			inLane[lane] = ann.changes(inLane[lane], map[string]any{"body": newID()})
		}
	})
	release()
	held().Want(http.StatusOK)
}

// whileWaiting requires that work can end while a request waits for a lock. Work that waits for that request never
// can. On a slow machine the request may give up first, and then both are repeated.
func (w *world) whileWaiting(request func() answer, work func()) {
	w.t.Helper()
	servicetest.Eventually(w.t, "work that ends before the waiting request", func() bool {
		ended := make(chan answer, 1)
		go func() { ended <- request() }()
		servicetest.Eventually(w.t, "the wait", func() bool { return w.waiting() == 1 || len(ended) > 0 })
		work()
		stillWaits := w.waiting() == 1 && len(ended) == 0
		(<-ended).Problem(http.StatusServiceUnavailable, "busy")
		return stillWaits
	})
}

func TestAWriteWaitsForASlowOneWhileTheDatabaseResponds(t *testing.T) {
	t.Parallel()
	testenv.Long(t, "a write takes two seconds")
	w := startWorld(t, patient, func(c *server.Config) { c.Database.AcquireTimeout = time.Second })
	ann := w.person("Ann")
	// A slow machine may be silent for that second. A service that does not wait fails each time.
	servicetest.Eventually(t, "two writes that wait", func() bool {
		slow, next := ann.writes("Slow", ""), ann.writes("Next", "")
		release := w.locks("select pg_advisory_xact_lock($1, $2)", laneClass, event.LaneOf(slow.Id))
		answers := make(chan answer, 2)
		for _, n := range []noterest.Note{slow, next} {
			go func() { answers <- ann.do("PATCH", notes+"/"+n.Id, map[string]any{"body": "x"}, ifMatch(1)) }()
			servicetest.Eventually(t, "the slow write", func() bool { return w.waiting() == 1 || len(answers) > 0 })
		}
		servicetest.Eventually(t, "twice the acquire timeout", func() bool {
			return len(answers) > 0 || w.db.Count(t, `select count(*) from pg_stat_activity
where datname = current_database() and wait_event_type = 'Lock' and query_start < now() - interval '2s'`) > 0
		})
		release()
		one, other := <-answers, <-answers
		return one.Status == http.StatusOK && other.Status == http.StatusOK
	})
}

func TestAClientThatLeavesCancelsItsQuery(t *testing.T) {
	t.Parallel()
	w := startWorld(t, patient) // so that no timeout ends the query
	ann := w.person("Ann")
	w.indexed(ann.writes("Plan", "")) // so that no other transaction waits for the table
	w.locks("lock table notes in access exclusive mode")
	ctx, leave := context.WithCancel(t.Context())
	done := make(chan error, 1)
	go func() {
		res, err := http.DefaultTransport.RoundTrip(ann.request(ctx, "GET", notes, nil))
		if err == nil {
			_ = res.Body.Close()
		}
		done <- err
	}()
	servicetest.Eventually(t, "the query", func() bool { return w.waiting() == 1 })
	left := time.Now()
	leave()
	servicetest.Eventually(t, "the end of the query", func() bool { return w.waiting() == 0 })
	if took := time.Since(left); took > testenv.TimeLimit(t, time.Second) {
		t.Fatalf("the query continued for %s", took)
	}
	if err := <-done; err == nil {
		t.Fatal("the cancelled request got a response")
	}
	if strings.Contains(w.logs.String(), `"level":"ERROR"`) {
		t.Fatalf("a cancelled request was logged as an error:\n%s", w.logs)
	}
}
