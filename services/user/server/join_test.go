package server_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/internal/program"
)

type admission struct {
	SignUp                          string
	EmailDomains                    []string
	Fixed, OpenToStrangers, WasOpen bool
}

func (b *browser) admission() (a admission) {
	b.w.t.Helper()
	b.get("/api/v1/admission").Want(http.StatusOK).Decode(&a)
	return a
}

func (b *browser) admit(signUp string, domains ...string) answer {
	b.w.t.Helper()
	return b.do(http.MethodPut, "/api/v1/admission", map[string]any{"signUp": signUp, "emailDomains": append([]string{}, domains...)})
}

func (b *browser) joinLink(days int) (made invitation) {
	b.w.t.Helper()
	b.post("/api/v1/join-links", map[string]int{"expiresInDays": days}).Want(http.StatusCreated).Decode(&made)
	return made
}

func (b *browser) joinLinks() []invitation {
	b.w.t.Helper()
	var l invitationList
	b.get("/api/v1/join-links").Want(http.StatusOK).Decode(&l)
	return l.Items
}

func TestTheOwnerChoosesWhoMayJoin(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	owner, stranger := w.owner(w.slug), w.browser(w.slug)

	requireTypes(t, w.since(func() { owner.admit("invitation").Want(http.StatusOK) }), "workspace.v1.WorkspaceApplied")
	requireTypes(t, w.since(func() { owner.admit("invitation").Want(http.StatusOK) }), "")
	stranger.join("ann@example.org", "").Problem(http.StatusForbidden, "invitation-needed")
	requireStory(t, owner.audited("action=workspace.changed"), "Olga "+w.slug+": workspace.changed signUp")

	owner.admit("closed").Want(http.StatusOK)
	stranger.join("ann@example.org", "").Problem(http.StatusForbidden, "sign-up-closed")

	owner.admit("open", "example.org", "example.com", "example.org").Want(http.StatusOK)
	if got := owner.admission(); got.Fixed || !slices.Equal(got.EmailDomains, []string{"example.com", "example.org"}) {
		t.Errorf("the rules are %+v", got)
	}
	stranger.join("ann@example.net", "").Problem(http.StatusForbidden, "email-domain-not-allowed")
	stranger.join("ann@example.org", "").Problem(http.StatusForbidden, "email-not-verified") // no mail can verify it
	stranger.join("ann@example.org", owner.invite("ann@example.org").Code).Want(http.StatusCreated)

	owner.admit("open", "@example.org").Problem(http.StatusBadRequest, "invalid-policy")
	owner.admit("unchosen").Problem(http.StatusBadRequest, "invalid-policy")
	owner.admit("friends").Problem(http.StatusBadRequest, "invalid-policy")
	stranger.admit("open").Problem(http.StatusForbidden, "owner-only")
	stranger.get("/api/v1/admission").Problem(http.StatusForbidden, "owner-only")
}

func TestWhatTheAdministratorSetsCoversTheOwnersChoiceWhileItIsSet(t *testing.T) {
	t.Parallel()
	w, acme := newWorkspace(t), newSlug()
	m := w.applyWith(acme, nil)
	owner := w.owner(acme)
	owner.admit("invitation").Want(http.StatusOK)
	requireTypes(t, w.since(func() { w.mustApply(m) }), "")

	for _, set := range []*workspacev1.Policy{{SignUp: workspacev1.SignUp_SIGN_UP_OPEN}, {EmailDomains: []string{"example.org"}}} {
		m.Policy = set
		if applied, got := w.mustApply(m), owner.admission(); !applied.GetSignUpFixed() || !got.Fixed || got.SignUp != "open" {
			t.Errorf("with %v, the rules are %+v", set, got)
		}
		owner.admit("closed").Problem(http.StatusConflict, "sign-up-fixed")
	}

	m.Policy = nil
	if applied, got := w.mustApply(m), owner.admission(); applied.GetSignUpFixed() || got.Fixed || got.SignUp != "invitation" {
		t.Errorf("without a policy, the rules are %+v", got)
	}
}

func TestRulesOfAnEarlierReleaseAreTheAdministrators(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	w.db.Exec(t, `update workspaces set policy = '{"signUp": "SIGN_UP_CLOSED"}', own_admission = default
		where id = $1`, w.workspaceID(w.slug))
	w.owner(w.slug).admit("open").Problem(http.StatusConflict, "sign-up-fixed")
}

func TestOnlyANewWorkspaceBeginsByInvitation(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	existing, fresh := w.applyWith(newSlug(), nil), wanted(newID(t), newSlug())
	for want, m := range map[string]*workspacev1.ApplyWorkspaceRequest{"open": existing, "invitation": fresh} {
		m.BeginsByInvitation = true
		w.mustApply(m)
		m.BeginsByInvitation = false
		w.mustApply(m)
		if got := w.owner(m.GetSlug()).admission(); got.SignUp != want || got.Fixed {
			t.Errorf("the rules of %s are %+v", m.GetSlug(), got)
		}
	}
}

func TestTheListOfWorkspacesSaysWhoMayJoin(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	passwords := map[string]string{"team": password}
	with := func(signUp string) string {
		return strings.Replace(team, `"title"`, `"signUp":"`+signUp+`","title"`, 1)
	}
	if status, said := w.list(with("Friends"), passwords); status != program.Failed || !strings.Contains(said, "Open, Invite or Closed") {
		t.Errorf("status %d: %s", status, said)
	}
	w.list(with("Invite"), passwords)
	w.browser("team").join("bob@example.org", "").Problem(http.StatusForbidden, "invitation-needed")
}

func TestAJoinLinkAdmitsManyUntilItIsEndedReplacedOrExpired(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	w.apply("other")
	owner, ann, other := w.owner("default"), w.browser("default"), w.browser("default")
	owner.admit("invitation").Want(http.StatusOK)
	refused := func(b *browser, code string) {
		t.Helper()
		b.join("eve@example.net", code).Problem(http.StatusForbidden, "invitation-invalid")
	}

	first := owner.joinLink(7)
	ann.join("ann@example.org", first.Code).Want(http.StatusCreated)
	other.join("bob@example.com", first.Code).Want(http.StatusCreated)
	other.join("eve@example.net", "").Problem(http.StatusForbidden, "invitation-needed")
	refused(other, first.Code+"x")
	refused(w.browser("other"), first.Code)
	if links := owner.joinLinks(); len(links) != 1 || links[0].ID != first.ID || links[0].Code != "" || len(owner.invitations("").Items) > 0 {
		t.Errorf("the links are %+v, the invitations %+v", links, owner.invitations(""))
	}
	ann.get("/api/v1/join-links").Problem(http.StatusForbidden, "owner-only")
	ann.post("/api/v1/join-links", map[string]int{"expiresInDays": 1}).Problem(http.StatusForbidden, "owner-only")
	ann.do(http.MethodDelete, "/api/v1/join-links/"+first.ID, nil).Problem(http.StatusForbidden, "owner-only")

	second := owner.joinLink(7)
	refused(other, first.Code)
	owner.do(http.MethodDelete, "/api/v1/join-links/"+second.ID, nil).Want(http.StatusNoContent)
	refused(other, second.Code)
	if ended := owner.audited("action=invitation.deleted"); len(ended) != 2 || ended[0].Details["kind"] != "join-link" {
		t.Errorf("the audit log has %+v", ended)
	}

	for _, days := range []int{0, 31} {
		owner.post("/api/v1/join-links", map[string]int{"expiresInDays": days}).Problem(http.StatusBadRequest, "invalid-expiry")
	}
	third := owner.joinLink(1)
	owner.admit("closed").Want(http.StatusOK)
	other.join("eve@example.net", third.Code).Problem(http.StatusForbidden, "sign-up-closed")
	owner.admit("invitation").Want(http.StatusOK)
	w.clock.Move(24 * time.Hour)
	refused(other, third.Code)
	if links := w.owner("default").joinLinks(); len(links) > 0 {
		t.Errorf("after a day, the links are %+v", links)
	}
}

func TestAJoinLinkAlsoAdmitsPeopleOfTheIdentityProvider(t *testing.T) {
	t.Parallel()
	p := startProvider(t)
	w := startWorld(t, p.using())
	owner, v := w.owner("default"), w.browser("default").visit()
	owner.admit("invitation").Want(http.StatusOK)
	code := owner.joinLink(7).Code
	v.cookies["nw_invitation"] = "guessed"
	v.refused(p, "invitation-invalid")
	v.refused(p, "invitation-needed") // a verified address alone does not use the link
	v.cookies["nw_invitation"] = code
	v.mustSignIn(p)
}
