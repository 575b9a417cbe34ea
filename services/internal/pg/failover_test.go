package pg_test

import (
	"context"
	"crypto/rand"
	"errors"
	"testing"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/migration"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/internal/testing/pgtest"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/telemetry"
	"noteworks.dev/test/testenv"
)

const waitingCommits = "select count(*) from pg_stat_activity where wait_event = 'SyncRep'"

// addOnce are both kinds of transaction as an idempotent request: a retry only reads.
func addOnce() map[string]func(ctx context.Context, db *pg.DB) error {
	return map[string]func(context.Context, *pg.DB) error{
		"InWorkspace": func(ctx context.Context, db *pg.DB) error {
			return db.InWorkspace(pg.Confirming(ctx), here, func(tx *gorm.DB) error {
				return tx.FirstOrCreate(&thing{WorkspaceID: here, Name: "once"}).Error
			})
		},
		"Exchange": func(ctx context.Context, db *pg.DB) error {
			var found []string
			return db.Exchange(ctx, reads(&found), func(last *pg.Last) error {
				if len(found) > 0 {
					return nil
				}
				return writes(here, "once")(last)
			})
		},
	}
}

func open(t *testing.T, w *pgtest.World, cfg pg.Config) *pg.DB {
	t.Helper()
	db := w.Open(t, cfg, telemetry.Discard())
	t.Cleanup(db.Close)
	return db
}

func start(do func() error) <-chan error {
	done := make(chan error, 1)
	go func() { done <- do() }()
	return done
}

func TestACommitWithoutItsReplicaIsNeitherConfirmedNorShown(t *testing.T) {
	t.Parallel()
	for name, write := range addOnce() {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := pgtest.NewReplicated(t, schema())
			db, _, _, log := reporting(t, w.World)
			other := open(t, w.World, impatient(w.World))
			w.Standby.Server.Kill()
			w.Await(t, "select count(*) from pg_stat_replication", 0)

			ctx, leave := context.WithCancel(t.Context())
			first := start(func() error { return write(ctx, db) })
			w.Await(t, waitingCommits, 1)
			leave()
			if err := <-first; !errors.Is(err, context.Canceled) {
				t.Errorf("the caller who left got %v", err)
			}
			log.Await(t, "waits for a synchronous replica")
			db.Close() // not even the end of the process cancels it

			if err := write(t.Context(), other); err == nil {
				t.Error("another pod confirmed the retry")
			}
			if got := names(t, in(w.DB, here)); len(got) > 0 {
				t.Errorf("readers see %q", got)
			}

			if err := w.Standby.Server.Restart(t.Context()); err != nil {
				t.Fatal(err)
			}
			servicetest.Eventually(t, "the retry is confirmed", func() bool { return write(t.Context(), other) == nil })
			w.Standby.Await(t, "select count(*) from things", 1)
		})
	}
}

func TestACommitThatSomebodyCancelsFailsAndItsRetryWaitsForTheReplica(t *testing.T) {
	t.Parallel()
	for name, write := range addOnce() {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := pgtest.NewReplicated(t, schema())
			w.Exec(t, "alter role noteworks_app set client_min_messages = error")
			other := open(t, w.World, w.Config)
			w.Standby.Server.Kill()
			w.Await(t, "select count(*) from pg_stat_replication", 0)

			first := start(func() error { return write(t.Context(), w.DB) })
			w.Await(t, waitingCommits, 1)
			w.Exec(t, "select pg_cancel_backend(pid) from pg_stat_activity where wait_event = 'SyncRep'")
			if err := <-first; !pg.IsUnavailable(err) {
				t.Errorf("the cancelled commit returned %v", err)
			}

			retry := start(func() error { return write(t.Context(), other) })
			w.Await(t, waitingCommits, 1)
			if err := w.Standby.Server.Restart(t.Context()); err != nil {
				t.Fatal(err)
			}
			if err := <-retry; err != nil {
				t.Errorf("with the replica, the retry returned %v", err)
			}
		})
	}
}

func TestWritesAreBackFiveSecondsAfterAPromotion(t *testing.T) {
	t.Parallel()
	for name, fail := range map[string]func(*testing.T, *pgtest.Replicated){
		"the primary crashes":         func(_ *testing.T, w *pgtest.Replicated) { w.Server.Kill() },
		"the primary hangs":           func(_ *testing.T, w *pgtest.Replicated) { w.Server.Freeze() },
		"the primary turns read-only": func(t *testing.T, w *pgtest.Replicated) { w.Demote(t) },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := pgtest.NewReplicated(t, schema())
			db := open(t, w.World, impatient(w.World))
			defer w.Server.Thaw()
			write := func() bool { return db.InWorkspace(t.Context(), here, add(here, rand.Text())) == nil }
			if err := migration.Await(t.Context(), db, (&told{}).say); err != nil { // as a service starts
				t.Fatal(err)
			}
			fill(t, db)
			servicetest.Eventually(t, "a write to the primary", write)

			fail(t, w)
			w.Promote(t)

			servicetest.Within(t, testenv.TimeLimit(t, 5*time.Second), "a write to the new primary", write)
			w.Standby.Await(t, "select count(*) from things", 2)
		})
	}
}

// fill opens all connections of the pool.
func fill(t *testing.T, db *pg.DB) {
	t.Helper()
	for range db.Pool().Config().MaxConns {
		conn, err := db.Pool().Acquire(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		defer conn.Release()
	}
}

func TestAReadOnlySessionNeverEntersThePool(t *testing.T) {
	t.Parallel()
	w := pgtest.New(t, schema())
	role := "alter role noteworks_app in database " + w.Superuser.Config().ConnConfig.Database
	w.Exec(t, role+" set default_transaction_read_only = on")
	if err := w.DB.InWorkspace(t.Context(), here, nothing); !pg.IsUnavailable(err) {
		t.Errorf("on a read-only server: %v", err)
	}
	w.Exec(t, role+" reset all")
	if err := w.DB.InWorkspace(t.Context(), here, add(here, "a")); err != nil {
		t.Errorf("the first write afterwards: %v", err)
	}
}

func TestOneReadOnlyErrorReplacesAllConnections(t *testing.T) {
	t.Parallel()
	w := pgtest.New(t, schema())
	fill(t, w.DB)
	if err := w.DB.Snapshot(t.Context(), here, add(here, "a")); !pg.IsUnavailable(err) {
		t.Errorf("a write in a read-only transaction: %v", err)
	}
	servicetest.Eventually(t, "the pool is empty", func() bool { return w.DB.Pool().Stat().TotalConns() == 0 })
}
