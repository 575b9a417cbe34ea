package server_test

import (
	"os"
	"testing"
	"time"

	"github.com/google/uuid"

	"noteworks.dev/services/internal/program"
	kitrpc "noteworks.dev/services/internal/rpc"
	"noteworks.dev/services/internal/testing/natstest"
	"noteworks.dev/services/internal/testing/pgtest"
	"noteworks.dev/services/internal/testing/s3test"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/internal/testing/spantest"
	"noteworks.dev/services/note/server"
	"noteworks.dev/services/telemetry"
	"noteworks.dev/test/testenv"
)

const (
	// timeout is a timeout that only a bug reaches.
	timeout = servicetest.Timeout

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
	w := startWorld(t, func(c *server.Config) { c.Database.AcquireTimeout = timeout })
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
	service.logs.ShowWarningsOnFailure(t)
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
		User:           kitrpc.Config{URL: w.user.URL, Token: noteToken, Timeout: kitrpc.MaxDeadline / 2},
		TrashRetention: 30 * 24 * time.Hour,
		RequestTimeout: timeout,
		ShutdownGrace:  timeout,
	}
	w.cfg.Database.MigrateURL = "" // the template database is already migrated
	w.cfg.JobPollInterval = servicetest.JobPollInterval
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
	w.start()
}

func newID() string { return uuid.Must(uuid.NewV7()).String() }
