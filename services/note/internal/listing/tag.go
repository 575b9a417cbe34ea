package listing

import (
	"context"

	"gorm.io/gorm"

	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// TagCount is the number of visible notes with a tag.
type TagCount struct {
	Tag   string
	Notes int
}

// maxTagCounts limits the list of tags.
const maxTagCounts = 1_000

// Tags returns the number of visible notes for each tag. With quick, the numbers are 0 for a person who
// sees more than fewNotes.
func Tags(ctx context.Context, db *postgres.DB, actor note.Actor, quick bool) ([]TagCount, error) {
	read := func(r postgres.Scanner) (t TagCount, err error) { return t, r.Scan(&t.Tag, &t.Notes) }
	top := actor.Restrictions.Below
	args := postgres.Named{"person": actor.Person, "top": string(top), "limit": maxTagCounts}
	return postgres.Get(ctx, db, actor.Workspace, func(tx *gorm.DB) ([]TagCount, error) {
		_, isFew, err := Lister{tx: tx, actor: actor}.smallSource()
		switch {
		case err != nil:
			return nil, err
		case isFew || top != "":
			return postgres.Rows(tx, read, tagsOfFew, args)
		case quick:
			return postgres.Rows(tx, read, uncountedTags, args)
		}
		if _, err := postgres.Exec(tx, `set local enable_nestloop = off; set local work_mem = '16MB'`); err != nil {
			return nil, err
		}
		return postgres.Rows(tx, read, tagsOfMany, args)
	})
}

const tagsOfFew = `-- SELECT note_tags
select min(t.tag), count(*) from (
	select id from notes_of(:'person')
	where :'top' = '' or id in (select note_id from branch_of(nullif(:'top', '')::uuid, :'person'))
	except select id from archived_by(:'person')
	except select id from notes where own(workspace_id) and trashed_at is not null
) n, lateral (select tag, tag_key from note_tags where own(workspace_id) and note_id = n.id offset 0) t
group by t.tag_key order by t.tag_key limit :'limit'`

// tagsOfMany reads the workspace's tables once, which is faster than looking up each of many notes.
const tagsOfMany = `-- SELECT note_tags
select min(t.tag), count(*) from note_tags t join places p on p.workspace_id = t.workspace_id and p.note_id = t.note_id
where own(t.workspace_id) and p.scope_id in (select scope_id from scopes_of(:'person'))
	and not exists (select from note_marks
		where own(workspace_id) and note_id = t.note_id and person_id = :'person' and archived)
	and not exists (select from notes where own(workspace_id) and id = t.note_id and trashed_at is not null)
group by t.tag_key order by t.tag_key limit :'limit'`

// uncountedTags steps through the index from one tag to the next, and stops at the first visible note of each.
const uncountedTags = `-- SELECT note_tags
with recursive keys as (
	select min(tag_key) as key from note_tags where own(workspace_id)
	union all select (select min(tag_key) from note_tags where own(workspace_id) and tag_key > key) from keys
	where key is not null
)
select first.tag, 0 from keys, lateral (
	select tag from (select tag, note_id from note_tags
		where own(workspace_id) and tag_key = key order by note_id offset 0) t
	where case when (select max(role) from roles_in(t.note_id, :'person')) > 0
		then (select trashed_at is null from notes where own(workspace_id) and id = t.note_id) end
		and t.note_id not in (select id from archived_by(:'person')) limit 1
) first limit :'limit'`
