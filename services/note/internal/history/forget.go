package history

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// keepKeys is how many keys of each person's deleted edits a note keeps. A client whose response
// was lost may repeat an edit after any time, and that edit is among the last of its author.
const keepKeys = 1_000

// selectOldest returns the next notes that have edits, and whether the oldest edit of each has expired.
// It jumps through the primary key, and so reads one edit of each note.
const selectOldest = `-- SELECT note_edits
with recursive oldest (note_id, version, created_at, number) as (
	select :'after'::uuid, 0, null::timestamptz, 0
	union all
	select e.*, o.number + 1 from oldest o, lateral (
		select note_id, version, created_at from note_edits
		where own(workspace_id) and note_id > o.note_id order by note_id, version limit 1) e
	where o.number < :'limit'
)
select o.note_id, o.created_at < :'latestBefore' or o.created_at < :'before' and o.version <= coalesce(
	(select version from notes where own(workspace_id) and id = o.note_id), 0) - :'latest'
from oldest o where number > 0 order by number`

// WithExpiredEdits passes the notes whose oldest edit has expired to visit, in batches.
func (s History) WithExpiredEdits(ctx context.Context, in note.WorkspaceID, visit func([]note.ID) error) error {
	args := s.expiry()
	args["after"], args["limit"] = postgres.BeforeAllIDs, pageSize
	find := func(tx *gorm.DB) (expired []note.ID, more bool, err error) {
		var (
			id    note.ID
			count int
		)
		err = postgres.Each(tx, func(row postgres.Scanner) error {
			var hasExpired bool
			err := row.Scan(&id, &hasExpired)
			if hasExpired {
				expired = append(expired, id)
			}
			count++
			return err
		}, selectOldest, args)
		args["after"] = id
		return expired, count == pageSize, err
	}
	return postgres.InBatches(ctx, s.DB, in, find, visit)
}

// expiry returns the parameters that say which edits have expired.
func (s History) expiry() postgres.Named {
	now := s.DB.Now()
	return postgres.Named{
		"before": now.Add(-KeepEdits), "latest": KeepVersions, "latestBefore": now.Add(-keepLatestEdits),
	}
}

// forgetEdits deletes the expired ones among the next edits of a note. It returns the last version that it
// has deleted, and whether all have expired.
const forgetEdits = `-- DELETE note_edits
with old as (
	select * from (select * from note_edits
		where own(workspace_id) and note_id = :'note' and version > :'after' order by version limit :'limit') e
	where (created_at < :'latestBefore' or created_at < :'before'
			and version <= (select version from notes where own(workspace_id) and id = :'note') - :'latest')
		and version <= coalesce((select min(anchor_version) from note_threads
			where own(workspace_id) and note_id = :'note'), version)
), kept as (
	insert into note_edit_keys as k (workspace_id, note_id, person_id, keys)
	select workspace_id, note_id, (edit ->> 'actorId')::uuid, array_agg(edit ->> 'key' order by version)
	from old, json_array_elements(nullif(edits, '')::json) edit
	where edit ->> 'key' <> '' group by 1, 2, 3
	on conflict (workspace_id, note_id, person_id) do update
	set keys = (k.keys || excluded.keys)[cardinality(k.keys) + cardinality(excluded.keys) - :'keys' + 1:]
), gone as (
	delete from note_edits
	where own(workspace_id) and note_id = :'note' and version = any(array(select version from old))
)
select coalesce(max(version), 0), count(*) = :'limit' from old`

// ForgetEdits deletes expired edits, except those that the anchor of a thread still has to follow.
// Their last keys stay.
func (s History) ForgetEdits(ctx context.Context, in note.WorkspaceID) error {
	return s.WithExpiredEdits(ctx, in, func(ids []note.ID) error {
		for _, id := range ids {
			if err := s.forgetEditsOf(ctx, in, id); err != nil {
				return fmt.Errorf("delete the edits of note %s: %w", id, err)
			}
		}
		return nil
	})
}

func (s History) forgetEditsOf(ctx context.Context, in note.WorkspaceID, id note.ID) error {
	args := s.expiry()
	args["note"], args["limit"], args["keys"] = id, postgres.Batch, keepKeys
	var last int32
	read := func(row postgres.Scanner) (more bool, err error) {
		err = row.Scan(&last, &more)
		return more, err
	}
	return job.Repeat(ctx, func() (bool, error) {
		args["after"] = last
		return postgres.Get(ctx, s.DB, in, func(tx *gorm.DB) (bool, error) {
			more, _, err := postgres.Row(tx, read, forgetEdits, args)
			return more, err
		})
	})
}

// ForgetKeysOfDeleted deletes the keys that ForgetEdits wrote while their note was being deleted.
func (s History) ForgetKeysOfDeleted(ctx context.Context, in note.WorkspaceID) error {
	return s.DB.DeleteInBatches(ctx, in, "note_edit_keys", postgres.OfDeletedNote)
}

// OlderKeys returns the last keys of a person's edits that ForgetEdits has deleted. Call it after
// reading the kept edits, so that no key is missed while it moves.
func OlderKeys(tx *gorm.DB, id note.ID, person note.PersonID) ([]string, error) {
	return postgres.Rows(tx, postgres.Value[string], `-- SELECT note_edit_keys
select unnest(keys) from note_edit_keys where own(workspace_id) and note_id = $1 and person_id = $2`, id, person)
}
