package server_test

import (
	"net/http"
	"strings"
	"testing"

	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/user/server"
)

func public(c *server.Config) { c.PublicURL = "http://notes.example.org" }

func TestWithoutAChoiceOnlyALocalWorkspaceIsOpen(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		change change
		host   string
	}{
		"by default":        {func(c *server.Config) { c.LocalOnly = false }, "localhost:8080"},
		"at a domain":       {func(c *server.Config) { c.BaseDomain = "notes.example.org" }, "notes.example.org"},
		"with a public URL": {public, "localhost:8080"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := startWorld(t, c.change)
			owner, stranger := w.browser("default"), w.browser("default")
			owner.host, stranger.host = c.host, c.host
			owner.login(ownerEmail("default"), password).Want(http.StatusOK)
			stranger.join("eve@example.org", "").Problem(http.StatusForbidden, "invitation-needed")
			if got := owner.admission(); got.SignUp != "invitation" || got.OpenToStrangers || got.WasOpen {
				t.Errorf("the rules are %+v", got)
			}
		})
	}
}

func TestAWorkspaceThatStopsBeingLocalClosesUntilItsOwnerReopensIt(t *testing.T) {
	t.Parallel()
	w, acme := newWorkspace(t), newSlug()
	m := w.applyWith(acme, nil)
	owner := w.owner(acme)
	owner.admit("invitation").Want(http.StatusOK)
	owner.admit("open").Want(http.StatusOK) // to this machine
	w.browser(acme).join("ann@example.org", "").Want(http.StatusCreated)

	m.Host = acme + ".example.org"
	if applied, got := w.mustApply(m), owner.admission(); !applied.GetSignUpWasOpen() || !got.WasOpen || got.Fixed {
		t.Errorf("the rules are %+v, and the operator gets %v", got, applied)
	}
	w.browser(acme).join("eve@example.org", "").Problem(http.StatusForbidden, "invitation-needed")

	owner.admit("open").Want(http.StatusOK)
	w.mustApply(m)
	if got := owner.admission(); got.WasOpen || !got.OpenToStrangers {
		t.Errorf("reopened, the rules are %+v", got)
	}
	w.browser(acme).join("eve@example.org", "").Want(http.StatusCreated)
}

func TestTheUpgradeClosesWhatTheAdministratorHasNotOpened(t *testing.T) {
	t.Parallel()
	w := startWorld(t, public)
	for fixed, want := range map[bool]string{false: "invitation", true: "open"} {
		w.db.Exec(t, `update workspaces set policy = '{"signUp": "SIGN_UP_OPEN"}', admission_fixed = $1,
			own_admission = '{"signUp": "SIGN_UP_OPEN"}', was_open = default`, fixed)
		if got := w.owner("default").admission(); got.SignUp != want || got.WasOpen == fixed || got.Fixed != fixed {
			t.Errorf("fixed %v: the rules are %+v", fixed, got)
		}
		if got := w.browser("default").join(want+"@example.org", ""); (got.Status == http.StatusCreated) != fixed {
			t.Errorf("fixed %v: a stranger gets %d", fixed, got.Status)
		}
	}
}

func TestAProviderAdmitsItsPeopleUntilSomebodyChoosesInvitations(t *testing.T) {
	t.Parallel()
	p := startProvider(t)
	w := startWorld(t, p.using(func(c *server.Config) { c.LocalOnly = false }))
	owner := w.owner("default")
	w.browser("default").visit().mustSignIn(p)
	w.browser("default").join("eve@example.org", "").Problem(http.StatusForbidden, "invitation-needed")

	p.Set(func() { p.Account = account{Subject: "2", Email: "bob@example.org", Verified: true} })
	owner.admit("invitation").Want(http.StatusOK)
	w.browser("default").visit().refused(p, "invitation-needed")
	owner.do(http.MethodPut, "/api/v1/admission", map[string]any{"signUp": "invitation", "providerAdmits": true}).
		Want(http.StatusOK)
	w.browser("default").visit().mustSignIn(p)

	p.Set(func() { p.Account = account{Subject: "3", Email: "cara@example.org", Verified: true} })
	m := wanted(w.workspaceID("default"), "default")
	m.Policy = &workspacev1.Policy{SignUpCeiling: workspacev1.SignUp_SIGN_UP_INVITATION}
	w.mustApply(m)
	w.browser("default").visit().refused(p, "invitation-needed")
}

func TestGoogleAdmitsOnlyTheAllowedDomains(t *testing.T) {
	t.Parallel()
	p := startLike(t, "Google")
	p.Set(func() { p.Account.HostedDomain = "example.org" })
	notLocal := func(c *server.Config) { c.LocalOnly = false }
	startWorld(t, p.using(notLocal)).browser("default").visit().refused(p, "invitation-needed")
	allowed := func(c *server.Config) { c.SignIn.AllowedDomains = []string{"example.org"} }
	startWorld(t, p.using(allowed), notLocal).browser("default").visit().mustSignIn(p)
}

// code returns that of the next invitation, which must be for this address.
func (o *postOffice) code(to string) string {
	o.t.Helper()
	got := o.next()
	_, code, found := strings.Cut(link.FindString(got.text), "#invitation=")
	if got.to != to || !found {
		o.t.Fatalf("no invitation for %s: %+v", to, got)
	}
	return code
}

func (b *browser) askForInvitation(email string) answer {
	return b.post("/api/v1/auth/send-invitation", map[string]string{"email": email})
}

func TestARuleForDomainsAdmitsAddressesThatAnEmailHasVerified(t *testing.T) {
	t.Parallel()
	office := startPostOffice(t, "127.0.0.1:0")
	w := startWorld(t, office.settings)
	owner, stranger := w.owner("default"), w.browser("default")
	stranger.askForInvitation("ceo@example.org").Problem(http.StatusConflict, "no-email-domains")
	owner.admit("open", "example.org", "müller.example", "default.example").Want(http.StatusOK)

	stranger.join("ceo@example.org", "").Problem(http.StatusForbidden, "invitation-sent")
	first := office.code("ceo@example.org")
	stranger.askForInvitation("ceo@example.org").Want(http.StatusAccepted)
	stranger.opens(office.code("ceo@example.org")).Want(http.StatusOK)
	stranger.join("ceo@example.org", first).Want(http.StatusCreated)
	stranger.askForInvitation("dan@example.org").Want(http.StatusAccepted)
	office.code("dan@example.org")
	stranger.join("dan@example.org", owner.joinLink(1).Code).Want(http.StatusCreated)
	stranger.askForInvitation(ownerEmail("default")).Want(http.StatusAccepted) // which hides the account
	stranger.askForInvitation("eve@example.com").Problem(http.StatusForbidden, "email-domain-not-allowed")

	stranger.askForInvitation("ann@müller.example").Want(http.StatusAccepted)
	code := office.code("ann@xn--mller-kva.example")
	owner.admit("open", "example.org").Want(http.StatusOK)
	stranger.join("ann@müller.example", code).Problem(http.StatusForbidden, "invitation-invalid")
	if open := owner.invitations("").Items; len(open) > 0 {
		t.Errorf("the list has %+v", open)
	}
}

func TestAGuestWhoAsksForAnInvitationStaysAGuest(t *testing.T) {
	t.Parallel()
	office := startPostOffice(t, "127.0.0.1:0")
	w := startWorld(t, office.settings)
	owner, gus := w.owner("default"), w.browser("default")
	owner.admit("open", "example.org").Want(http.StatusOK)
	owner.post("/api/v1/invitations", map[string]any{"email": "gus@example.org", "guest": true}).
		Want(http.StatusCreated)
	first := office.code("gus@example.org")
	gus.askForInvitation("gus@example.org").Want(http.StatusAccepted)
	second := office.code("gus@example.org")

	gus.opens(first).Want(http.StatusOK)
	var joined struct{ User struct{ Guest bool } }
	if gus.join("gus@example.org", second).Want(http.StatusCreated).Decode(&joined); !joined.User.Guest {
		t.Error("the guest is a member")
	}
}
