package task

import (
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/note/internal/directory"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/notification"
	"noteworks.dev/services/note/internal/postgres"
)

// lateLimit prevents a flood after an import, a copy, a restore or a move. Notes that were there in the morning all
// get their reminder. Later ones get it until the person has so many for the day.
const lateLimit = 10

// Remind is the job that reminds people of the tasks that are due on their present day.
type Remind struct{}

// Kind implements job.Job.
func (Remind) Kind() string { return "remind-of-tasks" }

// Queue implements job.Job.
func (Remind) Queue() string { return job.Default }

type assignment struct{ WorkspaceID note.WorkspaceID }

// TableName implements gorm's interface.
func (assignment) TableName() string { return "task_assignees" }

// ToRemind returns the workspaces with open tasks that are due today in some time zone.
func (s Tasks) ToRemind(ctx context.Context) ([]string, error) {
	const west, east = -12 * time.Hour, (14 - reminderHour) * time.Hour
	from, to := s.DB.Now().Add(west).Format(time.DateOnly), s.DB.Now().Add(east).Format(time.DateOnly)
	return s.DB.WorkspacesWith(ctx, &assignment{}, "not done and due between ?::date and ?::date", from, to)
}

// Remind runs the job.
func (s Tasks) Remind(ctx context.Context, in note.WorkspaceID, _ Remind) error {
	return job.Repeat(ctx, func() (bool, error) {
		return postgres.Get(ctx, s.DB, in, func(tx *gorm.DB) (bool, error) { return s.remindSome(tx, in) })
	})
}

// remindSome reports whether there may be more people.
func (s Tasks) remindSome(tx *gorm.DB, in note.WorkspaceID) (bool, error) {
	if w, err := directory.ThisWorkspace(tx); err != nil || w.IsSilent() {
		return false, err
	}
	now := s.DB.Now()
	people, err := pending(tx, now)
	if err != nil {
		return false, fmt.Errorf("find the tasks that are due: %w", err)
	}
	var events []event.Event
	for _, due := range people {
		sent, err := notification.SendDue(tx, in, due, now)
		if err != nil {
			return false, err
		}
		events = append(events, sent...)
	}
	return len(people) == postgres.Batch, s.DB.Outbox.Append(tx, events...)
}

// pending returns the reminders that are not sent yet, for a batch of people.
func pending(tx *gorm.DB, now time.Time) ([]notification.Due, error) {
	begun, err := mornings(tx, now)
	if err != nil || len(begun) == 0 {
		return nil, err
	}
	return postgres.Rows(tx, func(s postgres.Scanner) (d notification.Due, err error) {
		err = s.Scan(&d.Person, &d.Day, (*postgres.Texts)(&d.Notes))
		return d, err
	}, selectPending, postgres.Named{
		"mornings": postgres.JSON(begun), "nobody": nobody, "late_limit": lateLimit, "limit": postgres.Batch,
	})
}

const selectPending = `-- SELECT task_assignees
with morning as (
	select * from json_to_recordset(:'mornings'::text::json) as (zone text, day date, began timestamptz)
), today as materialized (
	select distinct a.note_id, a.due, case when a.person_id <> :'nobody' then a.person_id else (
		select n.owner_id from notes n
		where own(n.workspace_id) and n.id = a.note_id and (select * from is_private(n.id, n.owner_id)))
		end as person
	from task_assignees a where own(a.workspace_id) and not a.done and a.due = any(array(select day from morning))
), recipient as materialized (
	select d.*, m.began, array(select i.note_id from notifications i
		where own(i.workspace_id) and i.person_id = d.person and i.due = d.due) as sent
	from (select person, due, array_agg(note_id) as ids from today group by person, due) d
	join morning m on m.day = d.due and m.zone = coalesce((
		select z.name from time_zones z where own(z.workspace_id) and z.person_id = d.person), '')
	where (select p.active from people p where own(p.workspace_id) and p.id = d.person)
), unsent as (
	select r.person, r.due, c.note_id, cardinality(r.sent) as sent, cardinality(r.sent) > 0 or r.began <= greatest(
		(select t.listed_at from task_notes t where own(t.workspace_id) and t.note_id = c.note_id),
		(select max((select p.roles_changed_at from places p where own(p.workspace_id) and p.note_id = above.note_id))
			from ancestors_of(c.note_id) above)) as late
	from recipient r, unnest(r.ids) c (note_id)
	where cardinality(r.sent) < :'late_limit' and c.note_id <> all(r.sent)
		and (select max(role) from roles_in(c.note_id, r.person)) > 0 and (select * from is_in_use(c.note_id))
		and not (select * from is_archived(c.note_id, r.person))
)
select person, to_char(due, 'YYYY-MM-DD'), jsonb_agg(note_id)
from (select *, sent + row_number() over (partition by person order by late, note_id) as number from unsent) numbered
where not late or number <= :'late_limit' group by person, due limit :'limit'`
