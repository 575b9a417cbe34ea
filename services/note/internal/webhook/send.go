package webhook

import (
	"context"
	"database/sql"
	"log/slog"
	"net/http"
	"time"

	"go.opentelemetry.io/otel/trace"
	"gorm.io/gorm"

	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/directory"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

const (
	// Timeout limits one attempt.
	Timeout = 10 * time.Second
	// AtOnce is the number of receivers to which one replica sends at the same time. Waiting costs only a socket.
	AtOnce = 500

	// minPause and maxPause limit the pause for a receiver that is busy and does not say for how long.
	minPause, maxPause = 5 * time.Second, time.Hour
	// tryFor is how long a delivery waits for a busy receiver.
	tryFor = 24 * time.Hour
)

// retries returns the pauses after failed attempts. Together they are a little over a day.
func retries() []time.Duration {
	return []time.Duration{5 * time.Second, time.Minute, 5 * time.Minute, 30 * time.Minute, 2 * time.Hour, 5 * time.Hour, 8 * time.Hour, 9 * time.Hour}
}

// Send is the job that sends what is due for a webhook. It does nothing unless the webhook still names Run.
type Send struct {
	Webhook string `json:"webhook"`
	Run     string `json:"run"`
}

// Kind implements job.Job.
func (Send) Kind() string { return "send-webhook" }

// Queue implements job.Job.
func (Send) Queue() string { return "webhooks" }

// Users is the user service.
type Users interface {
	// Paused reports whether a person's webhooks must send nothing until they sign in again.
	Paused(ctx context.Context, in note.WorkspaceID, id note.PersonID) (bool, error)
}

// Sender runs the job.
type Sender struct {
	Webhooks
	Users  Users
	Client *http.Client
	Tracer trace.Tracer
	Log    *slog.Logger
	// PublicURL begins all links; empty for the address at which each webhook was created.
	PublicURL string
}

// due is a delivery with all that sending it needs.
type due struct {
	message
	id, hook, format, origin, traceparent string
	target                                []byte // encrypted
	attempts                              int
	person                                note.PersonID
	// at is the earliest time to send it.
	at time.Time
	// allowed means that the person is active and sees the note, which is still in the webhook's subtree.
	allowed bool
}

// Send runs the job.
func (s Sender) Send(ctx context.Context, in note.WorkspaceID, j Send) error {
	return job.Repeat(ctx, func() (more bool, err error) {
		var all []due
		err = s.DB.In(ctx, in, func(tx *gorm.DB) (err error) {
			all, more, err = s.next(tx, j)
			return err
		})
		if err != nil || len(all) == 0 {
			return more, err
		}
		first := &all[0]
		paused, err := s.Users.Paused(ctx, in, first.person)
		if err != nil {
			return false, err
		}
		if paused {
			return true, s.DB.In(ctx, in, func(tx *gorm.DB) error { return rowsOf(tx, all).Delete(nil).Error })
		}
		if first.Data.WorkspaceID = in; len(all) > 1 {
			first.summary = summaryOf(all)
		}
		got := s.post(ctx, first, all[1:])
		if ctx.Err() != nil { // the service stops, which is not the receiver's failure
			return false, ctx.Err()
		}
		return true, s.DB.In(ctx, in, func(tx *gorm.DB) error { return s.record(tx, all, got) })
	})
}

// next returns the deliveries of the next request, if any. more is false if nothing is due; the rest is then
// left to a later job.
func (s Sender) next(tx *gorm.DB, j Send) (all []due, more bool, _ error) {
	claimed := tx.Model(&hookRow{}).Where("id = ? and run = ?", j.Webhook, j.Run).
		Update("wake_at", gorm.Expr("'-infinity'"))
	if claimed.Error != nil || claimed.RowsAffected == 0 {
		return nil, false, claimed.Error
	}
	all, err := s.firstWaiting(tx, j.Webhook)
	if err != nil {
		return nil, false, err
	}
	if len(all) == 0 || all[0].at.After(s.DB.Now()) {
		err := tx.Model(&hookRow{ID: j.Webhook}).Updates(map[string]any{"run": nil, "wake_at": nil}).Error
		if err != nil || len(all) == 0 {
			return nil, false, err
		}
		return nil, false, s.wake(tx, j.Webhook, all[0].at)
	}
	if isChat(all[0].format) {
		if all, err = s.gather(tx, all[0]); err != nil {
			return nil, false, err
		}
	}
	all, err = s.dropForbidden(tx, all)
	return all, true, err
}

// firstWaiting returns the delivery that is due first, if any. While the workspace is suspended, none is due,
// and those that have waited for a day are dropped, so that they do not all go when it resumes.
func (s Sender) firstWaiting(tx *gorm.DB, hook string) ([]due, error) {
	w, err := directory.ThisWorkspace(tx)
	if err != nil {
		return nil, err
	}
	if w.IsSilent() {
		old := deliveries(tx, hook).Where("due_at is not null and at < ?", s.DB.Now().Add(-tryFor))
		if err := old.Delete(nil).Error; err != nil {
			return nil, err
		}
	}
	all, err := waiting(tx, deliveries(tx, hook).Where("due_at is not null").Limit(1))
	if len(all) > 0 && w.IsSilent() {
		all[0].at = s.DB.Now().Add(time.Minute)
	}
	return all, err
}

// waiting returns the deliveries that a query selects, the one that is due first at the beginning.
func waiting(tx, query *gorm.DB) (all []due, _ error) {
	rows, err := tx.Table("(?) d", query.Order("due_at, at")).Select(`
	greatest(d.due_at, h.paused_until), d.id, d.event, d.at, d.traceparent, d.attempts, h.id, h.format, h.origin,
	h.person_id, ` + storedTarget + `, d.note_id, coalesce(n.title, ''), d.version, coalesce(d.thread_id::text, ''),
	coalesce(d.comment_id::text, ''), coalesce(d.actor_id::text, ''), ` + directory.Name("d.actor_id") + `,
	n.id is not null and exists (select from people p where own(p.workspace_id) and p.id = h.person_id and p.active)
		and ` + access.Sees("d.note_id", "h.person_id") + `
		and (d.event = '` + Trashed + `' or ` + access.Shown("d.note_id", "h.person_id") + `)
		and (h.note_id is null
			or ` + access.Within("d.note_id", "h.note_id") + ` and ` + access.Sees("h.note_id", "h.person_id") + `)`).
		Joins("join webhooks h on own(h.workspace_id) and h.id = d.webhook_id").
		Joins("left join notes n on own(n.workspace_id) and n.id = d.note_id").Order("d.due_at, d.at").Rows()
	if err != nil {
		return nil, err
	}
	defer func() { _ = rows.Close() }() // Err returns the errors of reading
	for rows.Next() {
		var d due
		about := &d.Data
		err := rows.Scan(&d.at, &d.id, &d.Type, &d.Timestamp, &d.traceparent, &d.attempts, &d.hook, &d.format,
			&d.origin, &d.person, &d.target, &about.NoteID, &about.Title, &about.Version, &about.ThreadID,
			&about.CommentID, &about.ActorID, &about.ActorName, &d.allowed)
		if err != nil {
			return nil, err
		}
		all = append(all, d)
	}
	return all, rows.Err()
}

// dropForbidden deletes the deliveries that must not be sent, and returns the others.
func (s Sender) dropForbidden(tx *gorm.DB, all []due) (allowed []due, err error) {
	var forbidden []due
	for _, d := range all {
		if d.allowed && !s.Disabled {
			allowed = append(allowed, d)
		} else {
			forbidden = append(forbidden, d)
		}
	}
	if len(forbidden) > 0 {
		err = rowsOf(tx, forbidden).Delete(nil).Error
	}
	return allowed, err
}

// record saves how a request ended, and when the next one is. A busy receiver pauses the whole webhook; its
// deliveries keep their order and their attempts. With 410, a receiver switches the webhook off.
func (s Sender) record(tx *gorm.DB, all []due, got outcome) error {
	now, d := s.DB.Now(), all[0]
	rest, waited := time.Duration(0), now.Sub(d.Timestamp)
	if isChat(d.format) {
		rest = chatInterval
	}
	busy, gone := got.status == http.StatusTooManyRequests || got.status == http.StatusServiceUnavailable, got.status == http.StatusGone
	switch {
	case got.retryAfter > 0:
		rest = max(rest, min(got.retryAfter, tryFor))
	case busy:
		rest = min(max(waited, minPause), maxPause) // each pause doubles the time waited
	}
	paused := map[string]any{"paused_until": now.Add(rest), "switched_off": gone}
	if err := tx.Model(&hookRow{ID: d.hook}).Updates(paused).Error; err != nil {
		return err
	}
	attempt := map[string]any{"attempted_at": now, "status": got.status, "failure": got.failure}
	if busy && waited < tryFor {
		return rowsOf(tx, all).Updates(attempt).Error
	}
	var again sql.NullTime
	if pauses := retries(); got.failure != "" && !busy && d.attempts < len(pauses) {
		again = postgres.NullTime(now.Add(pauses[d.attempts]))
	}
	attempt["attempts"] = gorm.Expr("attempts + 1")
	attempt["due_at"] = again
	err := rowsOf(tx, all).Updates(attempt).Error
	if err != nil || !gone {
		return err
	}
	if err := deliveries(tx, d.hook).Where("attempts = 0").Delete(nil).Error; err != nil {
		return err
	}
	return deliveries(tx, d.hook).Where("due_at is not null").Update("due_at", nil).Error
}
