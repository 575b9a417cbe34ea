package server_test

import (
	"encoding/base64"
	"fmt"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/user/server"
)

type invitation struct {
	ID, Email, Code, Mail string
	Replaced              bool
	CreatedAt, ExpiresAt  time.Time
}

type invitationList struct {
	Items      []invitation
	NextCursor *string
}

func (b *browser) invite(email string) invitation {
	b.w.t.Helper()
	var made invitation
	b.post("/api/v1/invitations", map[string]string{"email": email}).Want(http.StatusCreated).Decode(&made)
	return made
}

func (b *browser) invitations(query string) invitationList {
	b.w.t.Helper()
	var l invitationList
	b.get("/api/v1/invitations" + query).Want(http.StatusOK).Decode(&l)
	return l
}

// join signs up with a code; "" means none.
func (b *browser) join(email, code string) answer {
	b.w.t.Helper()
	body := map[string]string{"email": email, "name": "Somebody", "password": password}
	if code != "" {
		body["invitation"] = code
	}
	return b.signedIn(b.post("/api/v1/auth/register", body))
}

func TestWhoMaySignUp(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	open, invited, shut := newSlug(), newSlug(), newSlug()
	domains := []string{"example.org"}
	w.applyWith(open, &workspacev1.Policy{EmailDomains: domains})
	w.applyWith(invited, &workspacev1.Policy{SignUp: workspacev1.SignUp_SIGN_UP_INVITATION, EmailDomains: domains})
	closing := w.applyWith(shut, nil)
	codes := map[string]string{}
	for _, slug := range []string{open, invited, shut} {
		codes[slug] = w.owner(slug).invite("ann@example.com").Code
	}
	closing.Policy = &workspacev1.Policy{SignUp: workspacev1.SignUp_SIGN_UP_CLOSED}
	w.mustApply(closing)

	for _, c := range []struct{ slug, email, code, refused string }{
		{open, "ann@example.com", "", "email-domain-not-allowed"},
		{open, "ann@sub.example.org", "", "email-domain-not-allowed"},
		{open, "ann@notexample.org", "", "email-domain-not-allowed"},
		{open, "ann@example.org.evil.example", "", "email-domain-not-allowed"},
		{open, "bob@example.org", "x", "invitation-invalid"},
		{open, "bob@Example.ORG", "", "email-not-verified"},
		{open, "ann@example.com", " " + codes[open] + "\n", ""},
		{invited, "bob@example.org", "", "invitation-needed"},
		{invited, ownerEmail(invited), "", "invitation-needed"}, // the response must not reveal who is a member
		{invited, "bob@example.org", codes[invited], "invitation-invalid"},
		{invited, "ann@example.com", codes[open], "invitation-invalid"},
		{invited, "ann@example.com", strings.ToUpper(codes[invited]), "invitation-invalid"},
		{invited, "ann@example.com", strings.Repeat("A", 5000), "invitation-invalid"},
		{invited, "ann@example.com", codes[invited], ""},
		{invited, "ann@example.com", codes[invited], "invitation-invalid"}, // used
		{shut, "bob@example.org", "", "sign-up-closed"},
		{shut, "ann@example.com", codes[shut], "sign-up-closed"},
	} {
		a := w.browser(c.slug).join(c.email, c.code)
		a.What = fmt.Sprintf("%s at %s with %.10q", c.email, c.slug, c.code)
		if c.refused == "" {
			a.Want(http.StatusCreated)
			continue
		}
		var p struct{ Detail string }
		a.Problem(http.StatusForbidden, c.refused).Decode(&p)
		if len(a.Cookies()) != 0 || !strings.Contains(strings.ToLower(p.Detail), "ask") {
			t.Errorf("%s: %d cookies, detail %q", a.What, len(a.Cookies()), p.Detail)
		}
	}
	w.owner(shut) // members remain members
	w.owner(shut).post("/api/v1/invitations", map[string]string{"email": "gus@example.org"}).
		Problem(http.StatusForbidden, "sign-up-closed")
	w.logs.RequireNoErrors(w.t)
}

func TestAnInvitationExpiresAfterSevenDays(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	w.applyWith("acme", &workspacev1.Policy{SignUp: workspacev1.SignUp_SIGN_UP_INVITATION})
	owner := w.owner("acme")
	early, late := owner.invite("early@example.org"), owner.invite("late@example.org")
	if lasts := late.ExpiresAt.Sub(late.CreatedAt); lasts != 7*24*time.Hour {
		t.Errorf("it lasts %s", lasts)
	}
	w.clock.Move(7*24*time.Hour - time.Minute)
	w.browser("acme").join("early@example.org", early.Code).Want(http.StatusCreated)
	w.clock.Move(2 * time.Minute)
	w.browser("acme").join("late@example.org", late.Code).Problem(http.StatusForbidden, "invitation-invalid")
	owner = w.owner("acme") // the session has expired meanwhile, too
	if l := owner.invitations(""); len(l.Items) != 0 {
		t.Errorf("still open: %v", l.Items)
	}
	owner.invite("other@example.org")
	if n := w.db.Count(t, "select count(*) from invitations"); n != 1 {
		t.Errorf("%d are kept", n)
	}
}

func TestAnotherInvitationReplacesTheFirst(t *testing.T) {
	t.Parallel()
	w, acme := newWorkspace(t), newSlug()
	w.applyWith(acme, &workspacev1.Policy{SignUp: workspacev1.SignUp_SIGN_UP_INVITATION})
	owner := w.owner(acme)
	first, next := owner.invite("Ann@Example.org"), owner.invite(" ann@example.org")
	if raw, err := base64.RawURLEncoding.DecodeString(first.Code); err != nil || len(raw) < 16 || first.Code == next.Code || first.Email != "ann@example.org" {
		t.Errorf("invited %+v and %+v", first, next)
	}
	if l := owner.invitations(""); len(l.Items) != 1 || l.Items[0].ID != next.ID || l.Items[0].Code != "" {
		t.Errorf("open: %+v", l.Items)
	}
	w.browser(acme).join("ann@example.org", first.Code).Problem(http.StatusForbidden, "invitation-invalid")
	w.browser(acme).join("ann@example.org", next.Code).Want(http.StatusCreated)
	if l := owner.invitations(""); len(l.Items) != 0 {
		t.Errorf("open after it was used: %+v", l.Items)
	}
	owner.post("/api/v1/invitations", map[string]string{"email": "ANN@example.org"}).Problem(http.StatusConflict, "already-member")
}

func TestARevokedInvitationIsInvalid(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	owner := w.owner(w.slug)
	made := owner.invite("ann@example.org")
	at := "/api/v1/invitations/" + made.ID
	owner.do(http.MethodDelete, at, nil).Want(http.StatusNoContent)
	owner.do(http.MethodDelete, at, nil).Problem(http.StatusNotFound, "not-found")
	w.browser(w.slug).join("ann@example.org", made.Code).Problem(http.StatusForbidden, "invitation-invalid")
}

func TestOnlyTheOwnerInvites(t *testing.T) {
	t.Parallel()
	w, acme := newWorkspace(t), newSlug()
	w.apply(acme)
	owner, ann, stranger := w.owner(w.slug), w.signUp("Ann"), w.owner(acme)
	made := owner.invite("bob@example.org")
	at := "/api/v1/invitations/"
	before := w.rowVersions()
	for _, id := range []string{made.ID, newID(t)} { // a member does not learn which invitations exist
		ann.do(http.MethodDelete, at+id, nil).Problem(http.StatusForbidden, "owner-only")
	}
	ann.get("/api/v1/invitations").Problem(http.StatusForbidden, "owner-only")
	ann.post("/api/v1/invitations", map[string]string{"email": "bob@example.org"}).Problem(http.StatusForbidden, "owner-only")
	nobody := w.browser(w.slug)
	nobody.get("/api/v1/invitations").Problem(http.StatusUnauthorized, "unauthenticated")
	nobody.post("/api/v1/invitations", map[string]string{"email": "bob@example.org"}).Problem(http.StatusUnauthorized, "unauthenticated")
	nobody.do(http.MethodDelete, at+made.ID, nil).Problem(http.StatusUnauthorized, "unauthenticated")
	for _, b := range []*browser{stranger, {w: w, host: owner.host, addr: owner.addr, token: stranger.token}} {
		b.do(http.MethodDelete, at+made.ID, nil).Problem(http.StatusNotFound, "not-found")
		if l := b.invitations(""); len(l.Items) != 0 {
			t.Errorf("a stranger sees %v", l.Items)
		}
	}
	for _, odd := range []string{strings.ToUpper(made.ID), strings.ReplaceAll(made.ID, "-", ""), "%00", "x", "..%2f" + made.ID, "'%20or%201=1--"} {
		owner.do(http.MethodDelete, at+odd, nil).Problem(http.StatusNotFound, "not-found")
	}
	for _, odd := range []string{"", "bob", "bob@@example.org", strings.Repeat("a", 250) + "@example.org", "bob@example.org\u202e"} {
		owner.post("/api/v1/invitations", map[string]string{"email": odd}).Problem(http.StatusBadRequest, "invalid-email")
	}
	owner.do(http.MethodPost, "/api/v1/invitations", `{"email":"eve@example.org","role":"owner"}`).Problem(http.StatusBadRequest, "unknown-field")
	owner.do(http.MethodPost, "/api/v1/invitations", `{"email":"eve@example.org","code":"mine"}`).Problem(http.StatusBadRequest, "unknown-field")
	if w.rowVersions() != before {
		t.Error("something changed")
	}
	w.browser(acme).join("bob@example.org", made.Code).Problem(http.StatusForbidden, "invitation-invalid")
	w.browser(w.slug).join("bob@example.org", made.Code).Want(http.StatusCreated)
	w.logs.RequireNoErrors(w.t)
}

func TestPagesOfInvitations(t *testing.T) {
	t.Parallel()
	w, acme := newWorkspace(t), newSlug()
	owner := w.owner(w.slug)
	for i := range 7 {
		owner.invite(fmt.Sprintf("p%d@example.org", i))
	}
	var seen []string
	query, pages := "?limit=3", 0
	for {
		l := owner.invitations(query)
		pages++
		for _, i := range l.Items {
			seen = append(seen, i.Email[:2])
		}
		if l.NextCursor == nil {
			break
		}
		query = "?limit=3&cursor=" + *l.NextCursor
	}
	if got := strings.Join(seen, ","); got != "p6,p5,p4,p3,p2,p1,p0" || pages != 3 {
		t.Errorf("%s on %d pages", got, pages)
	}
	cursor := *owner.invitations("?limit=3").NextCursor
	w.apply(acme)
	w.owner(acme).get("/api/v1/invitations?cursor="+cursor).Problem(http.StatusBadRequest, "invalid-cursor")
	owner.get("/api/v1/users?cursor="+cursor).Problem(http.StatusBadRequest, "invalid-cursor")
	w.signUp("Ann")
	owner.get("/api/v1/invitations?cursor="+*owner.list(t, "?limit=1").NextCursor).Problem(http.StatusBadRequest, "invalid-cursor")
	for query, code := range map[string]string{
		"?limit=0": "invalid-limit", "?limit=-1": "invalid-limit", "?limit=1000000000": "invalid-limit", "?limit=x": "invalid-limit",
		"?cursor=x": "invalid-cursor", "?limit=1&limit=2": "repeated-parameter",
	} {
		owner.get("/api/v1/invitations"+query).Problem(http.StatusBadRequest, code)
	}
}

func TestCodesAreNotStoredOrLogged(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	var made invitation
	events := w.since(func() { made = w.owner("default").invite("bob@example.org") })
	if len(events) != 0 {
		t.Errorf("published %s", types(events))
	}
	for _, secret := range []string{made.Code, "bob@example.org"} {
		if strings.Contains(w.logs.String(), secret) {
			t.Errorf("the log holds %.20q", secret)
		}
	}
	if n := w.db.Count(t, "select count(*) from invitations where position(convert_to($1, 'UTF8') in code_hash) > 0 or invitations::text like '%' || $1 || '%'", made.Code); n != 0 {
		t.Error("the database holds the code")
	}
}

func TestGuessingCodesIsRateLimited(t *testing.T) {
	t.Parallel()
	w := startWorld(t, func(c *server.Config) { c.AccountPerMinute, c.AccountBurst = 1, 3 })
	w.owner("default").invite("ann@example.org")
	b := w.browser("default")
	for range 3 {
		b.join("ann@example.org", "guess").Problem(http.StatusForbidden, "invitation-invalid")
	}
	b.join("ann@example.org", "guess").Problem(http.StatusTooManyRequests, "rate-limited")
}

// TestOneInvitationIsUsedOnce sends many sign-ups with one invitation at once, to two replicas.
func TestOneInvitationIsUsedOnce(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	w.applyWith("acme", &workspacev1.Policy{SignUp: workspacev1.SignUp_SIGN_UP_INVITATION})
	replica := w.start(w.cfg)
	made := w.owner("acme").invite("ann@example.org")
	var in atomic.Int32
	var all sync.WaitGroup
	for i := range 20 {
		all.Go(func() {
			b := w.browser("acme")
			if i%2 == 0 {
				b.addr = replica.HTTPAddr()
			}
			switch a := b.join("ann@example.org", made.Code); a.Status {
			case http.StatusCreated:
				in.Add(1)
			default:
				a.Problem(http.StatusForbidden, "invitation-invalid")
			}
		})
	}
	all.Wait()
	if in.Load() != 1 {
		t.Errorf("%d came in", in.Load())
	}
}

// TestTheMembersLimitIsExact also with two replicas. The store's tests use a hundred people at
// once; here hashing their passwords would exceed the request timeout.
func TestTheMembersLimitIsExact(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	m := w.applyWith("acme", &workspacev1.Policy{Limits: &workspacev1.Limits{Members: 4}})
	replica := w.start(w.cfg)
	var in atomic.Int32
	var all sync.WaitGroup
	for i := range 10 {
		all.Go(func() {
			b := w.browser("acme")
			if i%2 == 0 {
				b.addr = replica.HTTPAddr()
			}
			switch a := b.join(fmt.Sprintf("p%d@example.org", i), ""); a.Status {
			case http.StatusCreated:
				in.Add(1)
			default:
				a.Problem(http.StatusForbidden, "members-limit-reached")
			}
		})
	}
	all.Wait()
	if u := w.usage(m.GetWorkspaceId()); u.GetMembers() != 4 || in.Load() != 3 { // and the owner
		t.Errorf("%d came in; usage %v", in.Load(), u)
	}
	w.logs.RequireNoErrors(w.t)
}

func TestALoweredMembersLimitRemovesNobody(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	m := w.applyWith("acme", &workspacev1.Policy{Limits: &workspacev1.Limits{Members: 3}})
	owner, ann, bob := w.owner("acme"), w.browser("acme"), w.browser("acme")
	ann.register("Ann").Want(http.StatusCreated)
	bob.register("Bob").Want(http.StatusCreated)
	at := "/api/v1/users/"
	owner.post(at+bob.user.ID+"/deactivate", nil).Want(http.StatusNoContent)
	w.browser("acme").register("Cleo").Want(http.StatusCreated) // in Bob's place
	invited := owner.invite("dora@example.org")                 // this makes no space
	w.browser("acme").join("dora@example.org", invited.Code).Problem(http.StatusForbidden, "members-limit-reached")
	ops := w.browser("acme")
	ops.addr = w.server.OpsAddr()
	if metrics := ops.get("/metrics").Body; !strings.Contains(string(metrics), `noteworks_limits_refused_total{limit="members"} 1`) {
		t.Errorf("it is not counted: %s", metrics)
	}
	events := w.since(func() {
		owner.post(at+bob.user.ID+"/reactivate", nil).Problem(http.StatusForbidden, "members-limit-reached")
		owner.post(at+ann.user.ID+"/reactivate", nil).Want(http.StatusNoContent) // she is in
		ann.post(at+bob.user.ID+"/reactivate", nil).Problem(http.StatusForbidden, "owner-only")
		owner.post(at+newID(t)+"/reactivate", nil).Problem(http.StatusNotFound, "not-found")
	})
	if len(events) != 0 {
		t.Errorf("published %s", types(events))
	}
	m.Policy.Limits.Members = 1
	w.mustApply(m)
	ann.get("/api/v1/me").Want(http.StatusOK)
	m.Policy.Limits.Members = 0
	w.mustApply(m)
	owner.post(at+bob.user.ID+"/reactivate", nil).Want(http.StatusNoContent)
	w.browser("acme").join("dora@example.org", invited.Code).Want(http.StatusCreated)
	w.logs.RequireNoErrors(w.t)
}

func TestTheOwnerIsNeverRefused(t *testing.T) {
	t.Parallel()
	w, acme := newWorkspace(t), newSlug()
	w.applyWith(acme, &workspacev1.Policy{
		SignUp: workspacev1.SignUp_SIGN_UP_CLOSED, EmailDomains: []string{"elsewhere.example"}, Limits: &workspacev1.Limits{Members: 1},
	})
	w.owner(acme).get("/api/v1/me").Want(http.StatusOK)
}
