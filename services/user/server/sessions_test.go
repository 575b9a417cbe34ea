package server_test

import (
	"net/http"
	"strings"
	"testing"
	"time"
)

// opened is an entry of GET /api/v1/me/sessions.
type opened struct {
	ID, Agent, Address string
	UsedAt             time.Time
	Current            bool
}

func (b *browser) sessions() []opened {
	b.w.t.Helper()
	var list struct{ Items []opened }
	b.get("/api/v1/me/sessions").Want(http.StatusOK).Decode(&list)
	return list.Items
}

func TestAPersonSeesWhereTheyAreSignedIn(t *testing.T) {
	t.Parallel()
	w := startWorld(t, trusting("127.0.0.0/8"))
	ann := w.signUp("Ann")
	w.signUp("Bob")
	w.clock.Move(time.Hour)
	phone := w.browser("default")
	credentials := map[string]string{"email": "ann@example.org", "password": password}
	phone.signedIn(phone.do(http.MethodPost, "/api/v1/auth/login", credentials, func(r *http.Request) {
		r.Header.Set("X-Forwarded-For", "203.0.113.9")
		r.Header.Set("User-Agent", "Phone/1 \xff"+strings.Repeat("é", 300))
	}))
	all := phone.sessions()
	if len(all) != 2 || !all[0].Current || all[1].Current || !all[0].UsedAt.After(all[1].UsedAt) {
		t.Fatalf("signed in at %+v", all)
	}
	if all[0].Address != "203.0.113.9" || all[0].Agent != "Phone/1 "+strings.Repeat("é", 242) {
		t.Errorf("the phone is %+v", all[0])
	}
	w.clock.Move(time.Hour)
	ann.refresh().Want(http.StatusOK)
	if all = ann.sessions(); !all[0].Current {
		t.Errorf("the session that was used last comes after %+v", all[0])
	}
}

func TestWhatHasExpiredIsDeletedAlsoIfItsPersonNeverComesBack(t *testing.T) {
	t.Parallel()
	const day = 24 * time.Hour
	w := startWorld(t)
	ann := w.signUp("Ann")
	workspace := ann.workspaceID()
	token := fields{"name": "Script", "scope": "read", "expiresInDays": 1}
	ann.post("/api/v1/me/tokens", token).Want(http.StatusCreated)
	requireLeft := func(after time.Duration, sessions, tokens int) {
		t.Helper()
		w.clock.Move(after)
		w.runJob("delete-expired", workspace)
		if n := w.db.Count(t, "select count(*) from sessions"); n != sessions {
			t.Errorf("%d sessions are left, not %d", n, sessions)
		}
		if n := w.db.Count(t, "select count(*) from api_tokens"); n != tokens {
			t.Errorf("%d tokens are left, not %d", n, tokens)
		}
	}

	requireLeft(13*day, 1, 1)
	bob := w.signUp("Bob")
	requireLeft(2*day, 1, 1) // Ann's has been idle for two weeks
	bob.refresh().Want(http.StatusOK)
	requireLeft(13*day, 1, 1)
	bob.refresh().Want(http.StatusOK)
	requireLeft(13*day, 1, 0)
	bob.refresh().Want(http.StatusOK)
	requireLeft(3*day, 0, 0) // Bob's is a month old
}

func TestAPersonSignsOutElsewhere(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.signUp("Ann"), w.signUp("Bob")
	phone, tablet, work := w.browser(w.slug), w.browser(w.slug), w.browser(w.slug)
	for _, b := range []*browser{phone, tablet, work} {
		b.login("ann@example.org", password).Want(http.StatusOK)
	}
	at := phone.sessions()
	current := at[0].ID
	for _, one := range at {
		if one.Current {
			current = one.ID
		}
	}
	for _, id := range []string{newID(t), "1", strings.ToUpper(current)} {
		ann.do(http.MethodDelete, "/api/v1/me/sessions/"+id, nil).Problem(http.StatusNotFound, "not-found")
	}
	bob.do(http.MethodDelete, "/api/v1/me/sessions/"+current, nil).Problem(http.StatusNotFound, "not-found")
	phone.get("/api/v1/me").Want(http.StatusOK)

	events := w.since(func() { ann.do(http.MethodDelete, "/api/v1/me/sessions/"+current, nil).Want(http.StatusNoContent) })
	requireTypes(t, events, "user.v1.SessionsRevoked")
	phone.get("/api/v1/me").Problem(http.StatusUnauthorized, "session-ended")
	phone.refresh().Problem(http.StatusUnauthorized, "session-ended")
	tablet.get("/api/v1/me").Want(http.StatusOK)

	ann.do(http.MethodDelete, "/api/v1/me/sessions", nil).Want(http.StatusNoContent)
	for _, b := range []*browser{tablet, work} {
		b.get("/api/v1/me").Problem(http.StatusUnauthorized, "session-ended")
	}
	if left := ann.sessions(); len(left) != 1 || !left[0].Current {
		t.Errorf("left are %+v", left)
	}
	bob.get("/api/v1/me").Want(http.StatusOK)
}
