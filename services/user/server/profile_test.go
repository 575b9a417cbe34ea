package server_test

import (
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"noteworks.dev/services/internal/testing/oidctest"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/user/server"
	"noteworks.dev/test/testenv"
)

// recipe has what docs/administer/providers.md says to set for a provider.
func recipe(name string) change {
	return func(c *server.Config) {
		c.SignIn.TrustEmail, c.SignIn.AcceptUnverified, c.SignIn.AskConsent = name == "Entra", name == "Authentik", name == "Strict"
	}
}

func startLike(t *testing.T, name string) *provider {
	t.Helper()
	p := startProvider(t)
	p.Profile, p.Account.Groups = oidctest.Profiles()[name], []string{"design", "staff"}
	return p
}

func TestPeopleAndTheirGroupsFollowEachProvider(t *testing.T) {
	t.Parallel()
	for _, name := range testenv.Sample(t, slices.Sorted(maps.Keys(oidctest.Profiles())), 4) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := startLike(t, name)
			w := startWorld(t, p.using(recipe(name)))
			var design group
			w.owner("default").post("/api/v1/groups", map[string]any{"name": "Design", "source": "design"}).Want(http.StatusCreated).Decode(&design)
			v := w.browser("default").visit().mustSignIn(p)
			if v.user.Email != "ann@example.org" || v.user.Name != "Ann" {
				t.Errorf("created %+v", v.user)
			}
			for _, step := range []struct {
				groups  []string
				members int
			}{{nil, 1}, {[]string{"staff"}, 0}, {[]string{"design"}, 1}} {
				p.Set(func() { p.Account.Groups = step.groups })
				w.clock.Move(5 * time.Minute)
				v.refresh().Want(http.StatusOK)
				if got := w.owner("default").group(design.ID).names(); len(got) != step.members && name != "Google" {
					t.Errorf("after a renewal with %v, the members are %v", step.groups, got)
				}
			}
			p.Set(func() { p.Gone = []string{"ann-1"} })
			w.clock.Move(5 * time.Minute)
			v.refresh().Problem(http.StatusUnauthorized, "session-ended")
			if w.logs.RequireNoErrors(t); strings.Contains(w.logs.String(), "needs attention") {
				t.Errorf("the log warns: %s", w.logs)
			}
		})
	}
}

func TestWhoIsInTooManyGroupsForEntraKeepsTheirs(t *testing.T) {
	t.Parallel()
	p := startLike(t, "Entra")
	w := startWorld(t, p.using(recipe("Entra")))
	var design group
	w.owner("default").post("/api/v1/groups", map[string]any{"name": "Design", "source": "design"}).Want(http.StatusCreated).Decode(&design)
	w.browser("default").visit().mustSignIn(p)
	p.Set(func() {
		for i := range 200 {
			p.Account.Groups = append(p.Account.Groups, fmt.Sprint(i))
		}
	})
	w.browser("default").visit().mustSignIn(p)
	if got := w.owner("default").group(design.ID).names(); len(got) != 1 || !strings.Contains(w.logs.String(), "assigned to the application") {
		t.Errorf("the members are %v, and the log is %s", got, w.logs)
	}
}

func TestAPrivateGoogleAccountIsNoneOfTheCompany(t *testing.T) {
	t.Parallel()
	p := startLike(t, "Google")
	w := startWorld(t, p.using(func(c *server.Config) { c.SignIn.AllowedDomains = []string{"example.org", "gmail.com"} }))
	w.browser("default").visit().refused(p, "domain-not-allowed")
	p.Set(func() { p.Account.HostedDomain = "example.org" })
	w.browser("default").visit().mustSignIn(p)
	p.Set(func() { p.Account = account{Subject: "2", Email: "bob@gmail.com", Verified: true} })
	w.browser("default").visit().mustSignIn(p)
}

type check struct {
	Works              bool
	Said, URL, Attempt string
	Changes            []string
}

// testsSignIn does what the owner's page does.
func testsSignIn(owner *browser) (got check) {
	t := owner.w.t
	t.Helper()
	for body := (map[string]string{}); ; {
		got = check{}
		if owner.post("/api/v1/checks/sign-in", body).Want(http.StatusOK).Decode(&got); got.URL == "" {
			return got
		}
		at, _ := url.Parse(got.URL)
		for at.Host != owner.host {
			at, _ = at.Parse(servicetest.Send(t, owner.w.http.Transport, servicetest.Request(t.Context(), t, http.MethodGet, at.String(), nil)).Header.Get("Location"))
		}
		page := owner.w.browser("default").visit().open(at.RequestURI()).Want(http.StatusSeeOther)
		fragment, _ := url.ParseQuery(strings.TrimPrefix(page.Header.Get("Location"), "../../../../settings#"))
		if len(page.Cookies()) > 0 {
			t.Errorf("the test sets %v", page.Cookies())
		}
		body = map[string]string{"attempt": got.Attempt, "answer": fragment.Get("answer")}
	}
}

func TestTheOwnersTestSaysWhatToChange(t *testing.T) {
	t.Parallel()
	for what, c := range map[string]struct {
		like         string
		set          func(*provider, *server.Config)
		works        bool
		said, change string
	}{
		"all is well":      {like: "Keycloak", works: true, said: `groups: ["design" "staff"]`},
		"Entra":            {like: "Entra", said: "email_verified: missing", change: "trustEmail"},
		"Authentik":        {like: "Authentik", said: "email_verified: false", change: "acceptUnverifiedEmail"},
		"no refresh token": {like: "Strict", works: true, said: "refresh token: false", change: "askConsent"},
		"a slash too many": {"Dex", func(_ *provider, c *server.Config) { c.SignIn.Issuer += "/" }, false, "calls itself", "OIDC_ISSUER"},
		"a wrong secret":   {"Okta", func(_ *provider, c *server.Config) { c.SignIn.ClientSecret = "wrong" }, false, "invalid_client", "OIDC_CLIENT_SECRET"},
		"a refused scope":  {"Keycloak", func(_ *provider, c *server.Config) { c.SignIn.Scopes = []string{"email groups"} }, false, "Invalid scopes: groups", "OIDC_SCOPES"},
		"not assigned":     {"Okta", func(p *provider, _ *server.Config) { p.Cancelled = true }, false, "not assigned", "assign them"},
	} {
		t.Run(what, func(t *testing.T) {
			t.Parallel()
			p := startLike(t, c.like)
			w := startWorld(t, p.using(func(cfg *server.Config) {
				if c.set != nil {
					c.set(p, cfg)
				}
			}))
			owner := w.owner("default")
			var got check
			events := w.since(func() { got = testsSignIn(owner) })
			if changes := strings.Join(got.Changes, " "); got.Works != c.works || !strings.Contains(got.Said, c.said) || !strings.Contains(changes, c.change) || (changes == "") != (c.change == "") {
				t.Errorf("%+v", got)
			}
			requireTypes(t, events, "")
			w.signUp("Bob").post("/api/v1/checks/sign-in", map[string]string{}).Problem(http.StatusForbidden, "owner-only")
		})
	}
}
