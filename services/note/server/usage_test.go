package server_test

import (
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"connectrpc.com/connect"

	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/api/gen/rest/noterest"
	userv1 "noteworks.dev/services/api/gen/user/v1"
	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/usage"
	"noteworks.dev/test/testenv"
)

// requireCounted compares the reported usage with the actual rows.
func (w *world) requireCounted() {
	w.t.Helper()
	var notes, bytes int64
	err := w.db.Superuser.QueryRow(w.t.Context(), `select count(*) filter (where trashed_at is null), coalesce(sum(octet_length(body)), 0)
		from notes where workspace_id = $1`, w.workspace).Scan(&notes, &bytes)
	if err != nil {
		w.t.Fatal(err)
	}
	got, err := usageClient(w.srv.RPCAddr(), operatorToken, http.DefaultClient).
		GetUsage(w.t.Context(), connect.NewRequest(&notev1.GetUsageRequest{WorkspaceId: w.workspace}))
	if err != nil {
		w.t.Fatal(err)
	}
	if int64(got.Msg.GetNotes()) != notes || got.Msg.GetBytes() != bytes {
		w.t.Fatalf("counted %d notes and %d bytes; there are %d and %d", got.Msg.GetNotes(), got.Msg.GetBytes(), notes, bytes)
	}
}

// The usage is correct however notes are created, changed and deleted, one after the other or
// concurrently.
func TestTheCountedUsageIsCorrect(t *testing.T) {
	t.Parallel()
	g := startWorld(t).governed()
	g.applies(&workspacev1.Policy{Limits: &workspacev1.Limits{Notes: 25, Bytes: 400}, Retention: &workspacev1.Retention{TrashDays: 1}})
	seed := uint64(time.Now().UnixNano())
	t.Logf("seed %d", seed)
	steps := testenv.Size(t, 15, 60)
	var walks []func() *walk
	for i := range uint64(4) {
		w := &walk{person: g.person("Walker"), rand: rand.New(rand.NewPCG(seed, i))}
		walks = append(walks, func() *walk {
			for range steps {
				w.step()
			}
			return w
		})
	}
	walkers := atOnce(walks...)
	g.requireCounted()
	for range 20 { // now one at a time, with a check after each step
		walkers[0].step()
		g.requireCounted()
	}

	g.user.say(walkers[0].id, &userv1.UserDeleted{UserId: walkers[0].id, SuccessorId: walkers[1].id, Version: 2})
	servicetest.Eventually(t, "the hand-over", func() bool {
		return g.db.Count(t, "select count(*) from notes where owner_id = $1", walkers[0].id) == 0
	})
	g.requireCounted()
	g.clock.Move(25 * time.Hour)
	g.restart()
	servicetest.Eventually(t, "an empty trash", func() bool { return g.db.Count(t, "select count(*) from notes where trashed_at is not null") == 0 })
	g.requireCounted()
	if strings.Contains(g.logs.String(), "usage was recounted") {
		t.Error("the count was corrected, so it was wrong before")
	}

	g.user.say(g.workspace, &workspacev1.WorkspaceDeleted{WorkspaceId: g.workspace})
	servicetest.Eventually(t, "the deletion of all notes", func() bool {
		return g.db.Count(t, "select count(*) from river_job where finalized_at is null") == 0 && g.db.Count(t, "select count(*) from notes") == 0
	})
	servicetest.Eventually(t, "the end of the count", func() bool { return g.db.Count(t, "select count(*) from note_usage") == 0 })
	g.requireCounted()
}

// walk changes a person's own notes at random. Only missing space may cause a rejection.
type walk struct {
	*person
	rand          *rand.Rand
	here, trashed []noterest.Note
}

func (w *walk) step() {
	w.t.Helper()
	body := map[string]any{"body": strings.Repeat("ä", w.rand.IntN(20)), "tags": []string{"t"}}
	switch w.rand.IntN(8) {
	case 0, 1, 2:
		if a := w.do("POST", notes, body); w.hasRoom(a, http.StatusCreated) {
			w.here = append(w.here, read[noterest.Note](a))
		}
	case 3, 4:
		w.draw(&w.here, func(n noterest.Note) {
			a := w.do("PATCH", notes+"/"+n.Id, body, ifMatch(n.Version))
			if w.hasRoom(a, http.StatusOK) {
				n = read[noterest.Note](a)
			}
			w.here = append(w.here, n)
		})
	case 5:
		w.draw(&w.here, func(n noterest.Note) {
			w.trashes(n.Id)
			w.trashed = append(w.trashed, n)
		})
	case 6:
		w.draw(&w.trashed, func(n noterest.Note) {
			a := w.restores(n.Id)
			if !w.hasRoom(a, http.StatusOK) {
				w.trashed = append(w.trashed, n)
				return
			}
			w.here = append(w.here, read[noterest.Note](a))
		})
	case 7:
		w.draw(&w.trashed, func(n noterest.Note) { w.destroys(n.Id) })
	}
}

func (w *walk) hasRoom(a answer, done int) bool {
	w.t.Helper()
	if a.Status == http.StatusForbidden {
		return false
	}
	a.Want(done)
	return true
}

// draw calls do with a random element, if there is one.
func (w *walk) draw(all *[]noterest.Note, do func(noterest.Note)) {
	w.t.Helper()
	if len(*all) == 0 {
		return
	}
	i := w.rand.IntN(len(*all))
	n := (*all)[i]
	*all = slices.Delete(*all, i, i+1)
	do(n)
}

// An older version of the service that does not count may have written meanwhile.
func TestAWrongCountIsCorrected(t *testing.T) {
	t.Parallel()
	g := startWorld(t).governed()
	g.applies(nil)
	ann := g.person("Ann")
	n := ann.writes("1", "12345")
	ann.writes("2", "12345")
	servicetest.Stop(t, g.srv)
	g.db.Exec(t, `update notes set body = 'ä' where id = $1`, n.Id)
	g.db.Exec(t, `delete from note_usage where shard = (select min(shard) from note_usage)`)
	g.start()
	servicetest.Eventually(t, "the line in the log", func() bool { return strings.Contains(g.logs.String(), "usage was recounted") })
	servicetest.Eventually(t, "the right count", func() bool {
		return g.db.Count(t, "select sum(bytes) from note_usage") == 7 && g.db.Count(t, "select sum(notes) from note_usage") == 2
	})
	g.requireCounted()
	ann.changes(n, map[string]any{"body": "123"})
	g.requireCounted()
}

// The job that clears a deleted workspace does not count, and may have passed the table of counts.
func TestADeletedWorkspaceIsNotRecounted(t *testing.T) {
	t.Parallel()
	g := startWorld(t).governed()
	g.applies(nil)
	g.person("Ann").writes("1", "12345")
	servicetest.Stop(t, g.srv)
	g.db.Exec(t, "update workspaces set deleted = true")
	g.db.Exec(t, "delete from note_usage")

	meter := usage.Meter{DB: g.database()}
	if _, err := meter.Recount(t.Context(), note.WorkspaceID(g.workspace)); err != nil {
		t.Fatal(err)
	}
	if rows := g.db.Count(t, "select count(*) from note_usage"); rows != 0 {
		t.Errorf("the workspace has %d rows again", rows)
	}
}

// Concurrent writes during a correction are neither lost nor counted twice, and two concurrent
// corrections count once.
func TestACountIsCorrectedDuringWrites(t *testing.T) {
	t.Parallel()
	g := startWorld(t).governed()
	store := usage.Meter{DB: g.database()}
	var all []func() bool
	for i := range uint64(3) {
		w := &walk{person: g.person("Walker"), rand: rand.New(rand.NewPCG(1, i))}
		all = append(all, func() bool {
			for range 60 {
				w.step()
			}
			return true
		})
	}
	all = append(all, func() bool {
		for range 15 {
			g.db.Exec(t, `insert into note_usage as c values ($1, 0, 7, 7) on conflict (workspace_id, shard) do update set notes = c.notes + 7, bytes = c.bytes + 7`, g.workspace)
			recount := func() note.Usage {
				off, err := store.Recount(t.Context(), note.WorkspaceID(g.workspace))
				if err != nil {
					t.Error(err)
				}
				return off
			}
			by := atOnce(recount, recount)
			if (note.Usage{Notes: -7, Bytes: -7}).Since(by[0]) != by[1] {
				t.Errorf("the corrections %+v do not add up to the error", by)
			}
		}
		return true
	})
	atOnce(all...)
	g.requireCounted()
}
