package systemtest

import (
	"net/http"
	"testing"

	"noteworks.dev/test/client"
)

func TestAClosedWorkspaceComesBackClosed(t *testing.T) {
	t.Parallel()
	w, to := newWorkspace(t), newRestoreTarget(t)
	ann := w.owner()
	token := w.apiToken(ann, "read")
	w.tell(ann, http.MethodPut, "/api/v1/admission", fields{"signUp": "closed"})
	w.tell(ann, http.MethodPut, "/api/v1/connected-apps", fields{"rule": "forbidden"})
	w.tell(ann, http.MethodPut, "/api/v1/second-factor", fields{"rule": "required"})
	path, m := w.backup(w.slug)

	w.command("restore", path, "--workspace", to.slug, "--compare", "--compare-for", "0")
	w.requireSame(to.slug, m)
	visitor := client.New(to.url(), nil)
	eve := fields{"email": "eve@example.com", "name": "Eve", "password": password}
	to.refused(visitor, "sign-up-closed", http.MethodPost, "/api/v1/auth/register", eve)
	email, secret := w.firstOwner()
	owner := fields{"email": email, "password": secret}
	to.refused(visitor, "second-factor-setup-needed", http.MethodPost, "/api/v1/auth/login", owner)
	to.tell(visitor.WithToken(token.Token), http.MethodGet, "/api/v1/notes", nil)
}

func TestARuleThatARestoreMakesStricterIsNoDifference(t *testing.T) {
	t.Parallel()
	w, to := newWorkspace(t), newRestoreTarget(t)
	to.tell(to.owner(), http.MethodPut, "/api/v1/admission", fields{"signUp": "invitation"})
	path, _ := w.backup(w.slug)

	w.command("restore", path, "--workspace", to.slug, "--compare", "--compare-for", "0")
	eve := fields{"email": "eve@example.com", "name": "Eve", "password": password}
	to.refused(client.New(to.url(), nil), "invitation-needed", http.MethodPost, "/api/v1/auth/register", eve)
}
