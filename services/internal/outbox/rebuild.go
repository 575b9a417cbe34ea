package outbox

import (
	"context"
	"errors"
	"fmt"
	"time"

	"noteworks.dev/services/internal/event"
)

// orderAgain is the interval at which a request to the relay is repeated until its effect is
// visible: a ping may get lost.
const orderAgain = 250 * time.Millisecond

// ErrNoRelay means that no replica carried out the request in time. It may still happen later.
var ErrNoRelay = errors.New("no replica relays")

// Rebuild makes the active relay empty the stream and fill it again from the outbox. It returns the
// number of removed messages as soon as they are removed. Only the relay may do this, because it
// publishes nothing in between: consumers receive everything again in order, from the oldest event,
// and recognise processed events. ErrNoRelay means that ctx ended first. Rebuild does not touch an
// empty stream, because the relay fills it anyway.
func (o *Outbox) Rebuild(ctx context.Context) (removed uint64, err error) {
	before, err := o.bus.ReadEnd(ctx, o.cfg.Stream)
	if err != nil || before.Messages == 0 {
		return 0, err
	}
	again := time.NewTicker(orderAgain)
	defer again.Stop()
	for {
		if err := o.bus.RequestRefill(o.cfg.Source, before.Last); err != nil {
			return 0, err
		}
		select {
		case <-again.C:
		case <-ctx.Done():
		}
		now, err := o.bus.ReadEnd(ctx, o.cfg.Stream)
		switch {
		case err == nil && now.First > before.Last:
			return before.Messages, nil
		case ctx.Err() != nil: // also in the middle of the reading
			return 0, fmt.Errorf("%w: %w", ErrNoRelay, ctx.Err())
		case err != nil:
			return 0, err
		}
	}
}

// pinged handles another replica's wake-up or refill request.
func (o *Outbox) pinged(refill uint64) {
	if refill > 0 && o.leading.Load() {
		o.refill.Store(refill)
	}
	o.wakeHere()
}

// takeOrder reports whether a request to refill applies to the stream with this end, and clears it.
// A repeated request that was already carried out refers to messages that are gone, and has no
// effect.
func (r *relay) takeOrder(end event.End) bool {
	upTo := r.refill.Swap(0)
	return end.Messages > 0 && end.First <= upTo
}
