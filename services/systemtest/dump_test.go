//go:build upgrade

package systemtest

import (
	"cmp"
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"

	"noteworks.dev/services/internal/testing/pgtest"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/test/testenv"
)

func TestTheManualsDumpAndRestoreKeepEveryRow(t *testing.T) {
	t.Parallel()
	source, target := startManaged(t), startManaged(t)
	w := startWorld(t, launchWith(source.settings))
	_, err := w.owner().Create(w.ctx(), "Rent", "nine hundred herons")
	w.must(err)
	w.must(w.stack.Stop(w.ctx()))

	dir := t.TempDir()
	for i, server := range []managed{source, target} {
		cmd := exec.CommandContext(w.ctx(), "sh", "-ec", manualBlocks(t, "sh")[i])
		cmd.Dir = dir
		cmd.Env = []string{
			"PATH=" + cmp.Or(os.Getenv(pgtest.EnvBinDir), testenv.Repository(t)+"/.tools/postgres") + "/bin",
			"USERS_OWNER_URL=" + server.settings("user")["MIGRATE_DATABASE_URL"],
			"NOTES_OWNER_URL=" + server.settings("note")["MIGRATE_DATABASE_URL"],
		}
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Fatalf("%v: %s", err, out)
		}
	}
	for _, database := range []string{"users", "notes"} {
		if want, got := source.rowCounts(w, database), target.rowCounts(w, database); got != want {
			t.Errorf("the rows of %s:\n%s\nrestored:\n%s", database, want, got)
		}
	}

	w.must(w.start(launchWith(target.settings)))
	ann := w.owner()
	_, err = ann.Create(w.ctx(), "More", "more herons")
	w.must(err)
	servicetest.Eventually(t, "the old and the new note are found", func() bool {
		found, _ := ann.List(w.ctx(), "q=herons")
		return len(found) == 2
	})
}

// rowCounts lists the number of rows in each table, as a superuser sees them.
func (m managed) rowCounts(w *world, database string) (counts string) {
	conn, err := pgx.Connect(w.ctx(), strings.Replace(m.AdminURL(), "/postgres?", "/"+database+"?", 1))
	w.must(err)
	defer func() { _ = conn.Close(w.ctx()) }()
	_, err = conn.Exec(w.ctx(), `create function pg_temp.size(name, out n int) language plpgsql as
		$$ begin execute format('select count(*) from %I', $1) into n; end $$`)
	w.must(err)
	const query = `select string_agg(tablename || '=' || pg_temp.size(tablename), ' ' order by tablename)
		from pg_tables where schemaname = 'public'`
	w.must(conn.QueryRow(w.ctx(), query).Scan(&counts))
	return counts
}
