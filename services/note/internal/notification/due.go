package notification

import (
	"fmt"
	"slices"
	"time"

	"github.com/google/uuid"
	"gorm.io/gorm"

	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// Due names the notes in which tasks of a person are due on a day. The person must see them.
type Due struct {
	Person note.PersonID
	Day    string // YYYY-MM-DD
	Notes  []string
}

const insertDue = `-- INSERT notifications
insert into notifications (workspace_id, person_id, actor_id, actor_name, kind, due, created_at, told, id, note_id)
select :'workspace', :'person', :'person', '', 'mention', :'day', :'now', true, t.id, t.note
from unnest(:'ids'::uuid[], :'notes'::uuid[]) as t (id, note)
on conflict do nothing returning person_id, id`

// SendDue adds a reminder for each note that has none for this person and day. A unique index decides that, so it
// locks no note. One e-mail for all of them goes at once: ten minutes later, the tasks may be done. The caller
// appends the returned events.
func SendDue(tx *gorm.DB, in note.WorkspaceID, d Due, now time.Time) ([]event.Event, error) {
	events, count, err := d.send(tx, in, insertDue, now)
	if err != nil || count == 0 {
		return nil, err
	}
	missed := &notev1.NotificationsMissed{PersonId: string(d.Person), Count: count, TasksDue: true}
	toMail, err := event.New(string(in), string(d.Person), missed)
	return append(events, toMail), err
}

const insertReviews = `-- INSERT notifications
insert into notifications (workspace_id, person_id, actor_id, actor_name, kind, outcome, created_at, id, note_id)
select :'workspace', :'person', :'person', '', 'reply', 'review', :'now', t.id, t.note
from unnest(:'ids'::uuid[], :'notes'::uuid[]) as t (id, note) returning person_id, id`

// SendReviews reminds a person that the reviews of notes are due. The caller appends the returned events.
func SendReviews(
	tx *gorm.DB, in note.WorkspaceID, to note.PersonID, notes []string, now time.Time,
) ([]event.Event, error) {
	events, _, err := Due{Person: to, Notes: notes}.send(tx, in, insertReviews, now)
	return events, err
}

// send inserts a notification for each note, and returns the events for the person's browsers and devices.
func (d Due) send(
	tx *gorm.DB, in note.WorkspaceID, insert string, now time.Time,
) (events []event.Event, count int32, _ error) {
	ids := make([]string, len(d.Notes))
	for i := range ids {
		id, err := uuid.NewV7()
		if err != nil {
			return nil, 0, fmt.Errorf("id of a notification: %w", err)
		}
		ids[i] = id.String()
	}
	added, err := postgres.Rows(tx, scanAdded, insert, postgres.Named{
		"workspace": in, "person": d.Person, "day": d.Day, "now": now, "ids": ids, "notes": d.Notes,
	})
	if err != nil || len(added) == 0 {
		return nil, 0, err
	}
	who := string(d.Person)
	for some := range slices.Chunk(added, atOnce) {
		toDevices, err := event.New(string(in), who, &notev1.NotificationsAdded{Added: some})
		if err != nil {
			return nil, 0, err
		}
		events = append(events, toDevices)
	}
	toBrowsers, err := event.New(string(in), who, &notev1.NotificationsChanged{WorkspaceId: string(in)}, who)
	return append(events, toBrowsers), int32(len(added)), err //nolint:gosec // at most the workspace's notes
}
