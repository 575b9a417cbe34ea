package server_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/api/gen/rest/noterest"
	userv1 "noteworks.dev/services/api/gen/user/v1"
	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/note/server"
	"noteworks.dev/test/testenv"
)

// governed is a world whose workspace policy can change through the user service's events.
type governed struct {
	*world
	user    *events
	version int32
}

func (w *world) governed() *governed { return &governed{w, w.userEvents(), 0} }

// applies changes the policy, and waits until the service uses it.
func (g *governed) applies(p *workspacev1.Policy) {
	g.t.Helper()
	g.version++
	g.user.say(g.workspace, g.state(p, g.version))
	servicetest.Eventually(g.t, "the policy", func() bool {
		return g.db.Count(g.t, "select count(*) from workspaces where workspace_id = $1 and version = $2", g.workspace, g.version) == 1
	})
}

func (g *governed) state(p *workspacev1.Policy, version int32) *workspacev1.WorkspaceApplied {
	return &workspacev1.WorkspaceApplied{WorkspaceId: g.workspace, Slug: "acme", Title: "Acme", Version: version, Policy: p}
}

func notesLimit(n int32) *workspacev1.Policy {
	return &workspacev1.Policy{Limits: &workspacev1.Limits{Notes: n}}
}

func bytesLimit(n int64) *workspacev1.Policy {
	return &workspacev1.Policy{Limits: &workspacev1.Limits{Bytes: n}}
}

func (p *person) trashes(id string) {
	p.t.Helper()
	p.do("DELETE", notes+"/"+id, nil).Want(http.StatusNoContent)
}

func (p *person) destroys(id string) {
	p.t.Helper()
	p.do("DELETE", notes+"/"+id+"?permanently=true", nil).Want(http.StatusNoContent)
}

func (p *person) restores(id string) answer {
	p.t.Helper()
	return p.do("POST", notes+"/"+id+"/restore", nil)
}

func TestTheLimitOfNotes(t *testing.T) {
	t.Parallel()
	g := startWorld(t).governed()
	ann, bob := g.person("Ann"), g.person("Bob")
	g.applies(notesLimit(2))
	key := header{"Idempotency-Key", "k"}
	one := read[noterest.Note](ann.do("POST", notes, map[string]any{"title": "1"}, key).Want(http.StatusCreated))
	two := bob.writes("2", "")

	refused := ann.do("POST", notes, map[string]any{"title": "3"}, header{"Idempotency-Key", "later"}).Problem(http.StatusForbidden, "notes-limit-reached")
	if !strings.Contains(string(refused.Body), "Move some to the trash, or ask its administrator") {
		t.Errorf("the message has no advice: %s", refused.Body)
	}
	if _, metrics := g.operations("/metrics"); !strings.Contains(metrics, `noteworks_limits_refused_total{limit="notes"} 1`) {
		t.Errorf("the metric is missing: %s", metrics)
	}
	again := ann.do("POST", notes, map[string]any{"title": "1"}, key).Want(http.StatusCreated)
	if read[noterest.Note](again).Id != one.Id || again.Header.Get("Idempotent-Replayed") != "true" {
		t.Errorf("a repeated request created a new note: %s", again.Body)
	}
	one = ann.changes(one, map[string]any{"body": "longer"})
	one = read[noterest.Note](ann.do("POST", notes+"/"+one.Id+"/revisions/1/restore", nil, ifMatch(one.Version)).Want(http.StatusOK))
	ann.restores(one.Id).Problem(http.StatusConflict, "not-trashed")
	bob.restores(one.Id).Problem(http.StatusNotFound, "not-found")

	ann.trashes(one.Id)
	three := read[noterest.Note](ann.do("POST", notes, map[string]any{"title": "3"}, header{"Idempotency-Key", "later"}).Want(http.StatusCreated))
	ann.restores(one.Id).Problem(http.StatusForbidden, "notes-limit-reached")
	if got := read[noterest.Note](ann.do("GET", notes+"/"+one.Id+"?trashed=true", nil).Want(http.StatusOK)); got.TrashedAt == nil {
		t.Error("the note left the trash")
	}
	bob.trashes(two.Id)
	ann.restores(one.Id).Want(http.StatusOK)
	g.personOf(newID(), "Elsewhere").writes("in another workspace", "")

	g.applies(notesLimit(1)) // deletes nothing
	one = ann.reads(one.Id)
	ann.changes(one, map[string]any{"title": "still mine"})
	ann.trashes(three.Id)
	ann.do("POST", notes, map[string]any{}).Problem(http.StatusForbidden, "notes-limit-reached")
	g.applies(notesLimit(2))
	ann.writes("4", "")
	g.applies(nil)
	ann.writes("5", "")
	ann.restores(three.Id).Want(http.StatusOK)
}

func TestConcurrentRequestsDoNotExceedTheLimitOfNotes(t *testing.T) {
	t.Parallel()
	g := startWorld(t).governed()
	ann := g.person("Ann")
	var trashed []string
	for range 10 {
		n := ann.writes("trashed", "")
		ann.trashes(n.Id)
		trashed = append(trashed, n.Id)
	}
	g.applies(notesLimit(10))
	var all []func() answer
	for i := range 50 {
		all = append(all, func() answer {
			if i%5 == 0 {
				return ann.restores(trashed[i/5])
			}
			return ann.do("POST", notes, map[string]any{"title": "new"})
		})
	}
	in := 0
	for _, a := range atOnce(all...) {
		if a.Status == http.StatusOK || a.Status == http.StatusCreated {
			in++
			continue
		}
		a.Problem(http.StatusForbidden, "notes-limit-reached")
	}
	if there := g.db.Count(t, "select count(*) from notes where trashed_at is null"); in != 10 || there != 10 {
		t.Fatalf("%d of 50 requests succeeded and there are %d notes; want 10", in, there)
	}
	g.requireCounted()
}

func TestACommitThatHangsWithTheLimitOfNotesStopsNoEdit(t *testing.T) {
	t.Parallel()
	testenv.Long(t, "it waits for two timeouts")
	g := startWorld(t, patient, func(c *server.Config) { c.Database.LockTimeout = 2 * time.Second }).governed()
	ann := g.person("Ann")
	n := ann.writes("Plan", "")
	g.applies(notesLimit(10))
	const limitClass = 0x6e77_03
	release := g.locks("select pg_advisory_xact_lock($1, hashtext($2))", limitClass, ann.workspace)
	id := newID()
	for event.LaneOf(id) != event.LaneOf(n.Id) {
		id = newID()
	}
	held := func() answer { return ann.do("POST", notes, map[string]any{"id": id}) }
	held().Problem(http.StatusServiceUnavailable, "busy")

	g.whileWaiting(held, func() { n = ann.changes(n, map[string]any{"body": newID()}) })
	release()
	held().Want(http.StatusCreated)
}

func TestARequestEndsAfterTheConfiguredTimeout(t *testing.T) {
	t.Parallel()
	w := startWorld(t, func(c *server.Config) { c.RequestTimeout = time.Nanosecond })
	w.person("Ann").do("GET", notes, nil).Problem(http.StatusGatewayTimeout, "timeout")
}

func TestTheStorageLimit(t *testing.T) {
	t.Parallel()
	g := newWorkspace(t).governed()
	ann := g.person("Ann")
	g.applies(bytesLimit(10))
	n := ann.writes("ä", "12345") // titles do not count
	m := ann.writes("", "123")
	ann.do("POST", notes, map[string]any{"body": "ää"}).Problem(http.StatusForbidden, "storage-limit-reached")
	m = ann.changes(m, map[string]any{"body": "12345"})
	refused := ann.do("PATCH", notes+"/"+m.Id, map[string]any{"body": "123456"}, ifMatch(m.Version)).Problem(http.StatusForbidden, "storage-limit-reached")
	if !strings.Contains(string(refused.Body), "Shorten notes, delete notes permanently") {
		t.Errorf("the message has no advice: %s", refused.Body)
	}
	ann.types(m, m.Version, edit.Replace(5, 5, 5, "6"), "k").Problem(http.StatusForbidden, "storage-limit-reached")
	if got := ann.reads(m.Id); got.Body != "12345" || got.Version != m.Version {
		t.Errorf("the rejected edit was saved: %+v", got)
	}
	ann.writes("an empty one", "")
	m = ann.changes(m, map[string]any{"body": "54321", "title": "as long as before"})

	ann.trashes(n.Id) // the trash still counts
	ann.do("POST", notes, map[string]any{"body": "1"}).Problem(http.StatusForbidden, "storage-limit-reached")
	ann.restores(n.Id).Want(http.StatusOK)
	g.applies(bytesLimit(3)) // deletes nothing
	m = ann.changes(m, map[string]any{"body": "1234"})
	m = ann.changes(m, map[string]any{"title": "another"})
	ann.do("PATCH", notes+"/"+m.Id, map[string]any{"body": "12345"}, ifMatch(m.Version)).Problem(http.StatusForbidden, "storage-limit-reached")
	ann.do("POST", notes+"/"+m.Id+"/revisions/2/restore", nil, ifMatch(m.Version)).Problem(http.StatusForbidden, "storage-limit-reached")
	ann.trashes(n.Id)
	ann.destroys(n.Id)
	m = ann.changes(m, map[string]any{"body": ""})
	m = ann.changes(m, map[string]any{"body": "123"})
	g.applies(&workspacev1.Policy{})
	ann.changes(m, map[string]any{"body": "without a limit"})
	g.requireCounted()
}

func TestAnOlderPolicyDoesNotReplaceANewerOne(t *testing.T) {
	t.Parallel()
	g := newWorkspace(t).governed()
	ann := g.person("Ann")
	ann.writes("1", "")
	g.version = 6
	g.applies(notesLimit(1))
	g.user.say(g.workspace, g.state(nil, 6), g.state(notesLimit(100), 7),
		&userv1.UserRenamed{UserId: ann.id, Name: "Latest", Version: 2})
	servicetest.Eventually(t, "the event after them", func() bool {
		return g.db.Count(t, "select count(*) from people where id = $1 and name = 'Latest'", ann.id) == 1
	})
	ann.do("POST", notes, map[string]any{}).Problem(http.StatusForbidden, "notes-limit-reached")
}
