package server_test

import (
	"net/http"
	"testing"
)

func TestALeaverCannotReturnByTheirOwnInvitationOrJoinLink(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	owner := w.owner("default")
	ada := owner.appoints(w.signUp("Ada"))
	owner.admit("invitation").Want(http.StatusOK)
	codes, owners := []string{ada.invite("home@example.org").Code, ada.joinLink(30).Code}, owner.invite("bob@example.org")
	owner.do(http.MethodDelete, "/api/v1/users/"+ada.user.ID+"?successor="+owner.user.ID, nil).Want(http.StatusNoContent)
	for _, code := range codes {
		w.browser("default").join("home@example.org", code).Problem(http.StatusForbidden, "invitation-invalid")
	}
	w.browser("default").join("bob@example.org", owners.Code).Want(http.StatusCreated)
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
