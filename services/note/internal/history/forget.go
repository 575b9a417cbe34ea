package history

import (
	"context"

	"gorm.io/gorm"

	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// keepKeys is how many keys of each person's deleted edits a note keeps. A client whose response
// was lost may repeat an edit after any time, and that edit is among the last of its author.
const keepKeys = 1_000

// ForgetEdits deletes old edits, except those that the anchor of a thread still has to follow.
// Their last keys stay.
func (s History) ForgetEdits(ctx context.Context, in note.WorkspaceID) error {
	return s.DB.Repeat(ctx, in, `
with old as (
	select e.* from note_edits e join notes n on n.workspace_id = e.workspace_id and n.id = e.note_id
	where own(e.workspace_id) and e.created_at < $1 and e.version <= n.version - $2 and not exists (
		select from note_threads t
		where t.workspace_id = e.workspace_id and t.note_id = e.note_id and t.anchor_version < e.version)
	order by e.created_at limit $4
), kept as (
	insert into note_edit_keys as k (workspace_id, note_id, person_id, keys)
	select workspace_id, note_id, (edit ->> 'actorId')::uuid, array_agg(edit ->> 'key' order by version)
	from old, json_array_elements(nullif(edits, '')::json) edit
	where edit ->> 'key' <> '' group by 1, 2, 3
	on conflict (workspace_id, note_id, person_id) do update
	set keys = (k.keys || excluded.keys)[cardinality(k.keys) + cardinality(excluded.keys) - $3 + 1:]
)
delete from note_edits where own(workspace_id) and (note_id, version) in (select note_id, version from old)`,
		s.DB.Now().Add(-KeepEdits), KeepVersions, keepKeys)
}

// OlderKeys returns the last keys of a person's edits that ForgetEdits has deleted. Call it after
// reading the kept edits, so that no key is missed while it moves.
func OlderKeys(tx *gorm.DB, id note.ID, person note.PersonID) ([]string, error) {
	return postgres.Rows(tx, postgres.Value[string], `-- SELECT note_edit_keys
select unnest(keys) from note_edit_keys where own(workspace_id) and note_id = $1 and person_id = $2`, id, person)
}
