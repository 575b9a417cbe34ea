package server_test

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"testing"
	"time"

	"github.com/google/uuid"

	userv1 "noteworks.dev/services/api/gen/user/v1"
	"noteworks.dev/services/internal/program"
	kitrpc "noteworks.dev/services/internal/rpc"
	"noteworks.dev/services/internal/telemetry"
	"noteworks.dev/services/internal/testing/natstest"
	"noteworks.dev/services/internal/testing/pgtest"
	"noteworks.dev/services/internal/testing/s3test"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/internal/testing/spantest"
	"noteworks.dev/services/note/internal/postgres"
	"noteworks.dev/services/note/server"
	"noteworks.dev/test/testenv"
)

const (
	// timeout is a timeout that only a bug reaches.
	timeout = 15 * time.Second

	noteToken     = "the token of note for user"
	operatorToken = "the token of user for note"
	keyID         = "test-key"
)

// world is a workspace on a note service with a database and a NATS server. The user service is
// simulated: its directory and published keys are served over HTTP, and its events come from a real outbox.
type world struct {
	t         testing.TB
	db        *pgtest.World
	nats      *natstest.Server
	srv       *server.Server
	cfg       server.Config
	spans     *spantest.Recorder
	logs      *servicetest.Log
	user      *userStandIn
	workspace string
	heard     *heard
	clock     *servicetest.Clock
	events    *events // nil until userEvents
}

// shared is the service on which newWorkspace creates workspaces.
var shared = testenv.Share(func(t testing.TB) *world { //nolint:gochecknoglobals // TestMain stops it
	w := startWorld(t)
	w.userEvents()
	return w
})

func TestMain(m *testing.M) {
	s3test.UseCredentials()
	os.Exit(testenv.Main(m, shared))
}

// newWorkspace gives t a workspace on the shared service. Its database has the rows of other tests, too.
func newWorkspace(t testing.TB) *world {
	t.Helper()
	service := shared.Get(t)
	w := &world{
		t: t, db: service.db, srv: service.srv, user: service.user, events: service.events,
		workspace: newID(), clock: servicetest.NewClock(),
	}
	w.heard = &heard{t: t, workspace: w.workspace, eventLog: service.heard.eventLog}
	before := len(service.logs.String())
	t.Cleanup(func() {
		if t.Failed() {
			t.Logf("the shared service's log:\n%s", service.logs.String()[before:])
		}
	})
	return w
}

type option func(*server.Config)

// startWorld starts a service for a test that configures or breaks it, moves its clock, or reads its
// logs, spans or whole tables.
func startWorld(t testing.TB, options ...option) *world {
	t.Helper()
	w := &world{
		t: t, db: pgtest.New(t, server.Migrations()...), nats: natstest.Start(t),
		spans: spantest.New(), logs: &servicetest.Log{}, workspace: newID(), clock: servicetest.NewClock(),
	}
	w.user = startUser(t, w.clock)
	w.cfg = server.Config{
		Config:   program.Config{OpsAddr: "127.0.0.1:0", NATS: w.nats.Config("note"), Now: w.clock.Now},
		HTTPAddr: "127.0.0.1:0", RPCAddr: "127.0.0.1:0",
		Callers:        kitrpc.Callers{Tokens: "user=" + operatorToken},
		Database:       w.db.Config,
		User:           kitrpc.Config{URL: w.user.URL, Token: noteToken, Timeout: 2 * time.Second},
		TrashRetention: 30 * 24 * time.Hour,
		ShutdownGrace:  timeout,
	}
	w.cfg.Database.MigrateURL = "" // the template database is already migrated
	for _, set := range options {
		set(&w.cfg)
	}
	w.start()
	w.heard = listenTo(t, w.nats)
	return w
}

func (w *world) start() {
	w.t.Helper()
	tel := servicetest.Telemetry(w.t, "note", w.logs, telemetry.WithSpanProcessor(w.spans))
	var err error
	if w.srv, err = server.New(w.t.Context(), w.cfg, tel); err != nil {
		w.t.Fatal(err)
	}
	w.t.Cleanup(func() {
		if w.t.Failed() {
			w.t.Logf("logs:\n%s", w.logs)
		}
	})
	servicetest.Start(w.t, w.srv)
}

// restart stops the service and starts it again on the same database.
func (w *world) restart() {
	w.t.Helper()
	servicetest.Stop(w.t, w.srv)
	// A job that was fetched at the moment of the stop would run again only after a minute.
	w.db.Exec(w.t, "update river_job set state = 'available' where state = 'running'")
	w.start()
}

func newID() string { return uuid.Must(uuid.NewV7()).String() }

// person is a signed-in person.
type person struct {
	w                          *world
	t                          testing.TB
	id, name, workspace, token string
}

// person adds a person to the world's workspace, and waits until the service's copy contains them.
func (w *world) person(name string) *person {
	w.t.Helper()
	p := w.stranger(name)
	w.db.Exec(w.t, `insert into people (workspace_id, id, name, name_version, active, active_version) values ($1, $2, $3, 1, true, 1)`, p.workspace, p.id, name)
	return p
}

// stranger adds a person to the directory only. The service's copy does not contain them yet.
func (w *world) stranger(name string) *person {
	w.t.Helper()
	return w.personOf(w.workspace, name)
}

// noJobs waits until the jobs of all workspaces are done.
func (w *world) noJobs() {
	w.t.Helper()
	w.db.Await(w.t, "select count(*) from river_job where finalized_at is null", 0)
}

// database returns the service's database without an outbox, for tests that call a use case.
func (w *world) database() *postgres.DB { return &postgres.DB{DB: w.db.DB, Clock: w.clock.Now} }

// owned gives the notes that a test has inserted as rows to their owners.
const owned = `
with fresh as (select * from notes n where not exists (select from places p where p.workspace_id = n.workspace_id and p.note_id = n.id)),
	place as (insert into places select workspace_id, id, id from fresh)
insert into scope_roles select workspace_id, id, owner_id, false, 4 from fresh`

// rowOf locks the row of a note.
const rowOf = "select from notes where id = $1 for update"

// laneClass is the first number of the advisory lock on a lane of the outbox.
const laneClass = 0x6e77_01

// locks executes statement in another transaction and keeps its locks until release, which commits.
func (w *world) locks(statement string, args ...any) (release func()) {
	w.t.Helper()
	ctx := w.t.Context()
	tx, err := w.db.Superuser.Begin(ctx)
	if err != nil {
		w.t.Fatal(err)
	}
	w.t.Cleanup(func() { _ = tx.Rollback(context.WithoutCancel(ctx)) }) // if it was not released
	if _, err := tx.Exec(ctx, statement, args...); err != nil {
		w.t.Fatal(err)
	}
	return func() {
		w.t.Helper()
		if err := tx.Commit(ctx); err != nil {
			w.t.Fatal(err)
		}
	}
}

// waiting returns the number of statements that wait for a lock.
func (w *world) waiting() int {
	w.t.Helper()
	return w.db.Count(w.t, "select count(*) from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'")
}

func (w *world) personOf(workspace, name string) *person {
	w.t.Helper()
	p := &person{w: w, t: w.t, id: newID(), name: name, workspace: workspace}
	w.user.mu.Lock()
	w.user.people[workspace+p.id] = &userv1.Person{UserId: p.id, Name: name, Active: true, Version: 1}
	w.user.mu.Unlock()
	p.token = w.user.token(w.t, workspace, p.id, w.clock.Now())
	return p
}

// in returns the same person, reporting to t. A parallel subtest may begin minutes later, so the token is new.
func (p *person) in(t testing.TB) *person {
	q := *p
	q.t = t
	q.renews()
	return &q
}

type answer = servicetest.Answer

type header struct{ name, value string }

func ifMatch(version int32) header { return header{"If-Match", fmt.Sprintf("%q", fmt.Sprint(version))} }

// do sends body and reads the whole response. It marshals body unless it is a string.
func (p *person) do(method, path string, body any, headers ...header) answer {
	p.t.Helper()
	return p.doContext(p.t.Context(), method, path, body, headers...)
}

func (p *person) doContext(ctx context.Context, method, path string, body any, headers ...header) answer {
	p.t.Helper()
	return servicetest.Send(p.t, http.DefaultTransport, p.request(ctx, method, path, body, headers...))
}

func (p *person) request(ctx context.Context, method, path string, body any, headers ...header) *http.Request {
	p.t.Helper()
	r := servicetest.Request(ctx, p.t, method, "http://"+p.w.srv.HTTPAddr()+path, body)
	r.Header.Set("Authorization", "Bearer "+p.token)
	for _, h := range headers {
		r.Header.Add(h.name, h.value)
		if h.name == "Host" {
			r.Host = h.value
		}
	}
	return r
}

func read[T any](a answer) (v T) {
	a.Decode(&v)
	return v
}
