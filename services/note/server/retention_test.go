package server_test

import (
	"testing"
	"time"

	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/api/gen/rest/noterest"
	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/test/testenv"
)

// tidied restarts the service at a later time and waits until it has cleaned up these workspaces.
// The clean-up ends with a check of the usage.
func (w *world) tidied(after time.Duration, workspaces ...string) {
	w.t.Helper()
	const miscounted = 1_000_000
	servicetest.Stop(w.t, w.srv)
	for _, id := range workspaces {
		w.db.Exec(w.t, `insert into note_usage as c values ($1, 0, $2, 0) on conflict (workspace_id, shard) do update set notes = c.notes + excluded.notes`, id, miscounted)
	}
	w.clock.Move(after)
	w.start()
	for _, id := range workspaces {
		servicetest.Eventually(w.t, "the end of the round", func() bool {
			return w.db.Count(w.t, "select coalesce(sum(notes), 0) from note_usage where workspace_id = $1", id) < miscounted
		})
	}
}

func TestTheWorkspaceSetsTheRetentionOfTheTrash(t *testing.T) {
	t.Parallel()
	g := startWorld(t).governed() // the default retention of the trash is 30 days
	ann, elsewhere := g.person("Ann"), g.personOf(newID(), "Elsewhere")
	g.applies(&workspacev1.Policy{Retention: &workspacev1.Retention{TrashDays: 3}})
	g.db.Exec(t, `insert into workspaces values ($1, 'other', 'Other', 1)`, elsewhere.workspace)
	var all []string
	for range testenv.Size(t, 5, 120) { // 120 are more than a batch
		n := ann.writes("Trashed", "text")
		ann.trashes(n.Id)
		all = append(all, n.Id)
	}
	here := ann.writes("Here", "text")
	other := elsewhere.writes("Trashed", "")
	elsewhere.trashes(other.Id)
	there := func(ids ...string) int {
		return g.db.Count(t, "select count(*) from notes where id = any($1::uuid[])", ids)
	}

	g.tidied(3*24*time.Hour-time.Hour, g.workspace)
	if there(all...) != len(all) {
		t.Fatal("the trash was emptied too early")
	}
	g.tidied(2*time.Hour, g.workspace, elsewhere.workspace)
	if there(all...) != 0 || there(here.Id) != 1 {
		t.Fatal("after three days, the trash should be empty and nothing else deleted")
	}
	if there(other.Id) != 1 {
		t.Fatal("one workspace's policy was applied to another")
	}
	g.requireCounted()
	about[*notev1.NoteDeleted](g.heard, all[0])

	g.applies(nil)
	ann.token = g.world.user.token(t, ann.workspace, ann.id, g.clock.Now())
	ann.trashes(here.Id)
	g.tidied(30*24*time.Hour-time.Hour, g.workspace)
	if there(here.Id) != 1 {
		t.Fatal("without a policy, the service's retention should apply")
	}
	g.tidied(2*time.Hour, g.workspace, elsewhere.workspace)
	if there(here.Id, other.Id) != 0 {
		t.Fatal("the service's retention was not applied")
	}
}

func TestTheWorkspaceSetsTheRetentionOfRevisions(t *testing.T) {
	t.Parallel()
	g := startWorld(t).governed()
	ann, elsewhere := g.person("Ann"), g.personOf(newID(), "Elsewhere")
	g.applies(&workspacev1.Policy{Retention: &workspacev1.Retention{RevisionDays: 10}})
	g.db.Exec(t, `insert into workspaces values ($1, 'other', 'Other', 1)`, elsewhere.workspace)
	write := func(p *person, changes int) noterest.Note {
		n := p.writes("Written", "")
		for range changes {
			n = p.changes(n, map[string]any{"body": n.Body + "x"})
		}
		return n
	}
	n, other := write(ann, 120), write(elsewhere, 1) // more than a batch
	versions := func(id string) int {
		return g.db.Count(t, "select count(*) from note_revisions where note_id = $1", id)
	}

	g.tidied(10*24*time.Hour-time.Hour, g.workspace)
	if got := versions(n.Id); got != 120 {
		t.Fatalf("%d of 120 earlier versions are left before the retention has passed", got)
	}
	g.tidied(2*time.Hour, g.workspace, elsewhere.workspace)
	if got := versions(n.Id); got != 0 {
		t.Fatalf("%d earlier versions are left", got)
	}
	if versions(other.Id) != 1 {
		t.Fatal("one workspace's policy was applied to another")
	}
	// A version that was replaced just now can be restored, even if it was written long ago.
	ann.token = g.world.user.token(t, ann.workspace, ann.id, g.clock.Now())
	ann.changes(n, map[string]any{"body": "written over"})
	g.tidied(10*24*time.Hour-time.Hour, g.workspace)
	if got := versions(n.Id); got != 1 {
		t.Fatalf("%d earlier versions, want the previous one", got)
	}
	g.tidied(2*time.Hour, g.workspace)
	if got := versions(n.Id); got != 0 {
		t.Fatalf("%d earlier versions are left", got)
	}
}
