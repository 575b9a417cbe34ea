package systemtest

import (
	"net/http"
	"slices"
	"testing"

	"noteworks.dev/test/client"
)

func TestARestoredWorkspaceHasTheAuditLogOfItsArchiveAndThenTheRestore(t *testing.T) {
	t.Parallel()
	w, to := newWorkspace(t), newRestoreTarget(t)
	to.owner() // this sign-in is in the target's own log
	ann := w.owner()
	token := w.apiToken(ann, "admin").Token
	archived := w.auditLog(ann)
	path, _ := w.backup(w.slug)
	w.signUp("late")

	w.command("restore", path, "--workspace", to.slug, "--compare", "--compare-for", "0")

	log := to.auditLog(client.New(to.url(), nil).WithToken(token))
	if len(log) == 0 || log[0].Action != "archive.restored" || !slices.Equal(log[1:], archived) {
		t.Errorf("the log is %v, and was %v", log, archived)
	}
}

type auditLine struct{ ID, At, Action, ActorName, Address string }

// auditLog returns the newest entry first.
func (w *world) auditLog(reader *client.Client) []auditLine {
	w.t.Helper()
	var page struct{ Items []auditLine }
	_, err := reader.Do(w.ctx(), http.MethodGet, "/api/v1/audit?limit=100", nil, nil, &page)
	w.must(err)
	return page.Items
}
