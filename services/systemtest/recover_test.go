package systemtest

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"connectrpc.com/connect"
	"github.com/google/uuid"
	"github.com/jackc/pgx/v5"
	"google.golang.org/protobuf/proto"

	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/internal/transfer"
	"noteworks.dev/services/noteworks/cli"
	"noteworks.dev/test/client"
)

// identified is a stack whose default workspace has the identity "first", as if the operator had created it.
type identified struct {
	*operated
	settings *settings
}

func startIdentified(t *testing.T) identified {
	s := &settings{of: map[string]map[string]string{}}
	w := identified{operate(startWorld(t, func(w *world) launcher { return s.around(w.inThisProcess()) })), s}
	w.applyWith(&workspacev1.ApplyWorkspaceRequest{Identity: &workspacev1.DataIdentity{Id: "first"}})
	return w
}

func (w identified) applyWith(req *workspacev1.ApplyWorkspaceRequest) *workspacev1.Workspace {
	w.t.Helper()
	req.WorkspaceId, req.Slug, req.Administrator = w.id, w.slug, "team"
	res, err := w.workspaces.ApplyWorkspace(w.ctx(), connect.NewRequest(req))
	w.must(err)
	return res.Msg
}

func (w identified) exec(service, statement string) {
	w.t.Helper()
	db, err := pgx.Connect(w.ctx(), w.settings.of[service]["DATABASE_URL"])
	w.must(err)
	defer func() { _ = db.Close(w.ctx()) }()
	_, err = db.Exec(w.ctx(), "set noteworks.workspace_id = '"+w.id+"';"+statement)
	w.must(err)
}

// query returns the texts that a statement selects in the workspace. It sees the jobs of all workspaces.
func (w identified) query(service, statement string, args ...any) []string {
	w.t.Helper()
	db := w.settings.connection(w.world, service)
	_, err := db.Exec(w.t.Context(), "set noteworks.jobs = on; set noteworks.workspace_id = '"+w.id+"'")
	w.must(err)
	rows, _ := db.Query(w.t.Context(), statement, args...) // CollectRows returns its error
	texts, err := pgx.CollectRows(rows, pgx.RowTo[string])
	w.must(err)
	return texts
}

// connection returns the test's connection to the database of a service, as that service.
func (s *settings) connection(w *world, service string) *pgx.Conn {
	w.t.Helper()
	if s.connections[service] == nil {
		db, err := pgx.Connect(w.ctx(), s.of[service]["DATABASE_URL"])
		w.must(err)
		w.t.Cleanup(func() { _ = db.Close(context.Background()) })
		s.connections[service] = db
	}
	return s.connections[service]
}

func (w identified) fails(want string, words ...string) {
	w.t.Helper()
	var out strings.Builder
	if cli.Run(w.ctx(), append(words, "--data", w.data), &out, &out) != 1 || !strings.Contains(out.String(), want) {
		w.t.Errorf("%v should fail with %q: %s", words, want, &out)
	}
}

func TestAWorkspaceWhoseDataIsMissingIsUnavailableAndIsNotBackedUp(t *testing.T) {
	t.Parallel()
	w := startIdentified(t)
	ann, file := w.owner(), filepath.Join(t.TempDir(), "a.zip")
	note := "/api/v1/notes/" + w.page(ann, "Plan", "")
	becomesUnavailable := func(method, path string) {
		t.Helper()
		servicetest.Eventually(t, path+" is unavailable", func() bool {
			return w.code(ann, method, path, nil, nil) == "workspace-unavailable"
		})
	}
	w.fails("data is missing", "backup", file, "--data-id", "other")

	w.exec("note", "delete from data_identities")
	becomesUnavailable(http.MethodGet, note) // before any operator has noticed
	w.refused(ann, "workspace-unavailable", http.MethodGet, "/api/v1/archive", nil)
	w.fails("data is missing", "backup", file)
	again := w.applyWith(&workspacev1.ApplyWorkspaceRequest{Identity: &workspacev1.DataIdentity{Id: "first"}})
	if again.GetNoteData() == nil || again.GetNoteData().GetIdentity() != nil {
		t.Errorf("the emptied database has %v", again.GetNoteData())
	}

	w.exec("user", "delete from workspaces")
	becomesUnavailable(http.MethodPost, "/api/v1/auth/refresh") // which would otherwise end the session
	closed := &workspacev1.Policy{Suspended: true, Unavailable: true}
	w.applyWith(&workspacev1.ApplyWorkspaceRequest{NewId: w.id, Policy: closed})
	becomesUnavailable(http.MethodGet, "/api/v1/workspace")
	eve := fields{"email": "eve@example.com", "name": "Eve", "password": password}
	w.refused(ann, "workspace-unavailable", http.MethodPost, "/api/v1/auth/register", eve)
	w.fails("data is missing", "backup", file)
	requireSaid(w.world, w.command("backup", file, "--salvage"), "0 people, 2 notes")
	w.fails("has no people", "copy", file, "--check", "1")

	w.must(w.freeze(true, 1)) // which waits for all events
	if got := w.applyWith(&workspacev1.ApplyWorkspaceRequest{NewId: w.id}).GetNoteData(); got.GetIdentity() != nil {
		t.Errorf("events have written %v", got)
	}
}

func TestARecoveryBringsBackTheNotesWithTheirIdentityAndCanRunAgain(t *testing.T) {
	t.Parallel()
	w := startIdentified(t)
	file := filepath.Join(t.TempDir(), "a.zip")
	w.page(w.owner(), "Herons", "")
	w.command("backup", file)
	requireSaid(w.world, w.command("copy", file, "--check", "1", "-o", "json"), `"dataId": "first"`)
	w.fails("another workspace", "copy", file, "--to-id", uuid.NewString())
	w.page(w.owner(), "Storks", "")
	w.fails("the target was not empty", "copy", file, "--to-id", w.id)

	w.becomesTarget()
	for range 2 { // as after an eviction
		w.command("copy", file, "--to-id", w.id, "--data-id", "first", "--recovery", "incident-42")
	}
	_, notes, err := transfer.NewClient(w.admin.Services["note"], w.admin.Token).Describe(w.ctx(), "", w.id)
	if err != nil || notes.Indexing || !notes.Data.GetFrozen() {
		t.Errorf("after the copy, the note service has %+v: %v", notes, err)
	}
	w.must(w.freeze(false, 2))
	got := w.applyWith(&workspacev1.ApplyWorkspaceRequest{})
	want := &workspacev1.DataState{
		Identity: &workspacev1.DataIdentity{Id: "first", Recoveries: []string{"incident-42"}},
	}
	if !proto.Equal(got.GetUserData(), want) || !proto.Equal(got.GetNoteData(), want) {
		t.Errorf("the databases have %v and %v", got.GetUserData(), got.GetNoteData())
	}
	ann := client.New(w.url(), nil)
	email, secret := w.firstOwner()
	servicetest.Eventually(t, "Ann signs in", func() bool { return ann.Login(w.ctx(), email, secret) == nil })
	requireSaid(w.world, w.shown(ann, "/api/v1/notes?q=herons"), "Herons")

	for administrator, finds := range map[string]bool{"team": true, "rival": false} {
		req := &workspacev1.GetWorkspaceRequest{WorkspaceId: uuid.NewString(), Slug: "default"}
		req.Administrator = administrator
		if _, err := w.workspaces.GetWorkspace(w.ctx(), connect.NewRequest(req)); (err == nil) != finds {
			t.Errorf("%s asks by the slug: %v", administrator, err)
		}
	}
}

func TestKeepSparesOtherDataDamagedFilesAndTheArchiveBeforeALoss(t *testing.T) {
	t.Parallel()
	w := startIdentified(t)
	folder := t.TempDir()
	at := func(day int) string { return filepath.Join(folder, fmt.Sprintf("202612%dT030000Z.zip", day)) }
	requireSaid(w.world, w.command("archive", "ls", filepath.Join(folder, "none", "a.zip")), "{}")
	w.must(os.WriteFile(at(20), []byte("damaged"), 0o600))
	w.command("backup", at(21), "--workspace", "other")
	ann := w.owner()
	for range 3 {
		w.page(ann, "Plan", "")
	}
	w.command("backup", at(22), "--keep", "1")
	w.exec("note", "delete from notes where title = 'Plan'")
	requireSaid(w.world, w.command("backup", at(23), "--keep", "1"), filepath.Base(at(22)), "It stays until")
	w.command("backup", at(24), "--keep", "1")

	left, err := filepath.Glob(filepath.Join(folder, "*.zip"))
	if want := []string{at(20), at(21), at(22), at(24)}; err != nil || !slices.Equal(left, want) {
		t.Errorf("left are %v: %v", left, err)
	}
	requireSaid(w.world, w.command("archive", "ls", at(24)), `"dataId": "first"`, "heldUntil")
}

func TestAStoreListsItsWorkspacesAndRemembersADeletion(t *testing.T) {
	t.Parallel()
	w, store := startIdentified(t), t.TempDir()
	archive := filepath.Join(store, "team", "acme", "20261224T030000Z.zip")
	w.must(os.MkdirAll(filepath.Dir(archive), 0o700))
	w.command("backup", archive)
	requireSaid(w.world, w.command("archive", "mark-deleted", filepath.Join(store, "team", "none", "a.zip")), "{}")
	requireSaid(w.world, w.command("archive", "folders", filepath.Join(store, "a.zip")), `"team/acme"`)
	w.command("archive", "mark-deleted", archive)
	requireSaid(w.world, w.command("archive", "ls", archive), "deletedAt", filepath.Base(archive))
}
