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
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/test/client"
	"noteworks.dev/test/testenv"
)

func TestAYearLaterAWorkspaceIsRecoveredAndMovedThereAndBack(t *testing.T) {
	t.Parallel()
	testenv.Long(t, "it copies a whole workspace between three stacks")
	source := startIdentified(t)
	l := live(source.world)
	l.guest(l.ann, "gwen@example.com", fields{"noteId": l.plan.ID, "role": "commenter"})
	gus, leo := l.guest(l.ann, "gus@example.com", nil), l.signUp("leo")
	source.exec("user", `update people set guest_until = now() + interval '1 month' where id = '`+gus.User().ID+`'`)
	l.page(leo, "Diary", "")
	l.tell(l.ann, http.MethodDelete, userAt(leo, "?successor=", l.bob.User().ID), nil)
	var scim struct{ Token string }
	l.code(l.ann, http.MethodPost, "/api/v1/scim-token", nil, &scim)
	l.tell(l.ann.WithToken(scim.Token), http.MethodPost, "/scim/v2/Users", fields{"userName": "sam@example.com"})
	l.tell(l.ann, http.MethodPut, "/api/v1/admission", fields{"signUp": "invitation"})
	l.tell(l.ann, http.MethodPut, "/api/v1/connected-apps", fields{"rule": "forbidden"})
	l.must(source.freeze(true, 1)) // which waits for all events
	l.must(source.freeze(false, 2))
	path, _ := l.backup("default")
	before := l.answersIn(l.world)

	here, there := startAYearLater(t), startAYearLater(t)
	here.recoverFrom(path)
	here.runJob("user", "end-overdue", "default")
	here.runJob("note", "delete-old", "slow")
	l.requireAnswers(here, "the recovery", before)
	_, err := client.New(here.url(), nil).WithToken(scim.Token).Do(l.ctx(), "GET", "/scim/v2/Users", nil, nil, nil)
	if client.StatusOf(err) != http.StatusUnauthorized {
		t.Errorf("the token for SCIM is a declared loss, but: %v", err)
	}
	here.moveTo(there)
	l.requireAnswers(there, "the move", before)
	there.moveTo(here)
	l.requireAnswers(here, "the move back", before)
}

func startAYearLater(t *testing.T) identified {
	s := &settings{of: map[string]map[string]string{}}
	w := startWorld(t, func(w *world) launcher {
		w.now = func() time.Time { return time.Now().AddDate(1, 0, 0) }
		return s.around(w.inThisProcess())
	})
	return identified{operate(w), s}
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

// answersIn returns what the owner, a member, a guest and a stranger read in a stack. It leaves out the inbox,
// which the clean-up shortens.
func (l *lived) answersIn(w *world) map[string]string {
	w.t.Helper()
	paths := []string{"/api/v1/tags", "/api/v1/groups", "/api/v1/tasks", "/api/v1/notes?q=because"}
	paths = append(paths, "/api/v1/admission", "/api/v1/users?email=sam@example.com", noteAt(l.plan.ID, "/revisions"))
	for _, view := range []string{"all", "mine", "shared", "pinned", "archived", "trash"} {
		paths = append(paths, "/api/v1/notes?view="+view)
	}
	for _, id := range []string{l.plan.ID, l.shared.ID, l.deleted} {
		paths = append(paths, noteAt(id), noteAt(id, "/threads"), noteAt(id, "/shares"), noteAt(id, "/notifications"))
	}
	all := map[string]string{}
	for who, c := range map[string]*client.Client{
		"the owner":  w.signInWhenOpen(l.firstOwner()),
		"a member":   w.signInWhenOpen("bob@example.com", password),
		"a guest":    w.signInWhenOpen("gwen@example.com", password),
		"a stranger": client.New(w.url(), nil),
	} {
		for _, path := range paths {
			var body json.RawMessage
			refusal := w.code(c, http.MethodGet, path, nil, &body)
			all[who+" reads "+path] = refusal + string(body)
		}
	}
	return all
}

func (l *lived) requireAnswers(w identified, after string, want map[string]string) {
	w.t.Helper()
	var got map[string]string
	defer func() {
		for _, question := range slices.Sorted(maps.Keys(got)) {
			if got[question] != want[question] {
				w.t.Errorf("after %s, %s:\n%s\ninstead of\n%s", after, question, got[question], want[question])
			}
		}
	}()
	servicetest.Eventually(w.t, "the same answers", func() bool { // the indexes take a moment
		got = l.answersIn(w.world)
		return maps.Equal(got, want)
	})

	ann := w.signInWhenOpen(l.firstOwner())
	requireSaid(w.world, w.text(ann, "/api/v1/users?email=leo@example.com"), `"leaving":"sealed"`)
	requireSaid(w.world, w.text(ann, "/api/v1/users?email=gus@example.com"), `"active":false`)
	requireSaid(w.world, w.read(l.link), "Grüße")
	requireSaid(w.world, string(w.bytesAt(ann, "/api/v1/files/"+l.file)), "a,b\n1,2\n")
	if !strings.Contains(w.fetch("/robots.txt"), "/s/plan/sitemap.xml") {
		w.t.Errorf("after %s, the site is missing", after)
	}
	eve := fields{"email": "eve@example.com", "name": "Eve", "password": password}
	w.refused(client.New(w.url(), nil), "invitation-needed", http.MethodPost, "/api/v1/auth/register", eve)
	if !w.isTrue("user", "(select apps_forbidden from workspaces where own(id))") {
		w.t.Errorf("after %s, apps are allowed", after)
	}
	err := client.New(w.url(), nil).Join(w.ctx(), l.invited.Code, "eve@example.com", "Eve", password)
	if err == nil {
		w.t.Errorf("after %s, an expired invitation works", after)
	}
}
