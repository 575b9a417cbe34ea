package systemtest

import (
	"context"
	"maps"
	"net/http"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"
	"github.com/jackc/pgx/v5"

	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/internal/config"
	"noteworks.dev/services/internal/embeddedpg"
	"noteworks.dev/services/internal/program"
	"noteworks.dev/services/internal/testing/natstest"
	"noteworks.dev/services/internal/testing/pgtest"
	"noteworks.dev/services/internal/testing/servicetest"
	noteserver "noteworks.dev/services/note/server"
	userserver "noteworks.dev/services/user/server"
	"noteworks.dev/test/client"
	"noteworks.dev/test/testenv"
)

// manualBlocks returns the code in one language from the page about one's own PostgreSQL.
func manualBlocks(t *testing.T, language string) (blocks []string) {
	t.Helper()
	page, err := os.ReadFile("../../docs/operate/postgresql.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, found := range regexp.MustCompile("(?s)```"+language+"\n(.*?)```").FindAllSubmatch(page, -1) {
		blocks = append(blocks, string(found[1]))
	}
	return blocks
}

func execSQL(t *testing.T, url string, statements ...string) {
	t.Helper()
	conn, err := pgx.Connect(t.Context(), url)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = conn.Close(t.Context()) }()
	for _, statement := range statements {
		if _, err := conn.Exec(t.Context(), statement); err != nil {
			t.Fatalf("%s: %v", statement, err)
		}
	}
}

// managed is a server on which the manual's recipe has run without a superuser.
type managed struct{ *embeddedpg.Server }

func startManaged(t *testing.T) managed {
	t.Helper()
	server := pgtest.StartServer(t)
	execSQL(t, server.AdminURL(), "create role customer login createrole createdb password 'pw'")
	recipe := strings.ReplaceAll(manualBlocks(t, "sql")[0], "…", "pw")
	execSQL(t, server.URL("postgres", "customer", "pw"), strings.Split(recipe, ";")...)
	return managed{server}
}

func (m managed) settings(service string) map[string]string {
	return map[string]string{
		"DATABASE_URL":         m.URL(service+"s", service+"_app", "pw"),
		"MIGRATE_DATABASE_URL": m.URL(service+"s", service+"_owner", "pw"),
	}
}

// launchWith starts the services in this process, with some other settings.
func launchWith(other func(service string) map[string]string) func(*world) launcher {
	return func(w *world) launcher {
		return func(ctx context.Context, service string, all map[string]string) (func(context.Context) error, error) {
			maps.Copy(all, other(service))
			return w.stack.LaunchInProcess(ctx, service, all)
		}
	}
}

func runCommand(t *testing.T, p program.Program, command string, settings map[string]string) (int, string) {
	t.Helper()
	out := &servicetest.Log{}
	status := p.Execute(t.Context(), []string{command}, config.Map(settings), out, out)
	return status, out.String()
}

func TestTheManualsRecipePassesTheChecksAndMigrates(t *testing.T) {
	t.Parallel()
	server, nats := startManaged(t), natstest.Start(t)
	for _, p := range []program.Program{userserver.Program(), noteserver.Program()} {
		settings := server.settings(p.Name)
		bus := nats.Config(p.Name)
		settings["NATS_URL"] = bus.URL
		settings["NATS_USER"], settings["NATS_PASSWORD"] = bus.User, bus.Password.Reveal()
		settings["FILES_URL"] = "file://" + t.TempDir()
		for _, command := range []string{"check", "migrate", "check"} {
			status, out := runCommand(t, p, command, settings)
			if t.Log(out); status != program.Done || strings.Contains(out, "cure") {
				t.Errorf("%s %s exited with %d", p.Name, command, status)
			}
		}

		settings["FILES_URL"] += "/missing"
		settings["DATABASE_URL"] = server.URL("postgres", "nobody", "a-secret")
		status, out := runCommand(t, p, "check", settings)
		cures := map[string]int{"user": 1, "note": 2}[p.Name]
		if status != program.Failed || strings.Count(out, "cure: ") != cures || strings.Contains(out, "a-secret") {
			t.Errorf("with wrong settings, %s check exited with %d:\n%s", p.Name, status, out)
		}
	}
}

func TestARoleThatBypassesRowSecurityServesOnlyASingleWorkspace(t *testing.T) {
	t.Parallel()
	server := startManaged(t)
	w := startWorld(t, launchWith(server.settings))
	ann := w.owner()
	n, err := ann.Create(w.ctx(), "Rent", "900")
	w.must(err)
	status := func(path string) int {
		_, err := ann.Do(w.ctx(), http.MethodGet, "/api/v1/"+path, nil, nil, nil)
		return client.StatusOf(err)
	}
	services := map[string]program.Program{"me": userserver.Program(), "notes/" + n.ID: noteserver.Program()}
	w.newWorkspace(t) // waits until the note service has several

	for path, p := range services {
		cure := "alter role " + p.Name + "_app nobypassrls"
		execSQL(t, server.AdminURL(), "alter role "+p.Name+"_app bypassrls")
		servicetest.Eventually(t, "a refusal", func() bool { return status(path) == http.StatusServiceUnavailable })
		exit, out := runCommand(t, p, "migrate", server.settings(p.Name))
		if exit != program.Failed || !regexp.MustCompile("migrate: nothing was changed: .*"+cure).MatchString(out) {
			t.Errorf("%s migrate exited with %d: %s", p.Name, exit, out) // the operator looks for these words
		}
		execSQL(t, server.AdminURL(), cure)
		servicetest.Eventually(t, path+" is served", func() bool { return status(path) == 0 })
	}

	onlyID := uuid.NewString()
	admin := func(database string) string { return strings.Replace(server.AdminURL(), "/postgres?", database+"?", 1) }
	execSQL(t, admin("/users"), "delete from slugs where slug <> 'default'", "update slugs set claim = '"+onlyID+"'")
	execSQL(t, admin("/notes"), "delete from workspaces where slug <> 'default'")
	for path, p := range services {
		cure := "alter role " + p.Name + "_app nobypassrls"
		execSQL(t, server.AdminURL(), "alter role "+p.Name+"_app bypassrls")
		_, err := w.tryApply(newClick(), &workspacev1.ApplyWorkspaceRequest{
			WorkspaceId: uuid.NewString(), Slug: "second", Title: "Second",
			Owner: &workspacev1.Owner{Email: "cy@example.org", Name: "Cy", InitialPassword: "a rather long passphrase"},
		})
		if err == nil || !strings.Contains(err.Error(), cure) {
			t.Errorf("a second workspace, while %s bypasses: %v", p.Name, err)
		}
		w.apply(newClick(), &workspacev1.ApplyWorkspaceRequest{WorkspaceId: onlyID, Slug: "default", Title: p.Name})
		if got := status(path); got != 0 {
			t.Errorf("%s of the only workspace: %d", path, got)
		}
		execSQL(t, server.AdminURL(), cure)
	}
}

func TestAKeystrokeIsConfirmedOnlyWithItsReplicaAndSurvivesTheFailover(t *testing.T) {
	t.Parallel()
	testenv.Long(t, "the standby is stopped for longer than every timeout")
	const longestTimeout = 20 * time.Second // of a transaction that is idle
	db := pgtest.NewReplicated(t, noteserver.Migrations()...)
	w := startWorld(t, launchWith(func(service string) map[string]string {
		return map[string]map[string]string{"note": {
			"DATABASE_URL": db.Config.URL.Reveal(), "MIGRATE_DATABASE_URL": db.Config.MigrateURL.Reveal(),
			"DATABASE_ACQUIRE_TIMEOUT": "3s", "DATABASE_LOCK_TIMEOUT": "3s", "REQUEST_TIMEOUT": "10s",
		}}[service]
	}))
	ann := w.owner()
	live := w.watch(ann, "")
	n, err := ann.Create(w.ctx(), "Rent", "900")
	w.must(err)
	press := func(nth int, key string) bool {
		typed := map[string]any{"version": n.Version + nth, "change": []any{3 + nth, []any{0, key}}, "key": key}
		_, err := ann.Do(w.ctx(), http.MethodPost, "/api/v1/notes/"+n.ID+"/changes", nil, typed, nil)
		return err == nil
	}
	db.Await(t, "select count(*) from note_search where note_id = '"+n.ID+"'", 1)

	db.Standby.Server.Freeze()
	began := time.Now()
	servicetest.Eventually(t, "every timeout to pass", func() bool {
		if press(0, "a") || db.Count(t, "select count(*) from notes where body = '900a'") > 0 {
			t.Fatalf("confirmed or visible after %v without a replica", time.Since(began))
		}
		return time.Since(began) > longestTimeout+5*time.Second
	})
	db.Standby.Server.Thaw()
	servicetest.Eventually(t, "the retry is confirmed", func() bool { return press(0, "a") })
	w.waitFor(live, "note.v1.NoteChanged", n.ID)

	db.Demote(t)
	db.Promote(t)
	servicetest.Within(t, 5*time.Second, "a keystroke after the promotion", func() bool { return press(1, "b") })
	w.waitFor(live, "note.v1.NoteChanged", n.ID)
	db.Standby.Await(t, "select count(*) from notes where body = '900ab'", 1)
	db.Standby.Await(t, "select count(*) from pg_stat_activity where application_name = 'outbox relay'", 1)
	const jobs = "from pg_stat_activity where usename = 'noteworks_app' and query ~ 'river'"
	db.Standby.Await(t, "select least(count(*), 1) "+jobs, 1)
}
