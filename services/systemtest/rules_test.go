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
	w.tell(ann, http.MethodPut, "/api/v1/admission", fields{"signUp": "closed"})
	w.tell(ann, http.MethodPut, "/api/v1/connected-apps", fields{"rule": "forbidden"})
	w.tell(ann, http.MethodPut, "/api/v1/second-factor", fields{"rule": "required"})
	path, m := w.backup(w.slug)

	requireSaid(w, w.command("restore", path, "--workspace", to.slug, "--compare", "--compare-for", "0"),
		"Sign-up is closed. A second factor is required. Forbidden: connected apps.")
	w.requireSame(to.slug, m)
	visitor := client.New(to.url(), nil)
	eve := fields{"email": "eve@example.com", "name": "Eve", "password": password}
	to.refused(visitor, "sign-up-closed", http.MethodPost, "/api/v1/auth/register", eve)
	email, secret := w.firstOwner()
	owner := fields{"email": email, "password": secret}
	to.refused(visitor, "second-factor-setup-needed", http.MethodPost, "/api/v1/auth/login", owner)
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

func TestARestoreSaysWhatWorksAgainAndWhatDoesNot(t *testing.T) {
	t.Parallel()
	w, to := newWorkspace(t), startIdentified(t)
	ann := w.owner()
	plan := w.page(ann, "Plan", "")
	w.tell(ann, http.MethodPost, noteAt(plan, "/links"), siteNamed("plan"))
	w.publicLink(ann, plan, "viewer")
	w.publicLink(ann, plan, "commenter")
	w.apiToken(ann, "read")
	w.invite(ann, "eve@example.com")
	w.addApp(w.signUp("bob"))
	w.webhook(ann)
	path, _ := w.backup(w.slug)
	const works = "2 accounts, 1 site, 2 public links, 1 API token, 1 invitation."

	requireSaid(w, w.command("restore", path, "--workspace", newRestoreTarget(t).slug),
		works, "1 webhook, 0 connected apps, SCIM.", "Sign-up is open.")
	requireSaid(w, to.command("restore", path, "--workspace", "other"),
		works, "1 authenticator app", "reset-password EMAIL --remove-second-factor --workspace other --data '"+to.data)

	to.becomesTarget()
	expired := w.rewritten(path, "data/api_tokens.jsonl", `"expires_at":"2`, `"expires_at":"1`)
	strict := w.rewritten(expired, "rules.json", `"open"`, `"closed"`)
	requireSaid(w, to.command("copy", strict, "--to-id", to.id, "-o", "json"),
		"0 API tokens, 0 invitations.", "Sign-up is closed.", `"unusableFactors": 1`)
	to.must(to.freeze(true, 2)) // which waits for the event about the new rule
}
