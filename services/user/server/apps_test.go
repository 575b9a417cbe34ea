package server_test

import (
	"encoding/base64"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"net/url"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"golang.org/x/oauth2"

	"noteworks.dev/services/user/server"
)

const appsAt = "/api/v1/me/apps"

// app is a client of OAuth at the workspace default.
type app struct {
	*browser
	id, redirect, verifier string
}

type issued struct {
	Access  string `json:"access_token"`
	Refresh string `json:"refresh_token"`
	Scope   string
}

func (w *world) registersApp(redirects ...string) answer {
	w.t.Helper()
	return w.browser(w.slug).post("/oauth/register",
		map[string]any{"client_name": "Helper", "redirect_uris": redirects, "logo_uri": "ignored"})
}

func (w *world) app() *app {
	w.t.Helper()
	var made struct {
		ID string `json:"client_id"`
	}
	w.registersApp("http://127.0.0.1:1111/back", "https://app.example.org/back").Want(http.StatusCreated).Decode(&made)
	return &app{
		browser: w.browser(w.slug), id: made.ID,
		redirect: "http://127.0.0.1:2222/back", verifier: oauth2.GenerateVerifier(),
	}
}

// changed sets the parameters that pairs name.
func changed(q url.Values, pairs ...string) string {
	for pair := range slices.Chunk(pairs, 2) {
		q.Set(pair[0], pair[1])
	}
	return q.Encode()
}

func (a *app) request(pairs ...string) map[string]string {
	return map[string]string{"request": changed(url.Values{
		"response_type": {"code"}, "client_id": {a.id}, "redirect_uri": {a.redirect}, "state": {"a&b"},
		"resource":              {a.origin() + "/mcp"},
		"code_challenge_method": {"S256"}, "code_challenge": {oauth2.S256ChallengeFromVerifier(a.verifier)},
	}, pairs...)}
}

// allowedBy returns the code.
func (a *app) allowedBy(b *browser, access string) string {
	a.w.t.Helper()
	body := a.request()
	body["access"] = access
	var got struct{ URL string }
	b.post(appsAt, body).Want(http.StatusCreated).Decode(&got)
	at, query, _ := strings.Cut(got.URL, "?")
	q, _ := url.ParseQuery(query)
	if at != a.redirect || q.Get("state") != "a&b" || q.Get("iss") != a.origin() {
		a.w.t.Errorf("the browser goes to %s", got.URL)
	}
	return q.Get("code")
}

func (a *app) asks(pairs ...string) answer {
	a.w.t.Helper()
	return a.do(http.MethodPost, "/oauth/token", changed(url.Values{"client_id": {a.id}}, pairs...), func(r *http.Request) {
		r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	})
}

func (a *app) redeems(code string, pairs ...string) answer {
	a.w.t.Helper()
	return a.asks(append([]string{"grant_type", "authorization_code", "code", code, "code_verifier", a.verifier, "redirect_uri", a.redirect}, pairs...)...)
}

func (a *app) renews(refresh string) answer {
	a.w.t.Helper()
	return a.asks("grant_type", "refresh_token", "refresh_token", refresh)
}

func issuedIn(a answer) (got issued) {
	a.Want(http.StatusOK).Decode(&got)
	return got
}

func requireOAuthError(t *testing.T, a answer, want string) {
	t.Helper()
	var got struct{ Error string }
	if a.Want(http.StatusBadRequest).Decode(&got); got.Error != want {
		t.Errorf("refused with %s, want %s", a.Body, want)
	}
}

func (b *browser) apps() []struct{ ID, Name, Host, Access string } {
	b.w.t.Helper()
	var list struct {
		Items []struct{ ID, Name, Host, Access string }
	}
	b.get(appsAt).Want(http.StatusOK).Decode(&list)
	return list.Items
}

func TestACodeWorksOnceAndOnlyForTheAppThatAskedForIt(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	w.apply("acme")
	ann, helper := w.signUp("Ann"), w.app()
	code := helper.allowedBy(ann, "suggest")
	requireOAuthError(t, helper.redeems(code, "code_verifier", oauth2.GenerateVerifier()), "invalid_grant")
	requireOAuthError(t, helper.redeems(code, "code_verifier", ""), "invalid_request")
	requireOAuthError(t, helper.redeems(code, "client_id", "another"), "invalid_grant")
	requireOAuthError(t, helper.redeems(code, "redirect_uri", "https://app.example.org/back"), "invalid_grant")
	requireOAuthError(t, helper.redeems(code, "resource", "https://other.example.org/mcp"), "invalid_target")
	requireOAuthError(t, helper.redeems(code, "grant_type", "password"), "unsupported_grant_type")
	requireOAuthError(t, helper.renews(code), "invalid_grant")
	elsewhere := *helper
	elsewhere.browser = w.browser("acme")
	requireOAuthError(t, elsewhere.redeems(code), "invalid_grant")
	if len(ann.apps()) > 0 {
		t.Error("an app is listed before it has used its code")
	}

	if got := issuedIn(helper.redeems(code)); got.Scope != "suggest" {
		t.Errorf("the scope is %s", got.Scope)
	}
	requireOAuthError(t, helper.redeems(code), "invalid_grant")
	if list := ann.apps(); len(list) != 1 || list[0].Name != "Helper" || list[0].Host != "localhost" || list[0].Access != "suggest" {
		t.Errorf("her apps are %+v", list)
	}
	if plain := ann.get("/api/v1/me/tokens"); strings.Contains(string(plain.Body), "Helper") {
		t.Errorf("her API tokens are %s", plain.Body)
	}
	late := helper.allowedBy(ann, "read")
	w.clock.Move(5 * time.Minute)
	requireOAuthError(t, helper.redeems(late), "invalid_grant")
	w.logs.RequireNoErrors(t)
}

// connected returns an app of a new person with its first tokens, and a check of access tokens.
func (w *world) connected() (helper *app, first issued, works func(issued) bool) {
	w.t.Helper()
	ann, helper := w.signUp("Ann"), w.app()
	in := ann.place().ID
	return helper, issuedIn(helper.redeems(helper.allowedBy(ann, "write"))), func(got issued) bool {
		_, err := w.exchange(in, got.Access, "")
		return err == nil
	}
}

func TestTwoProcessesOfAnAppCanRenewWithTheSameRefreshToken(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	helper, first, works := w.connected()
	w.clock.Move(30 * time.Minute)
	second := issuedIn(helper.renews(first.Refresh))
	third := issuedIn(helper.renews(second.Refresh))
	if !works(first) || !works(second) || !works(third) {
		t.Error("an access token does not live out its hour")
	}
	w.clock.Move(59 * time.Minute)
	late := issuedIn(helper.renews(first.Refresh))
	if late.Refresh != third.Refresh || works(first) || !works(second) || !works(late) {
		t.Error("the late process does not join the other one, or the first access token still works")
	}
	if w.clock.Move(time.Hour); works(third) || works(late) {
		t.Error("an access token works after an hour")
	}
	issuedIn(helper.renews(late.Refresh))
}

func TestACopiedRefreshTokenDisconnectsTheAppAnHourAfterItsOwnReplacement(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	helper, first, works := w.connected()
	thief := first
	for range 4 {
		w.clock.Move(21 * time.Minute)
		thief = issuedIn(helper.renews(thief.Refresh))
	}
	requireTypes(t, w.since(func() { requireOAuthError(t, helper.renews(first.Refresh), "invalid_grant") }), "user.v1.SessionsRevoked")
	requireOAuthError(t, helper.renews(thief.Refresh), "invalid_grant")
	if works(thief) {
		t.Error("the thief's access token works")
	}
}

func TestAUsedCodeIsNoRefreshToken(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	helper := w.app()
	code := helper.allowedBy(w.signUp("Ann"), "write")
	got := issuedIn(helper.redeems(code))
	requireOAuthError(t, helper.renews(code), "invalid_grant")
	issuedIn(helper.renews(got.Refresh))
}

func TestAFaultyRequestOfAnAppLeadsNowhere(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, helper := w.signUp("Ann"), w.app()
	const script = "javascript://x/%0aalert(1)"
	for _, uri := range []string{script, "data:text/html,x", "http://app.example.org/", "https://app.example.org/#x", "https://good.example@bad.example/", "/back", ""} {
		requireOAuthError(t, w.registersApp(uri), "invalid_redirect_uri")
	}
	w.registersApp("cursor://anysphere.example/back").Want(http.StatusCreated)
	selfMade := "nwc_" + base64.RawURLEncoding.EncodeToString([]byte(`{"redirect_uris":["`+script+`"]}`))
	for _, change := range [][]string{
		{"client_id", "unknown"}, {"client_id", "nwc_!"}, {"client_id", selfMade, "redirect_uri", script},
		{"redirect_uri", "https://app.example.org/other"}, {"redirect_uri", "https://app.example.org:8443/back"}, {"redirect_uri", "http://127.0.0.1:2222/other"},
		{"redirect_uri", ""}, {"code_challenge", ""}, {"code_challenge_method", "plain"}, {"response_type", "token"},
		{"resource", "http://acme.localhost:8080/mcp"}, {"state", "\x00"},
	} {
		ann.post(appsAt+"/request", helper.request(change...)).Problem(http.StatusBadRequest, "invalid-app-request")
	}
	more := helper.request("scope", "read offline_access")
	more["access"] = "write"
	ann.post(appsAt, more).Problem(http.StatusBadRequest, "invalid-scope")

	var asked struct{ RefusalURL string }
	if ann.post(appsAt+"/request", helper.request()).Want(http.StatusOK).Decode(&asked); !strings.Contains(asked.RefusalURL, "error=access_denied") {
		t.Errorf("saying no leads to %s", asked.RefusalURL)
	}
}

func TestAnAppIsKnownByItsDocument(t *testing.T) {
	t.Parallel()
	var fetched atomic.Int32
	site := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if fetched.Add(1); r.URL.Path == "/moved" {
			http.Redirect(w, r, "/app.json", http.StatusFound)
			return
		}
		json.NewEncoder(w).Encode(map[string]any{"client_id": "https://" + r.Host + "/app.json", "client_name": "Published", "redirect_uris": []string{"http://127.0.0.1/back"}})
	}))
	t.Cleanup(site.Close)
	w := startWorld(t, func(c *server.Config) {
		server.TrustForDocuments(c, site.Client().Transport.(*http.Transport).TLSClientConfig)
	})
	ann, helper := w.signUp("Ann"), w.app()
	helper.id = site.URL + "/app.json"
	refused := func(id string, wantFetched int32) {
		t.Helper()
		ann.post(appsAt+"/request", helper.request("client_id", id)).Problem(http.StatusBadRequest, "invalid-app-request")
		if got := fetched.Swap(0); got != wantFetched {
			t.Errorf("%s: %d requests", id, got)
		}
	}
	refused(helper.id, 0) // it is private

	allowing := w.cfg
	allowing.Outbound.Private = []netip.Prefix{netip.MustParsePrefix("127.0.0.1/32")}
	ann.addr = w.start(allowing).HTTPAddr()
	refused(site.URL+"/moved", 1)
	refused(site.URL+"/another.json", 1)
	if a := ann.post(appsAt+"/request", helper.request("client_id", site.URL+"/moved")); !strings.Contains(string(a.Body), "OAUTH_CLIENT_DOCUMENTS=false") {
		t.Errorf("the refusal names no way out: %s", a.Body)
	}
	var asked struct{ Name, Publisher string }
	if ann.post(appsAt+"/request", helper.request()).Want(http.StatusOK).Decode(&asked); asked.Name != "Published" || asked.Publisher != "127.0.0.1" {
		t.Errorf("she is asked about %+v", asked)
	}
	issuedIn(helper.redeems(helper.allowedBy(ann, "read")))
}

func TestForbiddingAppsEndsThem(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	owner, ann, helper := w.owner(w.slug), w.signUp("Ann"), w.app()
	got := issuedIn(helper.redeems(helper.allowedBy(ann, "write")))
	rule := func(b *browser, rule string) answer {
		return b.do(http.MethodPut, "/api/v1/connected-apps", map[string]string{"rule": rule})
	}
	rule(ann, "forbidden").Want(http.StatusForbidden)
	requireTypes(t, w.since(func() { rule(owner, "forbidden").Want(http.StatusNoContent) }), "user.v1.SessionsRevoked")
	requireOAuthError(t, helper.renews(got.Refresh), "invalid_grant")
	ann.post(appsAt+"/request", helper.request()).Problem(http.StatusForbidden, "apps-forbidden")
	rule(owner, "allowed").Want(http.StatusNoContent)
	helper.allowedBy(ann, "read")
}

func TestAnAppThatInsistsOnASecretGetsOneAndStillNeedsItsVerifier(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, helper := w.signUp("Ann"), w.app()
	var made struct {
		ID     string `json:"client_id"`
		Secret string `json:"client_secret"`
		Method string `json:"token_endpoint_auth_method"`
	}
	for _, c := range [][2]string{{"none", "none"}, {"client_secret_post", "client_secret_post"}, {"private_key_jwt", "client_secret_basic"}, {"", "client_secret_basic"}} {
		helper.post("/oauth/register", fields{"redirect_uris": []string{helper.redirect}, "token_endpoint_auth_method": c[0]}).Want(http.StatusCreated).Decode(&made)
		if made.Method != c[1] || (made.Secret == "") != (c[1] == "none") {
			t.Errorf("asking for %q gives %+v", c[0], made)
		}
	}
	helper.id = made.ID
	code := helper.allowedBy(ann, "read")
	byBasic := func(pairs ...string) answer {
		return helper.do(http.MethodPost, "/oauth/token", changed(url.Values{}, pairs...), func(r *http.Request) {
			r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
			r.SetBasicAuth(made.ID, made.Secret)
		})
	}
	requireOAuthError(t, byBasic("grant_type", "authorization_code", "code", code), "invalid_request")
	got := issuedIn(byBasic("grant_type", "authorization_code", "code", code, "code_verifier", helper.verifier))
	issuedIn(byBasic("grant_type", "refresh_token", "refresh_token", got.Refresh))
}

func TestTheWorkspacesAddressIsAResource(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, helper := w.signUp("Ann"), w.app()
	for _, resource := range []string{ann.origin(), ann.origin() + "/", ann.origin() + "/mcp/"} {
		ann.post(appsAt+"/request", helper.request("resource", resource)).Want(http.StatusOK)
		issuedIn(helper.redeems(helper.allowedBy(ann, "read"), "resource", resource))
	}
}
