package postgres_test

import (
	"testing"

	"noteworks.dev/services/internal/inbox"
	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/internal/outbox"
	"noteworks.dev/services/internal/testing/pgtest"
	"noteworks.dev/services/user/internal/archive"
	"noteworks.dev/services/user/internal/postgres"
)

func TestEachColumnAndKindOfJobIsArchivedMovedDerivedOrDropped(t *testing.T) {
	t.Parallel()
	type columns = map[string]string
	rest := []pgtest.Declaration{
		{Is: pgtest.Archived, Why: "they are in rules.json", Columns: columns{
			"workspaces": "own_admission second_factor apps_forbidden",
		}},

		{Is: pgtest.Moved, Why: "sessions", Columns: columns{
			"sessions": `id person_id secret generation token_hash recent created_at expires_at agent address issuer
				subject provider_session provider_token asked_at silent_since origin language`,
		}},
		// They are bound to the old address, and a copy would have their used refresh tokens.
		{Is: pgtest.Moved, Why: "connected apps", Columns: columns{
			"connected_apps": `token_id client_id host redirect_uri challenge family_hash key_hash renewed_at salt
				replaced`,
			"app_secrets": "hash token_id expires_at",
		}},
		// After a restore, the days until tokens pause begin anew.
		{Is: pgtest.Moved, Why: "when the identity provider last confirmed each account", Columns: columns{
			"identities": "confirmed_at",
		}},
		{Is: pgtest.Moved, Why: "the token for SCIM", Columns: columns{"workspaces": "scim_hash scim_since"}},
		// They would come twice.
		{Is: pgtest.Moved, Why: "waiting e-mails", Columns: columns{"mail": "id body created_at"}, Jobs: "send-mail"},
		{Is: pgtest.Moved, Why: "whether an invitation's e-mail was sent", Columns: columns{"invitations": "mail"}},
		{Is: pgtest.Moved, Why: "the notice that sign-up has closed", Columns: columns{"workspaces": "was_open"}},
		// They lead to the old address, and expire soon.
		{Is: pgtest.Moved, Why: "links for a new password or e-mail address", Columns: columns{
			"people": "reset_hash reset_until next_email next_email_hash next_email_until",
		}},
		{Is: pgtest.Moved, Why: "the language of each person's last browser, for e-mails", Columns: columns{
			"people": "mail_language",
		}},
		{Is: pgtest.Moved, Why: "the time when the workspace was created", Columns: columns{
			"workspaces": "created_at",
		}},
		{Is: pgtest.Moved, Why: "the time and outcome of the last backup", Columns: columns{
			"workspaces": "backed_up_at backup_failure backup_expected_at",
		}},

		{Is: pgtest.Derived, Why: "a restore sets the target's address", Columns: columns{"people": "mail_origin"}},
		{Is: pgtest.Derived, Why: "from the target's NoteWorkspace or flags", Columns: columns{
			"workspaces": "title policy admission_fixed sign_in client_secret",
			"slugs":      "slug host",
		}},
		{Is: pgtest.Derived, Why: "the target has its own", Columns: columns{
			"workspaces":   "id version administrator released_at",
			"slugs":        "claim",
			"forwards":     "host claim target",
			"signing_keys": "id seed created_at signs_from",
			"push_key":     "id key",
		}},
		{Is: pgtest.Derived, Why: "they run every hour", Jobs: `encrypt-factors delete-old-audit end-overdue
			delete-expired check-links`},
		{Is: pgtest.Derived, Why: "the target has announced itself", Jobs: "announce-workspace"},

		{Is: pgtest.Dropped, Why: "push subscriptions and waiting push messages", Jobs: "push", Columns: columns{
			"push_subscriptions": "session_id endpoint p256dh auth",
		}},
		{Is: pgtest.Dropped, Why: "unfinished sign-ins, and the counts of failed ones", Columns: columns{
			"factor_attempts": "person_id pending wrong wait_until",
			"identities":      "link_hash link_until",
			"tries":           "key free_at",
		}},
	}
	db := pgtest.New(t, outbox.Migrations, inbox.Migrations, job.Migrations, postgres.Migrations())
	db.RequireDeclared(t, pgtest.Declared{
		Service: "user", Archived: archive.Tables(), Moved: archive.Moved(), Rest: rest,
	})
}
