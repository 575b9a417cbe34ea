package outbox

import (
	"context"
	"log/slog"
	"time"

	"noteworks.dev/services/internal/event"
)

// verify compares the stream with the outbox. If the stream lost messages other than its last ones,
// or has events that the outbox never had, verify empties it, and the relay fills it again from the
// oldest event. Missing last messages need no repair: the cursor shows that they are missing.
func (r *relay) verify(ctx context.Context) (event.End, error) {
	end, err := r.bus.EndOf(ctx, r.cfg.Stream)
	if err != nil {
		return event.End{}, err
	}
	ordered := r.takeOrder(end)
	why, err := r.unlike(ctx, end)
	if err != nil {
		return event.End{}, &databaseError{err}
	}
	switch {
	case why != "":
		r.log.WarnContext(ctx, "stream does not match the outbox, refilling it", slog.String("reason", why), slog.Uint64("messages_left", end.Messages))
		r.meter.rebuilt.Add(ctx, 1, r.meter.attrs)
	case ordered:
		r.log.InfoContext(ctx, "refilling the stream on request", slog.Uint64("messages", end.Messages))
	default:
		r.logLoss(ctx, end)
		return end, nil
	}
	if err := r.bus.PurgeStream(ctx, r.cfg.Stream); err != nil {
		return event.End{}, err
	}
	return r.bus.EndOf(ctx, r.cfg.Stream)
}

// logLoss logs that the stream lost its last acknowledged messages, or all of them. Publishing
// continues from the stream's end. An empty stream that is not new has expired, or was emptied on
// purpose.
func (r *relay) logLoss(ctx context.Context, end event.End) {
	expired := end.Messages == 0 && end.Last > 0
	if expired || !r.known || r.acked.load().Before(end.Cursor) {
		return
	}
	r.log.WarnContext(ctx, "stream lost acknowledged messages, refilling it", slog.Uint64("messages_left", end.Messages))
	r.meter.rebuilt.Add(ctx, 1, r.meter.attrs)
	r.acked.store(end.Cursor) // log it once
}

// unlike returns the reason why the stream does not match the outbox, or "". It returns only
// database errors.
func (r *relay) unlike(ctx context.Context, end event.End) (string, error) {
	if end.Messages == 0 {
		return "", nil
	}
	if lost, err := r.lost(ctx, end); err != nil || lost {
		return "messages are missing in the middle", err
	}
	const margin = time.Hour // a younger event must be in both
	age := min(event.Retention, r.cfg.Retention) - margin
	if other, err := r.isFromAnotherDatabase(ctx, end, age); err != nil || other {
		return "the database is another one", err
	}
	if missing, err := r.journal.missing(ctx, end.Before, age); err != nil || missing {
		return "the oldest messages are missing", err
	}
	return "", nil
}

// isFromAnotherDatabase reports whether the outbox never had the stream's newest event. An event that
// is older than age may have expired there, although a refill has just stored it. It then matters
// only if its cursor would skip younger events.
func (r *relay) isFromAnotherDatabase(ctx context.Context, end event.End, age time.Duration) (bool, error) {
	if end.Newest.ID == "" {
		return false, nil
	}
	known, err := r.journal.knows(ctx, end.Newest)
	if err != nil || known {
		return false, err
	}
	if r.cfg.Now().Sub(end.Newest.Time) < age {
		return true, nil
	}
	return r.journal.missing(ctx, end.Cursor, age)
}

// lost reports whether messages are missing whose events are still in the outbox; forgotten ones
// are missing in both. Counting events is slow, so it happens only when the number of missing
// messages has grown. Otherwise that number only shrinks, as the stream expires.
func (r *relay) lost(ctx context.Context, end event.End) (bool, error) {
	if end.Missing > r.explained {
		if end.Newest.ID == "" {
			return true, nil // the newest message is never forgotten
		}
		events, err := r.journal.count(ctx, end.Before, end.Cursor)
		if err != nil || events > end.Messages {
			return true, err
		}
	}
	r.explained = end.Missing
	return false, nil
}
