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

func TestTheArchiveForgetsNoTable(t *testing.T) {
	t.Parallel()
	pgtest.New(t, outbox.Migrations, inbox.Migrations, job.Migrations, postgres.Migrations).RequireCopied(t, backup.Archived(), map[string]string{
		"workspaces":               "the user service's event has filled it",
		"data_identities":          "it is in the manifest",
		"freezes":                  "it belongs to the stack",
		"people":                   "they are in the user service's part",
		"groups":                   "likewise",
		"memberships":              "likewise",
		"scope_roles":              "derived again",
		"places.scope_id":          "likewise",
		"places.roles_changed_at":  "nobody has a cached note of a new workspace",
		"river_job":                "those that matter are in the entry jobs",
		"river_leader":             "River's own",
		"river_queue":              "likewise",
		"river_notification":       "likewise",
		"note_access":              "empty; it makes earlier releases refuse",
		"note_groups":              "likewise",
		"group_members":            "likewise",
		"chores":                   "likewise",
		"note_search":              "calculated again",
		"note_search_queue":        "a restore marks all notes",
		"note_usage":               "counted again",
		"task_notes":               "indexed again",
		"tasks":                    "likewise",
		"task_assignees":           "likewise",
		"note_properties":          "likewise",
		"note_mentions":            "likewise",
		"notifications.version":    "it leads to a row of note_mentions",
		"notifications.mention_id": "likewise",
		"followed_changes":         "a restore sends no notifications",
		"webhooks":                 "a restored copy must not send, and their addresses are secrets",
		"webhook_deliveries":       "likewise",
		"idempotency_keys":         "kept for a day, for requests that are repeated at the same address",
		"file_pieces":              "they are the folder files",
		"file_objects":             "likewise",
		"notes.access_version":     "only earlier releases name it",
		"notes.kept_until":         "each restore sets it",
		"notes.trace_id":           "traces stay with their installation",
		"note_revisions.trace_id":  "likewise",
		"notifications.told":       "no e-mail repeats what was told",
		"note_files.received":      "only whole files are copied",
		"note_files.keep_metadata": "it matters while a file is sent",
		"note_files.used_at":       "a restored file counts as used",

		"notifications.traceparent": "traces stay with their installation",
	})
}

func TestAFreezeForgetsNoTable(t *testing.T) {
	t.Parallel()
	pgtest.New(t, outbox.Migrations, inbox.Migrations, job.Migrations, postgres.Migrations).RequireFreezable(t)
}
