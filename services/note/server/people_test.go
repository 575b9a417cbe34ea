package server_test

import (
	"net/http"
	"testing"
	"time"

	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/api/gen/rest/noterest"
	userv1 "noteworks.dev/services/api/gen/user/v1"
	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/internal/testing/servicetest"
)

func TestNamesFollowTheUserService(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	user := w.userEvents()
	ann := w.stranger("Ann")
	n := ann.writes("Plan", "")
	if n.Owner.Name != "" {
		t.Fatalf("a name before the event: %q", n.Owner.Name)
	}
	user.say(ann.id, &userv1.UserRegistered{UserId: ann.id, Name: "Ann", Role: "owner", Version: 1})
	servicetest.Eventually(t, "the name", func() bool { return ann.reads(n.Id).Owner.Name == "Ann" })
	user.say(ann.id,
		&userv1.UserRenamed{UserId: ann.id, Name: "Ann III", Version: 3},
		&userv1.UserRenamed{UserId: ann.id, Name: "Ann II", Version: 2}, // late
		&userv1.UserDeactivated{UserId: ann.id, Version: 5})
	servicetest.Eventually(t, "the deactivation", func() bool {
		return w.db.Count(t, "select count(*) from people where id = $1 and not active", ann.id) == 1
	})
	if got := ann.reads(n.Id).Owner.Name; got != "Ann III" {
		t.Fatalf("the name is %q: an older version replaced a newer one", got)
	}
	bob := w.person("Bob")
	m := bob.writes("Bob's", "")
	bob.do("PUT", notes+"/"+m.Id+"/shares/"+ann.id, map[string]any{"role": "viewer"}).Problem(http.StatusNotFound, "person-not-found")
	user.say(ann.id,
		&userv1.UserReactivated{UserId: ann.id, Version: 6},
		&userv1.UserDeactivated{UserId: ann.id, Version: 4}) // late
	servicetest.Eventually(t, "the reactivation", func() bool {
		return w.db.Count(t, "select count(*) from people where id = $1 and active", ann.id) == 1
	})
	bob.shares(m.Id, ann, "viewer")
}

func TestUnknownPeopleAreLookedUpInTheDirectory(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ann, bob := w.person("Ann"), w.stranger("Bob")
	n := ann.writes("Plan", "")
	if got := ann.shares(n.Id, bob, "viewer"); got.Name != "Bob" {
		t.Fatalf("share: %+v", got)
	}
	asked := w.user.timesAsked()
	ann.shares(n.Id, bob, "editor")
	if w.user.timesAsked() != asked {
		t.Fatal("a person in the local copy was looked up again")
	}
	path := notes + "/" + n.Id + "/shares/"
	ann.do("PUT", path+newID(), map[string]any{"role": "viewer"}).Problem(http.StatusNotFound, "person-not-found")
	ann.do("PUT", path+w.personOf(newID(), "Elsewhere").id, map[string]any{"role": "viewer"}).Problem(http.StatusNotFound, "person-not-found")
	ann.do("PUT", path+ann.id, map[string]any{"role": "viewer"}).Problem(http.StatusBadRequest, "already-owner")
	ann.do("DELETE", path+ann.id, nil).Problem(http.StatusBadRequest, "already-owner")
	ann.do("DELETE", path+newID(), nil).Problem(http.StatusNotFound, "share-not-found")

	late := w.stranger("Late")
	w.user.Close()
	ann.do("PUT", path+late.id, map[string]any{"role": "viewer"}).Problem(http.StatusServiceUnavailable, "upstream-unavailable")
	ann.shares(n.Id, bob, "commenter") // the copy contains him
	ann.reads(n.Id)                    // everything else works without the user service
}

func TestTheSuccessorGetsTheNotesOfADeletedPerson(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	user := w.userEvents()
	ann, bob, eve := w.person("Ann"), w.person("Bob"), w.person("Eve")
	var own []noterest.Note
	for range 120 { // more than one batch
		own = append(own, ann.writes("Ann's", ""))
	}
	ann.shares(own[0].Id, bob, "viewer")
	ann.shares(own[0].Id, eve, "viewer")
	trashed := ann.writes("Trashed", "")
	ann.do("DELETE", notes+"/"+trashed.Id, nil).Want(http.StatusNoContent)
	foreign := bob.writes("Bob's", "")
	bob.shares(foreign.Id, ann, "editor")

	user.say(ann.id, &userv1.UserDeleted{UserId: ann.id, ActorId: bob.id, SuccessorId: bob.id, Version: 2})
	servicetest.Eventually(t, "the hand-over", func() bool {
		return w.db.Count(t, "select count(*) from river_job where finalized_at is null") == 0 && len(bob.lists("?limit=100").Items) == 100
	})

	got := bob.reads(own[0].Id)
	if got.Role != "owner" || got.Owner.Id != bob.id || got.Version != own[0].Version {
		t.Fatalf("the successor's note: %+v", got)
	}
	if n := w.db.Count(t, "select count(*) from scope_roles where principal_id = $1", ann.id); n != 0 {
		t.Fatalf("ann still sees %d notes", n)
	}
	if n := w.db.Count(t, "select count(*) from notes where owner_id = $1", bob.id); n != 122 {
		t.Fatalf("bob owns %d notes", n)
	}
	if len(bob.lists("?view=trash").Items) != 1 {
		t.Fatal("the successor should also get the trash")
	}
	if changed, e := about[*notev1.NoteOwnerChanged](w.heard, own[0].Id); changed.GetOwnerId() != bob.id || !same(e.Audience, ids(ann, bob, eve)) {
		t.Fatalf("NoteOwnerChanged %v for %v", changed, e.Audience)
	}
	if unshared, _ := about[*notev1.NoteUnshared](w.heard, foreign.Id); unshared.GetPersonId() != ann.id {
		t.Fatalf("NoteUnshared %v", unshared)
	}
	if name := w.db.Count(t, "select count(*) from people where id = $1 and name = '' and deleted", ann.id); name != 1 {
		t.Fatal("the name of a deleted person is kept")
	}
	user.say(ann.id, &userv1.UserRenamed{UserId: ann.id, Name: "Ann again", Version: 9}, &userv1.UserRenamed{UserId: eve.id, Name: "Eva", Version: 2})
	servicetest.Eventually(t, "the event after it", func() bool { return w.db.Count(t, "select count(*) from people where name = 'Eva'") == 1 })
	if w.db.Count(t, "select count(*) from people where name = 'Ann again'") != 0 {
		t.Fatal("a deleted person came back")
	}
}

func TestAllDataOfADeletedWorkspaceIsDeleted(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	user := w.userEvents()
	ann, bob := w.person("Ann"), w.person("Bob")
	other := w.personOf(newID(), "Elsewhere")
	kept := other.writes("Kept", "")
	user.say(w.workspace, &workspacev1.WorkspaceApplied{WorkspaceId: w.workspace, Slug: "acme", Title: "Acme", Version: 1})
	for range 3 {
		n := ann.writes("Plan", "text", "tag")
		ann.shares(n.Id, bob, "viewer")
		ann.discusses(n, "text", "Hm")
		ann.attaches(n, "a.txt", []byte("text"))
		w.indexed(n)
	}
	ann.do("POST", notes, map[string]any{}, header{"Idempotency-Key", "k"}).Want(http.StatusCreated)
	servicetest.Eventually(t, "the workspace", func() bool { return w.db.Count(t, "select count(*) from workspaces where slug = 'acme'") == 1 })

	user.say(w.workspace, &workspacev1.WorkspaceDeleted{WorkspaceId: w.workspace})
	user.say(ann.id, &userv1.UserRegistered{UserId: newID(), Name: "Late", Version: 1})
	for _, table := range []string{"notes", "grants", "places", "scope_roles", "note_marks", "memberships", "groups", "note_revisions", "note_edits", "note_tags", "note_search", "note_usage", "idempotency_keys", "people", "access_requests", "note_threads", "notifications", "notification_levels", "note_files", "file_pieces", "file_objects"} {
		servicetest.Eventually(t, "an empty "+table, func() bool {
			return w.db.Count(t, "select count(*) from "+table+" where workspace_id = $1", w.workspace) == 0
		})
	}
	servicetest.Eventually(t, "the workspace's last event", func() bool {
		return w.db.Count(t, "select count(*) from outbox_forgotten where workspace_id = $1 and type = 'note.v1.WorkspaceCleared'", w.workspace) == 1
	})
	ann.do("POST", notes, map[string]any{}).Problem(http.StatusNotFound, "workspace-not-found")
	other.reads(kept.Id)
}

func TestEntriesIndexedDuringTheDeletionOfAWorkspaceAreDeleted(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	user := w.userEvents()
	ann := w.person("Ann")
	user.say(w.workspace, &workspacev1.WorkspaceApplied{WorkspaceId: w.workspace, Slug: "acme", Title: "Acme", Version: 1})
	w.indexed(ann.writes("First", ""))
	release := w.locks("select from inbox_mark where consumer = 'note-search' for update") // blocks the end of its transactions
	ann.writes("Late", "")
	servicetest.Eventually(t, "an entry that is not committed", func() bool { return w.waiting() == 1 })
	user.say(w.workspace, &workspacev1.WorkspaceDeleted{WorkspaceId: w.workspace})
	servicetest.Eventually(t, "the end of the workspace", func() bool {
		return w.db.Count(t, "select count(*) from outbox_forgotten where workspace_id = $1", w.workspace) == 1
	})
	release()
	servicetest.Eventually(t, "the workspace's last event", func() bool {
		return w.db.Count(t, `select count(*) from inbox_mark m join outbox o on o.event_id::text = m.event_id
			where m.consumer = 'note-search' and o.type = 'note.v1.WorkspaceCleared'`) == 1
	})
	w.db.Await(t, countMarks, 0)
	if n := w.db.Count(t, "select count(*) from note_search where workspace_id = $1", w.workspace); n != 0 {
		t.Errorf("%d entries are left", n)
	}
}

func TestOldKeysRevisionsAndTrashAreDeleted(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	user := w.userEvents()
	ann, bob := w.person("Ann"), w.person("Bob")
	user.say(w.workspace, &workspacev1.WorkspaceApplied{WorkspaceId: w.workspace, Slug: "acme", Title: "Acme", Version: 1})
	servicetest.Eventually(t, "the workspace", func() bool { return w.db.Count(t, "select count(*) from workspaces") == 1 })
	old := ann.writes("Old", "")
	ann.do("DELETE", notes+"/"+old.Id, nil).Want(http.StatusNoContent)
	ann.do("POST", notes, map[string]any{}, header{"Idempotency-Key", "k"}).Want(http.StatusCreated)
	n := ann.writes("Typed", "")
	for range 5 {
		n = ann.changes(n, map[string]any{"body": n.Body + "x"})
	}
	ann.shares(n.Id, bob, "editor")
	n = bob.changes(n, map[string]any{"body": "bob's"})

	w.clock.Move(20 * 24 * time.Hour)
	w.restart()
	w.clock.Move(-18*24*time.Hour - time.Hour)
	w.restart()
	servicetest.Eventually(t, "the end of old keys", func() bool { return w.db.Count(t, "select count(*) from idempotency_keys") == 0 })
	servicetest.Eventually(t, "thinner revisions", func() bool {
		left := w.db.Count(t, "select count(*) from note_revisions where note_id = $1", n.Id)
		return left == 2 || left == 3 // the first one, and the end of ann's series (two if a five-minute limit passed)
	})
	if w.db.Count(t, "select count(*) from note_revisions where note_id = $1 and version in (1, 6)", n.Id) != 2 {
		t.Fatal("the first version and the last one of a series should stay")
	}
	if w.db.Count(t, "select count(*) from notes where id = $1", old.Id) != 1 {
		t.Fatal("the trash was emptied too early")
	}
	w.clock.Move(30 * 24 * time.Hour)
	w.restart()
	servicetest.Eventually(t, "an empty trash", func() bool { return w.db.Count(t, "select count(*) from notes where id = $1", old.Id) == 0 })
	if deleted, e := about[*notev1.NoteDeleted](w.heard, old.Id); deleted.GetActorId() != "" || !same(e.Audience, ids(ann)) {
		t.Fatalf("NoteDeleted %v for %v", deleted, e.Audience)
	}
}

func TestANewWorkspaceContainsANote(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	user := w.userEvents()
	ann, bob := w.stranger("Ann"), w.stranger("Bob")
	user.say(bob.id, &userv1.UserRegistered{UserId: bob.id, Name: "Bob", Role: "member", Version: 1})
	user.say(ann.id, &userv1.UserRegistered{UserId: ann.id, Name: "Ann", Role: "owner", Version: 1})
	servicetest.Eventually(t, "the note", func() bool { return len(ann.lists("").Items) == 1 })
	n := ann.reads(ann.lists("").Items[0].Id)
	if n.Title != "Try this with a colleague" || n.Owner.Name != "Ann" {
		t.Errorf("%+v", n)
	}
	ann.shares(n.Id, bob, "editor")
	bob.changes(bob.reads(n.Id), map[string]any{"body": "Tried."})
	w.spans.RequirePath(t, "process user.v1.UserRegistered", "publish note.v1.NoteCreated")

	user.say(ann.id, &userv1.UserRegistered{UserId: ann.id, Name: "Anne", Role: "owner", Version: 2}) // repeated
	servicetest.Eventually(t, "the name", func() bool { return ann.reads(n.Id).Owner.Name == "Anne" })
	if all := ann.lists("").Items; len(all) != 1 {
		t.Errorf("%d notes", len(all))
	}
}

func TestANewWorkspaceWithALowLimitIsEmpty(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t).governed()
	ann := w.stranger("Ann")
	w.applies(notesLimit(2))
	w.user.say(ann.id, &userv1.UserRegistered{UserId: ann.id, Name: "Ann", Role: "owner", Version: 1})
	servicetest.Eventually(t, "the name", func() bool { return w.db.Count(t, "select count(*) from people where id = $1", ann.id) == 1 })
	if all := ann.lists("").Items; len(all) != 0 {
		t.Errorf("it contains %+v", all)
	}
}
