package outbox

import (
	"context"
	"errors"
	"log/slog"
	"time"

	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/telemetry"
)

// takesNothing is how long an available stream may store nothing, without an error, before it is
// created anew. After a full disk, a NATS server can stay in this state permanently: it neither
// stores nor acknowledges messages, and reports itself as healthy.
const takesNothing = 20 * time.Second

// stuck records since when the stream's end has not moved although the relay publishes.
type stuck struct {
	last  uint64
	since time.Time
}

// at records the stream's end.
func (s *stuck) at(last uint64) {
	if last != s.last {
		*s = stuck{last: last}
	}
}

// after handles the failure of a chain. It returns the reason to create the stream anew, or "". It
// keeps a stream that rejects messages with an error, for example because it is full, and one whose
// state is unknown.
func (s *stuck) after(err error, now time.Time) string {
	switch {
	case errors.Is(err, event.ErrNotCorrectable):
		*s = stuck{}
		return "it cannot be corrected"
	case !errors.Is(err, event.ErrFenced) && !errors.Is(err, event.ErrNoAck):
		s.since = time.Time{}
	case s.since.IsZero():
		s.since = now
	case now.Sub(s.since) > takesNothing:
		*s = stuck{}
		return "it stores nothing and reports no error"
	}
	return ""
}

// remake creates the stream anew, and the relay fills it again: the stream contains only events of
// the outbox. If it fails, the relay meets the same error again.
func (r *relay) remake(ctx context.Context, why string) {
	r.log.WarnContext(ctx, "recreating the stream", slog.String("reason", why))
	r.meter.rebuilt.Add(ctx, 1, r.meter.attrs)
	if err := r.bus.RecreateStream(ctx, r.cfg.Stream); err != nil {
		r.log.WarnContext(ctx, "cannot recreate the stream", telemetry.Err(err))
		return
	}
	r.acked.store(event.Cursor{})
}
