package server_test

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"testing"
	"time"

	"noteworks.dev/services/internal/migration"
	"noteworks.dev/services/internal/testing/natstest"
	"noteworks.dev/services/internal/testing/pgtest"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/internal/testing/spantest"
	"noteworks.dev/services/user/server"
	"noteworks.dev/test/testenv"
)

// starting is a replica that waits during its start.
type starting struct {
	*world
	started chan error
	cancel  context.CancelFunc
}

// startWaiting starts a replica of the program without the owner's URL, as in a cluster.
func startWaiting(t *testing.T, db *pgtest.World, nats *natstest.Server) *starting {
	t.Helper()
	s := &starting{
		world:   &world{t: t, db: db, nats: nats, clock: servicetest.NewClock(), spans: spantest.New(), logs: &servicetest.Log{}, http: &http.Client{Transport: &http.Transport{}}},
		started: make(chan error, 1),
	}
	t.Cleanup(s.http.CloseIdleConnections)
	s.cfg = s.config(func(c *server.Config) {
		c.Database.MigrateURL = ""
		c.OpsAddr = "127.0.0.1:0"
	})
	tel := servicetest.Telemetry(t, "user", s.logs)
	var err error
	if s.server, err = server.New(t.Context(), s.cfg, tel); err != nil {
		t.Fatal(err)
	}
	var ctx context.Context
	ctx, s.cancel = context.WithCancel(t.Context())
	go func() { s.started <- s.server.Start(ctx) }()
	t.Cleanup(func() { s.cancel(); servicetest.Stop(s.t, s.server) })
	servicetest.Eventually(s.t, "the operations port", func() bool { return !strings.HasSuffix(s.server.OpsAddr(), ":0") })
	return s
}

func (s *starting) ops(path string) (int, string) {
	s.t.Helper()
	b := s.browser("default")
	b.addr = s.server.OpsAddr()
	a := b.get(path)
	return a.Status, string(a.Body)
}

// requireWaiting waits until the replica reports the reason for waiting, and requires that it is
// alive and not ready.
func (s *starting) requireWaiting(reason string) {
	s.t.Helper()
	servicetest.Eventually(s.t, reason, func() bool {
		status, why := s.ops("/readyz")
		if status == http.StatusOK {
			s.t.Fatalf("ready while %s", reason)
		}
		return strings.Contains(why, reason) && strings.Count(why, "\n") == 1
	})
	if status, _ := s.ops("/livez"); status != http.StatusOK {
		s.t.Errorf("/livez answers %d while %s", status, reason)
	}
}

func (s *starting) requireSaidOnce(reason string) {
	s.t.Helper()
	if said := strings.Count(s.logs.String(), reason); said != 1 {
		s.t.Errorf("%q is said %d times:\n%s", reason, said, s.logs)
	}
}

func (s *starting) requireReady() {
	s.t.Helper()
	servicetest.Eventually(s.t, "to be ready", func() bool { status, _ := s.ops("/readyz"); return status == http.StatusOK })
}

func TestAReplicaWaitsForItsDatabaseAndSchema(t *testing.T) {
	t.Parallel()
	db := pgtest.NewPrivate(t)
	db.Server.Kill()
	s := startWaiting(t, db, natstest.Start(t))
	s.requireWaiting("cannot be reached")
	if err := db.Server.Restart(t.Context()); err != nil {
		t.Fatal(err)
	}
	s.requireWaiting("the migration has not run yet")
	if err := migration.Apply(t.Context(), db.Config, server.Migrations()...); err != nil {
		t.Fatal(err)
	}
	if err := <-s.started; err != nil {
		t.Fatal(err)
	}
	s.requireReady()
	s.apply("default")
	s.requireSaidOnce("cannot be reached")
	s.requireSaidOnce("the database has no schema")
	s.logs.RequireNoErrors(s.t)
}

func TestAWaitingReplicaStopsAtOnce(t *testing.T) {
	t.Parallel()
	s := startWaiting(t, pgtest.New(t), natstest.Start(t))
	s.requireWaiting("the migration has not run yet")
	began := time.Now()
	s.cancel()
	if err := <-s.started; !errors.Is(err, context.Canceled) || !strings.Contains(err.Error(), "migration") {
		t.Errorf("%v", err)
	}
	if took := time.Since(began); took > testenv.TimeLimit(t, 5*time.Second) {
		t.Errorf("it took %v", took)
	}
}

func TestAReplicaIsNotReadyBeforeItHasReachedNATS(t *testing.T) {
	t.Parallel()
	nats := natstest.Start(t)
	nats.Down(t)
	s := startWaiting(t, pgtest.New(t, server.Migrations()...), nats)
	if err := <-s.started; err != nil {
		t.Fatal(err)
	}
	s.requireWaiting("NATS has not been reached yet")
	s.apply("default") // requests are served nevertheless
	s.requireSaidOnce("not connected")
	nats.Up(t)
	s.requireReady()
	nats.Down(t)
	s.requireReady() // from now on it does not need NATS
	nats.Up(t)
	s.logs.RequireNoErrors(s.t)
}

func TestPasswordsHashedAtOnceFitIntoTheContainer(t *testing.T) {
	t.Parallel()
	const mega = 1 << 20
	for _, c := range []struct {
		cores  int
		memory int64
		want   int
	}{{8, 0, 7}, {1, 0, 1}, {64, 128 * mega, 3}, {64, 64 * mega, 1}, {4, 16 * mega, 1}, {16, 4096 * mega, 15}} {
		if got := server.PasswordsAtOnce(c.cores, c.memory); got != c.want {
			t.Errorf("%d cores and %d MiB: %d, not %d", c.cores, c.memory/mega, got, c.want)
		}
	}
}
