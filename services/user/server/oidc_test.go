package server_test

import (
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	"connectrpc.com/connect"

	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/user/server"
	"noteworks.dev/test/testenv"
)

// visit is a browser on its way through the identity provider, with the cookies for that.
type visit struct {
	*browser
	cookies map[string]string
}

func (b *browser) visit() *visit { return &visit{browser: b, cookies: map[string]string{}} }

// open opens a page of the service, and keeps the cookies.
func (v *visit) open(path string) answer {
	v.w.t.Helper()
	a := v.do(http.MethodGet, path, nil, v.carry)
	for _, c := range a.Cookies() {
		if v.cookies[c.Name] = c.Value; c.MaxAge < 0 {
			delete(v.cookies, c.Name)
		}
		if c.Name == "nw_refresh" {
			v.cookie = c.Value
		}
	}
	return a
}

func (v *visit) carry(r *http.Request) {
	r.Header.Set("Sec-Fetch-Site", "cross-site")
	r.Header.Set("Accept", "text/html,*/*")
	for name, value := range v.cookies {
		if name != "nw_refresh" {
			r.AddCookie(&http.Cookie{Name: name, Value: value})
		}
	}
}

// toProvider starts a sign-in, and returns the address to which the provider sends the browser
// back.
func (v *visit) toProvider(p *provider, to string) string {
	v.w.t.Helper()
	return v.through(p, v.open("/api/v1/auth/oidc/start?to="+url.QueryEscape(to)).Want(http.StatusSeeOther).Header.Get("Location"))
}

func (v *visit) through(p *provider, at string) string {
	v.w.t.Helper()
	for strings.HasPrefix(at, p.URL) {
		a := servicetest.Send(v.w.t, v.w.http.Transport, servicetest.Request(v.w.t.Context(), v.w.t, http.MethodGet, at, nil))
		next, err := url.Parse(at)
		if err == nil {
			next, err = next.Parse(a.Header.Get("Location"))
		}
		if err != nil || a.Status != http.StatusFound {
			v.w.t.Fatalf("the provider answers %d: %s", a.Status, a.Body)
		}
		at = next.String()
	}
	back, there := strings.CutPrefix(at, "http://"+v.host)
	if !there {
		v.w.t.Fatalf("the provider sends the browser to %s", at)
	}
	return back
}

// signIn goes the whole way and returns the page of the app at its end.
func (v *visit) signIn(p *provider) string {
	v.w.t.Helper()
	at := v.open(v.toProvider(p, "")).Want(http.StatusSeeOther).Header.Get("Location")
	for strings.HasPrefix(at, p.URL) { // with fewer scopes
		at = v.open(v.through(p, at)).Want(http.StatusSeeOther).Header.Get("Location")
	}
	return at
}

func (v *visit) mustSignIn(p *provider) *visit {
	v.w.t.Helper()
	if at := v.signIn(p); at != "../../../../sign-in?signed-in=" {
		v.w.t.Fatalf("the browser is at %s", at)
	}
	v.refresh().Want(http.StatusOK)
	return v
}

func (v *visit) refused(p *provider, code string) {
	v.w.t.Helper()
	before := v.cookie
	if at := v.signIn(p); at != "../../../../sign-in?error="+code || v.cookie != before {
		v.w.t.Errorf("the browser is at %s, want the error %s", at, code)
	}
}

func TestTheFirstSignInWithTheProviderCreatesThePersonAndTheNextOneFindsThem(t *testing.T) {
	t.Parallel()
	p := startProvider(t)
	w := startWorld(t, p.using())
	var first *visit
	events := w.since(func() { first = w.browser("default").visit().mustSignIn(p) })
	requireTypes(t, events, "user.v1.UserRegistered")
	if u := first.user; u.Email != "ann@example.org" || u.Name != "Ann" || u.Role != "member" {
		t.Errorf("created %+v", u)
	}
	p.Set(func() { p.Account.Email = "ann.new@example.org" }) // the subject counts, not the address
	if second := w.browser("default").visit().mustSignIn(p); second.user.ID != first.user.ID {
		t.Error("the second sign-in is somebody else's")
	}
	w.logs.RequireNoErrors(t)
}

func TestSigningInLeadsBackToThePageAndSetsTheUsualCookie(t *testing.T) {
	t.Parallel()
	p := startProvider(t)
	w := startWorld(t, p.using())
	v := w.browser("default").visit()
	a := v.open(v.toProvider(p, "/n/1?x=2"))
	if at := a.Header.Get("Location"); at != "../../../../sign-in?signed-in=&to=%2Fn%2F1%3Fx%3D2" {
		t.Errorf("the browser is at %s", at)
	}
	for _, c := range a.Cookies() {
		if c.Name == "nw_refresh" && c.HttpOnly && c.SameSite == http.SameSiteStrictMode && c.Path == "/api/v1/auth" {
			return
		}
	}
	t.Errorf("cookies %v", a.Cookies())
}

func TestAnExistingAccountIsLinkedAfterItsPassword(t *testing.T) {
	t.Parallel()
	p := startProvider(t)
	w := startWorld(t, p.using())
	there := w.signUp("Ann")
	v := w.browser("default").visit()
	v.refused(p, "password-needed-once")
	v.refused(p, "password-needed-once") // asking again proves nothing

	login := func(email, password string) answer {
		return v.signedIn(v.do(http.MethodPost, "/api/v1/auth/login", map[string]string{"email": email, "password": password}, func(r *http.Request) {
			v.carry(r)
			r.Header.Del("Sec-Fetch-Site")
		}))
	}
	login("ann@example.org", "a wrong password").Problem(http.StatusUnauthorized, "wrong-credentials")
	login(ownerEmail("default"), password).Want(http.StatusOK) // somebody else's password
	w.browser("default").visit().refused(p, "password-needed-once")
	v.refused(p, "password-needed-once")
	login("ann@example.org", password).Want(http.StatusOK)
	if now := w.browser("default").visit().mustSignIn(p); now.user.ID != there.user.ID {
		t.Error("not linked")
	}
}

func TestWithoutPasswordsTheVerifiedAddressLinksTheAccount(t *testing.T) {
	t.Parallel()
	p := startProvider(t)
	w := startWorld(t, p.using(withoutPasswords))
	p.Set(func() { p.Account.Email = ownerEmail("default") })
	if v := w.browser("default").visit().mustSignIn(p); v.user.Role != "owner" {
		t.Errorf("signed in as %+v", v.user)
	}
}

func TestWhoSignedUpWithSomebodyElsesAddressLosesTheAccount(t *testing.T) {
	t.Parallel()
	p := startProvider(t)
	w := startWorld(t, p.using())
	stranger := w.signUp("Ann")
	without := w.cfg
	withoutPasswords(&without)
	v := w.browser("default").visit()
	v.addr = w.start(without).HTTPAddr()
	if v.mustSignIn(p); v.user.ID != stranger.user.ID {
		t.Error("not linked")
	}
	stranger.get("/api/v1/me").Problem(http.StatusUnauthorized, "session-ended")

	p.Set(func() { p.Account = account{Subject: "olga-1", Email: ownerEmail("default"), Verified: true} })
	v.mustSignIn(p)
	stranger.login("ann@example.org", password).Problem(http.StatusUnauthorized, "wrong-credentials") // passwords are enabled again
	w.owner("default")
}

func TestWithoutPasswordsNobodyUsesOne(t *testing.T) {
	t.Parallel()
	p := startProvider(t)
	w := startWorld(t, p.using(startPostOffice(t, "127.0.0.1:0").settings))
	owner, ann := w.owner("default"), w.signUp("Ann")
	without := w.cfg
	withoutPasswords(&without)
	owner.addr = w.start(without).HTTPAddr()
	ann.addr = owner.addr

	const code = "password-sign-in-disabled"
	owner.login(ownerEmail("default"), password).Problem(http.StatusForbidden, code)
	owner.register("Bob").Problem(http.StatusForbidden, code)
	owner.post("/api/v1/auth/send-password-reset", map[string]string{"email": "ann@example.org"}).Problem(http.StatusForbidden, code)
	owner.post("/api/v1/users/"+ann.user.ID+"/password-reset", nil).Problem(http.StatusForbidden, code)
	owner.post("/api/v1/auth/reset-password", map[string]string{"code": ann.user.ID + ".x", "password": password}).Problem(http.StatusForbidden, code)
	events := w.since(func() { ann.refresh().Problem(http.StatusUnauthorized, "session-ended") })
	requireTypes(t, events, "user.v1.SessionsRevoked")

	var seen struct {
		PasswordSignIn   bool
		IdentityProvider string
	}
	owner.get("/api/v1/workspace").Want(http.StatusOK).Decode(&seen)
	if seen.PasswordSignIn || seen.IdentityProvider != "Example" {
		t.Errorf("the sign-in page sees %+v", seen)
	}
}

func TestWhoTheProviderDoesNotVouchForStaysOut(t *testing.T) {
	t.Parallel()
	domains := func(c *server.Config) { c.SignIn.AllowedDomains = []string{"Example.org"} }
	trusting := func(c *server.Config) { c.SignIn.TrustEmail = true }
	for name, c := range map[string]struct {
		set     change
		account account
		refused string
	}{
		"not said to be verified":      {nil, account{Email: "ann@example.org"}, "email-not-verified"},
		"said to be unverified":        {trusting, account{Email: "ann@example.org", Verified: false}, "email-not-verified"},
		"trusted":                      {trusting, account{Email: "ann@example.org"}, ""},
		"verified by a string":         {nil, account{Email: "ann@example.org", Verified: "true"}, ""},
		"no address":                   {trusting, account{Verified: true}, "email-not-verified"},
		"no address at all":            {trusting, account{Email: "ann", Verified: true}, "email-not-verified"},
		"an allowed domain":            {domains, account{Email: "ann@EXAMPLE.org", Verified: true}, ""},
		"another domain":               {domains, account{Email: "ann@sub.example.org", Verified: true}, "domain-not-allowed"},
		"a name that is too long here": {nil, account{Email: "ann@example.org", Verified: true, Name: strings.Repeat("n", 200)}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := startProvider(t)
			c.account.Subject = "1"
			p.Account = c.account
			set := p.using()
			if c.set != nil {
				set = p.using(c.set)
			}
			v := startWorld(t, set).browser("default").visit()
			if c.refused != "" {
				v.refused(p, c.refused)
				return
			}
			v.mustSignIn(p)
		})
	}
}

func TestTheWorkspacesRulesHoldForNewPeople(t *testing.T) {
	t.Parallel()
	p := startProvider(t)
	w := startWorld(t, p.using())
	m := w.applyWith("acme", &workspacev1.Policy{SignUp: workspacev1.SignUp_SIGN_UP_INVITATION, Limits: &workspacev1.Limits{Members: 2}})
	w.browser("acme").visit().refused(p, "invitation-needed")
	w.owner("acme").post("/api/v1/invitations", map[string]string{"email": "ann@example.org"}).Want(http.StatusCreated)
	w.browser("acme").visit().mustSignIn(p) // the address is proved, so the invitation needs no code

	m.Policy.SignUp = workspacev1.SignUp_SIGN_UP_OPEN
	w.mustApply(m)
	p.Set(func() { p.Account = account{Subject: "bob-1", Email: "bob@example.org", Verified: true} })
	w.browser("acme").visit().refused(p, "members-limit-reached")
}

func TestADeactivatedPersonStaysOut(t *testing.T) {
	t.Parallel()
	p := startProvider(t)
	w := startWorld(t, p.using())
	v := w.browser("default").visit().mustSignIn(p)
	w.owner("default").post("/api/v1/users/"+v.user.ID+"/deactivate", nil).Want(http.StatusNoContent)
	v.refused(p, "person-deactivated")
}

func TestAnAnswerCountsOnceInItsOwnBrowserAndWorkspace(t *testing.T) {
	t.Parallel()
	p := startProvider(t)
	w := startWorld(t, p.using())
	w.apply("acme")
	expired := func(v *visit, back string) {
		t.Helper()
		if at := v.open(back).Want(http.StatusSeeOther).Header.Get("Location"); !strings.HasPrefix(at, "../../../../sign-in?error=sign-in-expired") || v.cookie != "" {
			t.Errorf("the browser is at %s", at)
		}
	}
	v := w.browser("default").visit()
	back := v.toProvider(p, "")
	expired(w.browser("default").visit(), back)         // another browser
	expired(&visit{w.browser("acme"), v.cookies}, back) // another workspace, with the cookie
	again := &visit{w.browser("default"), map[string]string{"nw_oidc": v.cookies["nw_oidc"]}}
	back = v.toProvider(p, "")
	wrong := &visit{w.browser("default"), map[string]string{"nw_oidc": v.cookies["nw_oidc"]}}
	expired(wrong, strings.Replace(back, "state=", "state=x", 1)) // another state
	again.cookies["nw_oidc"] = v.cookies["nw_oidc"]
	v.open(back).Want(http.StatusSeeOther)
	expired(again, back) // a code that was used
}

func TestCancellingLeadsBackToTheSignInPage(t *testing.T) {
	t.Parallel()
	p := startProvider(t)
	p.Cancelled = true
	v := startWorld(t, p.using()).browser("default").visit()
	if at := v.open(v.toProvider(p, "/n/1")).Header.Get("Location"); at != "../../../../sign-in?error=sign-in-cancelled&to=%2Fn%2F1" {
		t.Errorf("the browser is at %s", at)
	}
}

func TestNewKeysOfTheProviderWorkAtOnce(t *testing.T) {
	t.Parallel()
	p := startProvider(t)
	w := startWorld(t, p.using())
	w.browser("default").visit().mustSignIn(p)
	p.ChangeKey()
	w.browser("default").visit().mustSignIn(p)
}

func TestABrowserNeverSeesAnErrorAsJSON(t *testing.T) {
	t.Parallel()
	p := startProvider(t)
	p.BreakDown()
	w := startWorld(t, p.using())
	v := w.browser("default").visit()
	for path, code := range map[string]string{
		"start":                                 "identity-provider-unavailable",
		"start?to=a&to=b":                       "repeated-parameter",
		"callback":                              "sign-in-expired",
		"callback?state=&code=x":                "sign-in-expired",
		"callback?code=%00":                     "invalid-query",
		"callback?error=server_error":           "sign-in-expired",
		"start?to=" + strings.Repeat("a", 5000): "identity-provider-unavailable",
	} {
		if at := v.open("/api/v1/auth/oidc/" + path).Want(http.StatusSeeOther).Header.Get("Location"); !strings.HasPrefix(at, "../../../../sign-in?error="+code) {
			t.Errorf("%s leads to %s, want %s", path, at, code)
		}
	}
	without := newWorkspace(t)
	alone := without.browser(without.slug).visit()
	if at := alone.open("/api/v1/auth/oidc/start").Header.Get("Location"); at != "../../../../sign-in?error=no-identity-provider" {
		t.Errorf("without a provider, the browser is at %s", at)
	}
}

func TestWhoIsDeactivatedAtTheProviderIsOutAtTheNextRenewal(t *testing.T) {
	t.Parallel()
	p := startProvider(t)
	w := startWorld(t, p.using())
	v := w.browser("default").visit().mustSignIn(p)
	for range 3 { // each time with a new refresh token of the provider
		w.clock.Move(5 * time.Minute)
		v.refresh().Want(http.StatusOK)
	}
	if p.Asked != 3 {
		t.Errorf("the provider was asked %d times, want 3", p.Asked)
	}
	p.Set(func() { p.Gone = []string{"ann-1"} })
	w.clock.Move(5 * time.Minute)
	events := w.since(func() { v.refresh().Problem(http.StatusUnauthorized, "session-ended") })
	requireTypes(t, events, "user.v1.SessionsRevoked")
	v.get("/api/v1/me").Problem(http.StatusUnauthorized, "session-ended")
}

func TestSessionsOutliveTheProviderByAnHour(t *testing.T) {
	t.Parallel()
	p := startProvider(t)
	w := startWorld(t, p.using())
	v := w.browser("default").visit().mustSignIn(p)
	w.clock.Move(10 * time.Hour) // a closed laptop is no fault of the provider
	p.BreakDown()
	v.refresh().Want(http.StatusOK)
	w.logs.Await(t, "session not confirmed by the identity provider")
	w.clock.Move(59 * time.Minute)
	v.refresh().Want(http.StatusOK)
	p.Recover()
	w.clock.Move(2 * time.Minute)
	v.refresh().Want(http.StatusOK)

	p.BreakDown()
	w.clock.Move(2 * time.Minute)
	v.refresh().Want(http.StatusOK)
	w.clock.Move(time.Hour)
	v.refresh().Problem(http.StatusUnauthorized, "session-ended")
}

func TestASlowProviderDelaysARenewalByAFewSeconds(t *testing.T) {
	t.Parallel()
	p := startProvider(t)
	w := startWorld(t, p.using())
	v := w.browser("default").visit().mustSignIn(p)
	w.clock.Move(5 * time.Minute)
	p.Hang()
	began := time.Now()
	v.refresh().Want(http.StatusOK)
	if took := time.Since(began); took > testenv.TimeLimit(t, 7*time.Second) {
		t.Errorf("the renewal took %s", took)
	}
}

func TestASignInAtASlowProviderEndsWithAReason(t *testing.T) {
	t.Parallel()
	p := startProvider(t)
	v := startWorld(t, p.using()).browser("default").visit()
	back := v.toProvider(p, "")
	p.Hang()
	if at := v.open(back).Want(http.StatusSeeOther).Header.Get("Location"); !strings.Contains(at, "error=identity-provider-unavailable") {
		t.Errorf("the browser is at %s", at)
	}
}

func TestWithoutARefreshTokenTheSessionEndsWithTheIDToken(t *testing.T) {
	t.Parallel()
	p := startProvider(t)
	p.NoRefresh = true
	w := startWorld(t, p.using())
	v := w.browser("default").visit().mustSignIn(p)
	w.clock.Move(59 * time.Minute)
	v.refresh().Want(http.StatusOK)
	w.clock.Move(2 * time.Minute)
	v.refresh().Problem(http.StatusUnauthorized, "session-ended")
}

func TestASessionEndsWithTheProviderItBeganAt(t *testing.T) {
	t.Parallel()
	p := startProvider(t)
	w := startWorld(t, p.using())
	v := w.browser("default").visit().mustSignIn(p)
	without := w.cfg
	without.SignIn.Issuer = ""
	v.addr = w.start(without).HTTPAddr()
	v.refresh().Problem(http.StatusUnauthorized, "session-ended")
}

func (v *visit) logoutAtProvider(token string) answer {
	v.w.t.Helper()
	body := url.Values{"logout_token": {token}}.Encode()
	return v.w.browser("default").do(http.MethodPost, "/api/v1/auth/oidc/logout", body, func(r *http.Request) {
		r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	})
}

func TestSigningOutAtTheProviderSignsOutHere(t *testing.T) {
	t.Parallel()
	p := startProvider(t)
	w := startWorld(t, p.using())
	laptop := w.browser("default").visit().mustSignIn(p)
	p.Set(func() { p.Account.Session = "phone" })
	phone := w.browser("default").visit().mustSignIn(p)

	laptop.logoutAtProvider(p.LogoutToken(map[string]any{"sid": "laptop"})).Want(http.StatusOK)
	laptop.get("/api/v1/me").Problem(http.StatusUnauthorized, "session-ended")
	phone.get("/api/v1/me").Want(http.StatusOK)
	old := p.LogoutToken(map[string]any{"sub": "ann-1"})
	phone.logoutAtProvider(old).Want(http.StatusOK)
	phone.get("/api/v1/me").Problem(http.StatusUnauthorized, "session-ended")
}

func TestOnlyTheProvidersLogoutTokensEndSessions(t *testing.T) {
	t.Parallel()
	p, other := startProvider(t), startProvider(t)
	w := startWorld(t, p.using())
	v := w.browser("default").visit().mustSignIn(p)
	const sub = "ann-1"
	for name, token := range map[string]string{
		"none":                "",
		"nonsense":            "x.y.z",
		"of another provider": other.LogoutToken(map[string]any{"sub": sub, "iss": p.URL}),
		"another issuer":      p.LogoutToken(map[string]any{"sub": sub, "iss": other.URL}),
		"another client's":    p.LogoutToken(map[string]any{"sub": sub, "aud": "somebody"}),
		"with a nonce":        p.LogoutToken(map[string]any{"sub": sub, "nonce": "n"}),
		"without the event":   p.LogoutToken(map[string]any{"sub": sub, "events": nil}),
		"about nobody":        p.LogoutToken(nil),
		"expired":             p.LogoutToken(map[string]any{"sub": sub, "exp": 1}),
		"without a time":      p.LogoutToken(map[string]any{"sub": sub, "iat": nil}),
		"without an id":       p.LogoutToken(map[string]any{"sub": sub, "jti": nil}),
	} {
		if a := v.logoutAtProvider(token); a.Status != http.StatusBadRequest {
			t.Errorf("a token %s is answered %d", name, a.Status)
		}
	}
	v.logoutAtProvider(p.LogoutToken(map[string]any{"sub": sub, "iat": time.Now().Add(-time.Hour).Unix()})).Want(http.StatusOK) // from before the session
	v.get("/api/v1/me").Want(http.StatusOK)
}

func TestAWorkspaceHasItsOwnProvider(t *testing.T) {
	t.Parallel()
	p := startProvider(t)
	w := startWorld(t, p.using(func(c *server.Config) { c.SignIn.ClientID = "another" })) // all others fail
	m := wanted(newID(t), "acme")
	m.SignIn = &workspacev1.SignIn{Password: workspacev1.PasswordSignIn_PASSWORD_SIGN_IN_DISABLED, IdentityProvider: &workspacev1.IdentityProvider{
		Issuer: p.URL, ClientId: "noteworks", ClientSecret: "the client's secret: +/%", AllowedDomains: []string{"example.org"},
	}}
	first := w.mustApply(m)
	if has := first.GetSignIn().GetIdentityProvider(); has.GetClientSecret() != "" || len(has.GetClientSecretSha256()) != 32 || has.GetClientId() != "noteworks" {
		t.Errorf("answered %v", has)
	}
	v := w.browser("acme").visit().mustSignIn(p)
	v.login(ownerEmail("acme"), password).Problem(http.StatusForbidden, "password-sign-in-disabled")
	w.owner("default")

	if again := w.mustApply(m); again.GetVersion() != first.GetVersion() {
		t.Error("the same again is a change")
	}
	w.requireHidden("the client's secret")

	replaced := w.cfg
	replaced.SigningKeysSecret = "a new secret of thirty-two characters," + w.cfg.SigningKeysSecret
	v.addr = w.start(replaced).HTTPAddr()
	v.mustSignIn(p)
	replaced.SigningKeysSecret = "a new secret of thirty-two characters"
	v.addr = w.start(replaced).HTTPAddr()
	v.mustSignIn(p) // the secret was encrypted again

	m.SignIn = nil
	w.mustApply(m)
	w.owner("acme")
}

// requireHidden fails if a workspace's row contains text as it is.
func (w *world) requireHidden(text string) {
	w.t.Helper()
	var found int
	const query = "select count(*) from workspaces w where client_secret = '' and sign_in <> '{}' or position($1::text::bytea in client_secret) > 0 or position($1::text in w::text) > 0"
	if err := w.db.Superuser.QueryRow(w.t.Context(), query, text).Scan(&found); err != nil || found > 0 {
		w.t.Errorf("%d rows contain the secret: %v", found, err)
	}
}

func TestNobodyIsLockedOutByAWorkspacesWaysToSignIn(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	provider := func(change func(*workspacev1.IdentityProvider)) *workspacev1.SignIn {
		p := &workspacev1.IdentityProvider{Issuer: "https://login.example.org", ClientId: "a", ClientSecret: "b"}
		change(p)
		return &workspacev1.SignIn{IdentityProvider: p}
	}
	for name, c := range map[string]struct {
		signIn *workspacev1.SignIn
		field  string
	}{
		"no way at all":           {&workspacev1.SignIn{Password: workspacev1.PasswordSignIn_PASSWORD_SIGN_IN_DISABLED}, "sign_in.password"},
		"an issuer without TLS":   {provider(func(p *workspacev1.IdentityProvider) { p.Issuer = "http://login.example.org" }), "sign_in.identity_provider.issuer"},
		"no client":               {provider(func(p *workspacev1.IdentityProvider) { p.ClientId = "" }), "sign_in.identity_provider"},
		"a domain with an @":      {provider(func(p *workspacev1.IdentityProvider) { p.AllowedDomains = []string{"@a"} }), "sign_in.identity_provider.allowed_domains"},
		"nothing to encrypt with": {provider(func(*workspacev1.IdentityProvider) {}), "sign_in.identity_provider"},
	} {
		m := wanted(newID(t), newSlug())
		m.SignIn = c.signIn
		if _, err := w.applyMessage(m); codeOf(err) != connect.CodeInvalidArgument || errs.As(err).Field != c.field {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestGroupsFollowThoseAtTheProvider(t *testing.T) {
	t.Parallel()
	p := startProvider(t)
	w := startWorld(t, p.using())
	owner := w.owner("default")
	var design group
	owner.post("/api/v1/groups", map[string]any{"name": "Design", "source": "design-team"}).Want(http.StatusCreated).Decode(&design)
	belongs := func(want int, groups ...string) {
		t.Helper()
		p.Set(func() { p.Account.Groups = groups })
		w.browser("default").visit().mustSignIn(p)
		if members := owner.group(design.ID).names(); len(members) != want {
			t.Errorf("with %v at the provider, the members are %v", groups, members)
		}
	}
	belongs(1, "staff", "design-team")
	belongs(0, "staff")
	belongs(1, "design-team")
	belongs(0) // the claim is missing
	belongs(1, "design-team")
	belongs(0, []string{}...)
	ann := w.browser("default").visit().mustSignIn(p)
	owner.patch("/api/v1/groups/"+design.ID, map[string]any{"add": []string{ann.user.ID}}).Problem(http.StatusConflict, "group-managed")
}

// Each change of a group locks it, so many new people have to wait for each other.
func TestWhoSignsInWhileTheirGroupIsLockedJoinsIt(t *testing.T) {
	t.Parallel()
	p := startProvider(t)
	w := startWorld(t, p.using())
	owner := w.owner("default")
	var staff group
	owner.post("/api/v1/groups", map[string]any{"name": "Staff", "source": "staff"}).Want(http.StatusCreated).Decode(&staff)
	p.Set(func() { p.Account.Groups = []string{"staff"} })
	// The first attempt ends as after the lock timeout. A rollback does not reset a sequence.
	w.db.Exec(t, `create sequence attempts;
		create function time_out_once() returns trigger language plpgsql security definer as $$ begin
			if nextval('attempts') = 1 then raise lock_not_available; end if;
			return new;
		end $$;
		create trigger locked before insert on group_members for each row execute function time_out_once()`)
	w.browser("default").visit().mustSignIn(p)
	if attempts := w.db.Count(t, "select last_value from attempts"); attempts != 2 {
		t.Errorf("it took %d attempts", attempts)
	}
	if members := owner.group(staff.ID).names(); len(members) != 1 {
		t.Errorf("the members are %v", members)
	}
}
