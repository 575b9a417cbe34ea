package server_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"noteworks.dev/services/internal/testing/servicetest"
)

func (b *browser) opens(code string) answer {
	return b.post("/api/v1/auth/invitation", map[string]string{"code": code})
}

func TestAnInvitedAddressJoinsOnlyByItsOwnCode(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	owner, gus := w.owner(w.slug), w.browser(w.slug)
	made := owner.invite("gus@example.org")
	gus.join("gus@example.org", "").Problem(http.StatusForbidden, "address-invited")
	gus.join("gus@example.org", owner.joinLink(1).Code).Problem(http.StatusForbidden, "address-invited")

	var opened invitation
	if gus.opens(made.Code).Want(http.StatusOK).Decode(&opened); opened.Email != "gus@example.org" {
		t.Errorf("the invitation is for %q", opened.Email)
	}
	gus.join("gus@example.org", made.Code).Want(http.StatusCreated)
	gus.opens(made.Code).Problem(http.StatusForbidden, "invitation-invalid")
	gus.opens("").Problem(http.StatusForbidden, "invitation-invalid")
}

func TestAnInvitationIsNeverReplacedInSilence(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	owner := w.owner(w.slug)
	first := owner.invite("bob@example.org")
	owner.post("/api/v1/invitations", map[string]any{"email": "bob@example.org", "guest": true, "replace": false}).
		Problem(http.StatusConflict, "already-invited")
	owner.opens(first.Code).Want(http.StatusOK)

	if second := owner.invite("bob@example.org"); first.Replaced || !second.Replaced {
		t.Errorf("the responses are %+v and %+v", first, second)
	}
	if entries := owner.audited("action=invitation.deleted"); len(entries) != 1 {
		t.Errorf("the audit log has %v", entries)
	}
}

func TestAllSpellingsOfAnAddressAreOnePerson(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	owner, b := w.owner(w.slug), w.browser(w.slug)
	owner.admit("invitation").Want(http.StatusOK)
	b.join("JÜRGEN@xn--mller-kva.example", owner.invite("jürgen@müller.example").Code).Want(http.StatusCreated)
	b.login("ju\u0308rgen@müller.example", password).Want(http.StatusOK)
	owner.post("/api/v1/invitations", map[string]string{"email": "jürgen@müller.example"}).
		Problem(http.StatusConflict, "already-member")
}

func TestTheListSaysWhatBecameOfEachEmail(t *testing.T) {
	t.Parallel()
	office := startPostOffice(t, "127.0.0.1:0")
	owner := startWorld(t, office.settings).owner("default")
	for _, email := range []string{"jürgen@example.org", "refused@example.org", "later@elsewhere.example"} {
		owner.invite(email)
	}
	servicetest.Eventually(t, "the outcomes", func() bool {
		return slices.EqualFunc(owner.invitations("").Items, []string{"waiting", "failed", "sent"},
			func(i invitation, want string) bool { return i.Mail == want })
	})
	office.code("jürgen@example.org")
}

func TestTheEmailOfARevokedInvitationIsNotSent(t *testing.T) {
	t.Parallel()
	office := startPostOffice(t, "127.0.0.1:0")
	w := startWorld(t, office.settings)
	owner := w.owner("default")
	made := owner.invite("later@elsewhere.example") // the server refuses it for now
	owner.do(http.MethodDelete, "/api/v1/invitations/"+made.ID, nil).Want(http.StatusNoContent)
	w.clock.Move(time.Hour)
	w.requireNoMail()
}

func TestANoteIsAddedToAnInvitationWhichKeepsItsLinkAndItsKind(t *testing.T) {
	t.Parallel()
	w, notes, ann := startWithNote(t)
	owner := w.owner("default")
	notes.set(owner.user.ID, true)
	made, list := owner.invite("bob@example.org"), "/api/v1/notes/"+noteID+"/invitations"
	give := func(b *browser, role string) answer {
		return b.do(http.MethodPut, list+"/"+made.ID, map[string]string{"role": role})
	}
	pending := func() (roles []string) {
		var got struct{ Items []struct{ Role string } }
		ann.get(list).Want(http.StatusOK).Decode(&got)
		for _, p := range got.Items {
			roles = append(roles, p.Role)
		}
		return roles
	}
	give(ann, "editor").Problem(http.StatusNotFound, "not-found") // only administrators add a note
	give(owner, "owner").Problem(http.StatusBadRequest, "invalid-role")
	give(owner, "editor").Want(http.StatusNoContent)
	ann.do(http.MethodDelete, list+"/"+made.ID, nil).Want(http.StatusNoContent)
	if got := pending(); got != nil {
		t.Errorf("after the removal: %v", got)
	}
	give(owner, "editor").Want(http.StatusNoContent)
	give(ann, "viewer").Want(http.StatusNoContent)
	if got := pending(); !slices.Equal(got, []string{"viewer"}) {
		t.Errorf("the roles are %v", got)
	}

	events := w.since(func() { w.browser("default").join("bob@example.org", made.Code).Want(http.StatusCreated) })
	joined := events[0].Data
	if joined["guest"] == true || !strings.Contains(fmt.Sprint(joined["shares"]), "role:viewer") {
		t.Errorf("Bob joins as %v", joined)
	}
}
