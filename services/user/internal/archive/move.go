package archive

import (
	"noteworks.dev/services/internal/pgcopy"
	"noteworks.dev/services/user/internal/mail"
)

// Moved returns what a move copies besides the archive, in the order in which it is loaded. Push subscriptions
// belong to the stack's key: the app subscribes again.
func Moved() []pgcopy.Table {
	return []pgcopy.Table{
		pgcopy.Table{
			Name: "workspaces", Columns: []string{
				"created_at", "own_admission", "was_open", "scim_hash", "scim_since", "second_factor", "apps_forbidden",
				"backed_up_at", "backup_failure", "backup_expected_at",
			}, Order: "created_at", WorkspaceColumn: "id",
		}.Updating(),
		pgcopy.Table{
			Name: "people", Columns: []string{
				"id", "reset_hash", "reset_until", "next_email", "next_email_hash", "next_email_until", "sealed_until",
				"mail_origin", "mail_language",
			}, Order: "id",
		}.Updating("id"),
		pgcopy.Table{
			Name: "factors", Columns: []string{"id", "secret"}, Where: "secret is not null", Order: "id",
			Encrypted: "secret",
		}.Updating("id"),
		pgcopy.Table{
			Name: "identities", Columns: []string{"issuer", "subject", "confirmed_at"}, Where: "link_hash = ''",
			Order: "issuer, subject",
		}.Updating("issuer", "subject"),
		pgcopy.Table{Name: "sessions", Order: "id", Encrypted: "provider_token"}.Whole(),
		pgcopy.Table{
			Name: "api_tokens", Where: "id in (select token_id from connected_apps where own(workspace_id))",
			Order: "id",
		}.Whole(),
		pgcopy.Table{Name: "connected_apps", Order: "token_id"}.Whole(),
		pgcopy.Table{Name: "app_secrets", Order: "hash"}.Whole(),
		pgcopy.Table{Name: "invitations", Columns: []string{"id", "mail"}, Order: "id"}.Updating("id"),
		pgcopy.Table{Name: "mail", Order: "id", Encrypted: "body"}.Whole(),
		pgcopy.Jobs(mail.Send{}.Kind()),
	}
}
