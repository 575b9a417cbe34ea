package migration_test

import (
	"context"
	"io/fs"
	"strings"
	"sync"
	"testing"
	"testing/fstest"

	"github.com/jackc/pgx/v5"
	"gorm.io/gorm"

	"noteworks.dev/services/internal/config"
	"noteworks.dev/services/internal/migration"
	"noteworks.dev/services/internal/testing/pgtest"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/internal/version"
)

func sqlFile(text string) *fstest.MapFile {
	return &fstest.MapFile{Data: []byte("-- +goose Up\n" + text)}
}

func schema() fstest.MapFS {
	return fstest.MapFS{"00100_things.sql": sqlFile("create table things (n int);")}
}

// slow has a second migration that waits for a lock held by the test, so that the test can kill it
// there.
func slow() fstest.MapFS {
	return fstest.MapFS{
		"00100_first.sql": sqlFile("create table first (n int);"),
		"00101_second.sql": sqlFile(`create table second (n int);
			select pg_advisory_xact_lock(4711);
			insert into second values (1);`),
		"00102_third.sql": sqlFile("create table third (n int);"),
	}
}

const waiting = "select count(*) from pg_locks l join pg_database d on d.oid = l.database where d.datname = current_database() and not granted"

// hold takes the lock that slow needs, until release is called.
func hold(t *testing.T, w *pgtest.World) (release func()) {
	t.Helper()
	conn, err := w.Superuser.Acquire(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if _, err := conn.Exec(t.Context(), "select pg_advisory_lock(4711)"); err != nil {
		t.Fatal(err)
	}
	return func() {
		if _, err := conn.Exec(context.WithoutCancel(t.Context()), "select pg_advisory_unlock(4711)"); err != nil {
			t.Error(err)
		}
		conn.Release()
	}
}

func TestAMigrationKilledHalfWayIsFinishedByTheNextRun(t *testing.T) {
	t.Parallel()
	w := pgtest.New(t)
	release := hold(t, w)
	done := make(chan error, 1)
	go func() { done <- migration.Apply(t.Context(), w.Config, slow()) }()
	servicetest.Eventually(t, "it is in the middle of the second", func() bool { return w.Count(t, waiting) == 1 })
	// The server sees a killed program as a closed connection.
	w.Exec(t, `select pg_terminate_backend(pid) from pg_stat_activity where datname = current_database() and usename = 'noteworks_owner'`)
	if err := <-done; err == nil {
		t.Fatal("the killed one reported success")
	}
	if n := w.Count(t, "select count(*) from pg_tables where tablename in ('first', 'second', 'third')"); n != 1 {
		t.Errorf("%d tables after the kill, want the first migration whole and the second not at all", n)
	}
	release()

	if err := migration.Apply(t.Context(), w.Config, slow()); err != nil {
		t.Fatalf("the rerun: %v", err)
	}
	if n := w.Count(t, "select count(*) from second"); n != 1 {
		t.Errorf("the second migration ran %d times", n)
	}
	if n := w.Count(t, "select count(*) from pg_tables where tablename = 'third'"); n != 1 {
		t.Error("the third migration is missing")
	}
}

func TestOfTwoMigrationsAtOnceOneRunsAndOneWaits(t *testing.T) {
	t.Parallel()
	w := pgtest.New(t)
	release := hold(t, w)
	var all sync.WaitGroup
	for range 2 {
		all.Go(func() {
			if err := migration.Apply(t.Context(), w.Config, slow()); err != nil {
				t.Error(err)
			}
		})
	}
	servicetest.Eventually(t, "one is in the middle", func() bool { return w.Count(t, waiting) == 1 })
	release()
	all.Wait()
	if n := w.Count(t, "select count(*) from second"); n != 1 {
		t.Errorf("the second migration ran %d times, want once", n)
	}
}

// CloudNativePG 1.31 creates its databases so.
func TestTheServiceConnectsToADatabaseThatIsClosedToPublic(t *testing.T) {
	t.Parallel()
	w := pgtest.New(t)
	w.Exec(t, `do $$ begin execute format('revoke connect on database %I from public', current_database()); end $$`)
	if err := migration.Apply(t.Context(), w.Config, schema()); err != nil {
		t.Fatal(err)
	}
	conn, err := pgx.Connect(t.Context(), w.Config.URL.Reveal())
	if err != nil {
		t.Fatal(err)
	}
	if err := conn.Close(t.Context()); err != nil {
		t.Error(err)
	}
}

func TestMigrationsOfSeveralPackagesAreOneSequence(t *testing.T) {
	t.Parallel()
	w := pgtest.New(t)
	service := fstest.MapFS{"migrations/00100_uses.sql": sqlFile("create table uses (n int references kit);")}
	kit := fstest.MapFS{"00001_kit.sql": sqlFile("create table kit (n int primary key);")}
	if err := migration.Apply(t.Context(), w.Config, service, kit); err != nil {
		t.Fatal(err)
	}
	// A package that is added later has lower numbers than completed migrations.
	late := fstest.MapFS{"00020_late.sql": sqlFile("create table late (n int);")}
	if err := migration.Apply(t.Context(), w.Config, service, kit, late); err != nil {
		t.Fatal(err)
	}
	if n := w.Count(t, "select count(*) from pg_tables where tablename in ('kit', 'uses', 'late')"); n != 3 {
		t.Errorf("%d tables, want 3", n)
	}
	for _, clash := range []fs.FS{
		fstest.MapFS{"00100_uses.sql": sqlFile("select 1;")},
		fstest.MapFS{"00100_other.sql": sqlFile("select 1;")},
	} {
		if err := migration.Apply(t.Context(), w.Config, service, kit, clash); err == nil {
			t.Errorf("two migrations with one version were accepted: %v", clash)
		}
	}
}

func TestTheServicesRoleMayUseWhatIsThereAndNothingElse(t *testing.T) {
	t.Parallel()
	w := pgtest.New(t, fstest.MapFS{"00100_all.sql": sqlFile(`
		create table serials (id serial primary key, name text);
		create view names as select name from serials;
		create table parted (id bigint, day date) partition by range (day);
		create table parted_2026 partition of parted for values from ('2026-01-01') to ('2027-01-01');
		create extension pg_trgm;
		create function owners_work() returns int language sql security definer as 'select 1';
	`)})
	allowed := []string{
		"insert into serials (name) values ('x')", "update serials set name = 'y'", "select * from names", "delete from serials",
		"insert into parted values (1, '2026-05-05')", "select * from parted", "select owners_work()", "select similarity('a', 'b')",
		"select * from goose_db_version",
	}
	for _, sql := range allowed {
		if err := w.DB.Tx(t.Context(), func(tx *gorm.DB) error { return tx.Exec(sql).Error }); err != nil {
			t.Errorf("%s: %v", sql, err)
		}
	}
	forbidden := []string{
		"select * from parted_2026", "insert into parted_2026 values (1, '2026-05-05')", "delete from goose_db_version",
		"truncate serials", "drop table serials", "alter table serials disable row level security", "create table mine (n int)",
		"create function mine() returns int language sql as 'select 1'", "select setval('serials_id_seq', 1)",
	}
	for _, sql := range forbidden {
		if err := w.DB.Tx(t.Context(), func(tx *gorm.DB) error { return tx.Exec(sql).Error }); err == nil {
			t.Errorf("the service's role may %s", sql)
		}
	}
}

func TestARunningServiceKeepsWritingBetweenTwoMigrations(t *testing.T) {
	t.Parallel()
	w := pgtest.New(t, schema())
	upgrade := fstest.MapFS{
		"00101_trigger.sql": sqlFile(`create table writes (id serial);
			create function count_write() returns trigger language plpgsql as 'begin insert into writes default values; return null; end';
			create trigger count_write after insert on things execute function count_write();`),
		"00102_slow.sql": sqlFile("select pg_advisory_xact_lock(4711);"),
	}
	release := hold(t, w)
	done := make(chan error, 1)
	go func() { done <- migration.Apply(t.Context(), w.Config, schema(), upgrade) }()
	servicetest.Eventually(t, "it is in the middle of the second", func() bool { return w.Count(t, waiting) == 1 })

	err := w.DB.Tx(t.Context(), func(tx *gorm.DB) error { return tx.Exec("insert into things values (1)").Error })
	if n := w.Count(t, "select count(*) from writes"); err != nil || n != 1 {
		t.Errorf("the trigger counted %d writes: %v", n, err)
	}
	release()
	if err := <-done; err != nil {
		t.Error(err)
	}
}

func TestGrantsFollowARoleWithAnOddName(t *testing.T) {
	t.Parallel()
	w := pgtest.NewPrivate(t)
	const odd = `app "x"; drop table things`
	if err := w.Server.EnsureRole(t.Context(), odd, "pw"); err != nil {
		t.Fatal(err)
	}
	var database string
	if err := w.Superuser.QueryRow(t.Context(), "select current_database()").Scan(&database); err != nil {
		t.Fatal(err)
	}
	w.Exec(t, "grant connect on database "+pgx.Identifier{database}.Sanitize()+" to "+pgx.Identifier{odd}.Sanitize())
	cfg := w.Config
	cfg.URL = config.Secret(w.Server.URL(database, odd, "pw"))
	if err := migration.Apply(t.Context(), cfg, schema()); err != nil {
		t.Fatal(err)
	}
	conn, err := pgx.Connect(t.Context(), cfg.URL.Reveal())
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = conn.Close(context.WithoutCancel(t.Context())) }()
	if _, err := conn.Exec(t.Context(), "select * from things"); err != nil {
		t.Error(err)
	}
}

func TestMigrateWaitsForAServerThatIsNotThereYet(t *testing.T) {
	t.Parallel()
	w := pgtest.NewPrivate(t)
	w.Server.Kill()
	done := make(chan error, 1)
	go func() { done <- migration.Apply(t.Context(), w.Config, schema()) }()
	if err := w.Server.Restart(t.Context()); err != nil {
		t.Fatal(err)
	}
	if err := <-done; err != nil {
		t.Error(err)
	}
}

func TestAMigrationThatFailsNamesItself(t *testing.T) {
	t.Parallel()
	w := pgtest.New(t)
	err := migration.Apply(t.Context(), w.Config, fstest.MapFS{"00100_bad.sql": sqlFile("create tabel x;")})
	if err == nil || !strings.Contains(err.Error(), "00100_bad.sql") {
		t.Errorf("%v", err)
	}
}

func TestAnEarlierVersionLearnsWhichOneHasMigratedTheDatabase(t *testing.T) {
	t.Parallel()
	w := pgtest.New(t, schema())
	later := fstest.MapFS{"00101_more.sql": sqlFile("create table more (n int);")}
	if newer, err := migration.Newer(t.Context(), w.DB, schema()); newer != "" || err != nil {
		t.Errorf("before the later migration: %q, %v", newer, err)
	}
	if err := migration.Apply(t.Context(), w.Config, schema(), later); err != nil {
		t.Fatal(err)
	}
	if newer, err := migration.Newer(t.Context(), w.DB, schema()); newer != version.Of() || err != nil {
		t.Errorf("after it: %q, %v", newer, err)
	}
}
