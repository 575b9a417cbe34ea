package server_test

import (
	"crypto/rand"
	"errors"
	"net/http"
	"os"
	"strings"
	"testing"
	"time"

	"connectrpc.com/connect"
	"github.com/google/uuid"

	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/api/gen/workspace/v1/workspacev1connect"
	"noteworks.dev/services/internal/config"
	"noteworks.dev/services/internal/rpc"
	"noteworks.dev/services/internal/testing/natstest"
	"noteworks.dev/services/internal/testing/pgtest"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/internal/testing/spantest"
	"noteworks.dev/services/telemetry"
	"noteworks.dev/services/user/server"
	"noteworks.dev/test/testenv"
)

const (
	operatorToken = "operator-token-of-the-tests"
	noteToken     = "note-token-of-the-tests-also"
	adminToken    = "admin-token-of-the-tests-too"
	password      = "the owl of minerva"
	timeout       = servicetest.Timeout
)

// world is a workspace on the service, which has a cloned database and a NATS server.
type world struct {
	t      testing.TB
	slug   string
	own    []string // the ids of the test's workspaces on the shared service; nil if it has the service to itself
	db     *pgtest.World
	nats   *natstest.Server
	clock  *servicetest.Clock
	spans  *spantest.Recorder
	logs   *servicetest.Log
	server *server.Server
	cfg    server.Config
	http   *http.Client
}

type change func(*server.Config)

// shared is the service on which newWorkspace creates workspaces.
var shared = testenv.Share(func(t testing.TB) *world { //nolint:gochecknoglobals // TestMain stops it
	w := startWorld(t, func(c *server.Config) { c.Database.AcquireTimeout = timeout })
	// Tests check this log for errors, so a test that causes one must fail the run also if it is the last.
	t.Cleanup(func() { w.logs.RequireNoErrors(t) })
	return w
})

func TestMain(m *testing.M) { os.Exit(testenv.Main(m, shared)) }

// newWorkspace gives t a workspace with its owner on the shared service. Its database and its log have
// the entries of other tests, too.
func newWorkspace(t testing.TB) *world {
	t.Helper()
	service := shared.Get(t)
	w := &world{
		t: t, slug: newSlug(), own: []string{}, clock: servicetest.NewClock(),
		db: service.db, logs: service.logs, server: service.server, http: service.http,
	}
	before := len(w.logs.String())
	t.Cleanup(func() {
		if t.Failed() {
			t.Logf("the shared service's log:\n%s", w.logs.String()[before:])
		}
	})
	w.apply(w.slug)
	return w
}

// newSlug returns a slug that no other test uses.
func newSlug() string { return "w" + strings.ToLower(rand.Text()[:12]) }

// newWorkspaceID returns the id for another workspace, which published and rowVersions then include.
func (w *world) newWorkspaceID() string {
	w.t.Helper()
	id := newID(w.t)
	if w.own != nil {
		w.own = append(w.own, id)
	}
	return id
}

// startWorld starts a service with the workspace default and its owner, for a test that configures or breaks
// it, moves its clock, needs certain slugs, or reads its spans or whole tables.
func startWorld(t testing.TB, changes ...change) *world {
	t.Helper()
	return startOn(t, pgtest.New(t, server.Migrations()...), changes...)
}

func startOn(t testing.TB, db *pgtest.World, changes ...change) *world {
	t.Helper()
	w := &world{
		t: t, slug: "default", db: db, nats: natstest.Start(t), clock: servicetest.NewClock(),
		spans: spantest.New(), logs: &servicetest.Log{},
		http: &http.Client{Transport: &http.Transport{}, CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }},
	}
	t.Cleanup(w.http.CloseIdleConnections)
	t.Cleanup(func() {
		if t.Failed() {
			t.Logf("the service's log:\n%s", w.logs)
		}
	})
	w.cfg = w.config(changes...)
	w.server = w.start(w.cfg)
	w.apply("default")
	return w
}

func (w *world) config(changes ...change) server.Config {
	w.t.Helper()
	cfg, err := config.Load[server.Config](config.Map(map[string]string{
		"HTTP_ADDR": "127.0.0.1:0", "RPC_ADDR": "127.0.0.1:0", "OPS_ADDR": "127.0.0.1:0",
		"DATABASE_URL":                  w.db.Config.URL.Reveal(),
		"RPC_CALLERS":                   "operator=" + operatorToken + ",note=" + noteToken + ",admin=" + adminToken,
		"RATE_LIMIT_ADDRESS_PER_MINUTE": "1000000", "RATE_LIMIT_ADDRESS_BURST": "1000000", "LOCAL_ONLY": "true",
		"RATE_LIMIT_ACCOUNT_PER_MINUTE": "1000000", "RATE_LIMIT_ACCOUNT_BURST": "1000000",
		"RATE_LIMIT_RENEWAL_PER_MINUTE": "1000000", "RATE_LIMIT_RENEWAL_BURST": "1000000",
		"PASSWORD_QUEUE": "1000", "SHUTDOWN_LINGER": "0s",
		"REQUEST_TIMEOUT": timeout.String(), "NOTE_RPC_TIMEOUT": timeout.String(),
	}))
	if err != nil {
		w.t.Fatal(err)
	}
	cfg.Database, cfg.NATS, cfg.Now = w.db.Config, w.nats.Config("user"), w.clock.Now
	cfg.CheapPasswords = true
	cfg.JobPollInterval = servicetest.JobPollInterval
	for _, c := range changes {
		c(&cfg)
	}
	return cfg
}

// start starts another replica of the service.
func (w *world) start(cfg server.Config) *server.Server {
	w.t.Helper()
	tel := servicetest.Telemetry(w.t, "user", w.logs, telemetry.WithSpanProcessor(w.spans))
	s, err := server.New(w.t.Context(), cfg, tel)
	if err != nil {
		w.t.Fatal(err)
	}
	servicetest.Start(w.t, s)
	return s
}

func (w *world) operator() workspacev1connect.WorkspaceServiceClient {
	client, options := rpc.NewClient(rpc.Config{URL: "http://" + w.server.RPCAddr(), Token: operatorToken, Timeout: timeout}, telemetry.Discard())
	w.t.Cleanup(client.CloseIdleConnections)
	return workspacev1connect.NewWorkspaceServiceClient(client, "http://"+w.server.RPCAddr(), options...)
}

func wanted(id, slug string) *workspacev1.ApplyWorkspaceRequest {
	return &workspacev1.ApplyWorkspaceRequest{
		WorkspaceId: id, Slug: slug, Title: "The " + slug,
		Owner: &workspacev1.Owner{Email: ownerEmail(slug), Name: "Olga " + slug, InitialPassword: password},
	}
}

func ownerEmail(slug string) string { return "owner@" + slug + ".example" }

// apply creates a workspace with a new id.
func (w *world) apply(slug string) *workspacev1.Workspace {
	w.t.Helper()
	res, err := w.operator().ApplyWorkspace(w.t.Context(), connect.NewRequest(wanted(w.newWorkspaceID(), slug)))
	if err != nil {
		w.t.Fatalf("apply %s: %v", slug, err)
	}
	return res.Msg
}

func newID(t testing.TB) string {
	t.Helper()
	id, err := uuid.NewV7()
	if err != nil {
		t.Fatal(err)
	}
	return id.String()
}

// browser is one person's browser at one workspace.
type browser struct {
	w      *world
	host   string
	addr   string
	cookie string
	token  string
	user   user
}

type user struct {
	ID, Email, Name, Role string
	Active                bool
	CreatedAt             time.Time
}

func (w *world) browser(slug string) *browser {
	host := "localhost:8080"
	if slug != "default" {
		host = slug + "." + host
	}
	return &browser{w: w, host: host, addr: w.server.HTTPAddr()}
}

func (b *browser) origin() string { return "http://" + b.host }

// signUp registers a new member.
func (w *world) signUp(name string) *browser {
	w.t.Helper()
	b := w.browser(w.slug)
	b.register(name).Want(http.StatusCreated)
	return b
}

func (w *world) owner(slug string) *browser {
	w.t.Helper()
	b := w.browser(slug)
	b.login(ownerEmail(slug), password).Want(http.StatusOK)
	return b
}

func (b *browser) register(name string) answer {
	b.w.t.Helper()
	email := strings.ToLower(name) + "@example.org"
	return b.signedIn(b.post("/api/v1/auth/register", map[string]string{"email": email, "name": name, "password": password}))
}

func (b *browser) login(email, password string) answer {
	b.w.t.Helper()
	return b.signedIn(b.post("/api/v1/auth/login", map[string]string{"email": email, "password": password}))
}

func (b *browser) refresh() answer {
	b.w.t.Helper()
	return b.signedIn(b.post("/api/v1/auth/refresh", nil))
}

// signedIn stores the session like a browser.
func (b *browser) signedIn(a answer) answer {
	b.w.t.Helper()
	for _, c := range a.Cookies() {
		if c.Name == "nw_refresh" {
			b.cookie = c.Value
		}
	}
	if a.Status >= http.StatusBadRequest {
		return a
	}
	var body struct {
		User        user
		AccessToken string
	}
	a.Decode(&body)
	b.token, b.user = body.AccessToken, body.User
	return a
}

func (b *browser) get(path string) answer { b.w.t.Helper(); return b.do(http.MethodGet, path, nil) }
func (b *browser) post(path string, body any) answer {
	b.w.t.Helper()
	return b.do(http.MethodPost, path, body)
}

func (b *browser) patch(path string, body any) answer {
	b.w.t.Helper()
	return b.do(http.MethodPatch, path, body)
}

// do sends JSON, or a string unchanged.
func (b *browser) do(method, path string, body any, tweaks ...func(*http.Request)) answer {
	b.w.t.Helper()
	r := servicetest.Request(b.w.t.Context(), b.w.t, method, "http://"+b.addr+path, body)
	r.Host = b.host
	if b.token != "" {
		r.Header.Set("Authorization", "Bearer "+b.token)
	}
	if b.cookie != "" && strings.HasPrefix(path, "/api/v1/auth/") {
		r.AddCookie(&http.Cookie{Name: "nw_refresh", Value: b.cookie})
	}
	for _, tweak := range tweaks {
		tweak(r)
	}
	return servicetest.Send(b.w.t, b.w.http.Transport, r)
}

type answer = servicetest.Answer

// published is an event in the outbox.
type published struct {
	Type, Workspace string
	Data            map[string]any
}

// published returns all events so far, in the order of each workspace. It leaves out those of other tests.
func (w *world) published() []published {
	w.t.Helper()
	const query = `select type, workspace_id::text, data::jsonb from outbox
		where $1::uuid[] is null or workspace_id = any($1) order by id`
	rows, err := w.db.Superuser.Query(w.t.Context(), query, w.own)
	if err != nil {
		w.t.Fatal(err)
	}
	defer rows.Close()
	var all []published
	for rows.Next() {
		var e published
		if err := rows.Scan(&e.Type, &e.Workspace, &e.Data); err != nil {
			w.t.Fatal(err)
		}
		all = append(all, e)
	}
	if err := rows.Err(); err != nil {
		w.t.Fatal(err)
	}
	return all
}

// since runs do and returns the events that were published meanwhile.
func (w *world) since(do func()) []published {
	w.t.Helper()
	before := len(w.published())
	do()
	return w.published()[before:]
}

func types(events []published) string {
	names := make([]string, 0, len(events))
	for _, e := range events {
		names = append(names, e.Type)
	}
	return strings.Join(names, " ")
}

func requireTypes(t testing.TB, events []published, want string) {
	t.Helper()
	if got := types(events); got != want {
		t.Fatalf("published %q, want %q", got, want)
	}
}

func codeOf(err error) connect.Code {
	var c *connect.Error
	if errors.As(err, &c) {
		return c.Code()
	}
	return 0
}

func deletion(id string) *connect.Request[workspacev1.DeleteWorkspaceRequest] {
	return connect.NewRequest(&workspacev1.DeleteWorkspaceRequest{WorkspaceId: id})
}

// untilServed repeats a request that a busy machine has refused or let time out, as clients do.
func untilServed(send func() answer) (a answer) {
	for range 5 {
		if a = send(); a.Status != http.StatusServiceUnavailable && a.Status != http.StatusGatewayTimeout {
			break
		}
	}
	return a
}
