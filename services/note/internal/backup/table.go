package backup

import "noteworks.dev/services/internal/pgcopy"

// Archived returns the tables that a workspace archive has, in the order in which they are loaded. The
// group of everybody has the workspace's id, which the archive does not know: it is null there.
func Archived() []pgcopy.Table {
	tags := map[string]string{"tags": "coalesce(r.tags, 'null')"} // no tags can be null in JSON
	return []pgcopy.Table{
		{
			Name: "notes",
			Columns: []string{
				"id", "owner_id", "title", "body", "tags", "version", "created_at", "updated_at", "updated_by", "trashed_at", "typing_since",
				"co_authors", "created_by", "trashed_by", "trashed_with", "credit",
			}, Order: "id", In: tags,
		},
		{
			Name: "places", Columns: []string{
				"note_id", "parent_id", "position", "restricted", "draft", "locked",
				"retired_at", "retired_by", "replacement_id",
			}, Order: "note_id",
			In: map[string]string{
				"scope_id": "r.note_id", "draft": "coalesce(r.draft, false)", "locked": "coalesce(r.locked, false)",
			},
		},
		{
			Name: "verifications", Columns: []string{
				"note_id", "version", "verified_by", "verified_at", "months", "due_at", "reviewer_id", "reminded",
			}, Order: "note_id",
		},
		{
			Name: "grants", Columns: []string{"note_id", "principal_id", "is_group", "role", "granted_by", "granted_at"}, Order: "note_id, principal_id",
			Out: map[string]string{"principal_id": "nullif(principal_id, workspace_id)"}, In: map[string]string{"principal_id": "coalesce(r.principal_id, $1::uuid)"},
		},
		{Name: "note_marks", Columns: []string{"note_id", "person_id", "pinned", "archived", "changed_at"}, Order: "note_id, person_id"},
		{Name: "note_tags", Columns: []string{"note_id", "tag_key", "tag"}, Order: `note_id, tag_key collate "C"`},
		{Name: "note_revisions", Columns: []string{"note_id", "version", "title", "body", "tags", "author_id", "created_at", "co_authors", "credit"}, Order: "note_id, version", In: tags},
		{
			Name: "note_edits", Columns: []string{"note_id", "version", "edits", "created_at"}, Order: "note_id, version",
			Out: map[string]string{"edits": "nullif(edits, '')::json"}, In: map[string]string{"edits": "coalesce(r.edits, '')"},
		},
		{Name: "note_edit_keys", Columns: []string{"note_id", "person_id", "keys"}, Order: "note_id, person_id"},
		{
			Name: "note_threads", Columns: []string{
				"note_id", "id", "revision", "quote", "anchor_version", "anchor_from", "anchor_to", "anchor_gone", "anchor_vacant", "anchor_words",
				"comments", "created_at", "resolved_at", "resolved_by", "suggestion", "public_comments",
			}, Order: "note_id, id",
			Out: map[string]string{
				"comments": "comments::json", "suggestion": "suggestion::json",
				"public_comments": "public_comments::json",
			},
			In: map[string]string{
				"anchor_vacant": "coalesce(r.anchor_vacant, false)", "anchor_words": "coalesce(r.anchor_words, '')",
				"public_comments": "coalesce(r.public_comments, '{}')",
			},
		},
		{
			Name: "notifications", Columns: []string{
				"person_id", "id", "kind", "note_id", "thread_id", "comment_id", "actor_id", "actor_name",
				"created_at", "read_at", "due", "outcome", "changes",
			}, Order: "person_id, id",
			In: map[string]string{"told": "true"}, // no e-mail repeats them
		},
		{Name: "notification_levels", Columns: []string{"note_id", "person_id", "level"}, Order: "note_id, person_id"},
		{Name: "follows", Columns: []string{"note_id", "person_id", "follows", "since"}, Order: "note_id, person_id"},
		{Name: "time_zones", Columns: []string{"person_id", "name"}, Order: "person_id"},
		{Name: "access_requests", Columns: []string{"note_id", "person_id", "requested_at"}, Order: "note_id, person_id"},
		{
			Name: "note_files", Columns: []string{"id", "note_id", "name", "type", "size", "hash", "content_id", "created_at", "created_by"}, Order: "id",
			Where: "received = size", In: map[string]string{"received": "r.size", "used_at": "r.created_at"},
		},
		{Name: "deleted_notes", Columns: []string{"id", "created_by"}, Order: "id"},
		{Name: "file_uses", Columns: []string{"note_id", "file_id"}, Order: "note_id, file_id"},
	}
}

// copied returns what this service copies of the user service's tables.
func copied() []pgcopy.Table {
	return []pgcopy.Table{
		{Name: "people", Insert: `
insert into people (workspace_id, id, name, name_version, active, active_version, guest)
select $1::uuid, r.id, r.name, r.version, r.active, r.version, coalesce(r.guest, false)
from json_to_recordset($2::json) as r (id uuid, name text, version int, active boolean, guest boolean)`},
		{Name: "groups", Insert: `
insert into groups (workspace_id, id, name, version, complete_version)
select $1::uuid, r.id, r.name, r.version, r.version from json_to_recordset($2::json) as r (id uuid, name text, version int)`},
		{Name: "group_members", Insert: `
insert into memberships (workspace_id, group_id, person_id) select $1::uuid, r.group_id, r.person_id from json_to_recordset($2::json) as r (group_id uuid, person_id uuid)`},
	}
}

// earlier returns how the tables of earlier releases are loaded. They had a row for each person who saw a
// note, also through a group.
func earlier() []pgcopy.Table {
	const grants = `insert into grants (workspace_id, note_id, principal_id, is_group, role, granted_by, granted_at)`
	return []pgcopy.Table{
		{Name: "note_access", Insert: `
with r as (
	select * from json_to_recordset($2::json) as r (note_id uuid, person_id uuid, role smallint, own_role smallint,
		granted_by uuid, granted_at timestamptz, pinned boolean, archived boolean, seen_at timestamptz)
), marks as (
	insert into note_marks (workspace_id, note_id, person_id, pinned, archived, changed_at)
	select $1::uuid, note_id, person_id, pinned, archived, seen_at from r where pinned or archived
)` + grants + `
select $1::uuid, note_id, person_id, false, coalesce(own_role, role), granted_by, granted_at from r where role < 4 and coalesce(own_role, role) > 0`},
		{Name: "note_groups", Insert: grants + `
select $1::uuid, note_id, coalesce(group_id, $1::uuid), true, role, granted_by, granted_at
from json_to_recordset($2::json) as r (note_id uuid, group_id uuid, role smallint, granted_by uuid, granted_at timestamptz)`},
	}
}
