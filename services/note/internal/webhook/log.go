package webhook

import (
	"cmp"
	"context"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

const (
	keepLog = 7 * 24 * time.Hour
	// shownLog is the number of deliveries that Log returns.
	shownLog = 100
)

// Delivery is a line of a webhook's log.
type Delivery struct {
	ID, Event string
	Note      note.ID
	// Title is nil if the person no longer sees the note.
	Title    *string
	At       time.Time
	Attempts int
	// DueAt is the time of the next attempt; nil if there is none.
	DueAt *time.Time
	// Status and Failure are those of the last attempt.
	Status  int
	Failure string
}

// Log returns the latest deliveries of one of the actor's webhooks, the newest first.
func (w Webhooks) Log(ctx context.Context, actor note.Actor, hook string) ([]Delivery, error) {
	return postgres.Get(ctx, w.DB, actor.Workspace, func(tx *gorm.DB) ([]Delivery, error) {
		if err := own(tx, actor, hook, ""); err != nil {
			return nil, err
		}
		return postgres.Rows(tx, func(s postgres.Scanner) (d Delivery, err error) {
			return d, s.Scan(&d.ID, &d.Event, &d.Note, &d.Title, &d.At, &d.Attempts, &d.DueAt, &d.Status, &d.Failure)
		}, `-- SELECT webhook_deliveries
select d.id, d.event, d.note_id, `+titleFor("d.note_id")+`, d.at, d.attempts,
	case when d.due_at < h.paused_until then h.paused_until else d.due_at end, d.status, d.failure
from (select * from webhook_deliveries where webhook_id = $1 order by at desc limit $2) d join webhooks h on h.id = d.webhook_id order by d.at desc`, hook, shownLog)
	})
}

// SendAgain makes a delivery due now, with the same id, and switches its webhook on.
func (w Webhooks) SendAgain(ctx context.Context, actor note.Actor, hook, delivery string) error {
	if w.Disabled {
		return errDisabled()
	}
	return w.DB.In(ctx, actor.Workspace, func(tx *gorm.DB) error {
		if err := own(tx, actor, hook, " for no key update"); err != nil {
			return err
		}
		now := w.DB.Now()
		found, err := postgres.Exec(tx, `update webhook_deliveries set due_at = $3 where webhook_id = $1 and id = $2`, hook, delivery, now)
		if err != nil || found == 0 {
			return cmp.Or(err, ErrNotFound())
		}
		if _, err := postgres.Exec(tx, `update webhooks set switched_off = false where id = $1`, hook); err != nil {
			return err
		}
		return w.wake(tx, hook, now)
	})
}

func own(tx *gorm.DB, actor note.Actor, hook, lock string) error {
	found, err := postgres.Exec(tx, "-- SELECT webhooks\nselect from webhooks where id = $1 and person_id = $2"+lock, hook, actor.Person)
	if err == nil && found == 0 {
		return ErrNotFound()
	}
	return err
}

// ForgetOld deletes the deliveries of more than a week ago.
func (w Webhooks) ForgetOld(ctx context.Context, in note.WorkspaceID) error {
	return w.DB.Repeat(ctx, in, `delete from webhook_deliveries where ctid = any(array(select ctid from webhook_deliveries where at < $1 limit $2))`, w.DB.Now().Add(-keepLog))
}
