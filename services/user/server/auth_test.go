package server_test

import (
	"net/http"
	"sync"
	"testing"
	"time"

	"noteworks.dev/services/user/server"
)

func TestSigningInAndOut(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	w.signUp("Ann")
	ann := w.browser(w.slug)
	ann.login("  ANN@Example.org ", password).Want(http.StatusOK)
	ann.get("/api/v1/me").Want(http.StatusOK)

	events := w.since(func() { ann.post("/api/v1/auth/logout", nil).Want(http.StatusNoContent) })
	requireTypes(t, events, "user.v1.SessionsRevoked")
	if d := events[0].Data; d["reason"] != "signed-out" || len(d["sessionIds"].([]any)) != 1 {
		t.Errorf("published %v", d)
	}
	ann.get("/api/v1/me").Problem(http.StatusUnauthorized, "session-ended")
	ann.refresh().Problem(http.StatusUnauthorized, "session-ended")
	if again := w.since(func() { ann.post("/api/v1/auth/logout", nil).Want(http.StatusNoContent) }); len(again) != 0 {
		t.Errorf("signing out again published %s", types(again))
	}
	w.logs.RequireNoErrors(w.t)
}

func TestTheCookieIsForTheAuthRoutesOnly(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.browser(w.slug)
	cookies := ann.register("Ann").Want(http.StatusCreated).Cookies()
	if len(cookies) != 1 {
		t.Fatalf("%d cookies", len(cookies))
	}
	c := cookies[0]
	if c.Name != "nw_refresh" || !c.HttpOnly || c.SameSite != http.SameSiteStrictMode || c.Path != "/api/v1/auth" || c.Secure || c.Domain != "" {
		t.Errorf("cookie %+v", c)
	}
	if left := time.Duration(c.MaxAge) * time.Second; left < 29*24*time.Hour || left > 30*24*time.Hour {
		t.Errorf("the cookie lasts %s, want 30 days", left)
	}
	gone := ann.post("/api/v1/auth/logout", nil).Cookies()
	if len(gone) != 1 || gone[0].MaxAge != -1 || gone[0].Value != "" || gone[0].Path != "/api/v1/auth" {
		t.Errorf("signing out leaves %+v", gone)
	}
}

func TestTheCookieIsSecureWhenATrustedProxySaysHTTPS(t *testing.T) {
	t.Parallel()
	https := func(r *http.Request) { r.Header.Set("X-Forwarded-Proto", "https") }
	for trusted, want := range map[string]bool{"127.0.0.0/8": true, "10.0.0.0/8": false} {
		w := startWorld(t, trusting(trusted))
		a := w.browser("default").do(http.MethodPost, "/api/v1/auth/login", map[string]string{"email": ownerEmail("default"), "password": password}, https)
		if got := a.Want(http.StatusOK).Cookies()[0].Secure; got != want {
			t.Errorf("proxies in %s: secure %v, want %v", trusted, got, want)
		}
	}
}

func TestCookiesAreSecureForAnHTTPSOriginAndAtTheHostOfAnHTTPSAddress(t *testing.T) {
	t.Parallel()
	p := startProvider(t)
	w := startWorld(t, p.using(), func(c *server.Config) { c.PublicURL = "https://notes.example.org/wiki" })
	for _, c := range []struct {
		host, origin string
		secure       bool
	}{
		{"notes.example.org", "", true},
		{"Notes.example.org:443", "", true},
		{"other.example.org", "https://other.example.org", true},
		{"notes.example.org:8080", "http://notes.example.org:8080", false},
		{"192.0.2.1:8080", "http://192.0.2.1:8080", false},
		{"localhost:8080", "", false},
	} {
		from := func(r *http.Request) {
			r.Host = c.host
			if r.Header.Del("Origin"); c.origin != "" {
				r.Header.Set("Origin", c.origin)
			}
		}
		b, owner := w.browser("default"), map[string]string{"email": ownerEmail("default"), "password": password}
		for _, a := range []answer{
			b.do(http.MethodPost, "/api/v1/auth/login", owner, from).Want(http.StatusOK),
			b.do(http.MethodGet, "/api/v1/auth/oidc/start", nil, from).Want(http.StatusSeeOther),
		} {
			if got := a.Cookies()[0]; got.Secure != c.secure {
				t.Errorf("%+v: %s is secure: %v", c, got.Name, got.Secure)
			}
		}
	}
}

func TestWrongCredentialsAreAllTheSame(t *testing.T) {
	t.Parallel()
	w, acme := newWorkspace(t), newSlug()
	w.signUp("Ann")
	gone := w.signUp("Gus")
	w.owner(w.slug).post("/api/v1/users/"+gone.user.ID+"/deactivate", nil).Want(http.StatusNoContent)
	w.apply(acme)

	seen := map[string]bool{}
	for name, c := range map[string]struct{ slug, email, password string }{
		"wrong password":      {w.slug, "ann@example.org", "the owl of athena"},
		"no such person":      {w.slug, "nobody@example.org", password},
		"no address":          {w.slug, "nobody", password},
		"deactivated":         {w.slug, "gus@example.org", password},
		"another workspace":   {acme, "ann@example.org", password},
		"empty password":      {w.slug, "ann@example.org", ""},
		"a trailing space":    {w.slug, "ann@example.org", password + " "},
		"a password of 1 kB":  {w.slug, "ann@example.org", string(make1k())},
		"somebody's password": {w.slug, ownerEmail(w.slug), "the owl of minervA"},
	} {
		a := w.browser(c.slug).login(c.email, c.password).Problem(http.StatusUnauthorized, "wrong-credentials")
		var p struct{ Detail, Field string }
		a.Decode(&p)
		seen[p.Detail+"|"+p.Field] = true
		if len(a.Cookies()) != 0 {
			t.Errorf("%s: a cookie was set", name)
		}
	}
	if len(seen) != 1 {
		t.Errorf("the answers tell the cases apart: %v", seen)
	}
}

func make1k() []byte {
	b := make([]byte, 1024)
	for i := range b {
		b[i] = 'x'
	}
	return b
}

func TestARefreshGivesTheNextTokens(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ann := w.signUp("Ann")
	first, access := ann.cookie, ann.token
	w.clock.Move(4 * time.Minute)
	ann.refresh().Want(http.StatusOK)
	if ann.cookie == first || ann.token == access {
		t.Fatal("a token stayed the same")
	}
	w.clock.Move(2 * time.Minute)
	ann.get("/api/v1/me").Want(http.StatusOK)
	ann.token = access
	ann.get("/api/v1/me").Problem(http.StatusUnauthorized, "token-expired")
}

func TestTwoTabsMayRefreshAtOnce(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ann := w.signUp("Ann")
	const tabs = 20
	answers := make([]answer, tabs)
	var all sync.WaitGroup
	for i := range tabs {
		tab := *ann
		all.Go(func() { answers[i] = tab.refresh() })
	}
	all.Wait()
	successors := map[string]bool{}
	for _, a := range answers {
		successors[a.Want(http.StatusOK).Cookies()[0].Value] = true
	}
	if len(successors) != 1 {
		t.Fatalf("%d successors of one token", len(successors))
	}
	for token := range successors {
		ann.cookie = token
	}
	w.clock.Move(time.Minute)
	ann.refresh().Want(http.StatusOK)
}

func TestAStolenTokenEndsTheSessionForBoth(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ann := w.signUp("Ann")
	other := w.browser("default")
	other.login("ann@example.org", password).Want(http.StatusOK)
	thief := *ann
	ann.refresh().Want(http.StatusOK)
	w.clock.Move(16 * time.Second)

	events := w.since(func() {
		a := thief.refresh().Problem(http.StatusUnauthorized, "session-ended")
		if c := a.Cookies(); len(c) != 1 || c[0].MaxAge != -1 {
			t.Errorf("the cookie stays: %v", c)
		}
	})
	requireTypes(t, events, "user.v1.SessionsRevoked")
	if d := events[0].Data; d["reason"] != "reused-token" || d["userId"] != ann.user.ID || len(d["sessionIds"].([]any)) != 1 {
		t.Errorf("published %v", d)
	}
	ann.get("/api/v1/me").Problem(http.StatusUnauthorized, "session-ended")
	ann.refresh().Problem(http.StatusUnauthorized, "session-ended")
	other.refresh().Want(http.StatusOK) // another session of the same person continues
}

func TestInventedRefreshTokensEndNothing(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.signUp("Ann")
	good := ann.cookie
	flipped := []byte(good)
	flipped[40] ^= 1
	for _, token := range []string{"", "x", "null", good[1:], good + "A", string(flipped), ann.token} {
		guess := *ann
		guess.cookie = token
		if events := w.since(func() { guess.refresh().Problem(http.StatusUnauthorized, "session-ended") }); len(events) != 0 {
			t.Errorf("%.20q: published %s", token, types(events))
		}
	}
	twice := func(r *http.Request) { r.AddCookie(&http.Cookie{Name: "nw_refresh", Value: good}) }
	ann.do(http.MethodPost, "/api/v1/auth/refresh", nil, twice).Problem(http.StatusUnauthorized, "session-ended")
	ann.cookie = good
	ann.refresh().Want(http.StatusOK)
}

func TestSessionsEndByAgeAndByIdleness(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ann, bob := w.signUp("Ann"), w.signUp("Bob")
	for range 4 {
		w.clock.Move(7 * 24 * time.Hour)
		ann.refresh().Want(http.StatusOK)
	}
	bob.refresh().Problem(http.StatusUnauthorized, "session-ended")
	w.clock.Move(3 * 24 * time.Hour)
	ann.refresh().Problem(http.StatusUnauthorized, "session-ended")
}

func TestAPageOfAnotherOriginCanNotUseTheCookie(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ann := w.signUp("Ann")
	header := func(name, value string) func(*http.Request) {
		return func(r *http.Request) { r.Header.Set(name, value) }
	}
	for _, route := range []string{"register", "login", "refresh", "logout"} {
		for _, foreign := range []func(*http.Request){
			header("Origin", "https://evil.example"), header("Origin", "null"), header("Origin", "http://localhost:8081"), header("Origin", "http://acme.localhost:8080"),
			header("Origin", "file://localhost:8080"), header("Sec-Fetch-Site", "cross-site"), header("Sec-Fetch-Site", "same-site"),
		} {
			ann.do(http.MethodPost, "/api/v1/auth/"+route, map[string]string{}, foreign).Problem(http.StatusForbidden, "cross-origin")
		}
	}
	ann.signedIn(ann.do(http.MethodPost, "/api/v1/auth/refresh", nil, header("Origin", "http://localhost:8080"))).Want(http.StatusOK)
}

func TestACookieIsInvalidInOtherWorkspaces(t *testing.T) {
	t.Parallel()
	w, acme := newWorkspace(t), newSlug()
	w.apply(acme)
	ann := w.signUp("Ann")
	there := *ann
	there.host = w.browser(acme).host
	there.refresh().Problem(http.StatusUnauthorized, "session-ended")
	there.cookie = ann.cookie
	there.post("/api/v1/auth/logout", nil).Want(http.StatusNoContent)
	ann.refresh().Want(http.StatusOK)
}

func TestAHundredSignUpsOfOneAddress(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	replicas := []*server.Server{w.server, w.start(w.cfg)}
	const racers = 100
	answers := make([]answer, racers)
	var all sync.WaitGroup
	events := w.since(func() {
		for i := range racers {
			b := w.browser("default")
			b.addr = replicas[i%2].HTTPAddr()
			all.Go(func() { answers[i] = untilServed(func() answer { return b.register("Ann") }) })
		}
		all.Wait()
	})
	won := 0
	for _, a := range answers {
		if a.Status == http.StatusCreated {
			won++
			continue
		}
		a.Problem(http.StatusConflict, "email-taken")
	}
	if won != 1 {
		t.Errorf("%d sign-ups won", won)
	}
	requireTypes(t, events, "user.v1.UserRegistered")
	w.logs.RequireNoErrors(w.t)
}

func TestBeingToldToWaitUsesUpNoAttemptOfTheAccount(t *testing.T) {
	t.Parallel()
	w := startWorld(t, func(c *server.Config) {
		c.PasswordParallel, c.PasswordQueue, c.AccountPerMinute, c.AccountBurst = 1, 0, 1, 2
		c.Database.LockTimeout = time.Minute
	})
	w.signUp("Ann") // the first of the two
	w.signUp("Bob")
	lock, err := w.db.Superuser.Begin(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = lock.Rollback(t.Context()) }() // after a failure
	if _, err := lock.Exec(t.Context(), "select from people where email = 'bob@example.org' for update"); err != nil {
		t.Fatal(err)
	}
	bob := make(chan answer, 1)
	go func() { bob <- w.browser("default").login("bob@example.org", password) }()
	w.db.Await(t, "select count(*) from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'", 1)
	ann := w.browser("default")
	for range 3 {
		ann.login("ann@example.org", password).Problem(http.StatusServiceUnavailable, "busy")
	}
	if err := lock.Commit(t.Context()); err != nil {
		t.Fatal(err)
	}
	(<-bob).Want(http.StatusOK)
	ann.login("ann@example.org", password).Want(http.StatusOK)
}

func TestCredentialsAreRateLimited(t *testing.T) {
	t.Parallel()
	wrong := map[string]string{"email": "ann@example.org", "password": "the owl of athena"}
	t.Run("by account", func(t *testing.T) {
		t.Parallel()
		w := startWorld(t, func(c *server.Config) { c.AccountPerMinute, c.AccountBurst = 1, 3 })
		w.signUp("Ann") // the first of the three
		b := w.browser("default")
		for range 2 {
			b.post("/api/v1/auth/login", wrong).Problem(http.StatusUnauthorized, "wrong-credentials")
		}
		a := b.login(" Ann@example.org", password).Problem(http.StatusTooManyRequests, "rate-limited")
		if a.Header.Get("Retry-After") == "" {
			t.Error("nothing says when to try again")
		}
		w.signUp("Bob") // is another account
		w.clock.Move(time.Minute)
		w.db.Exec(t, "update tries set free_at = free_at - interval '1 minute'") // it has a clock of its own
		b.login("ann@example.org", password).Want(http.StatusOK)
	})
	t.Run("renewing and ending sessions, by address", func(t *testing.T) {
		t.Parallel()
		w := startWorld(t, func(c *server.Config) { c.RenewalPerMinute, c.RenewalBurst = 1, 3 })
		b := w.browser("default")
		b.post("/api/v1/auth/refresh", nil).Problem(http.StatusUnauthorized, "session-ended")
		b.post("/api/v1/auth/logout", nil).Want(http.StatusNoContent)
		b.post("/api/v1/auth/refresh", nil).Problem(http.StatusUnauthorized, "session-ended")
		b.post("/api/v1/auth/refresh", nil).Problem(http.StatusTooManyRequests, "rate-limited")
		b.post("/api/v1/auth/logout", nil).Problem(http.StatusTooManyRequests, "rate-limited")
	})
	t.Run("by address", func(t *testing.T) {
		t.Parallel()
		w := startWorld(t, trusting("127.0.0.0/8"), func(c *server.Config) { c.AddressPerMinute, c.AddressBurst = 1, 3 })
		from := func(addr string) func(*http.Request) {
			return func(r *http.Request) { r.Header.Set("X-Forwarded-For", "9.9.9.9, "+addr) }
		}
		b := w.browser("default")
		try := func(addr string) answer { return b.do(http.MethodPost, "/api/v1/auth/login", wrong, from(addr)) }
		for range 3 {
			try("198.51.100.7").Problem(http.StatusUnauthorized, "wrong-credentials")
		}
		try("198.51.100.7").Problem(http.StatusTooManyRequests, "rate-limited")
		try("198.51.100.8").Problem(http.StatusUnauthorized, "wrong-credentials")
		for i := range 3 { // the addresses of one IPv6 network count as one
			try("2001:db8::"+string(rune('1'+i))).Problem(http.StatusUnauthorized, "wrong-credentials")
		}
		try("2001:db8::9").Problem(http.StatusTooManyRequests, "rate-limited")
	})
	t.Run("a forged address counts for nothing", func(t *testing.T) {
		t.Parallel()
		w := startWorld(t, func(c *server.Config) { c.AddressPerMinute, c.AddressBurst = 1, 1 })
		b := w.browser("default")
		forged := func(r *http.Request) {
			for _, name := range []string{"X-Forwarded-For", "X-Real-IP", "Forwarded", "True-Client-IP", "CF-Connecting-IP"} {
				r.Header.Set(name, "203.0.113.77")
			}
		}
		b.post("/api/v1/auth/login", wrong).Problem(http.StatusUnauthorized, "wrong-credentials")
		b.do(http.MethodPost, "/api/v1/auth/login", wrong, forged).Problem(http.StatusTooManyRequests, "rate-limited")
	})
}
