package follow

import (
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/note/internal/cause"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/notification"
	"noteworks.dev/services/note/internal/postgres"
)

// Moving and trashing are recorded in their own transactions, because only those know who could read what before.

// maxTrashed is up to where the notes of one branch are counted.
const maxTrashed = 1_000

const selectArrived = `-- SELECT follows
select json_build_object('note', b.note_id, 'person', f.person_id, 'top', f.top_id, 'since', 0, 'moved', true)
from follows_in(:'note') f, lateral (
	select b.note_id from branch_of(:'note', f.person_id) b, title_for(b.note_id, f.person_id) limit :'limit') b
where f.follows and f.person_id <> :'actor'
	and (f.person_id, f.top_id) not in (select * from unnest(:'people'::uuid[], :'tops'::uuid[]))`

// A person follows the branch from its first note, or only from notes below. Those who see the same scopes lose the
// same notes, so these are counted once.
const selectLeaving = `-- SELECT follows
with tops as (
	select person_id, top_id, :'note'::uuid as note_id from follows_in(:'note') where follows
), all_tops as (
	select * from tops union select person_id, note_id, note_id from follows
	where own(workspace_id) and follows and note_id = any(:'branch'::uuid[])
		and person_id not in (select person_id from tops)
), scopes as materialized (
	select distinct on (scope_id) note_id from places where own(workspace_id) and note_id = any(:'branch'::uuid[])
), followers as materialized (
	select f.*, array(select s.note_id from scopes s
		where (select max(role) from roles_in(s.note_id, f.person_id)) > 0 order by 1) as sees
	from all_tops f where f.person_id <> :'actor'
), counts as materialized (
	select alike.note_id, alike.sees, (select count(*) from (
		select from branch_of(alike.note_id, alike.person_id) b, title_for(b.note_id, alike.person_id)
		limit :'limit') b) as trashed
	from (select distinct on (note_id, sees) * from followers) alike
)
select json_build_object('note', f.note_id, 'person', f.person_id, 'top', f.top_id, 'since', :'unchanged'::int,
	'trashed', c.trashed)
from followers f join counts c using (note_id, sees) where c.trashed > 0`

const forgetTrashed = `-- UPDATE followed_changes
update followed_changes set trashed = 0, moved = true where own(workspace_id) and note_id = :'note' and trashed > 0`

// Informed are the followers who know of a branch, each with the note that they follow.
type Informed struct{ people, tops []string }

// Followers returns those who follow and can read a note.
func Followers(tx *gorm.DB, id note.ID) (Informed, error) {
	all, err := followersOf(tx, id)
	return informedOf(all), err
}

func informedOf(all []follower) (informed Informed) {
	for _, f := range all {
		informed.people, informed.tops = append(informed.people, string(f.Person)), append(informed.tops, string(f.Top))
	}
	return informed
}

// Moved records a branch as new in the trees in which its followers did not have it before.
func Moved(tx *gorm.DB, actor note.Actor, id note.ID, before Informed, now time.Time) error {
	return recordBranch(tx, actor, now, selectArrived, postgres.Named{
		"note": id, "actor": actor.Person, "people": before.people, "tops": before.tops,
		"limit": notification.MaxChanged,
	})
}

// Restored records a branch as new, except for those who have not been told yet that it was trashed.
func Restored(tx *gorm.DB, actor note.Actor, id note.ID, now time.Time) error {
	all, err := followersOf(tx, id)
	if err != nil {
		return err
	}
	if _, err := postgres.Exec(tx, forgetTrashed, postgres.Named{"note": id}); err != nil {
		return err
	}
	untold := slices.DeleteFunc(all, func(f follower) bool { return f.Known == nil || f.Known.Trashed == 0 })
	return Moved(tx, actor, id, informedOf(untold), now)
}

// Trashing counts the notes that each follower is about to lose. branch begins with the trashed note.
func Trashing(tx *gorm.DB, actor note.Actor, branch []string, now time.Time) error {
	return recordBranch(tx, actor, now, selectLeaving, postgres.Named{
		"note": branch[0], "branch": branch, "actor": actor.Person,
		"unchanged": unchanged, "limit": maxTrashed,
	})
}

func recordBranch(tx *gorm.DB, actor note.Actor, now time.Time, query string, args postgres.Named) error {
	rows, err := postgres.Rows(tx, postgres.FromJSON[pending], query, args)
	if err != nil {
		return fmt.Errorf("read the followers of a branch: %w", err)
	}
	for i := range rows {
		rows[i].Authors, rows[i].Traceparent = []note.PersonID{actor.Person}, cause.Of(tx.Statement.Context)
		rows[i].FirstAt, rows[i].LastAt = now, now
	}
	return save(tx, actor.Workspace, rows)
}
