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

// Sender runs the job.
type Sender struct {
	Webhooks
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
	// allowed means that the person is active and sees the note, which is still in the webhook's subtree.
	allowed bool
}

// Send runs the job.
func (s Sender) Send(ctx context.Context, in note.WorkspaceID, j Send) error {
	return job.Repeat(ctx, func() (more bool, err error) {
		d, err := postgres.Get(ctx, s.DB, in, func(tx *gorm.DB) (*due, error) { return s.next(tx, j) })
		if err != nil || d == nil {
			return false, err
		}
		if !d.allowed || s.Disabled {
			return true, s.DB.In(ctx, in, func(tx *gorm.DB) error {
				_, err := postgres.Exec(tx, `delete from webhook_deliveries where webhook_id = $1 and id = $2`, j.Webhook, d.id)
				return err
			})
		}
		d.Data.WorkspaceID = in
		got := s.post(ctx, d)
		if ctx.Err() != nil { // the service stops, which is not the receiver's failure
			return false, ctx.Err()
		}
		return true, s.DB.In(ctx, in, func(tx *gorm.DB) error { return s.record(tx, j.Webhook, d, got) })
	})
}

// next returns the delivery that is due first. If none is, it leaves the rest to a later job, and returns nil.
func (s Sender) next(tx *gorm.DB, j Send) (*due, error) {
	if own, err := postgres.Exec(tx, `update webhooks set wake_at = '-infinity' where id = $1 and run = $2`, j.Webhook, j.Run); err != nil || own == 0 {
		return nil, err
	}
	var at time.Time
	d, waits, err := postgres.Row(tx, func(row postgres.Scanner) (d due, err error) {
		about := &d.Data
		return d, row.Scan(&at, &d.id, &d.Type, &d.Timestamp, &d.traceparent, &d.attempts, &d.hook, &d.format, &d.origin, &d.target,
			&about.NoteID, &about.Title, &about.Version, &about.ThreadID, &about.CommentID, &about.ActorID, &about.ActorName, &d.allowed)
	}, `-- SELECT webhook_deliveries
select d.due_at, d.id, d.event, d.at, d.traceparent, d.attempts, h.id, h.format, h.origin, `+storedTarget+`,
	d.note_id, coalesce(n.title, ''), d.version, coalesce(d.thread_id::text, ''), coalesce(d.comment_id::text, ''), coalesce(d.actor_id::text, ''), `+directory.Name("d.actor_id")+`,
	n.id is not null and exists (select from people p where p.id = h.person_id and p.active) and `+access.Sees("d.note_id", "h.person_id")+`
		and (d.event = '`+Trashed+`' or `+access.Shown("d.note_id", "h.person_id")+`)
		and (h.note_id is null or `+access.Within("d.note_id", "h.note_id")+` and `+access.Sees("h.note_id", "h.person_id")+`)
from (select * from webhook_deliveries where webhook_id = $1 and due_at is not null order by due_at, at limit 1) d
	join webhooks h on h.id = d.webhook_id left join notes n on n.id = d.note_id`, j.Webhook)
	if err != nil {
		return nil, err
	}
	if waits && !at.After(s.DB.Now()) {
		return &d, nil
	}
	if _, err := postgres.Exec(tx, `update webhooks set run = null, wake_at = null where id = $1`, j.Webhook); err != nil || !waits {
		return nil, err
	}
	return nil, s.wake(tx, j.Webhook, at)
}

// record saves how an attempt ended, and when the next one is. With 410, a receiver asks for none.
func (s Sender) record(tx *gorm.DB, hook string, d *due, got outcome) error {
	now, again := s.DB.Now(), sql.NullTime{}
	if pauses := retries(); got.failure != "" && got.status != http.StatusGone && d.attempts < len(pauses) {
		again = postgres.NullTime(now.Add(pauses[d.attempts]))
	}
	_, err := postgres.Exec(tx, `
update webhook_deliveries set attempts = attempts + 1, attempted_at = $3, due_at = $4, status = $5, failure = $6 where webhook_id = $1 and id = $2`,
		hook, d.id, now, again, got.status, got.failure)
	return err
}
