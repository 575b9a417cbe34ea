package backup_test

import (
	"testing"

	"noteworks.dev/services/internal/inbox"
	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/internal/outbox"
	"noteworks.dev/services/internal/testing/pgtest"
	"noteworks.dev/services/note/internal/backup"
	"noteworks.dev/services/note/internal/postgres"
)

func TestEachColumnAndKindOfJobIsArchivedMovedDerivedOrDropped(t *testing.T) {
	t.Parallel()
	type columns = map[string]string
	rest := []pgtest.Declaration{
		{Is: pgtest.Archived, Why: "they are the folder files", Columns: columns{
			"file_pieces": "content_id number data",
		}},

		// A restored copy must not send, and their addresses are secrets.
		{Is: pgtest.Moved, Why: "webhooks and their deliveries", Jobs: "send-webhook", Columns: columns{
			"webhooks": `id person_id url format events note_id secret origin created_at run wake_at encrypted
				receiver paused_until switched_off`,
			"webhook_deliveries": `webhook_id id event note_id version thread_id comment_id actor_id at traceparent
				due_at attempts attempted_at status failure`,
		}},
		{Is: pgtest.Moved, Why: "the idempotency keys of the last day", Columns: columns{
			"idempotency_keys": "person_id key request_hash note_id created_at",
		}},
		{Is: pgtest.Moved, Why: "changes and notifications that people have not been told of yet", Columns: columns{
			"followed_changes": "note_id person_id top_id since authors first_at last_at traceparent moved trashed",
			"notifications":    "told",
		}},
		{Is: pgtest.Moved, Why: "the line that a notification about a mention quotes", Columns: columns{
			"notifications": "version mention_id",
		}},

		{Is: pgtest.Derived, Why: "from the user service's entries", Columns: columns{
			"people":      "id name name_version active active_version deleted guest",
			"groups":      "id name version deleted complete_version revision",
			"memberships": "group_id person_id member version since changed_at",
		}},
		{Is: pgtest.Derived, Why: "from the user service's event about the target", Columns: columns{
			"workspaces": `slug title version deleted limit_notes limit_bytes trash_days revision_days
				notification_text search_languages suspended`,
		}},
		{Is: pgtest.Derived, Why: "the restore calculates them", Columns: columns{
			"scope_roles": "scope_id principal_id is_group role",
			"places":      "scope_id roles_changed_at",
			"note_usage":  "shard notes bytes",
			"note_files":  "used_at",
			"notes":       "kept_until",
		}},
		{Is: pgtest.Derived, Why: "their defaults are the maximum, so the next edit keeps a revision", Columns: columns{
			"notes": "typed_inserted typed_deleted",
		}},
		{Is: pgtest.Derived, Why: "all notes are indexed again", Jobs: "reindex-3", Columns: columns{
			"note_search":       "note_id version title doc at frame",
			"note_search_queue": "note_id id bulk person_id due_at failures traceparent",
			"note_mentions":     "note_id id principal_id is_group version line task words gone_at",
			"published_words":   "note_id version indexed_at words",
			"note_properties":   "note_id version properties bytes",
			"task_notes":        "note_id version checksum truncated listed_at details",
			"tasks":             "note_id line done due text heading cancelled markdown parent",
			"task_assignees":    "note_id line person_id done due",
		}},
		{Is: pgtest.Derived, Why: "all files are read again", Jobs: "extract-texts", Columns: columns{
			"file_texts": "hash outcome languages terms",
			"file_parts": "hash number page sheet text terms",
		}},
		{Is: pgtest.Derived, Why: "the target stores the files anew", Jobs: "move-file", Columns: columns{
			"file_objects": "id content_id place size state since",
		}},
		{Is: pgtest.Derived, Why: "unused; only earlier releases name them", Columns: columns{
			"notes":         "access_version",
			"note_access":   "note_id person_id role granted_by granted_at pinned archived seen_at own_role",
			"note_groups":   "note_id group_id role granted_by granted_at",
			"group_members": "group_id person_id",
			"chores":        "id kind person_id successor_id created_at people notes groups",
		}},
		{Is: pgtest.Derived, Why: "they run by a schedule", Jobs: `remind remind-of-tasks remind-of-reviews
			notify-followers delete-old delete-objects delete-leftovers encrypt-webhooks`},
		{Is: pgtest.Derived, Why: "a deleted workspace has no archive", Jobs: "delete-workspace"},

		{Is: pgtest.Dropped, Why: "unfinished uploads", Columns: columns{"note_files": "received keep_metadata"}},
		{Is: pgtest.Dropped, Why: "links to traces", Columns: columns{
			"notes":          "trace_id",
			"note_revisions": "trace_id",
			"notifications":  "traceparent",
		}},
	}
	db := pgtest.New(t, outbox.Migrations, inbox.Migrations, job.Migrations, postgres.Migrations)
	db.RequireDeclared(t, pgtest.Declared{
		Service: "note", Archived: backup.Archived(), Moved: backup.Moved(), ArchivedJobs: backup.ArchivedJobs(),
		Rest: rest,
	})
}
