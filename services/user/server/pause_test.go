package server_test

import (
	"net/http"
	"testing"
	"time"

	"connectrpc.com/connect"

	userv1 "noteworks.dev/services/api/gen/user/v1"
	"noteworks.dev/services/api/gen/user/v1/userv1connect"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/rpc"
	"noteworks.dev/services/internal/testing/oidctest"
	"noteworks.dev/services/telemetry"
)

const oneDay = 24 * time.Hour

// pauseCheck creates a token of the person, and returns a check of it and of what the note service learns.
func (b *browser) pauseCheck() func(when string, want bool) {
	w, t := b.w, b.w.t
	token := read[apiToken](b.post("/api/v1/me/tokens", tokenDraft("Backup", "read", 365)).Want(http.StatusCreated))
	who, at := &userv1.GetPersonRequest{WorkspaceId: b.place().ID, UserId: b.user.ID}, "http://"+w.server.RPCAddr()
	client, options := rpc.NewClient(rpc.Config{URL: at, Token: noteToken, Timeout: timeout}, telemetry.Discard())
	t.Cleanup(client.CloseIdleConnections)
	directory := userv1connect.NewDirectoryServiceClient(client, at, options...)
	return func(when string, want bool) {
		t.Helper()
		_, err := w.exchange(who.GetWorkspaceId(), token.Token, "")
		if want && errs.CodeOf(err) != "token-paused" || !want && err != nil {
			t.Errorf("%s, the token's error is %v", when, err)
		}
		if got, err := directory.GetPerson(t.Context(), connect.NewRequest(who)); err != nil {
			t.Error(err)
		} else if got.Msg.GetPaused() != want {
			t.Errorf("%s, webhooks are paused: %v", when, !want)
		}
	}
}

func startLastingProvider(t *testing.T) *provider {
	t.Helper()
	p := startProvider(t)
	p.Set(func() { p.ClockAhead = 400 * oneDay })
	return p
}

func TestTokensPauseNinetyDaysAfterTheProviderLastConfirmedTheirPerson(t *testing.T) {
	t.Parallel()
	p := startLastingProvider(t)
	w := startWorld(t, p.using())
	ann := w.browser("default").visit().mustSignIn(p)
	paused, withPassword := ann.pauseCheck(), w.owner("default").pauseCheck()
	w.clock.Move(2 * oneDay)
	ann.refresh().Want(http.StatusOK)
	w.clock.Move(2 * oneDay)
	p.Set(func() { p.Gone = []string{"ann-1"} })
	ann.refresh().Want(http.StatusUnauthorized)
	w.clock.Move(87 * oneDay)
	paused("89 days after a renewal", false)
	w.clock.Move(2 * oneDay)
	paused("91 days after it, and 89 after a refused one", true)
	withPassword("without an account at the provider", false)
	p.Set(func() { p.Gone = nil })
	w.browser("default").visit().mustSignIn(p)
	paused("after the next sign-in", false)
}

func TestAPausedAppStaysConnectedAndResumes(t *testing.T) {
	t.Parallel()
	p := startLastingProvider(t)
	w := startWorld(t, p.using())
	ann, helper := w.browser("default").visit().mustSignIn(p), w.app()
	in, got := ann.place().ID, issuedIn(helper.redeems(helper.allowedBy(ann.browser, "write")))
	for range 2 {
		w.clock.Move(50 * oneDay)
		got = issuedIn(helper.renews(got.Refresh))
	}
	if _, err := w.exchange(in, got.Access, ""); errs.CodeOf(err) != "token-paused" {
		t.Errorf("the app's error is %v", err)
	}
	w.browser("default").visit().mustSignIn(p)
	w.mustExchange(in, got.Access)
}

func TestAPasswordResumesNothingAndTheSettingsSaySo(t *testing.T) {
	t.Parallel()
	p := startLastingProvider(t)
	w := startWorld(t, p.using())
	owner := w.owner("default")
	paused := owner.pauseCheck()
	w.db.Exec(t, `insert into identities (workspace_id, issuer, subject, person_id, confirmed_at)
		values ($1, $2, 'owner', $3, $4)`, owner.place().ID, p.URL, owner.user.ID, w.clock.Now())
	w.clock.Move(91 * oneDay)
	if !read[struct{ Paused bool }](w.owner("default").get(appsAt).Want(http.StatusOK)).Paused {
		t.Error("the settings show no pause")
	}
	paused("after a password", true)

	without := w.cfg
	without.SignIn.Issuer = ""
	owner.addr = w.start(without).HTTPAddr()
	owner.login(ownerEmail("default"), password).Want(http.StatusOK)
	if read[struct{ Paused bool }](owner.get(appsAt).Want(http.StatusOK)).Paused {
		t.Error("without a provider, nothing could end the pause")
	}
}

func TestAnAccountDoesNotPauseWhileSCIMManagesIt(t *testing.T) {
	t.Parallel()
	p := startLastingProvider(t)
	w := startWorld(t, p.using())
	ann := w.browser("default").visit().mustSignIn(p)
	paused := ann.pauseCheck()
	w.provisioner(w.owner("default")).
		send(http.MethodPut, "/scim/v2/Users/"+ann.user.ID, `{"userName":"`+p.Account.Email+`"}`, http.StatusOK)
	w.clock.Move(100 * oneDay)
	paused("with SCIM", false)
	w.owner("default").do(http.MethodDelete, "/api/v1/scim-token", nil).Want(http.StatusNoContent)
	paused("after SCIM has ended", true)
}

func TestAMissingClaimKeepsTheGroupsIfTheProviderMayHaveLeftThemOut(t *testing.T) {
	t.Parallel()
	all := []string{"email", "email_verified", "groups"}
	for name, then := range map[string]oidctest.Profile{
		"a dropped scope":           {Scopes: all[2:], Refused: all[2:], IDToken: all, GroupsScope: true},
		"no user info":              {IDToken: all[:2], Says: map[string]string{"userinfo_endpoint": "/missing"}},
		"too many for the ID token": {IDToken: all, MaxGroups: 1},
		"too many for user info":    {IDToken: all[:2], UserInfo: all, MaxGroups: 1},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := startLastingProvider(t)
			p.Set(func() { p.Account.Groups = []string{"design", "staff"} })
			w := startWorld(t, p.using())
			draft := map[string]any{"name": "Design", "source": "design"}
			design := read[group](w.owner("default").post("/api/v1/groups", draft).Want(http.StatusCreated))
			w.browser("default").visit().mustSignIn(p)
			p.Set(func() { p.Profile = then })
			w.clock.Move(2 * time.Hour) // the provider's document is read again
			w.browser("default").visit().mustSignIn(p)
			if members := w.owner("default").group(design.ID).names(); len(members) != 1 {
				t.Errorf("the members are %v", members)
			}
		})
	}
}
