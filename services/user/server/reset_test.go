package server_test

import (
	"net/http"
	"strings"
	"testing"
	"time"
)

// allowed returns a code with which the person can choose a new password.
func (b *browser) allowed(who *browser) string {
	b.w.t.Helper()
	var made struct {
		Code      string
		ExpiresAt time.Time
	}
	b.post("/api/v1/users/"+who.user.ID+"/password-reset", nil).Want(http.StatusCreated).Decode(&made)
	if left := made.ExpiresAt.Sub(b.w.clock.Now()).Round(time.Minute); left != 24*time.Hour {
		b.w.t.Errorf("the code lasts %v", left)
	}
	return made.Code
}

func (b *browser) resets(code, password string) answer {
	b.w.t.Helper()
	return b.signedIn(b.post("/api/v1/auth/reset-password", map[string]string{"code": code, "password": password}))
}

const newPassword = "a brand new password"

func TestAForgottenPasswordIsReplacedOnceWithTheOwnersCode(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	owner, ann := w.owner(w.slug), w.signUp("Ann")
	code := owner.allowed(ann)
	again := w.browser(w.slug)
	again.resets(code, "short").Problem(http.StatusBadRequest, "password-too-short")
	ann.get("/api/v1/me").Want(http.StatusOK)

	events := w.since(func() { again.resets(code, newPassword).Want(http.StatusOK) })
	requireTypes(t, events, "user.v1.SessionsRevoked")
	again.get("/api/v1/me").Want(http.StatusOK)
	again.refresh().Want(http.StatusOK)
	ann.get("/api/v1/me").Problem(http.StatusUnauthorized, "session-ended")
	ann.login("ann@example.org", password).Problem(http.StatusUnauthorized, "wrong-credentials")
	ann.login("ann@example.org", newPassword).Want(http.StatusOK)
	again.resets(code, newPassword).Problem(http.StatusForbidden, "reset-invalid")
	w.logs.RequireNoErrors(t)
}

// The gateway refuses sessions that began before the event, and knows their start only to a millisecond.
func TestTheEventOfAResetSparesTheSessionThatTheResetOpens(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	code, ann := w.owner(w.slug).allowed(w.signUp("Ann")), w.browser(w.slug)
	events := w.since(func() { ann.resets(code, newPassword).Want(http.StatusOK) })
	requireTypes(t, events, "user.v1.SessionsRevoked")
	var sessions struct{ Items []struct{ ID string } }
	ann.get("/api/v1/me/sessions").Want(http.StatusOK).Decode(&sessions)
	if spared := events[0].Data["keepSessionId"]; len(sessions.Items) != 1 || spared != sessions.Items[0].ID {
		t.Errorf("the event spares %v, and her sessions are %v", spared, sessions.Items)
	}
}

func TestACodeThatIsNoLongerValidResetsNothing(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	owner, ann, bob := w.owner("default"), w.signUp("Ann"), w.signUp("Bob")
	stranger := w.browser("default")
	refused := func(what, code string) {
		t.Helper()
		if a := stranger.resets(code, newPassword); a.Status != http.StatusForbidden || !strings.Contains(string(a.Body), "reset-invalid") {
			t.Errorf("%s: %d %s", what, a.Status, a.Body)
		}
	}
	replaced := owner.allowed(ann)
	code := owner.allowed(ann)
	refused("replaced", replaced)
	_, secret, _ := strings.Cut(code, ".")
	for what, odd := range map[string]string{
		"of somebody else": bob.user.ID + "." + secret, "of nobody": newID(t) + "." + secret,
	} {
		refused(what, odd)
	}
	for _, odd := range []string{ann.user.ID, ann.user.ID + ".", "." + secret, strings.ToUpper(code), "%00", code + strings.Repeat("x", 100)} {
		stranger.resets(odd, newPassword).Problem(http.StatusBadRequest, "invalid-code")
	}
	w.apply("acme")
	w.browser("acme").resets(code, newPassword).Problem(http.StatusForbidden, "reset-invalid")

	changed := map[string]string{"currentPassword": password, "newPassword": "chosen by herself"}
	ann.patch("/api/v1/me", changed).Want(http.StatusOK)
	refused("after the password was changed", code)

	code = owner.allowed(bob)
	owner.post("/api/v1/users/"+bob.user.ID+"/deactivate", nil).Want(http.StatusNoContent)
	refused("of a deactivated person", code)
	owner.post("/api/v1/users/"+bob.user.ID+"/password-reset", nil).Problem(http.StatusNotFound, "not-found")

	code = owner.allowed(ann)
	w.clock.Move(24 * time.Hour)
	refused("expired", code)
	w.browser("default").login("ann@example.org", "chosen by herself").Want(http.StatusOK)
}

func TestOnlyTheOwnerAllowsANewPassword(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.signUp("Ann"), w.signUp("Bob")
	ann.post("/api/v1/users/"+bob.user.ID+"/password-reset", nil).Problem(http.StatusForbidden, "owner-only")
	w.owner(w.slug).post("/api/v1/users/"+newID(t)+"/password-reset", nil).Problem(http.StatusNotFound, "not-found")
}
