package webhook

import (
	"context"
	"fmt"
	"time"

	"go.opentelemetry.io/otel/propagation"
	"go.opentelemetry.io/otel/trace"
	"gorm.io/gorm"

	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// pause is how long a note has to rest before its changes are one delivery.
const pause = 15 * time.Second

// Event is something that happened to a note.
type Event struct {
	// ID is the event's. The same event again adds no delivery.
	ID      string
	Type    string
	Note    note.ID
	Version int32
	Actor   note.PersonID
	// Thread and Comment are set for Commented.
	Thread, Comment string
	At              time.Time
	// Span is the parent of the deliveries' spans.
	Span trace.SpanContext
}

// Add adds a delivery for each webhook that wants one of the events.
func (w Webhooks) Add(tx *gorm.DB, all []Event) error {
	if w.Disabled {
		return nil
	}
	if _, some, err := postgres.Row(tx, postgres.Value[bool], "-- SELECT webhooks\nselect true from webhooks limit 1"); err != nil || !some {
		return err
	}
	for _, h := range all {
		if w.DB.Now().Sub(h.At) > keepLog { // its deliveries may be forgotten, and would come again
			continue
		}
		hooks, err := lockWanting(tx, h)
		for _, hook := range hooks {
			if err == nil {
				err = w.add(tx, hook, h)
			}
		}
		if err != nil {
			return fmt.Errorf("webhooks of note %s: %w", h.Note, err)
		}
	}
	return nil
}

type subscriber struct{ id, format string }

func lockWanting(tx *gorm.DB, h Event) ([]subscriber, error) {
	path, err := access.ReadPath(tx, h.Note)
	if err != nil {
		return nil, err
	}
	return postgres.Rows(tx, func(row postgres.Scanner) (s subscriber, err error) { return s, row.Scan(&s.id, &s.format) }, `-- LOCK webhooks
select h.id, h.format from webhooks h
where not h.switched_off and h.events @> to_jsonb($2::text) and h.created_at <= $3
	and (h.note_id is null or h.note_id = any($4::uuid[]) and `+access.Sees("h.note_id", "h.person_id")+`) and `+access.Sees("$1", "h.person_id")+`
order by h.id for no key update of h`, h.Note, h.Type, h.At, access.IDs(path))
}

// add adds a delivery to a locked webhook. A change replaces an earlier one that still waits for the pause.
func (w Webhooks) add(tx *gorm.DB, to subscriber, h Event) error {
	hook, due := to.id, w.DB.Now()
	if h.Type == Changed {
		const changes = `webhook_deliveries where webhook_id = $1 and note_id = $2 and event = '` + Changed + `'`
		if _, known, err := postgres.Row(tx, postgres.Value[bool], `select true from `+changes+` and version >= $3 limit 1`, hook, h.Note, h.Version); err != nil || known {
			return err
		}
		if _, err := postgres.Exec(tx, `delete from `+changes+` and attempted_at is null and due_at > $3`, hook, h.Note, due); err != nil {
			return err
		}
		due = due.Add(pause)
	} else if isChat(to.format) {
		due = due.Add(chatDelay)
	}
	cause := propagation.MapCarrier{}
	propagation.TraceContext{}.Inject(trace.ContextWithSpanContext(context.Background(), h.Span), cause)
	_, err := postgres.Exec(tx, `
insert into webhook_deliveries (workspace_id, webhook_id, id, event, note_id, version, thread_id, comment_id, actor_id, at, traceparent, due_at)
select workspace_id, id, md5(id || $2::text)::uuid, $3, $4, $5, $6, $7, $8, $9, $10, $11 from webhooks where id = $1 on conflict do nothing`,
		hook, h.ID, h.Type, h.Note, h.Version, postgres.NullID(h.Thread), postgres.NullID(h.Comment), postgres.NullID(h.Actor), h.At, cause["traceparent"], due)
	if err != nil {
		return err
	}
	return w.wake(tx, hook, due)
}

// wake makes sure that a locked webhook's job runs at a time or before. An earlier job replaces a later one.
func (w Webhooks) wake(tx *gorm.DB, hook string, at time.Time) error {
	run, replaced, err := postgres.Row(tx, postgres.Value[string],
		`update webhooks set run = gen_random_uuid(), wake_at = $2 where id = $1 and (wake_at is null or wake_at > $2) returning run`, hook, at)
	if err != nil || !replaced {
		return err
	}
	// The job serves many changes. Each delivery has the trace of its own.
	untraced := tx.WithContext(trace.ContextWithSpanContext(tx.Statement.Context, trace.SpanContext{}))
	return job.AddAfter(untraced, Send{Webhook: hook, Run: run}, at.Sub(w.DB.Now()))
}
