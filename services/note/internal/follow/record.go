package follow

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// Change is a new version of a note, or a new note.
type Change struct {
	Note    note.ID
	Version int32
	Authors []note.PersonID
	// MoreAuthors means that the event had no room for the edits, or is that of an accepted suggestion.
	MoreAuthors bool
	At          time.Time
	// Traceparent is empty unless the trace is recorded. The notification links to one for each note.
	Traceparent string
}

const selectFollowers = `-- SELECT follows
select json_build_object('note', n.id, 'person', f.person_id, 'top', f.top_id, 'since', f.since, 'known', (
	select to_json(k) from followed_changes k
	where own(k.workspace_id) and k.note_id = n.id and k.person_id = f.person_id))
from unnest((select :'notes'::uuid[])) n (id), follows_in(n.id) f
where exists (select from follows where own(workspace_id))
	and f.follows and (select max(role) from roles_in(n.id, f.person_id)) > 0`

const selectAuthors = `-- SELECT note_edits
select distinct coalesce(edit ->> 'actorId', '') from note_edits, json_array_elements(nullif(edits, '')::json) edit
where own(workspace_id) and note_id = :'note' and version = :'version'
union select p.id::text from (
	select credit from notes where own(workspace_id) and id = :'note' union all
	select credit from note_revisions where own(workspace_id) and note_id = :'note' and version = :'version'
) v, people p
where own(p.workspace_id) and p.id = (credit ->> 'suggestedBy')::uuid and (credit ->> 'version')::int = :'version'`

const savePending = `-- INSERT followed_changes
insert into followed_changes as k
	(workspace_id, note_id, person_id, top_id, since, authors, first_at, last_at, traceparent, moved, trashed)
select :'workspace', note, person, top, since, authors, first_at, last_at, traceparent, moved, coalesce(trashed, 0)
from json_to_recordset(:'rows'::text::json) c (note uuid, person uuid, top uuid, since int, authors uuid[],
	first_at timestamptz, last_at timestamptz, traceparent text, moved boolean, trashed int)
order by note, person
on conflict (workspace_id, note_id, person_id) do update
	set top_id = excluded.top_id, since = least(k.since, excluded.since),
		authors = array(select distinct unnest(k.authors || excluded.authors)),
		traceparent = coalesce(k.traceparent, excluded.traceparent),
		last_at = greatest(k.last_at, excluded.last_at),
		moved = k.moved or excluded.moved, trashed = coalesce(nullif(excluded.trashed, 0), k.trashed)`

// Record remembers changes for those who follow and can read their notes. Repeating it does no harm.
func Record(tx *gorm.DB, in note.WorkspaceID, all []Change) error {
	changes := map[note.ID][]Change{}
	for _, c := range all {
		changes[c.Note] = append(changes[c.Note], c)
	}
	followers, err := followersOf(tx, slices.Collect(maps.Keys(changes))...)
	if err != nil {
		return err
	}
	var rows []pending
	for _, f := range followers {
		if err := completeAuthors(tx, changes[f.Note]); err != nil {
			return err
		}
		if row, isNews := f.rowFor(changes[f.Note]); isNews {
			rows = append(rows, row)
		}
	}
	return save(tx, in, rows)
}

func followersOf(tx *gorm.DB, notes ...note.ID) ([]follower, error) {
	args := postgres.Named{"notes": postgres.IDs(notes)}
	all, err := postgres.Rows(tx, postgres.FromJSON[follower], selectFollowers, args)
	if err != nil {
		return nil, fmt.Errorf("read followers: %w", err)
	}
	return all, nil
}

func completeAuthors(tx *gorm.DB, changes []Change) error {
	for i, c := range changes {
		if !c.MoreAuthors {
			continue
		}
		args := postgres.Named{"note": c.Note, "version": c.Version}
		more, err := postgres.Rows(tx, postgres.Value[note.PersonID], selectAuthors, args)
		if err != nil {
			return fmt.Errorf("read the authors of note %s: %w", c.Note, err)
		}
		changes[i].Authors, changes[i].MoreAuthors = append(more, c.Authors...), false
	}
	return nil
}

func save(tx *gorm.DB, in note.WorkspaceID, rows []pending) error {
	if len(rows) == 0 {
		return nil
	}
	_, err := postgres.Exec(tx, savePending, postgres.Named{"workspace": in, "rows": postgres.JSON(rows)})
	if err != nil {
		return fmt.Errorf("record changes for followers: %w", err)
	}
	return nil
}
