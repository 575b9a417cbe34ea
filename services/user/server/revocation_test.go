package server_test

import (
	"net/http"
	"testing"

	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/internal/testing/servicetest"
)

func TestALeaverCannotReturnByTheirOwnInvitationOrJoinLink(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	owner := w.owner(w.slug)
	ada := owner.appoints(w.signUp("Ada"))
	owner.admit("invitation").Want(http.StatusOK)
	codes, owners := []string{ada.invite("home@example.org").Code, ada.joinLink(30).Code}, owner.invite("bob@example.org")
	owner.do(http.MethodDelete, "/api/v1/users/"+ada.user.ID+"?successor="+owner.user.ID, nil).Want(http.StatusNoContent)
	for _, code := range codes {
		w.browser(w.slug).join("home@example.org", code).Problem(http.StatusForbidden, "invitation-invalid")
	}
	w.browser(w.slug).join("bob@example.org", owners.Code).Want(http.StatusCreated)
}

// The note service is asked between the check of the session and the saving of the invitation.
func TestARequestThatIsUnderWayLeavesNoInvitationAfterADismissal(t *testing.T) {
	t.Parallel()
	w, notes, ann := startWithNote(t)
	owner := w.owner("default")
	owner.appoints(ann)
	notes.whenAsked(func() { owner.patch("/api/v1/users/"+ann.user.ID, fields{"admin": false}) })
	ann.post("/api/v1/invitations", fields{"email": "gwen@example.org", "guest": true, "share": fields{"noteId": noteID, "role": "editor"}}).
		Problem(http.StatusForbidden, "owner-only")
}

func TestWhatNamesAPermanentlyDeletedNoteIsRevoked(t *testing.T) {
	t.Parallel()
	w, _, ann := startWithNote(t)
	owner, helper, here := w.owner("default"), w.app(), ann.place().ID
	owner.appoints(ann)
	below := func(note string) apiToken {
		return read[apiToken](ann.post("/api/v1/me/tokens", fields{"name": "Backup", "scope": "write", "expiresInDays": 30, "below": note}).Want(http.StatusCreated))
	}
	link, token, other := ann.createLink(nil), below(noteID), below(newID(t))
	consent := helper.request()
	consent["access"], consent["below"] = "write", noteID
	ann.post(appsAt, consent).Want(http.StatusCreated)
	ann.post("/api/v1/invitations", fields{"email": "gwen@example.org", "guest": true, "share": fields{"noteId": noteID, "role": "editor"}}).Want(http.StatusCreated)
	ann.invite("bob@example.org")

	w.notes()(&notev1.NoteAudited{NoteId: noteID, Action: "note.deleted", ActorId: ann.user.ID})
	servicetest.Eventually(t, "the deletion in the audit log", func() bool { return len(owner.audited("action=note.deleted")) > 0 })
	w.requireGone(link) // although the simulated note service has a note with this id again
	w.requireRefused(here, token.Token, "invalid-token")
	w.mustExchange(here, other.Token)
	if open := ann.invitations("").Items; len(open) != 1 || open[0].Email != "bob@example.org" || w.db.Count(t, "select count(*) from connected_apps") > 0 {
		t.Errorf("the app is left, or the invitations are %+v", open)
	}
	requireStory(t, owner.audited("action=link.ended"), ": link.ended")
}
