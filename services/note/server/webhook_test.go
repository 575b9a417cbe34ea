package server_test

import (
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"

	"noteworks.dev/services/api/gen/rest/noterest"
	userv1 "noteworks.dev/services/api/gen/user/v1"
	"noteworks.dev/services/internal/config"
	"noteworks.dev/services/internal/secret"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/webhook"
	"noteworks.dev/services/note/server"
)

const webhooksAt = "/api/v1/webhooks"

func reachingLoopback(c *server.Config) {
	c.Outbound.Private = []netip.Prefix{netip.MustParsePrefix("127.0.0.1/32")}
}

// receiver is a server with a person's webhook.
type receiver struct {
	noterest.Webhook
	of     *person
	status atomic.Int32
	after  atomic.Value // the header Retry-After
	hold   sync.RWMutex // answers wait while it is locked

	mu  sync.Mutex
	got []received
}

type received struct {
	header http.Header
	body   []byte
	at     time.Time
	ended  func() error // of the request's context
	Type   string
	Data   struct {
		Title, URL, ActorName string
		Version               int32
	}
}

// subscribes creates a webhook for all events in the format json, unless changes say otherwise. ":port" in a
// changed url is the receiver's.
func (p *person) subscribes(changes map[string]any) *receiver {
	p.t.Helper()
	r := &receiver{of: p}
	r.status.Store(http.StatusNoContent)
	s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, req *http.Request) {
		one := received{header: req.Header, at: time.Now(), ended: req.Context().Err}
		one.body, _ = io.ReadAll(req.Body)
		json.Unmarshal(one.body, &one)
		status := int(r.status.Load())
		r.mu.Lock()
		r.got = append(r.got, one)
		r.mu.Unlock()
		r.hold.RLock()
		defer r.hold.RUnlock()
		if after, is := r.after.Load().(string); is {
			w.Header().Set("Retry-After", after)
		}
		w.WriteHeader(status)
	}))
	p.t.Cleanup(s.Close)
	draft := map[string]any{"url": s.URL + "/secret-path", "format": "json", "events": []string{"note.created", "note.changed", "note.commented", "note.moved", "note.trashed"}}
	for name, value := range changes {
		draft[name] = value
	}
	draft["url"] = strings.Replace(draft["url"].(string), ":port", s.URL[strings.LastIndex(s.URL, ":"):], 1)
	p.do(http.MethodPost, webhooksAt, draft).Want(http.StatusCreated).Decode(&r.Webhook)
	return r
}

// hasOldChat gives the person a webhook for all notes in a chat's format, as earlier releases created them.
func (p *person) hasOldChat(format string) *receiver {
	p.t.Helper()
	r := p.subscribes(nil)
	p.w.db.Exec(p.t, "update webhooks set format = $1 where id = $2", format, r.Id)
	return r
}

// awaits returns all requests as soon as there are n.
func (r *receiver) awaits(n int) (got []received) {
	r.of.t.Helper()
	servicetest.Eventually(r.of.t, "the receiver's requests", func() bool {
		r.mu.Lock()
		defer r.mu.Unlock()
		got = slices.Clone(r.got)
		return len(got) >= n
	})
	return got
}

func (r *receiver) requireHeard(want ...string) {
	r.of.t.Helper()
	var heard []string
	for _, one := range r.awaits(len(want)) {
		heard = append(heard, one.Type+" "+one.Data.Title)
	}
	if slices.Sort(heard); !slices.Equal(heard, slices.Sorted(slices.Values(want))) {
		r.of.t.Errorf("heard %q, want %q", heard, want)
	}
}

// logged waits until the newest delivery has had so many attempts.
func (r *receiver) logged(attempts int) noterest.Delivery {
	r.of.t.Helper()
	var log noterest.DeliveryList
	servicetest.Eventually(r.of.t, "the attempt in the log", func() bool {
		log = read[noterest.DeliveryList](r.of.do(http.MethodGet, webhooksAt+"/"+r.Id+"/deliveries", nil).Want(http.StatusOK))
		return len(log.Items) > 0 && log.Items[0].Attempts == attempts
	})
	return log.Items[0]
}

// later moves the service's clock, and the jobs, which follow the database's.
func (w *world) later(d time.Duration) {
	w.t.Helper()
	w.db.Await(w.t, "select count(*) from webhooks where wake_at = '-infinity'", 0)
	w.clock.Move(d)
	w.db.Exec(w.t, "update river_job set scheduled_at = scheduled_at - $1::interval where kind = 'send-webhook'", d)
}

func TestAWebhookHearsOfItsSubtreeSignedWithoutTextAndInTheChangesTrace(t *testing.T) {
	t.Parallel()
	w := startWorld(t, reachingLoopback, func(c *server.Config) { c.PublicURL = "https://example.org/notes" })
	ann, bob := w.person("Ann"), w.person("Bob")
	handbook, newcomer := ann.writes("Handbook", ""), ann.writes("Newcomer", "")
	ann.shares(handbook.Id, bob, "viewer")
	r := bob.subscribes(map[string]any{"noteId": handbook.Id})

	ann.shares(ann.writes("Elsewhere", "").Id, bob, "viewer")
	page := ann.writesBelow(handbook, "Holidays", "confidential words")
	thread := ann.discusses(page, "words", "a confidential comment")
	ann.do(http.MethodPatch, "/api/v1/notes/"+page.Id+"/threads/"+thread.Id, map[string]any{"resolved": true}).Want(http.StatusOK)
	ann.moves(newcomer, map[string]any{"parentId": handbook.Id}).Want(http.StatusOK)
	r.awaits(3) // he does not see it in the trash
	ann.trashes(page.Id)
	r.requireHeard("note.created Holidays", "note.commented Holidays", "note.moved Newcomer", "note.trashed Holidays")

	verifier, err := standardwebhooks.NewWebhook(*r.Secret)
	if err != nil {
		t.Fatal(err)
	}
	for _, one := range r.awaits(4) {
		if err := verifier.Verify(one.body, one.header); err != nil || strings.Contains(string(one.body), "confidential") {
			t.Errorf("%s: %v", one.body, err)
		}
		if one.Data.ActorName != "Ann" || one.Data.Title == "Holidays" && one.Data.URL != "https://example.org/notes/n/"+page.Id {
			t.Errorf("got %s", one.body)
		}
	}
	path := w.spans.RequirePath(t, "DELETE /api/v1/notes/{id}", "POST webhook")
	for _, a := range path[len(path)-1].Attributes() {
		if strings.Contains(a.Value.String(), "secret-path") {
			t.Errorf("the span has the address in %s", a.Key)
		}
	}
	w.logs.RequireNoErrors(t)
}

func TestChangesAreOneDeliveryWhenTypingPauses(t *testing.T) {
	t.Parallel()
	w := startWorld(t, reachingLoopback)
	ann := w.person("Ann")
	n := ann.writes("Plan", "")
	r := ann.subscribes(map[string]any{"events": []string{"note.changed"}})
	w.clock.Stop()
	for _, text := range []string{"a", "ab", "abc"} { // for 30 s, longer than the pause
		n = ann.changes(n, map[string]any{"body": text})
		servicetest.Eventually(t, "the change waits", func() bool {
			return w.db.Count(t, "select count(*) from webhook_deliveries where version = $1", n.Version) == 1
		})
		w.later(8 * time.Second)
	}
	w.later(8 * time.Second)
	r.logged(1)
	if got := r.awaits(1); len(got) != 1 || got[0].Data.Version != n.Version {
		t.Errorf("got %d deliveries, the first %s", len(got), got[0].body)
	}
}

func TestADeliveryIsTriedForADayAndCanBeSentAgain(t *testing.T) {
	t.Parallel()
	w := startWorld(t, reachingLoopback)
	ann, began := w.person("Ann"), w.clock.Now()
	r := ann.subscribes(nil)
	r.status.Store(http.StatusInternalServerError)
	ann.writes("Plan", "")
	d := r.logged(1)
	for d.NextAttemptAt != nil {
		w.later(d.NextAttemptAt.Sub(w.clock.Now()))
		ann.renews()
		d = r.logged(d.Attempts + 1)
	}
	if took := w.clock.Now().Sub(began); took < 24*time.Hour || took > 26*time.Hour || d.Status != http.StatusInternalServerError {
		t.Errorf("given up after %v: %+v", took, d)
	}
	if list := read[noterest.WebhookList](ann.do(http.MethodGet, webhooksAt, nil)); !list.Items[0].Failing || list.Items[0].Secret != nil {
		t.Errorf("listed as %+v", list.Items[0])
	}

	r.status.Store(http.StatusOK)
	again, bob := webhooksAt+"/"+r.Id+"/deliveries/"+d.Id+"/send", w.person("Bob")
	bob.do(http.MethodPost, again, nil).Problem(http.StatusNotFound, "not-found")
	bob.do(http.MethodGet, webhooksAt+"/"+r.Id+"/deliveries", nil).Problem(http.StatusNotFound, "not-found")
	bob.do(http.MethodDelete, webhooksAt+"/"+r.Id, nil).Problem(http.StatusNotFound, "not-found")
	ann.do(http.MethodPost, again, nil).Want(http.StatusAccepted)
	if d = r.logged(d.Attempts + 1); d.Failure != "" {
		t.Errorf("sent again: %+v", d)
	}
	for _, one := range r.awaits(d.Attempts) {
		if id := one.header.Get("Webhook-Id"); id != d.Id {
			t.Errorf("an attempt has the id %s", id)
		}
	}
}

func TestAccessIsCheckedWhenADeliveryIsSent(t *testing.T) {
	t.Parallel()
	w := startWorld(t, reachingLoopback)
	ann, bob, cem, dora := w.person("Ann"), w.person("Bob"), w.person("Cem"), w.person("Dora")
	n := ann.writes("Plan", "")
	for _, p := range []*person{bob, cem, dora} {
		ann.shares(n.Id, p, "viewer")
	}
	unshared, deactivated, stays, stranger := bob.subscribes(nil), cem.subscribes(nil), dora.subscribes(nil), w.person("Eve").subscribes(nil)
	ann.changes(n, map[string]any{"title": "Layoffs"})
	w.db.Await(t, "select count(*) from webhook_deliveries", 3)
	ann.unshares(n.Id, bob)
	w.userEvents().say(cem.id, &userv1.UserDeactivated{UserId: cem.id, Version: 2})
	w.db.Await(t, "select count(*) from people where not active", 1)
	w.later(time.Minute)
	w.db.Await(t, "select count(*) from webhook_deliveries where due_at is not null", 0)
	stays.requireHeard("note.changed Layoffs")
	for _, r := range []*receiver{unshared, deactivated, stranger} {
		r.requireHeard()
	}
	ann.unshares(n.Id, dora)
	if d := stays.logged(1); d.NoteTitle != nil {
		t.Errorf("her log still shows %s", *d.NoteTitle)
	}
}

func TestThePausedWebhooksOfAPersonSendNothingUntilTheyResume(t *testing.T) {
	t.Parallel()
	w := startWorld(t, reachingLoopback)
	ann := w.person("Ann")
	r := ann.subscribes(nil)
	pause := func(paused bool) {
		w.user.mu.Lock()
		defer w.user.mu.Unlock()
		w.user.people[w.workspace+ann.id] = &userv1.Person{UserId: ann.id, Active: true, Paused: paused}
	}
	pause(true)
	ann.writes("Layoffs", "")
	servicetest.Eventually(t, "the question about Ann", func() bool { return w.user.timesAsked() > 0 })
	w.db.Await(t, "select count(*) from webhook_deliveries", 0)
	pause(false)
	ann.writes("Party", "")
	r.requireHeard("note.created Party")
}

func TestANewWebhookForAChatNeedsATree(t *testing.T) {
	t.Parallel()
	ann := startWorld(t, reachingLoopback).person("Ann")
	for _, format := range []string{"slack", "mattermost", "teams"} {
		draft := map[string]any{"url": "http://127.0.0.1:18299", "format": format, "events": []string{"note.created"}}
		ann.do(http.MethodPost, webhooksAt, draft).Problem(http.StatusBadRequest, "invalid-webhook")
		draft["noteId"] = ""
		ann.do(http.MethodPost, webhooksAt, draft).Want(http.StatusNotFound)
	}
}

func TestASlowReceiverDelaysNobodyElse(t *testing.T) {
	t.Parallel()
	w := startWorld(t, reachingLoopback)
	ann := w.person("Ann")
	slow, quick := ann.subscribes(nil), ann.subscribes(nil)
	slow.hold.Lock()
	for range 20 {
		ann.writes("Plan", "")
	}
	quick.awaits(20)
	hasTimedOut := func(r received) bool { return r.ended() != nil }
	if open := len(slices.DeleteFunc(slices.Clone(slow.awaits(1)), hasTimedOut)); open > 1 {
		t.Errorf("the slow one has %d requests open", open)
	}
	slow.hold.Unlock()
	slow.awaits(20)
}

func TestAPrivateAddressGetsNothingUnlessTheInstallationAllowsIt(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ann := w.person("Ann")
	r := ann.subscribes(map[string]any{"url": "http://localhost:port"})
	ann.writes("Plan", "")
	if d := r.logged(1); d.Failure != "private-address" {
		t.Errorf("logged %+v", d)
	}
	r.requireHeard()
	draft := map[string]any{"url": strings.Replace(r.Url, "localhost", "127.0.0.1", 1), "format": "json", "events": r.Events}
	ann.do(http.MethodPost, webhooksAt, draft).Problem(http.StatusBadRequest, "private-address")

	draft["url"], draft["noteId"] = r.Url, w.person("Bob").writes("His", "").Id
	ann.do(http.MethodPost, webhooksAt, draft).Want(http.StatusNotFound)
	delete(draft, "noteId")
	for range 9 {
		ann.do(http.MethodPost, webhooksAt, draft).Want(http.StatusCreated)
	}
	ann.do(http.MethodPost, webhooksAt, draft).Problem(http.StatusConflict, "too-many-webhooks")
	w.cfg.WebhooksDisabled = true
	w.restart()
	ann.do(http.MethodPost, webhooksAt, draft).Problem(http.StatusForbidden, "webhooks-disabled")
}

func TestInAChatATitleStaysText(t *testing.T) {
	t.Parallel()
	w := startWorld(t, reachingLoopback)
	ann := w.person("Ann")
	const title = "<!channel> @all [x](y) *b*"
	top := ann.writes("Team", "")
	in := func(format string) *receiver {
		return ann.subscribes(map[string]any{"format": format, "noteId": top.Id})
	}
	want := map[*receiver][]string{
		in("slack"): {
			`"text":"Ann created &lt;!channel&gt; @all [x](y) *b*"`, `"mrkdwn":false`, `{"text":"` + title + `","type":"link"`,
		},
		in("mattermost"): {`"Ann created [\\<\\!channel\\> \\@` + "\u200b" + `all \\[x\\]\\(y\\) \\*b\\*](http://`},
		in("teams"):      {`{"text":"` + title + `","type":"TextRun"`, `"Action.OpenUrl"`},
	}
	ann.writesBelow(top, title, "")
	for r, parts := range want {
		body := strings.NewReplacer(`\u003c`, "<", `\u003e`, ">", `\u0026`, "&").Replace(string(r.awaits(1)[0].body))
		for _, part := range parts {
			if !strings.Contains(body, part) {
				t.Errorf("%s lacks %s", body, part)
			}
		}
	}
}

func TestAddressesAndSecretsAreEncryptedAndFollowANewKey(t *testing.T) {
	t.Parallel()
	const first, second = "a first key of thirty-two characters", "a second key of thirty-two characters"
	w := startWorld(t, reachingLoopback)
	ann := w.person("Ann")
	w.db.Exec(t, "insert into workspaces (workspace_id, slug, title, version, deleted) values ($1, '', '', 1, false)", w.workspace)
	earlier := ann.subscribes(nil)
	w.db.Exec(t, "update webhooks set secret = substr(encrypted, 2, 32), url = convert_from(substr(encrypted, 34), 'UTF8'), encrypted = null, receiver = null")
	restart := func(keys config.Secret) {
		w.noJobs()
		w.cfg.WebhooksSecret = keys
		w.restart()
		hooks := webhook.Webhooks{DB: w.database(), Keys: secret.ParseKeys(keys.Reveal())}
		if err := hooks.Encrypt(t.Context(), note.WorkspaceID(w.workspace), webhook.Encrypt{}); err != nil {
			t.Fatal(err)
		}
	}
	restart(first)
	later := ann.subscribes(nil)
	if n := w.db.Count(t, "select count(*) from webhooks h where secret is null and h::text not like '%secret-path%' and position('secret-path' in encrypted) = 0"); n != 2 {
		t.Errorf("%d of 2 webhooks are encrypted", n)
	}
	restart(second + "," + first)
	restart(second)
	ann.writes("Plan", "")
	for i, r := range []*receiver{earlier, later} {
		verifier, err := standardwebhooks.NewWebhook(*r.Secret)
		if got := r.awaits(1)[0]; err != nil || verifier.Verify(got.body, got.header) != nil {
			t.Errorf("webhook %d is signed with another secret", i)
		}
		if listed := read[noterest.WebhookList](ann.do(http.MethodGet, webhooksAt, nil)).Items[i]; listed.Url != r.Url {
			t.Errorf("webhook %d is listed as %s", i, listed.Url)
		}
	}

	restart(first) // the wrong one
	if listed := read[noterest.WebhookList](ann.do(http.MethodGet, webhooksAt, nil)).Items[0]; !listed.Failing || listed.Url+"/secret-path" != earlier.Url {
		t.Errorf("without its key, it is listed as %+v", listed)
	}
	ann.do(http.MethodDelete, webhooksAt+"/"+earlier.Id, nil).Want(http.StatusNoContent)
}

func TestPausedWebhooksKeepTheirDeliveriesForLater(t *testing.T) {
	t.Parallel()
	w := startWorld(t, reachingLoopback, func(c *server.Config) { c.WebhooksPaused = true })
	ann := w.person("Ann")
	r := ann.subscribes(nil)
	ann.writes("Plan", "")
	r.logged(0)
	w.restart()
	r.requireHeard()

	w.cfg.WebhooksPaused = false
	w.restart()
	r.requireHeard("note.created Plan")
}
