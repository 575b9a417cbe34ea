package systemtest

import (
	"slices"
	"strings"
)

// A table is declared as content, as an exception, or by the condition of rows that must be gone. $1 is the time of
// the last clean-up.
const (
	content = "content, or derived from it"
	// The exceptions go by the time of PostgreSQL, NATS or River. Their packages test the limits.
	byRealTime = "bounded by real time"
	// The simulation has no mail server and connects no app.
	notUsed = "bounded, and not used here"
	retired = "empty, and refuses each statement"
)

func isChecked(declaration string) bool { return declaration != byRealTime && declaration != retired }

func isAged(declaration string) bool { return strings.Contains(declaration, "$1") }

func olderThan(column, age string) string {
	return column + " < $1::timestamptz - interval '" + age + "'"
}

func declareTables(services ...map[string]string) map[string]string {
	all := map[string]string{}
	for _, declarations := range services {
		for tables, declaration := range declarations {
			for table := range strings.FieldsSeq(tables) {
				all[table] = declaration
			}
		}
	}
	return all
}

func tablesOf(service string) map[string]string {
	both := map[string]string{
		"data_identities freezes goose_db_version people groups workspaces": content,
		"outbox outbox_forgotten inbox inbox_mark":                          byRealTime,
		"river_job river_leader river_notification river_queue":             byRealTime,
	}
	if service == "user" {
		return declareTables(both, map[string]string{
			"factors identities group_members slugs forwards push_key connected_apps": content,
			"factor_attempts push_subscriptions":                                      content,
			"mail app_secrets":                                                        notUsed,
			"tries signing_keys":                                                      byRealTime,

			"audit_entries": olderThan("at", "60 days"), // as in withYearSettings
			"sessions":      olderThan("(recent::jsonb ->> -1)::timestamptz", "14 days"),
			"api_tokens":    olderThan("expires_at", "30 days"),
			"links":         olderThan("expires_at", "30 days"),
			"invitations":   olderThan("expires_at", "30 days"),
		})
	}
	return declareTables(both, map[string]string{
		"notes deleted_notes places grants scope_roles memberships note_revisions note_edit_keys": content,
		"note_threads note_tags note_marks note_search note_properties note_usage":                content,
		"task_notes tasks task_assignees follows notification_levels time_zones access_requests":  content,
		"file_uses webhooks verifications":                                                        content,
		"chores note_access note_groups group_members":                                            retired,
		"note_search_queue": byRealTime,

		"note_edits":         olderThan("created_at", "30 days"),
		"idempotency_keys":   olderThan("created_at", "1 day"),
		"notifications":      olderThan("created_at", "90 days"),
		"followed_changes":   olderThan("last_at", "1 day"),
		"note_mentions":      olderThan("gone_at", "1 day"),
		"webhook_deliveries": olderThan("at", "7 days"),
		"published_words":    olderThan("indexed_at", "30 days"),
		"note_files":         olderThan("used_at", "30 days"),
		"file_objects":       "state <> 'used' and " + olderThan("since", "32 days"),
		"file_pieces": `$1::timestamptz is not null
			and not exists (select from note_files f where f.content_id = file_pieces.content_id)`,
		"file_texts": "$1::timestamptz is not null and hash not in (select hash from note_files)",
		"file_parts": "$1::timestamptz is not null and hash not in (select hash from note_files)",
	})
}

const selectTables = `select relname::text from pg_class
	where relnamespace = 'public'::regnamespace and relkind in ('r', 'p') and not relispartition order by 1`

// tablesWith returns the query for the tables that have a column.
func tablesWith(column string) string {
	return `select relname::text from pg_class c join pg_attribute a on a.attrelid = c.oid
		where relnamespace = 'public'::regnamespace and relkind = 'r' and not relispartition
			and attname = '` + column + `'`
}

// countUsedTables records which of the tables with an age have rows.
func (y *year) countUsedTables() {
	for _, service := range []string{"user", "note"} {
		for table, declaration := range tablesOf(service) {
			event := "rows in " + table
			if isAged(declaration) && y.done[event] == 0 && y.ops.isTrue(service, "exists (select from "+table+")") {
				y.done[event]++
			}
		}
	}
}

func (y *year) checkNothingPilesUp() {
	for _, service := range []string{"user", "note"} {
		declared := tablesOf(service)
		for _, table := range y.ops.query(service, selectTables) {
			if declared[table] == "" {
				y.t.Errorf("declare the table %s of %s in tablesOf: as content, or bounded by an age", table, service)
			}
		}
		cleaned := y.clock.Now().Truncate(day).Add(jobsHour * day / 24)
		for table, condition := range declared {
			if isAged(condition) {
				y.requireNoRows(y.ops, service, table, condition, cleaned)
			}
		}
		y.checkDeletedWorkspaces(service)
	}
	for _, table := range y.ops.query("note", tablesWith("note_id")) {
		// A webhook stays in its person's list, which says that its note is gone.
		if tablesOf("note")[table] == content && table != "webhooks" {
			y.requireNoRows(y.ops, "note", table, "note_id not in (select id from notes)")
		}
	}
	if letters := y.command("dlq", "ls"); !strings.Contains(letters, "no dead letters") {
		y.t.Errorf("there are dead letters:\n%s", letters)
	}
}

// checkDeletedWorkspaces allows the two rows that make late calls harmless, and objects in their time of retention.
func (y *year) checkDeletedWorkspaces(service string) {
	kept := []string{"workspaces", "freezes", "file_objects"}
	for _, id := range y.deleted {
		gone := *y.ops.operated
		gone.id = id
		for _, table := range y.ops.query(service, tablesWith("workspace_id")) {
			if !slices.Contains(kept, table) && isChecked(tablesOf(service)[table]) {
				y.requireNoRows(identified{&gone, y.ops.settings}, service, table, "own(workspace_id)")
			}
		}
	}
	if service == "note" {
		y.deleted = nil
	}
}

func (y *year) requireNoRows(in identified, service, table, condition string, args ...any) {
	rows := in.query(service, "select to_jsonb("+table+")::text from "+table+" where "+condition, args...)
	if len(rows) > 0 {
		y.t.Errorf("%s of %s has %d rows with %s, such as %.500s", table, service, len(rows), condition, rows[0])
	}
}
