package pg_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgconn"
	"go.opentelemetry.io/otel/codes"
	"gorm.io/gorm"

	"noteworks.dev/services/internal/config"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/httpserver"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/internal/problem"
	"noteworks.dev/services/internal/testing/pgtest"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/internal/testing/spantest"
	"noteworks.dev/services/telemetry"
	"noteworks.dev/test/testenv"
)

// quickly is the time limit for an error: twice the promised time, because other tests run on the
// machine.
const quickly = 600 * time.Millisecond

// impatient returns the world's configuration with production's timeouts.
func impatient(w *pgtest.World) pg.Config {
	cfg := w.Config
	cfg.AcquireTimeout, cfg.LockTimeout = 250*time.Millisecond, 250*time.Millisecond
	return cfg
}

func nothing(*gorm.DB) error { return nil }

func requireUnavailable(t *testing.T, what string, do func() error) {
	t.Helper()
	began := time.Now()
	err := do()
	if took := time.Since(began); took > testenv.TimeLimit(t, quickly) {
		t.Errorf("%s: the answer took %v", what, took)
	}
	var known *errs.Error
	if !errors.As(err, &known) || known.Kind != errs.KindUnavailable || known.RetryAfter <= 0 {
		t.Errorf("%s: %v, want unavailable with a delay", what, err)
	}
}

func TestAConnectionThatClosesDuringAnAnswerIsUnavailable(t *testing.T) {
	t.Parallel()
	w := pgtest.New(t, schema())
	requireUnavailable(t, "a transaction", func() error {
		return w.DB.Tx(t.Context(), func(*gorm.DB) error { return pgconn.ErrConnClosed })
	})
}

func TestAFullDiskHasItsOwnCode(t *testing.T) {
	t.Parallel()
	w := pgtest.New(t, schema())
	for raise, want := range map[string]string{
		`disk_full`: "disk-full",
		`internal_error using message = 'could not extend file "base/1/2": Disk quota exceeded'`: "disk-full",
		`out_of_memory`: "database-unavailable",
	} {
		err := w.DB.Tx(t.Context(), func(tx *gorm.DB) error {
			return tx.Exec("do $$ begin raise " + raise + "; end $$").Error
		})
		if errs.CodeOf(err) != want || errs.KindOf(err) != errs.KindUnavailable || !pg.IsUnavailable(err) {
			t.Errorf("%s: %v, want %s", raise, err, want)
		}
	}
}

func TestCallersAreToldAtOnceWhenTheServerIsDown(t *testing.T) {
	t.Parallel()
	w := pgtest.NewPrivate(t, schema())
	db := w.Open(t, impatient(w), telemetry.Discard())
	defer db.Close()
	work := func() error { return db.InWorkspace(t.Context(), here, nothing) }
	servicetest.Eventually(t, "a first connection, for which a busy machine takes longer", func() bool { return work() == nil })
	w.Server.Kill()
	servicetest.Eventually(t, "the connections that were open are gone, too", func() bool { return work() != nil })
	var all sync.WaitGroup
	for range 30 { // more than the number of connections
		all.Go(func() { requireUnavailable(t, "down", work) })
	}
	all.Wait()

	if err := w.Server.Restart(t.Context()); err != nil {
		t.Fatal(err)
	}
	servicetest.Eventually(t, "work goes on after the restart", func() bool { return work() == nil })
}

func TestCallersAreToldAtOnceWhenTheServerHangs(t *testing.T) {
	t.Parallel()
	requireToldOfAHang(t, func(db *pg.DB) error { return db.InWorkspace(t.Context(), here, nothing) })
}

// requireToldOfAHang runs work on a server that stops answering and later continues.
func requireToldOfAHang(t *testing.T, work func(*pg.DB) error) {
	t.Helper()
	w := pgtest.NewPrivate(t, schema())
	db := w.Open(t, impatient(w), telemetry.Discard())
	defer db.Close()
	servicetest.Eventually(t, "a first connection, for which a busy machine takes longer", func() bool { return work(db) == nil })
	w.Server.Freeze()
	for range 3 {
		requireUnavailable(t, "frozen", func() error {
			err := work(db)
			if errs.CodeOf(err) != "database-unavailable" { // a caller who has waited for seconds is told "busy"
				t.Errorf("told %v", err)
			}
			return err
		})
	}
	w.Server.Thaw()
	servicetest.Eventually(t, "work goes on", func() bool { return work(db) == nil })
}

func TestCallersWaitForTheirTurnWhileTheServerAnswers(t *testing.T) {
	t.Parallel()
	testenv.Long(t, "it waits for four timeouts")
	w := pgtest.New(t, schema())
	cfg := impatient(w)
	cfg.MaxConns = 2
	db := w.Open(t, cfg, telemetry.Discard())
	defer db.Close()
	ways := map[string]func() error{
		"InWorkspace": func() error { return db.InWorkspace(t.Context(), here, nothing) },
		"Exchange": func() error {
			return db.Exchange(t.Context(), inHere, func(*pg.Last) error { return nil })
		},
	}
	// A slow machine may be silent for 250 ms. A pool that does not wait fails each time.
	servicetest.Eventually(t, "callers that wait for a free connection", func() bool {
		release, all := occupy(t, db, 2)
		answers := make(chan error, len(ways))
		for _, way := range ways {
			go func() { answers <- way() }()
		}
		<-time.After(4 * cfg.AcquireTimeout)
		waited := len(answers) == 0
		release()
		all.Wait()
		return errors.Join(<-answers, <-answers) == nil && waited
	})
}

func TestTooManyCallersAreToldThatTheDatabaseIsBusy(t *testing.T) {
	t.Parallel()
	w := pgtest.New(t, schema())
	cfg := w.Config
	cfg.MaxConns = 2
	db := w.Open(t, cfg, telemetry.Discard())
	defer db.Close()
	release, all := occupy(t, db, 2)
	const wait, refused = 32, 8
	answers := make(chan error, wait+refused)
	for range wait + refused {
		go func() { answers <- db.InWorkspace(t.Context(), here, nothing) }()
	}
	for range refused {
		if err := <-answers; errs.CodeOf(err) != "busy" || errs.As(err).RetryAfter <= 0 {
			t.Errorf("a caller too many got %v", err)
		}
	}
	release()
	all.Wait()
	for range wait {
		if err := <-answers; err != nil {
			t.Errorf("who waited got %v", err)
		}
	}
}

func TestCallersAreToldAtOnceWhenTheServerHasNoConnectionLeft(t *testing.T) {
	t.Parallel()
	w := pgtest.New(t, schema())
	w.Exec(t, "alter role noteworks_app connection limit -1")
	var database string
	if err := w.Superuser.QueryRow(t.Context(), "select current_database()").Scan(&database); err != nil {
		t.Fatal(err)
	}
	w.DB.Pool().Reset()
	w.Exec(t, "alter database "+database+" connection limit 0")
	db := w.Open(t, impatient(w), telemetry.Discard())
	defer db.Close()
	requireUnavailable(t, "no connection left", func() error { return db.InWorkspace(t.Context(), here, nothing) })
}

func TestACallerUsesThePoolsConnectionsWhenTheServerAllowsNoMore(t *testing.T) {
	t.Parallel()
	w := pgtest.New(t, schema())
	release, all := occupy(t, w.DB, 1)
	w.Exec(t, "alter database "+w.Superuser.Config().ConnConfig.Database+" connection limit 1")
	done := start(func() error { return w.DB.InWorkspace(t.Context(), here, nothing) })
	servicetest.Eventually(t, "another is tried", func() bool { return w.DB.Pool().Stat().NewConnsCount() > 1 })
	release()
	all.Wait()
	if err := <-done; err != nil {
		t.Error(err)
	}
}

func TestANewConnectionMayTakeLongerThanTheServerMayBeSilent(t *testing.T) {
	t.Parallel()
	line := pgtest.New(t, schema()).Line(t)
	if err := line.DB.Await(t.Context(), (&told{}).say, func(context.Context) error { return nil }); err != nil {
		t.Fatal(err)
	}
	line.Handshake.Set(2 * pgtest.LineTimeout)
	servicetest.Eventually(t, "a caller who needs a new connection is served", func() bool {
		line.DB.Pool().Reset()
		began := time.Now()
		return line.DB.InWorkspace(t.Context(), here, nothing) == nil && time.Since(began) > 2*pgtest.LineTimeout
	})
}

func TestAPasswordThatIsBeingChangedIsUnavailable(t *testing.T) {
	t.Parallel()
	w := pgtest.New(t, schema())
	cfg := impatient(w)
	cfg.URL = secret(strings.Replace(cfg.URL.Reveal(), ":test@", ":changed@", 1))
	db := w.Open(t, cfg, telemetry.Discard())
	defer db.Close()
	requireUnavailable(t, "wrong password", func() error { return db.InWorkspace(t.Context(), here, nothing) })
}

// Only transactions that need the same row fail.
func TestARowThatStaysLockedKeepsNobodyElseWaiting(t *testing.T) {
	t.Parallel()
	w := pgtest.New(t, schema())
	w.Exec(t, "insert into things (workspace_id, name) values ($1, 'a'), ($1, 'b')", here)
	cfg := impatient(w)
	cfg.AcquireTimeout = w.Config.AcquireTimeout
	db := w.Open(t, cfg, telemetry.Discard())
	defer db.Close()
	release := lockRow(t, w, "a")
	requireUnavailable(t, "locked row", func() error {
		return db.InWorkspace(t.Context(), here, func(tx *gorm.DB) error { return touch(tx, "a") })
	})
	if err := db.InWorkspace(t.Context(), here, func(tx *gorm.DB) error { return touch(tx, "b") }); err != nil {
		t.Errorf("another row: %v", err)
	}
	release()
}

// lockRow locks a row until release is called.
func lockRow(t *testing.T, w *pgtest.World, name string) (release func()) {
	t.Helper()
	locked, free := make(chan struct{}), make(chan struct{})
	var holder sync.WaitGroup
	holder.Go(func() {
		err := w.DB.InWorkspace(t.Context(), here, func(tx *gorm.DB) error {
			err := touch(tx, name)
			close(locked)
			<-free
			return err
		})
		if err != nil {
			t.Error(err)
		}
	})
	<-locked
	return func() {
		close(free)
		holder.Wait()
	}
}

// occupy holds n connections until release is called. On a busy machine a connection may take
// longer than db's timeout, so it retries.
func occupy(t *testing.T, db *pg.DB, n int) (release func(), all *sync.WaitGroup) {
	t.Helper()
	held, free := make(chan struct{}, n), make(chan struct{})
	all = &sync.WaitGroup{}
	for range n {
		all.Go(func() {
			for holds := false; !holds && t.Context().Err() == nil; {
				err := db.Tx(t.Context(), func(*gorm.DB) error {
					holds = true
					held <- struct{}{}
					<-free
					return nil
				})
				if holds && err != nil {
					t.Error(err)
				}
			}
		})
	}
	for range n {
		<-held
	}
	return func() { close(free) }, all
}

func TestReadyTurnsFalseAfterTenSecondsWithoutTheDatabase(t *testing.T) {
	t.Parallel()
	w := pgtest.NewPrivate(t, schema())
	clock := servicetest.StoppedClock()
	cfg := impatient(w)
	cfg.Now = clock.Now
	db := w.Open(t, cfg, telemetry.Discard())
	defer db.Close()
	ready := func() error { return db.Ready(t.Context()) }
	servicetest.Eventually(t, "ready with the database there", func() bool { return ready() == nil })
	clock.Move(time.Hour) // an hour without requests is not an hour of downtime

	w.Server.Kill()
	servicetest.Eventually(t, "it does not answer any more", func() bool { return db.Pool().Ping(t.Context()) != nil })
	if err := ready(); err != nil {
		t.Errorf("at once after it went: %v", err)
	}
	clock.Move(9900 * time.Millisecond)
	if err := ready(); err != nil {
		t.Errorf("9.9 s after it went: %v", err)
	}
	clock.Move(100 * time.Millisecond)
	if err := ready(); err == nil {
		t.Error("10 s after it went it is still ready")
	}
	left, leave := context.WithCancel(t.Context())
	leave()
	for name, work := range map[string]func() error{
		"transaction": func() error { return db.InWorkspace(left, here, nothing) },
		"ping":        func() error { return db.Ready(left) },
	} {
		if err := work(); err == nil {
			t.Errorf("%s: no error without the database", name)
		}
		if err := ready(); err == nil {
			t.Errorf("ready because the caller of a %s left", name)
		}
	}

	if err := w.Server.Restart(t.Context()); err != nil {
		t.Fatal(err)
	}
	servicetest.Eventually(t, "ready again", func() bool { return ready() == nil })
}

func TestReadyWaitsForTheFirstAnswer(t *testing.T) {
	t.Parallel()
	server := pgtest.StartServer(t)
	server.Kill()
	db, err := pg.Open(t.Context(), pg.Config{URL: config.Secret(server.AdminURL())}, telemetry.Discard())
	if err != nil {
		t.Fatalf("open with the server away: %v", err)
	}
	defer db.Close()
	if err := db.Ready(t.Context()); err == nil {
		t.Error("ready before the database was ever reached")
	}
	gone, cancel := context.WithCancel(t.Context())
	cancel()
	if err := db.Ready(gone); err == nil {
		t.Error("ready because the asker left")
	}
}

func TestErrorsDoNotHoldThePassword(t *testing.T) {
	t.Parallel()
	for _, url := range []string{"postgres://app:hunter2@[bad/notes", "postgres://app:hunter2@127.0.0.1:1/notes"} {
		db, err := pg.Open(t.Context(), pg.Config{URL: config.Secret(url)}, telemetry.Discard())
		if err == nil {
			err = db.Tx(t.Context(), nothing)
			db.Close()
		}
		if err == nil || strings.Contains(err.Error(), "hunter2") {
			t.Errorf("%v", err)
		}
	}
}

func TestTheTraceOfAFailedRequestShowsThatTheDatabaseIsAway(t *testing.T) {
	t.Parallel()
	spans := spantest.New()
	tel := servicetest.Telemetry(t, "note", io.Discard, telemetry.WithSpanProcessor(spans))
	db, err := pg.Open(t.Context(), pg.Config{URL: "postgres://app:hunter2@127.0.0.1:1/notes?sslmode=disable"}, tel)
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	h := httpserver.Instrument(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		problem.Write(w, r, db.InWorkspace(r.Context(), here, nothing))
	}), tel)
	h.ServeHTTP(httptest.NewRecorder(), httptest.NewRequestWithContext(t.Context(), http.MethodGet, "/", nil))

	path := spans.RequirePath(t, "GET", "pg_test.TestTheTraceOfAFailedRequestShowsThatTheDatabaseIsAway")
	request, deepest := path[0], path[1]
	if got := deepest.Status(); got.Code != codes.Error || got.Description != "the database at 127.0.0.1 cannot be reached: connection refused" {
		t.Errorf("the deepest span says %+v", got)
	}
	if got := request.Status(); got.Code != codes.Error || got.Description != "database-unavailable" || len(request.Events()) != 1 {
		t.Errorf("the request says %+v, %v", got, request.Events())
	}
	if all := fmt.Sprint(request.Events(), deepest.Events(), deepest.Attributes()); strings.Contains(all, "hunter2") {
		t.Errorf("the password is in the trace: %s", all)
	}
}
