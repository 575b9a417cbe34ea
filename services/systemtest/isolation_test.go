package systemtest

import (
	"context"
	"fmt"
	"maps"
	"net/http"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"connectrpc.com/connect"
	"github.com/jackc/pgx/v5"

	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/test/client"
	"noteworks.dev/test/testenv"
)

// unguarded is a stack whose row-level security policies allow everything.
type unguarded struct {
	*operated
	other     *world
	otherID   string
	databases map[string]*pgx.Conn // by service, as the owner of the tables
	decisions int64                // counts freezes and thaws
}

func startWithoutPolicies(t *testing.T) *unguarded {
	t.Helper()
	var urls sync.Map
	w := startWorld(t, func(w *world) launcher {
		return func(ctx context.Context, service string, given map[string]string) (func(context.Context) error, error) {
			urls.Store(service, given["MIGRATE_DATABASE_URL"])
			return w.inThisProcess()(ctx, service, given)
		}
	})
	other := *w
	other.slug = "other"
	u := &unguarded{operated: operate(w), other: &other, databases: map[string]*pgx.Conn{}}
	u.otherID = w.do(client.New(other.url(), nil), http.MethodGet, "/api/v1/workspace", nil)
	for _, service := range []string{"user", "note"} {
		url, _ := urls.Load(service)
		if url == "" {
			t.Fatalf("the %s service has no owner's URL", service)
		}
		conn, err := pgx.Connect(t.Context(), url.(string))
		w.must(err)
		t.Cleanup(func() { conn.Close(context.Background()) })
		u.databases[service] = conn
		u.runEach(service, `select format('create policy off on %I using (true) with check (true)', relname)
			from pg_class where relrowsecurity`)
		u.runEach(service, `select format('drop policy %I on %I', policyname, tablename)
			from pg_policies where policyname <> 'off'`)
	}
	return u
}

// query returns the only column of a statement's result.
func (u *unguarded) query(service, statement string, args ...any) []string {
	u.t.Helper()
	rows, err := u.databases[service].Query(u.t.Context(), statement, args...)
	u.must(err)
	all, err := pgx.CollectRows(rows, pgx.RowTo[string])
	u.must(err)
	return all
}

// runEach runs the statements that a query returns.
func (u *unguarded) runEach(service, query string) {
	u.t.Helper()
	for _, statement := range u.query(service, query) {
		u.query(service, statement)
	}
}

func (u *unguarded) setFrozen(frozen bool) {
	u.t.Helper()
	u.decisions++
	u.must(u.freeze(frozen, u.decisions))
}

// settle waits until all events are processed, all due jobs are done and all notes are indexed.
func (u *unguarded) settle() {
	u.t.Helper()
	for range 2 { // jobs cause events
		u.setFrozen(true)
		u.setFrozen(false)
		u.awaitJobs()
	}
}

func (u *unguarded) awaitJobs() {
	u.t.Helper()
	for service := range u.databases {
		u.awaitNone(service, testenv.PendingJobs, "%")
	}
	u.awaitNone("note", testenv.PendingIndexing)
}

func (u *unguarded) awaitNone(service, query string, args ...any) {
	u.t.Helper()
	servicetest.Eventually(u.t, "no row of "+query, func() bool { return len(u.query(service, query, args...)) == 0 })
}

// rowsOf returns a workspace's rows by table. With xmin, an update shows even if it writes the same values.
func (u *unguarded) rowsOf(workspace string) map[string]string {
	u.t.Helper()
	const tables = `select relname::text from pg_class where relrowsecurity and relname <> 'river_job'`
	all := map[string]string{}
	for service := range u.databases {
		for _, table := range u.query(service, tables) {
			rows := u.query(service, fmt.Sprintf(`select xmin || ' ' || r::text from %s r
				where coalesce(to_jsonb(r) ->> 'workspace_id', to_jsonb(r) ->> 'id') = $1 order by 1`,
				table), workspace)
			all[service+"."+table] = strings.Join(rows, "\n")
		}
	}
	return all
}

// guard returns a function that fails if the rows of a workspace have changed since.
func (u *unguarded) guard(workspace string) (requireUnchanged func(by string)) {
	u.t.Helper()
	u.settle()
	before := u.rowsOf(workspace)
	if before["user.people"] == "" || before["note.notes"] == "" {
		u.t.Fatal("the workspace is empty")
	}
	return func(by string) {
		u.t.Helper()
		for table, rows := range u.rowsOf(workspace) {
			if rows != before[table] {
				u.t.Fatalf("%s changed %s of another workspace from\n%s\nto\n%s", by, table, before[table], rows)
			}
		}
	}
}

// age makes the rows of all workspaces ten years older, so that the clean-up wants to delete them.
func (u *unguarded) age() {
	u.t.Helper()
	u.query("user", `update audit_entries set at = at - interval '10 years'`)
	u.query("note", `update workspaces set revision_days = 1`)
	u.query("note", `update notifications set told = true`) // or each workspace would send reminders
	u.runEach("note", `select format('update %I set %2$I = %2$I - interval ''10 years''', table_name, column_name)
		from information_schema.columns where table_name like 'not%' and udt_name = 'timestamptz'`)
}

// clean runs the clean-up of the default workspace.
func (u *unguarded) clean() {
	u.t.Helper()
	for service, kind := range map[string]string{"user": "delete-old-audit", "note": "delete-old"} {
		u.query(service, `insert into river_job (kind, queue, args, max_attempts, metadata)
			values ($1, 'default', '{}', 1000, jsonb_build_object('workspace', $2::text))`, kind, u.id)
	}
	u.settle()
	u.awaitNone("note", `select title from notes where workspace_id = $1 and trashed_at is not null`, u.id)
	u.awaitNone("user", `select action from audit_entries where workspace_id = $1 and age(at) > '9 years'`, u.id)
}

// deleteWorkspace deletes the default workspace, and waits until its notes and events are gone.
func (u *unguarded) deleteWorkspace() {
	u.t.Helper()
	request := connect.NewRequest(&workspacev1.DeleteWorkspaceRequest{WorkspaceId: u.id})
	_, err := u.workspaces.DeleteWorkspace(u.ctx(), request)
	u.must(err)
	for service := range u.databases {
		u.awaitNone(service, `select type from outbox where workspace_id = $1 and type !~ 'Workspace'`, u.id)
	}
	u.awaitNone("note", `select title from notes where workspace_id = $1`, u.id)
}

func TestWithoutPoliciesAWorkspaceNeitherSeesNorDeletesAnother(t *testing.T) {
	t.Parallel()
	u := startWithoutPolicies(t)
	ann, zoe := u.signUp("ann"), u.other.signUp("zoe")
	u.page(ann, "Ours", "")
	u.page(zoe, "Theirs", "")
	requireUnchanged := u.guard(u.otherID)

	if people := u.shown(ann, "/api/v1/users"); strings.Contains(people, "zoe") || !strings.Contains(people, "ann") {
		t.Errorf("a member lists %s", people)
	}
	u.deleteWorkspace()
	requireUnchanged("deleting")
}

func TestWithoutPoliciesACopyWithTheSameIDsStaysUnchanged(t *testing.T) {
	t.Parallel()
	testenv.Long(t, "it copies a whole workspace")
	u := startWithoutPolicies(t)
	l := live(u.world)
	path, manifest := u.backup("default")

	requireUnchanged := u.guard(u.id)
	requireSaid(u.world, u.command("restore", path, "--workspace", "other"), "has everything of")
	u.requireSame("other", manifest)
	requireUnchanged("restoring")

	u.settle()
	u.age()
	requireUnchanged = u.guard(u.otherID)
	l.worksIn(u.world)
	u.tell(l.ann, http.MethodPatch, "/api/v1/me", fields{"name": "Anna"})
	u.tell(l.ann, http.MethodDelete, noteAt(l.plan.ID, "/shares/"+l.bob.User().ID), nil)
	u.tell(l.ann, http.MethodPut, noteAt(l.shared.ID, "/owner"), fields{"userId": l.bob.User().ID})
	u.tell(l.ann, http.MethodPost, "/api/v1/users/"+l.bob.User().ID+"/deactivate", nil)
	u.settle()
	requireUnchanged("working")

	u.clean()
	requireUnchanged("cleaning")

	u.tell(l.ann, http.MethodDelete, noteAt(l.plan.ID), nil)
	u.tell(l.ann, http.MethodDelete, noteAt(l.plan.ID, "?permanently=true"), nil)
	u.deleteWorkspace()
	requireUnchanged("deleting")
}

func TestWithoutPoliciesAMoveLeavesOtherWorkspacesUnchanged(t *testing.T) {
	t.Parallel()
	testenv.Long(t, "it copies a whole workspace three times")
	from, to := startWithoutPolicies(t), startWithoutPolicies(t)
	live(from.world)
	path, manifest := from.backup("default")
	for _, u := range []*unguarded{from, to} {
		requireSaid(u.world, u.command("restore", path, "--workspace", "other"), "has everything of")
	}
	from.other.signUp("zoe") // her session must stay behind
	requireSource, requireTarget := from.guard(from.otherID), to.guard(to.otherID)

	to.becomesTarget()
	from.setFrozen(true)
	if complaint := from.copyTo(to.operated, filepath.Join(t.TempDir(), "move.zip")); complaint != "" {
		t.Fatal(complaint)
	}
	to.setFrozen(false)
	to.must(to.apply("", false))
	from.deleteWorkspace()
	to.settle()

	_, moved := to.backup("default")
	delete(moved.Counts, "audit_entries") // the log has the move, too
	delete(manifest.Counts, "audit_entries")
	if !maps.Equal(moved.Counts, manifest.Counts) {
		t.Errorf("the target has %v, and the source had %v", moved.Counts, manifest.Counts)
	}
	requireSource("moving out")
	requireTarget("moving in")
}
