package server_test

import (
	"net/http"
	"testing"

	"noteworks.dev/services/api/gen/rest/noterest"
	userv1 "noteworks.dev/services/api/gen/user/v1"
	"noteworks.dev/services/internal/testing/servicetest"
)

func TestOnlyThePrivateNotesOfSomebodyWhoHasLeftAreDeleted(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	user := w.userEvents()
	ann, bob, back := w.person("Ann"), w.person("Bob"), w.person("Back")
	below := func(parent string) string {
		return read[struct{ ID string }](bob.do("POST", notes, map[string]any{"parentId": parent}).Want(http.StatusCreated)).ID
	}
	diary, old, kept := bob.writes("Diary", "dear").Id, bob.writes("Old", "").Id, back.writes("Kept", "").Id
	minutes, oldMinutes := below(diary), below(old)
	bob.shares(minutes, ann, "viewer")
	bob.shares(oldMinutes, ann, "viewer")
	bob.do("PUT", notes+"/"+below(minutes)+"/restricted", nil).Want(http.StatusNoContent)
	bob.do("DELETE", notes+"/"+old, nil).Want(http.StatusNoContent)

	user.say(bob.id, &userv1.UserDeparted{UserId: back.id, SuccessorId: ann.id, PrivateNotes: "delete"}, // late: they are active
		&userv1.UserDeactivated{UserId: bob.id, Version: 2}, &userv1.UserDeparted{UserId: bob.id, SuccessorId: ann.id, PrivateNotes: "delete"})
	servicetest.Eventually(t, "his notes are gone", func() bool { return w.db.Count(t, "select count(*) from notes where owner_id = $1", bob.id) == 0 })
	w.noOwnJobs()
	back.reads(kept)
	if got := ann.reads(minutes); got.Owner.Id != ann.id || got.HasChildren {
		t.Errorf("the shared note is %+v", got)
	}
	counted := w.db.Count(t, "select sum(notes) from note_usage where workspace_id = $1", w.workspace)
	if w.rows("notes") != 2 || counted != 2 {
		t.Error("other notes are there or counted than Kept and the minutes")
	}
}

func TestThePagesOfASiteGoToTheSuccessorWhoIsNotified(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.person("Ann"), w.person("Bob")
	below := func(parent string) string {
		created := bob.do("POST", notes, map[string]any{"parentId": parent})
		return read[struct{ ID string }](created.Want(http.StatusCreated)).ID
	}
	site := below(bob.writes("Private above", "").Id)
	page, restricted, trashed := below(site), below(site), below(site)
	below(restricted)
	bob.do("PUT", notes+"/"+restricted+"/restricted", nil).Want(http.StatusNoContent)
	bob.do("DELETE", notes+"/"+trashed, nil).Want(http.StatusNoContent)

	w.userEvents().say(bob.id, &userv1.UserDeactivated{UserId: bob.id, Version: 2},
		&userv1.UserDeparted{UserId: bob.id, SuccessorId: ann.id, PrivateNotes: "delete", SiteNoteIds: []string{site}})
	servicetest.Eventually(t, "his notes are gone", func() bool {
		return w.db.Count(t, "select count(*) from notes where owner_id = $1", bob.id) == 0
	})
	if got := ann.reads(page); got.Owner.Id != ann.id || w.rows("notes") != 2 {
		t.Errorf("%d notes are left, and the page is %+v", w.rows("notes"), got)
	}
	inbox := read[noterest.NotificationList](ann.do("GET", "/api/v1/notifications", nil).Want(http.StatusOK)).Items
	if len(inbox) != 1 || inbox[0].NoteId != site || inbox[0].Actor.Name != "Bob" {
		t.Errorf("the successor's inbox has %+v", inbox)
	}
}
