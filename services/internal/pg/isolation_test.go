package pg_test

import (
	"errors"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"noteworks.dev/services/internal/migration"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/internal/testing/pgtest"
	"noteworks.dev/services/internal/testing/servicetest"
)

// withWorkspaces returns a world with n workspaces, whose role a test may change.
func withWorkspaces(t *testing.T, n int) *pgtest.World {
	t.Helper()
	w := pgtest.NewPrivate(t, schema(), fstest.MapFS{"00101_slugs.sql": sqlFile("create table slugs (n int);")})
	w.Config.Schema.CountWorkspaces = "select count(*) from slugs"
	w.Exec(t, "insert into slugs select generate_series(1, $1)", n)
	return w
}

// statementIn returns the first statement of a cure.
func statementIn(cure string) string {
	return strings.Trim(regexp.MustCompile("`.*?`").FindString(cure), "`")
}

func TestWithoutRowSecuritySeveralWorkspacesAreRefusedUntilThePrintedCure(t *testing.T) {
	t.Parallel()
	w := withWorkspaces(t, 2)
	db := open(t, w, w.Config)
	work := func() error { return db.InWorkspace(t.Context(), here, nothing) }
	for _, fault := range []string{
		"alter role noteworks_app bypassrls",
		"alter table things disable row level security",
		"alter table things no force row level security; grant noteworks_owner to noteworks_app",
	} {
		w.Exec(t, fault)
		if err := open(t, w, w.Config).Exchange(t.Context(), inHere, writes(here, "a")); !pg.IsUnavailable(err) {
			t.Errorf("%s: a new connection: %v", fault, err)
		}
		servicetest.Eventually(t, "open connections refuse", func() bool { return pg.IsUnavailable(work()) })
		servicetest.Eventually(t, "not ready", func() bool { return db.Ready(t.Context()) != nil })
		w.Exec(t, statementIn(db.Ready(t.Context()).Error()))
		if err := errors.Join(work(), db.Ready(t.Context())); err != nil {
			t.Errorf("%s: after the cure: %v", fault, err)
		}
	}
}

func TestASuperuserServesOneWorkspaceWithAWarningAndStopsAtTheSecond(t *testing.T) {
	t.Parallel()
	w := withWorkspaces(t, 1)
	w.Exec(t, "alter role noteworks_app superuser")
	db, _, _, log := reporting(t, w)
	err := errors.Join(migration.Apply(t.Context(), w.Config, schema()), db.InWorkspace(t.Context(), here, nothing))
	if err != nil {
		t.Error(err)
	}
	if err := migration.Await(t.Context(), db, (&told{}).say, schema()); err != nil {
		t.Error(err)
	}
	if n := strings.Count(log.String(), "is a superuser"); n != 1 {
		t.Errorf("the log has %d warnings: %s", n, log)
	}

	w.Exec(t, "insert into slugs values (2)")
	if err := db.InWorkspace(t.Context(), here, nothing); !pg.IsUnavailable(err) {
		t.Errorf("with a second workspace: %v", err)
	}
}

func TestAMigrationStopsWithTheCureBeforeItChangesAnything(t *testing.T) {
	t.Parallel()
	w := withWorkspaces(t, 2)
	w.Exec(t, "alter role noteworks_app bypassrls")
	newer := fstest.MapFS{"00900_newer.sql": sqlFile("create table newer (n int);")}
	_, err := migration.ApplyWhenReady(t.Context(), w.Config, (&told{}).say, schema(), newer)
	if !errors.Is(err, migration.ErrRefused) || statementIn(err.Error()) != "alter role noteworks_app nobypassrls" {
		t.Errorf("the migration returned %v", err)
	}
	if w.Count(t, "select count(to_regclass('newer'))") != 0 {
		t.Error("it has run")
	}
}

func TestOnlyTheOwnersDumpReadsAllWorkspaces(t *testing.T) {
	t.Parallel()
	w := pgtest.New(t, schema())
	w.Exec(t, "insert into things (workspace_id, name) values ($1, 'a'), ($2, 'b')", here, there)
	const likeDump = "begin read only; select set_config('search_path', '', true)"
	count := func(pool *pgxpool.Pool, begin string) (n int) {
		err := pgx.BeginTxFunc(t.Context(), pool, pgx.TxOptions{BeginQuery: begin}, func(tx pgx.Tx) error {
			return tx.QueryRow(t.Context(), "select count(*) from public.things").Scan(&n)
		})
		if err != nil {
			t.Fatal(err)
		}
		return n
	}
	dump, owner, service := count(w.Owner, likeDump), count(w.Owner, "begin"), count(w.DB.Pool(), likeDump)
	if dump != 2 || owner != 0 || service != 0 {
		t.Errorf("rows for the dump: %d, the owner otherwise: %d, the service: %d", dump, owner, service)
	}
}
