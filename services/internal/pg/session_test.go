package pg_test

import (
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"noteworks.dev/services/internal/migration"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/internal/testing/pgtest"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/telemetry"
)

func TestTheDatabaseMayBeBehindPgBouncer(t *testing.T) {
	t.Parallel()
	w := pgtest.New(t)
	cfg := w.PgBouncer(t, "session") // its login is not the role's name
	if err := migration.Apply(t.Context(), cfg, schema()); err != nil {
		t.Fatal(err)
	}
	db := w.Open(t, cfg, telemetry.Discard())
	defer db.Close()
	if err := migration.Await(t.Context(), db, (&told{}).say, schema()); err != nil {
		t.Fatal(err)
	}
	if err := db.InWorkspace(t.Context(), here, add(here, "a")); err != nil {
		t.Error(err)
	}
	requireSettings(t, db)
}

// requireSettings checks what protects the server from its clients, and clients from the server's defaults.
func requireSettings(t *testing.T, db *pg.DB) {
	t.Helper()
	for name, want := range map[string]string{
		"lock_timeout": "10s", "idle_in_transaction_session_timeout": "20s", "client_connection_check_interval": "1s", "jit": "off", "timezone": "GMT",
	} {
		var got string
		if err := db.Pool().QueryRow(t.Context(), "select current_setting($1)", name).Scan(&got); err != nil || got != want {
			t.Errorf("%s is %q (%v), want %q", name, got, err, want)
		}
	}
}

// The official image compiles statements by default.
func TestServersThatCompileStatementsDoNotCompileOurs(t *testing.T) {
	t.Parallel()
	w := pgtest.New(t, schema())
	w.Exec(t, "alter role noteworks_app set jit = on")
	db := w.Open(t, w.Config, telemetry.Discard())
	defer db.Close()
	requireSettings(t, db)
}

func TestAPoolerThatSharesSessionsIsRefusedWithWhatToDo(t *testing.T) {
	t.Parallel()
	w := pgtest.New(t, schema())
	cfg := w.PgBouncer(t, "transaction")
	if got := problems(t, cfg); !strings.Contains(got, "pool_mode = session") {
		t.Errorf("the check says: %s", got)
	}
	db := w.Open(t, cfg, telemetry.Discard())
	defer db.Close()
	for what, wait := range map[string]func(pg.ReportFunc) error{
		"serving": func(say pg.ReportFunc) error { return migration.Await(t.Context(), db, say, schema()) },
		"migrating": func(say pg.ReportFunc) error {
			_, err := migration.ApplyWhenReady(t.Context(), cfg, say, schema())
			return err
		},
	} {
		said := &told{}
		go func() { _ = wait(said.say) }() // ends with the test
		servicetest.Eventually(t, what+": the reason", func() bool { return said.has("pool_mode = session") })
	}
}

// A smart shutdown, which CloudNativePG begins with, waits until all clients have left, and accepts
// no new ones.
func TestCallersAreToldAtOnceWhileTheServerWaitsForItsClientsToLeave(t *testing.T) {
	t.Parallel()
	w := pgtest.NewPrivate(t, schema())
	db := w.Open(t, impatient(w), telemetry.Discard())
	defer db.Close()
	release, all := occupy(t, db, 1)
	stopSmartly(t, w)
	work := func() error { return db.InWorkspace(t.Context(), here, nothing) }
	servicetest.Eventually(t, "new connections are refused", func() bool { return work() != nil })
	requireUnavailable(t, "shutting down", work)
	release()
	all.Wait()
	if err := w.Server.Restart(t.Context()); err != nil {
		t.Fatal(err)
	}
	servicetest.Eventually(t, "work goes on after the restart", func() bool { return work() == nil })
}

func stopSmartly(t *testing.T, w *pgtest.World) {
	t.Helper()
	var dir string
	if err := w.Superuser.QueryRow(t.Context(), "show data_directory").Scan(&dir); err != nil {
		t.Fatal(err)
	}
	text, err := os.ReadFile(filepath.Join(dir, "postmaster.pid"))
	if err != nil {
		t.Fatal(err)
	}
	first, _, _ := strings.Cut(string(text), "\n")
	pid, err := strconv.Atoi(first)
	if err != nil {
		t.Fatal(err)
	}
	if err := syscall.Kill(pid, syscall.SIGTERM); err != nil {
		t.Fatal(err)
	}
}

func TestASortOrderThatChangedSinceTheDatabaseWasMadeIsLogged(t *testing.T) {
	t.Parallel()
	w := pgtest.New(t, schema())
	db, _, _, log := reporting(t, w)
	for _, version := range []string{"", "0"} { // of a collation: as it was created, then as an older server would have noted it
		if version != "" {
			w.Exec(t, "update pg_database set datcollversion = $1 where datname = current_database()", version)
		}
		if err := migration.Await(t.Context(), db, (&told{}).say, schema()); err != nil {
			t.Fatal(err)
		}
		if got := log.Line("rebuild them") != ""; got != (version != "") {
			t.Errorf("with the collation's version %q, told: %v", version, got)
		}
	}
}
