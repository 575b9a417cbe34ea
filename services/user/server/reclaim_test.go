package server_test

import (
	"fmt"
	"net/http"
	"testing"
)

func TestAProvidersFirstSignInEndsTheStrangersTokensAndLinks(t *testing.T) {
	t.Parallel()
	p := startProvider(t)
	w, _, stranger := startWithNote(t, p.using())
	here, token, link := stranger.place().ID, stranger.createToken("write"), stranger.createLink(nil)
	without := w.cfg
	withoutPasswords(&without)
	v := w.browser("default").visit()
	v.addr = w.start(without).HTTPAddr()

	events := w.since(func() { v.mustSignIn(p) })
	w.requireRefused(here, token.Token, "invalid-token")
	w.requireGone(link)
	requireTypes(t, events, "user.v1.SessionsRevoked user.v1.SessionsRevoked") // gateways have exchanged the token
	if ended := fmt.Sprint(events[1].Data["sessionIds"]); ended != "["+token.ID+"]" {
		t.Errorf("gateways are told to refuse %s", ended)
	}
}

func TestANewPasswordEndsTokensAndLinksIfThePersonWantsIt(t *testing.T) {
	t.Parallel()
	w, _, ann := startWithNote(t)
	owner := w.owner("default")
	here, token, owners, link := ann.place().ID, ann.createToken("write"), owner.createToken("read"), ann.createLink(nil)
	ann.resets(owner.allowed(ann), newPassword).Want(http.StatusOK)
	w.mustExchange(here, token.Token)
	w.open("default", link, nil).Want(http.StatusOK)

	reset := func(code string) answer {
		return ann.signedIn(ann.post("/api/v1/auth/reset-password", map[string]any{"code": code, "password": password, "endTokensAndLinks": true}))
	}
	reset(ann.user.ID+".guessed").Problem(http.StatusForbidden, "reset-invalid")
	w.mustExchange(here, token.Token)

	reset(owner.allowed(ann)).Want(http.StatusOK)
	w.requireRefused(here, token.Token, "invalid-token")
	w.requireGone(link)
	w.mustExchange(here, owners.Token)
	ann.get("/api/v1/me").Want(http.StatusOK)
	requireStory(t, owner.audited("action=link.ended"), "Ann: link.ended")
	requireStory(t, owner.audited("action=token.ended"), "Ann: token.ended")
}

// The note service is asked between the check of the session and the saving of the link.
func TestARequestThatIsUnderWayLeavesNoLinkAfterItsSessionEnded(t *testing.T) {
	t.Parallel()
	w, notes, stranger := startWithNote(t)
	ann := w.browser("default")
	ann.login("ann@example.org", password).Want(http.StatusOK)
	notes.whenAsked(func() { ann.do(http.MethodDelete, "/api/v1/me/sessions", nil) })
	stranger.post(linksPath, map[string]any{"role": "viewer"}).Problem(http.StatusUnauthorized, "session-ended")
	if links := ann.links(); len(links) > 0 {
		t.Errorf("the links are %+v", links)
	}
}
