package server_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/api/gen/rest/noterest"
	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/test/testenv"
)

func (p *person) follows(n noterest.Note, on bool) {
	p.t.Helper()
	settings := map[string]any{"level": "everything", "changes": on}
	p.do("PUT", notes+"/"+n.Id+"/notifications", settings).Want(http.StatusNoContent)
}

// changed waits until a follower's change of the note is recorded.
func (w *world) changed(n noterest.Note) {
	w.t.Helper()
	servicetest.Eventually(w.t, "the change of "+n.Title, func() bool {
		return w.db.Count(w.t, "select count(*) from followed_changes where note_id = $1", n.Id) > 0
	})
}

// notifiesFollowersAfter lets so much time pass for the recorded changes, and runs the job.
func (w *world) notifiesFollowersAfter(wait time.Duration) {
	w.t.Helper()
	w.db.Exec(w.t, `update followed_changes set first_at = first_at - $2::interval, last_at = last_at - $2::interval
		where workspace_id = $1`, w.workspace, wait)
	w.db.Exec(w.t, `insert into river_job (kind, args, metadata)
		values ('notify-followers', '{}', jsonb_build_object('workspace', $1::text))`, w.workspace)
	w.done("notify-followers")
}

// requireChanges compares the follower's notifications, newest first, such as "Plan by Ann since 1, New by Cyd".
func (p *person) requireChanges(what string, want ...string) {
	p.t.Helper()
	var got []string
	for _, n := range p.notified() {
		if n.Changes == nil {
			continue
		}
		var changes []string
		if n.Trashed != nil {
			changes = append(changes, fmt.Sprintf("%d trashed in %q", *n.Trashed, n.NoteTitle))
		}
		for _, c := range *n.Changes {
			var names []string
			for _, author := range c.Authors {
				names = append(names, author.Name)
			}
			one := c.Title + " by " + strings.Join(slices.Sorted(slices.Values(names)), "+")
			if c.Since != nil {
				one += fmt.Sprint(" since ", *c.Since)
			}
			changes = append(changes, one)
		}
		got = append(got, strings.Join(slices.Sorted(slices.Values(changes)), ", "))
	}
	if !slices.Equal(got, want) {
		p.t.Errorf("%s: %s is notified of %q, want %q", what, p.name, got, want)
	}
}

func TestAFollowerGetsOneNotificationForATreeUntilTheyReadIt(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, ben, cyd := w.person("Ann"), w.person("Ben"), w.person("Cyd")
	top := ann.writes("Top", "a")
	plan, own := ann.writesBelow(top, "Plan", "a"), ann.writesBelow(top, "Own", "a")
	secret := ann.writesBelow(top, "Secret", "a")
	ann.restricts(secret)
	ann.shares(top.Id, ben, "editor")
	ann.shares(top.Id, cyd, "editor")
	ben.follows(top, true)

	w.indexed(ann.retypes(secret.Id, "a", "b"))
	w.indexed(ben.retypes(own.Id, "a", "b"))
	w.changed(ann.retypes(plan.Id, "a", "b"))
	added := cyd.writesBelow(plan, "New", "")
	w.changed(added)
	w.notifiesFollowersAfter(time.Minute)
	ben.requireChanges("while they work")
	w.notifiesFollowersAfter(9 * time.Minute)
	ben.requireChanges("after the pause", "New by Cyd, Plan by Ann since 1")
	id := ben.notified()[0].Id
	mail, _ := about[*notev1.NotificationsMissed](w.heard, ben.id)
	if mail.GetChangesId() != id || mail.GetCount() != 1 {
		t.Errorf("the event for the e-mail is %v", mail)
	}

	w.changed(cyd.changes(cyd.reads(plan.Id), map[string]any{"body": "c"}))
	w.notifiesFollowersAfter(10 * time.Minute)
	ben.requireChanges("while it is unread", "New by Cyd, Plan by Ann+Cyd since 1")
	ann.restricts(added)
	ben.requireChanges("without access to one", "Plan by Ann+Cyd since 1")

	ben.readsAll()
	w.changed(ann.changes(ann.reads(plan.Id), map[string]any{"body": "d"}))
	w.notifiesFollowersAfter(10 * time.Minute)
	ben.requireChanges("after reading it", "Plan by Ann since 3", "Plan by Ann+Cyd since 1")
	ann.trashes(plan.Id)
	ben.requireChanges("without any of the notes")
}

func TestAChangeBetweenTheFollowersOwnIsNotMissed(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, ben := w.person("Ann"), w.person("Ben")
	n := ann.writes("Plan", "40")
	ann.shares(n.Id, ben, "editor")
	ben.follows(n, true)
	ben.setsProperty(n.Id, "Status", nil, "Open").Want(http.StatusOK)
	ann.retypes(n.Id, "40", "45")
	ben.setsProperty(n.Id, "Size", nil, "S").Want(http.StatusOK)
	w.changed(n)
	w.notifiesFollowersAfter(10 * time.Minute)
	ben.requireChanges("her price", "Plan by Ann since 2")
}

func TestAFollowerLearnsWhoseSuggestionWasAccepted(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, ben, cyd := w.person("Ann"), w.person("Ben"), w.person("Cyd")
	n := ann.writes("Plan", "Hello")
	ann.shares(n.Id, ben, "viewer")
	ann.shares(n.Id, cyd, "commenter")
	ben.follows(n, true)
	ann.do("POST", cyd.suggests(n, "Hello", "Hi")+"/accept", nil).Want(http.StatusOK)
	w.changed(n)
	w.notifiesFollowersAfter(10 * time.Minute)
	ben.requireChanges("both", "Plan by Ann+Cyd since 1")
}

func TestADraftIsNewForFollowersWhenItsRestrictionEnds(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, ben := w.person("Ann"), w.person("Ben")
	top := ann.writes("Top", "")
	draft := ann.writesBelow(top, "Draft", "")
	ann.restricts(draft)
	ann.shares(top.Id, ben, "viewer")
	ben.follows(top, true)
	ann.do("DELETE", notes+"/"+draft.Id+"/restricted", nil).Want(http.StatusNoContent)
	w.notifiesFollowersAfter(10 * time.Minute)
	ben.requireChanges("once he can read it", "Draft by Ann")
}

func TestNotesThatAreMovedInAreNewAndTrashedOnesAreCounted(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, ben := w.person("Ann"), w.person("Ben")
	top, moved := ann.writes("Top", "a"), ann.writes("Moved", "")
	child := ann.writesBelow(moved, "Child", "")
	ann.restricts(ann.writesBelow(moved, "Secret", ""))
	ann.shares(top.Id, ben, "viewer")
	ben.follows(top, true)
	requireLater := func(what string, want ...string) {
		t.Helper()
		w.notifiesFollowersAfter(10 * time.Minute)
		ben.requireChanges(what, want...)
	}

	ann.moves(moved, map[string]any{"parentId": top.Id}).Want(http.StatusOK)
	requireLater("after the move", "Child by Ann, Moved by Ann")
	ann.trashes(moved.Id)
	requireLater("in the trash", `2 trashed in "Top"`)
	w.changed(ann.retypes(top.Id, "a", "b"))
	requireLater("a later change has its own", "Top by Ann since 1", `2 trashed in "Top"`)
	ben.readsAll()
	ann.restores(moved.Id).Want(http.StatusOK)
	const both = "Child by Ann, Moved by Ann"
	requireLater("restored", both, "Top by Ann since 1", both)
	ben.readsAll()
	ann.moves(child, map[string]any{"parentId": top.Id}).Want(http.StatusOK)
	ann.trashes(child.Id)
	ann.restores(child.Id).Want(http.StatusOK)
	requireLater("moved within the tree, and trashed for a moment", both, "Top by Ann since 1", both)
	ann.trashes(child.Id)
	ann.destroys(child.Id)
	ann.trashes(top.Id)
	requireLater("without the tree", `3 trashed in ""`)
}

func TestAStateThatIsPublishedAgainCorrectsASuspension(t *testing.T) {
	t.Parallel()
	g := newWorkspace(t).governed()
	g.applies(&workspacev1.Policy{})
	g.db.Exec(t, "update workspaces set suspended = true where workspace_id = $1", g.workspace) // as 0.5.0 left it
	g.user.say(g.workspace, g.state(&workspacev1.Policy{}, g.version))
	g.db.Await(t, "select count(*) from workspaces where suspended and workspace_id = '"+g.workspace+"'", 0)
}

func TestAFollowerIsNotifiedAfterAnHourWithoutAPause(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, ben := w.person("Ann"), w.person("Ben")
	n := ann.writes("Plan", "a")
	ann.shares(n.Id, ben, "viewer")
	ben.follows(n, true)
	w.changed(ann.retypes(n.Id, "a", "b"))
	w.db.Exec(t, "update followed_changes set last_at = last_at + interval '1 hour' where note_id = $1", n.Id)
	w.notifiesFollowersAfter(50 * time.Minute)
	ben.requireChanges("before the hour")
	w.notifiesFollowersAfter(10 * time.Minute)
	ben.requireChanges("after it", "Plan by Ann since 1")
}

func TestAnImportIntoAFollowedTreeGivesOneNotification(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, ben := w.person("Ann"), w.person("Ben")
	top := ann.writes("Top", "")
	ann.shares(top.Id, ben, "viewer")
	ben.follows(top, true)
	requests := testenv.Size(t, 2, 10)
	old := map[string]any{"parentId": top.Id, "createdAt": "2020-01-01T00:00:00Z", "updatedAt": "2020-01-01T00:00:00Z"}
	for range requests {
		answer := ann.do("POST", "/api/v1/import", map[string]any{"items": slices.Repeat([]any{old}, 100)})
		if got := len(read[noterest.ImportedNotes](answer.Want(http.StatusOK)).Items); got != 100 {
			t.Fatalf("%d of 100 notes were imported", got)
		}
	}
	w.db.Await(t, "select count(*) from followed_changes where person_id = '"+ben.id+"'", 100*requests)
	w.notifiesFollowersAfter(10 * time.Minute)
	if all := ben.notified(); len(all) != 2 || len(*all[0].Changes) != 100 || all[0].Actor.Name != "Ann" {
		t.Errorf("Ben has %d notifications, the first is %+v", len(all), all[0])
	}
}

func TestTheNearestChoiceToFollowCountsAndAReleasedRequestLeavesItAlone(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, ben := w.person("Ann"), w.person("Ben")
	top := ann.writes("Top", "a")
	noisy := ann.writesBelow(top, "Noisy", "a")
	ann.shares(top.Id, ben, "viewer")
	ben.follows(top, true)
	ben.follows(noisy, false)
	ben.do("PUT", notes+"/"+top.Id+"/notifications", map[string]any{"level": "mentions"}).Want(http.StatusNoContent)
	for n, want := range map[string]bool{top.Id: true, noisy.Id: false} {
		got := read[noterest.NotificationLevel](ben.do("GET", notes+"/"+n+"/notifications", nil).Want(http.StatusOK))
		if *got.Changes != want {
			t.Errorf("changes is %v, want %v", *got.Changes, want)
		}
	}
	w.indexed(ann.retypes(noisy.Id, "a", "b"))
	w.changed(ann.retypes(top.Id, "a", "b"))
	w.notifiesFollowersAfter(10 * time.Minute)
	ben.requireChanges("a tree without one branch", "Top by Ann since 1")

	ben.readsAll()
	w.changed(ann.changes(ann.reads(top.Id), map[string]any{"body": "c"}))
	ben.follows(top, false)
	w.notifiesFollowersAfter(10 * time.Minute)
	ben.requireChanges("after the end", "Top by Ann since 1")
}

func TestASuspendedWorkspaceSendsNothingAndResumesWithoutAFlood(t *testing.T) {
	t.Parallel()
	g := startWorld(t, reachingLoopback).governed()
	ann, ben := g.person("Ann"), g.person("Ben")
	day, due := g.dueSoon()
	for range 12 {
		ann.writes("Due", due)
	}
	g.db.Await(t, "select count(*) from note_search", 12)
	n := ann.writes("Plan", "a")
	ann.shares(n.Id, ben, "viewer")
	ben.follows(n, true)
	g.applies(&workspacev1.Policy{Suspended: true})
	g.changed(ann.retypes(n.Id, "a", "b")) // the gateway would refuse it

	g.remindsAt(day.Add(12 * time.Hour))
	ann.requireReminders()
	if n := g.db.Count(t, "select count(*) from notifications where told"); n > 0 {
		t.Errorf("%d notifications were sent", n)
	}
	g.applies(&workspacev1.Policy{})
	g.remindsAt(day.Add(13 * time.Hour))
	ann.requireReminders(slices.Repeat([]string{"Due"}, 10)...)
	ben.renews()
	ben.requireChanges("after resuming", "Plan by Ann since 1")
}

func TestWebhooksWaitWhileTheirWorkspaceIsSuspendedAndOldOnesAreDropped(t *testing.T) {
	t.Parallel()
	g := startWorld(t, reachingLoopback).governed()
	ann := g.person("Ann")
	r := ann.subscribes(nil)
	g.applies(&workspacev1.Policy{Suspended: true})
	ann.writes("Old", "") // the gateway would refuse it
	ann.writes("Recent", "")
	g.rests(2, 30*time.Second)
	g.db.Exec(t, `update webhook_deliveries set at = at - interval '25 hours'
		where note_id = (select id from notes where title = 'Old')`)
	g.later(time.Minute)
	g.rests(1, 30*time.Second)
	if got := r.awaits(0); len(got) > 0 {
		t.Errorf("%d requests while it is suspended", len(got))
	}
	g.applies(&workspacev1.Policy{})
	g.later(time.Minute)
	r.requireHeard("note.created Recent")
}

func BenchmarkTreesWithFollowers(b *testing.B) {
	w := startWorld(b)
	ann := w.person("Ann")
	for _, followers := range []int{0, 200} {
		top := ann.writes("Handbook", "")
		branch := ann.writesBelow(top, "Branch", "")
		w.grows(branch, 999, 10)
		for i := range followers {
			follower := w.person(fmt.Sprint("Follower ", i))
			ann.shares(top.Id, follower, "viewer")
			follower.follows(top, true)
		}
		b.Run(fmt.Sprintf("trash 1,000 notes with %d followers", followers), func(b *testing.B) {
			var took []time.Duration
			for b.Loop() {
				began := time.Now()
				ann.in(b).do("DELETE", notes+"/"+branch.Id, nil).Want(http.StatusNoContent)
				took = append(took, time.Since(began))
				ann.in(b).do("POST", notes+"/"+branch.Id+"/restore", nil).Want(http.StatusOK)
			}
			spread(b, took)
		})
	}
}
