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
		if err := requireOwn(tx, actor, hook); err != nil {
			return nil, err
		}
		var all []Delivery
		err := tx.Table("(?) d", deliveries(tx, hook).Order("at desc").Limit(shownLog)).
			Select(`d.id, d.event, d.note_id as note, d.at, d.attempts, d.status, d.failure,
				case when d.due_at < h.paused_until then h.paused_until else d.due_at end as due_at,
				` + titleFor("d.note_id") + ` as title`).
			Joins("join webhooks h on own(h.workspace_id) and h.id = d.webhook_id").Order("d.at desc").Find(&all).Error
		return all, err
	})
}

// SendAgain makes a delivery due now, with the same id, and switches its webhook on.
func (w Webhooks) SendAgain(ctx context.Context, actor note.Actor, hook, delivery string) error {
	if w.Disabled {
		return errDisabled()
	}
	return w.DB.In(ctx, actor.Workspace, func(tx *gorm.DB) error {
		if err := requireOwn(locking(tx), actor, hook); err != nil {
			return err
		}
		now := w.DB.Now()
		found := deliveries(tx, hook).Where("id = ?", delivery).Update("due_at", now)
		if found.Error != nil || found.RowsAffected == 0 {
			return cmp.Or(found.Error, ErrNotFound())
		}
		if err := tx.Model(&hookRow{ID: hook}).Update("switched_off", false).Error; err != nil {
			return err
		}
		return w.wake(tx, hook, now)
	})
}

func requireOwn(tx *gorm.DB, actor note.Actor, hook string) error {
	found, err := postgres.Exists(tx.Model(&hookRow{}).Where("id = ? and person_id = ?", hook, actor.Person))
	if err == nil && !found {
		return ErrNotFound()
	}
	return err
}

// ForgetOld deletes the deliveries of more than a week ago.
func (w Webhooks) ForgetOld(ctx context.Context, in note.WorkspaceID) error {
	return w.DB.DeleteInBatches(ctx, in, deliveryRow{}.TableName(), "at < ?", w.DB.Now().Add(-keepLog))
}
