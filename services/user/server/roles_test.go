package server_test

import (
	"net/http"
	"os"
	"strings"
	"testing"
	"time"

	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/user/internal/person"
)

const day = 24 * time.Hour

type fields = map[string]any

func read[T any](a answer) (v T) {
	a.Decode(&v)
	return v
}

type personStatus struct {
	Active                           bool
	Leaving, SealedUntil, GuestUntil string
	Actions                          []string
}

func (b *browser) statusOf(id string) personStatus {
	b.w.t.Helper()
	return read[struct{ Items []personStatus }](b.get("/api/v1/users?ids=" + id).Want(http.StatusOK)).Items[0]
}

// runJob runs an hourly job now.
func (w *world) runJob(kind, workspace string) {
	w.t.Helper()
	w.db.Exec(w.t, `insert into river_job (kind, args, max_attempts, metadata)
		values ($1, '{}', 1, jsonb_build_object('workspace', $2::text))`, kind, workspace)
	servicetest.Eventually(w.t, "the job has run", func() bool {
		return w.db.Count(w.t, `select count(*) from river_job where kind = $1 and finalized_at is null`, kind) == 0
	})
}

func (b *browser) workspaceID() string {
	return read[struct{ ID string }](b.get("/api/v1/workspace")).ID
}

func TestAnAdministratorManagesPeopleUntilTheOwnerEndsThat(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	owner, ada, al, bob := w.owner(w.slug), w.signUp("Ada"), w.signUp("Al"), w.signUp("Bob")
	for _, b := range []*browser{ada, al} {
		owner.patch("/api/v1/users/"+b.user.ID, fields{"admin": true}).Want(http.StatusOK)
	}
	for _, path := range []string{"/api/v1/audit", "/api/v1/invitations", "/api/v1/admission"} {
		ada.get(path).Want(http.StatusOK)
		bob.get(path).Problem(http.StatusForbidden, "owner-only")
	}
	if got := strings.Join(ada.statusOf(bob.user.ID).Actions, " "); got != "deactivate leave delete" || ada.statusOf(al.user.ID).Actions != nil {
		t.Errorf("she can %s, and %v", got, ada.statusOf(al.user.ID).Actions)
	}
	ada.post("/api/v1/users/"+al.user.ID+"/deactivate", nil).Problem(http.StatusForbidden, "owner-only")
	ada.post("/api/v1/users/"+bob.user.ID+"/deactivate", nil).Want(http.StatusNoContent)
	owner.patch("/api/v1/users/"+ada.user.ID, fields{"admin": false}).Want(http.StatusOK)
	ada.post("/api/v1/users/"+bob.user.ID+"/reactivate", nil).Problem(http.StatusForbidden, "owner-only")
}

func TestTheDocsListWhatPeopleCanDo(t *testing.T) {
	t.Parallel()
	docs, err := os.ReadFile("../../../docs/administer/people.md")
	if err != nil {
		t.Fatal(err)
	}
	owner := person.Actor{Person: person.Person{Role: person.Owner}}
	var names []string
	for _, c := range owner.Capabilities() {
		names = append(names, string(c))
	}
	for _, p := range []person.Person{{Active: true}, {Active: true, Guest: true}, {Admin: true, Leaving: person.Sealed}} {
		names = append(names, owner.Actions(p)...)
	}
	for _, name := range names {
		if !strings.Contains(string(docs), "`"+name+"`") {
			t.Errorf("docs/administer/people.md lacks %s", name)
		}
	}
}

func TestMembersAreToldWhoHasAddedThemselvesToTheirGroup(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	owner, ada, bob := w.owner("default"), w.signUp("Ada"), w.signUp("Bob")
	owner.patch("/api/v1/users/"+ada.user.ID, fields{"admin": true}).Want(http.StatusOK)
	board := "/api/v1/groups/" + read[struct{ ID string }](ada.post("/api/v1/groups", fields{"name": "Board", "members": []string{bob.user.ID}})).ID
	told := func(b *browser) []struct{ UserID string } {
		return read[struct {
			Items []struct{ SelfJoined []struct{ UserID string } }
		}](b.get("/api/v1/groups").Want(http.StatusOK)).Items[0].SelfJoined
	}
	ada.patch(board, fields{"source": "hers"}).Problem(http.StatusForbidden, "owner-only")
	ada.patch(board, fields{"add": []string{ada.user.ID}}).Want(http.StatusOK)
	ada.patch(board, fields{"remove": []string{ada.user.ID}}).Want(http.StatusOK)
	if got := told(bob); len(got) != 1 || got[0].UserID != ada.user.ID || told(owner) != nil {
		t.Errorf("Bob is told %v, and the owner %v", got, told(owner))
	}
	w.clock.Move(31 * day)
	if bob.login("bob@example.org", password).Want(http.StatusOK); told(bob) != nil {
		t.Error("he is still told after a month")
	}
}

func TestAGuestsAccessEndsOnTime(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	owner, gwen := w.owner("default"), w.browser("default")
	owner.post("/api/v1/invitations", fields{"email": "gwen@example.org", "guestDays": 2}).Problem(http.StatusBadRequest, "no-guest")
	code := read[struct{ Code string }](owner.post("/api/v1/invitations", fields{"email": "gwen@example.org", "guest": true, "guestDays": 2}).Want(http.StatusCreated)).Code
	gwen.signedIn(gwen.post("/api/v1/auth/register", fields{"email": "gwen@example.org", "name": "Gwen", "password": password, "invitation": code}).Want(http.StatusCreated))
	at := "/api/v1/users/" + gwen.user.ID
	gwen.patch(at, fields{"guestDays": 0}).Problem(http.StatusForbidden, "owner-only")
	owner.patch(at, fields{"guestDays": 3}).Want(http.StatusOK)

	w.clock.Move(3*day - time.Minute)
	if got := read[struct{ ExpiresIn int }](gwen.refresh().Want(http.StatusOK)).ExpiresIn; got > 61 {
		t.Errorf("her last token lasts %d s", got)
	}
	w.clock.Move(time.Minute)
	gwen.refresh().Problem(http.StatusUnauthorized, "guest-expired")
	gwen.login("gwen@example.org", password).Problem(http.StatusUnauthorized, "guest-expired")
	w.runJob("end-overdue", owner.workspaceID())
	if owner.refresh().Want(http.StatusOK); owner.statusOf(gwen.user.ID).Active {
		t.Error("she is still active")
	}
	owner.post(at+"/reactivate", nil).Want(http.StatusNoContent)
	gwen.login("gwen@example.org", password).Want(http.StatusOK)
}

func TestSealedNotesAreDeletedAfter30DaysUnlessTheirPersonIsBack(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	owner, bob, cleo := w.owner("default"), w.signUp("Bob"), w.signUp("Cleo")
	w.clock.Stop()
	for _, b := range []*browser{bob, cleo} {
		owner.do(http.MethodDelete, "/api/v1/users/"+b.user.ID+"?successor="+owner.user.ID, nil).Want(http.StatusNoContent)
	}
	owner.post("/api/v1/users/"+cleo.user.ID+"/reactivate", nil).Want(http.StatusNoContent)
	owner.do(http.MethodDelete, "/api/v1/users/"+cleo.user.ID+"?successor="+bob.user.ID, nil).Problem(http.StatusConflict, "is-deactivated")
	run := func() { w.runJob("end-overdue", owner.workspaceID()) }
	w.clock.Move(30*day - time.Second)
	requireTypes(t, w.since(run), "")
	w.clock.Move(time.Second)
	requireTypes(t, w.since(run), "user.v1.UserDeparted")
	if got := w.owner("default").statusOf(bob.user.ID); got.Leaving != "done" {
		t.Errorf("Bob is %+v", got)
	}
	requireTypes(t, w.since(run), "")
}

func TestAPersonChangesTheirAddressWithProof(t *testing.T) {
	t.Parallel()
	office := startPostOffice(t, "127.0.0.1:0")
	w := startWorld(t, office.settings)
	ann, bob := w.signUp("Ann"), w.signUp("Bob")
	const at = "/api/v1/me/email"
	ask := func(email string) fields {
		ann.post(at, fields{"email": email, "currentPassword": password}).Want(http.StatusAccepted)
		got := office.next()
		if got.to != email {
			t.Fatalf("the link went to %s", got.to)
		}
		_, code, _ := strings.Cut(link.FindString(got.text), "/settings#email=")
		return fields{"code": code}
	}
	ann.post(at, fields{"email": "new@example.org"}).Problem(http.StatusForbidden, "wrong-password")
	ann.do(http.MethodPut, at, ask("bob@example.org")).Problem(http.StatusConflict, "email-taken")
	proof := ask("new@example.org")
	w.browser("default").login("new@example.org", password).Want(http.StatusUnauthorized)
	bob.do(http.MethodPut, at, proof).Problem(http.StatusForbidden, "email-code-invalid")
	ann.do(http.MethodPut, at, proof).Want(http.StatusOK)
	if got := office.next(); got.to != "ann@example.org" || !strings.Contains(got.subject, "has changed") {
		t.Errorf("the old address got %+v", got)
	}
	ann.do(http.MethodPut, at, proof).Problem(http.StatusForbidden, "email-code-invalid")
	w.browser("default").login("new@example.org", password).Want(http.StatusOK)
	w.browser("default").login("ann@example.org", password).Want(http.StatusUnauthorized)
}

// appoints makes somebody an administrator.
func (b *browser) appoints(who *browser) *browser {
	b.w.t.Helper()
	b.patch("/api/v1/users/"+who.user.ID, fields{"admin": true}).Want(http.StatusOK)
	return who
}

// guest invites a guest for so many days, and returns their browser.
func (b *browser) guest(email string, days int) *browser {
	b.w.t.Helper()
	guest := b.w.browser(b.w.slug)
	invited := b.post("/api/v1/invitations", fields{"email": email, "guest": true, "guestDays": days}).Want(http.StatusCreated)
	guest.join(email, read[invitation](invited).Code).Want(http.StatusCreated)
	return guest
}

func TestAGuestDoesNotLearnWhoMadeALink(t *testing.T) {
	t.Parallel()
	w, notes, ann := startWithNote(t)
	ann.createLink(nil)
	gwen := w.owner("default").guest("gwen@example.org", 0)
	notes.set(gwen.user.ID, false)
	if got := string(gwen.get(linksPath).Want(http.StatusOK).Body); strings.Contains(got, "Ann") || !strings.Contains(got, "viewer") {
		t.Errorf("she gets %s", got)
	}
}

func TestAnExpiredGuestIsReactivatedFor30Days(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	owner := w.owner("default")
	gwen := owner.guest("gwen@example.org", 1)
	w.clock.Move(day)
	w.runJob("end-overdue", owner.workspaceID())
	w.owner("default").post("/api/v1/users/"+gwen.user.ID+"/reactivate", nil).Want(http.StatusNoContent)
	w.clock.Move(29 * day)
	gwen.login("gwen@example.org", password).Want(http.StatusOK)
	w.clock.Move(day)
	gwen.login("gwen@example.org", password).Problem(http.StatusUnauthorized, "guest-expired")
}
