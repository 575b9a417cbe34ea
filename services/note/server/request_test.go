package server_test

import (
	"net/http"
	"testing"

	"noteworks.dev/services/api/gen/rest/noterest"

	notev1 "noteworks.dev/services/api/gen/note/v1"
)

func (p *person) asksFor(noteID string) answer {
	p.t.Helper()
	return p.do("POST", notes+"/"+noteID+"/access-requests", nil)
}

// requests returns the names of those who ask to see a note.
func (p *person) requests(noteID string) (names []string) {
	p.t.Helper()
	for _, r := range read[noterest.AccessRequestList](p.do("GET", notes+"/"+noteID+"/access-requests", nil).Want(http.StatusOK)).Items {
		names = append(names, r.User.Name)
	}
	return names
}

func TestThoseWhoCanShareANoteHearWhoAsksForIt(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob, cem, eve := w.person("Ann"), w.person("Bob"), w.person("Cem"), w.person("Eve")
	n := ann.writes("Plan", "")
	ann.shares(n.Id, bob, "editor")
	ann.shares(n.Id, cem, "viewer")

	eve.asksFor(n.Id).Want(http.StatusNoContent)
	if m, e := about[*notev1.AccessRequested](w.heard, n.Id); m.GetPersonId() != eve.id || m.GetTitle() != "Plan" || !same(e.Audience, ids(ann, bob)) {
		t.Errorf("AccessRequested %v for %v", m, e.Audience)
	}
	eve.asksFor(n.Id).Want(http.StatusNoContent) // again
	if got := bob.requests(n.Id); !same(got, []string{"Eve"}) {
		t.Errorf("bob sees the requests of %v", got)
	}
	cem.do("GET", notes+"/"+n.Id+"/access-requests", nil).Problem(http.StatusForbidden, "role-too-low")

	bob.do("DELETE", notes+"/"+n.Id+"/access-requests/"+eve.id, nil).Want(http.StatusNoContent)
	eve.asksFor(n.Id).Want(http.StatusNoContent)
	ann.shares(n.Id, eve, "viewer")
	ann.do("DELETE", notes+"/"+n.Id+"/shares/"+eve.id, nil).Want(http.StatusNoContent)
	if got := ann.requests(n.Id); got != nil {
		t.Errorf("answered, and still there: %v", got)
	}
	if got := len(allAbout[*notev1.AccessRequested](w.heard, n.Id, 2)); got != 2 {
		t.Errorf("%d events about three requests, of which one was a repeat", got)
	}
}

func TestAskingForANoteDoesNotTellWhetherItExists(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, eve := w.person("Ann"), w.person("Eve")
	there, trashed := ann.writes("There", ""), ann.writes("Trashed", "")
	ann.do("DELETE", notes+"/"+trashed.Id, nil).Want(http.StatusNoContent)
	for _, id := range []string{there.Id, trashed.Id, newID()} {
		if a := eve.asksFor(id).Want(http.StatusNoContent); len(a.Body) > 0 {
			t.Errorf("answer: %s", a.Body)
		}
	}
	ann.asksFor(there.Id).Problem(http.StatusConflict, "already-shared")
	if n := w.rows("access_requests"); n != 1 {
		t.Errorf("%d requests, want the one for a note that is there", n)
	}
	ann.do("DELETE", notes+"/"+there.Id, nil).Want(http.StatusNoContent)
	ann.do("DELETE", notes+"/"+there.Id+"?permanently=true", nil).Want(http.StatusNoContent)
	if n := w.rows("access_requests"); n != 0 {
		t.Error("the request is left after the note")
	}
}
