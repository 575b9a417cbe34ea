package systemtest

import (
	"encoding/json"
	"maps"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/internal/testing/oidctest"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/test/client"
	"noteworks.dev/test/testenv"
)

// everything is a workspace that uses every setting and feature.
type everything struct {
	*lived
	provider *oidctest.Provider
	// recoveryCodes are the unused ones by address. Authenticator apps are a declared loss.
	recoveryCodes map[string][]string
	scimToken     string
}

const inboxPath = "/api/v1/notifications"

func TestAYearLaterAWorkspaceIsRecoveredAndMovedThereAndBack(t *testing.T) {
	t.Parallel()
	testenv.Long(t, "it copies a whole workspace between three stacks")
	provider := oidctest.Start(t)
	provider.ClockAhead = 366 * day
	source := startWithProvider(t, provider, 0)
	e := useEverything(source, provider)
	e.must(source.freeze(true, 1)) // which waits for all events
	e.must(source.freeze(false, 2))
	people := e.signIn(source.world)
	path, _ := e.backup("default")
	want := e.answers(source.world, people)

	here, there := startWithProvider(t, provider, 1), startWithProvider(t, provider, 1)
	here.recoverFrom(path)
	here.runJob("user", "end-overdue", "default")
	people = e.requireAnswers(here, "the recovery", want)
	_, err := client.New(here.url(), nil).WithToken(e.scimToken).Do(e.ctx(), "GET", "/scim/v2/Users", nil, nil, nil)
	if client.StatusOf(err) != http.StatusUnauthorized {
		t.Errorf("the token for SCIM is a declared loss, but: %v", err)
	}
	requireSaid(e.world, here.text(people["the owner"], "/api/v1/webhooks"), `"items":[]`)

	here.runJob("note", "delete-old", "slow")
	for question, answer := range e.answers(here.world, people) {
		if strings.HasSuffix(question, " "+inboxPath) { // its old items have expired
			want[question] = answer
		}
	}
	here.moveTo(there)
	e.requireAnswers(there, "the clean-up and the move", want)
	there.moveTo(here)
	e.requireAnswers(here, "the move back", want)
}

// startWithProvider starts a stack whose clock is some years ahead.
func startWithProvider(t *testing.T, provider *oidctest.Provider, years int) identified {
	s := &settings{of: map[string]map[string]string{}, issuer: provider.URL}
	w := identified{operate(startWorld(t, func(w *world) launcher {
		w.now = func() time.Time { return time.Now().AddDate(years, 0, 0) }
		return s.around(w.inThisProcess())
	})), s}
	provider.Set(func() { provider.Sites = append(provider.Sites, w.url()) })
	w.applyWith(&workspacev1.ApplyWorkspaceRequest{Identity: &workspacev1.DataIdentity{Id: "first"}})
	return w
}

func useEverything(w identified, provider *oidctest.Provider) everything {
	e := everything{lived: live(w.world), provider: provider, recoveryCodes: map[string][]string{}}
	gwen := w.guest(e.ann, "gwen@example.com", fields{"noteId": e.plan.ID, "role": "commenter"})
	gus, leo := w.guest(e.ann, "gus@example.com", nil), w.signUp("leo")
	w.exec("user", `update people set guest_until = now() + interval '1 month' where id = '`+gus.User().ID+`'`)
	// The reminder of a review would arrive at any minute, and change the answers.
	w.exec("note", `update verifications set due_at = due_at + interval '1 month' where own(workspace_id)`)
	w.page(leo, "Diary", "")
	w.tell(e.ann, http.MethodDelete, userAt(leo, "?successor=", e.bob.User().ID), nil)
	var scim struct{ Token string }
	w.code(e.ann, http.MethodPost, "/api/v1/scim-token", nil, &scim)
	e.scimToken = scim.Token
	w.tell(e.ann.WithToken(scim.Token), http.MethodPost, "/scim/v2/Users", fields{"userName": "sam@example.com"})
	w.webhook(e.ann)

	bob := e.bob.User()
	provider.Set(func() { provider.Account = oidctest.Account{Subject: bob.ID, Email: bob.Email, Verified: true} })
	w.must(w.visitProvider(w.url()).Login(w.ctx(), bob.Email, password))
	_, ownersPassword := w.firstOwner()
	w.tell(e.ann, http.MethodPatch, "/api/v1/me", fields{"currentPassword": ownersPassword, "newPassword": password})
	for _, c := range []*client.Client{e.ann, gwen} {
		_, e.recoveryCodes[c.User().Email] = w.addApp(c)
	}
	w.tell(e.ann, http.MethodPut, "/api/v1/admission", fields{"signUp": "invitation"})
	w.tell(e.ann, http.MethodPut, "/api/v1/connected-apps", fields{"rule": "forbidden"})
	w.tell(e.ann, http.MethodPut, "/api/v1/second-factor", fields{"rule": "required"})
	return e
}

// signIn waits until the workspace has opened. The member comes through the identity provider.
func (e everything) signIn(w *world) map[string]*client.Client {
	w.t.Helper()
	stranger := client.New(w.url(), nil)
	bob := fields{"email": "bob@example.com", "password": password}
	servicetest.Eventually(w.t, "a password alone is refused", func() bool {
		return w.code(stranger, http.MethodPost, "/api/v1/auth/login", bob, nil) == "second-factor-setup-needed"
	})
	withCode := func(email string) *client.Client {
		c, codes := client.New(w.url(), nil), e.recoveryCodes[email]
		login := fields{"email": email, "password": password, "factorCode": codes[0]}
		w.tell(c, http.MethodPost, "/api/v1/auth/login", login)
		e.recoveryCodes[email] = codes[1:]
		return c
	}
	people := map[string]*client.Client{
		"the owner": withCode(e.ann.User().Email),
		"a member":  w.visitProvider(w.url()),
		"a guest":   withCode("gwen@example.com"),
	}
	for _, c := range people {
		w.must(c.Refresh(w.ctx()))
	}
	people["a stranger"] = stranger
	return people
}

// moveTo moves the workspace as the operator does, and opens it in the target.
func (w identified) moveTo(to identified) {
	w.t.Helper()
	to.becomesTarget()
	w.must(w.freeze(true, 3))
	complaint := w.copyTo(to.operated, filepath.Join(w.t.TempDir(), "move.zip"), "--data-id", "first")
	if complaint != "" {
		w.t.Fatal(complaint)
	}
	to.must(to.freeze(false, 2))
	to.applyWith(&workspacev1.ApplyWorkspaceRequest{})
}

// answers returns what these people read in a stack.
func (e everything) answers(w *world, people map[string]*client.Client) map[string]string {
	w.t.Helper()
	paths := []string{"/api/v1/tags", "/api/v1/groups", "/api/v1/tasks", "/api/v1/notes?q=because", inboxPath}
	paths = append(paths, "/api/v1/admission", "/api/v1/users?email=sam@example.com", noteAt(e.plan.ID, "/revisions"))
	for _, view := range []string{"all", "mine", "shared", "pinned", "archived", "trash"} {
		paths = append(paths, "/api/v1/notes?view="+view)
	}
	for _, id := range []string{e.plan.ID, e.shared.ID, e.deleted} {
		paths = append(paths, noteAt(id), noteAt(id, "/threads"), noteAt(id, "/shares"), noteAt(id, "/notifications"))
	}
	all := map[string]string{}
	for who, c := range people {
		for _, path := range paths {
			var body json.RawMessage
			refusal := w.code(c, http.MethodGet, path, nil, &body)
			all[who+" reads "+path] = refusal + string(body)
		}
	}
	return all
}

// requireAnswers returns the people whom it has signed in.
func (e everything) requireAnswers(w identified, after string, want map[string]string) map[string]*client.Client {
	w.t.Helper()
	people := e.signIn(w.world)
	var got map[string]string
	defer func() {
		for _, question := range slices.Sorted(maps.Keys(got)) {
			if got[question] != want[question] {
				w.t.Errorf("after %s, %s:\n%s\ninstead of\n%s", after, question, got[question], want[question])
			}
		}
	}()
	servicetest.Eventually(w.t, "the same answers", func() bool { // the indexes take a moment
		got = e.answers(w.world, people)
		return maps.Equal(got, want)
	})

	ann := people["the owner"]
	requireSaid(w.world, w.text(ann, "/api/v1/users?email=leo@example.com"), `"leaving":"sealed"`)
	requireSaid(w.world, w.text(ann, "/api/v1/users?email=gus@example.com"), `"active":false`)
	requireSaid(w.world, w.read(e.link), "Grüße")
	requireSaid(w.world, string(w.bytesAt(ann, "/api/v1/files/"+e.file)), "a,b\n1,2\n")
	if !strings.Contains(w.fetch("/robots.txt"), "/s/plan/sitemap.xml") {
		w.t.Errorf("after %s, the site is missing", after)
	}
	eve := fields{"email": "eve@example.com", "name": "Eve", "password": password}
	w.refused(client.New(w.url(), nil), "invitation-needed", http.MethodPost, "/api/v1/auth/register", eve)
	if !w.isTrue("user", "(select apps_forbidden from workspaces where own(id))") {
		w.t.Errorf("after %s, apps are allowed", after)
	}
	err := client.New(w.url(), nil).Join(w.ctx(), e.invited.Code, "eve@example.com", "Eve", password)
	if err == nil {
		w.t.Errorf("after %s, an expired invitation works", after)
	}
	return people
}
