package pg

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"
)

// awayLimit is how long the database may be down before Ready returns an error: a short restart
// must not take every replica out of rotation.
const awayLimit = 10 * time.Second

// health records since when the database has not answered. Transactions and Ready's pings update
// it.
type health struct {
	now func() time.Time

	mu      sync.Mutex
	reached bool // answered at least once
	away    time.Time
	last    error
}

func newHealth(now func() time.Time) *health { return &health{now: now} }

// record stores the result of an attempt. It ignores an attempt whose own context ended.
func (h *health) record(ctx context.Context, err error) {
	if err != nil && ctx.Err() != nil {
		return
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	switch {
	case err == nil:
		h.reached, h.away, h.last = true, time.Time{}, nil
	case h.away.IsZero():
		h.away, h.last = h.now(), err
	default:
		h.last = err
	}
}

func (h *health) verdict() error {
	h.mu.Lock()
	defer h.mu.Unlock()
	switch {
	case !h.reached:
		return fmt.Errorf("not reached yet: %w", absence(h.last))
	case h.away.IsZero():
		return nil
	}
	if gone := h.now().Sub(h.away); gone >= awayLimit {
		return fmt.Errorf("unavailable for over %s: %w", awayLimit, absence(h.last))
	}
	return nil
}

// Ready returns nil while the database answers, and for 10 s after its last answer. Before the
// first answer it returns an error. It returns a *Bypass at once.
func (db *DB) Ready(ctx context.Context) error {
	ping, cancel := context.WithTimeoutCause(ctx, db.cfg.AcquireTimeout, errNoConnection)
	defer cancel()
	db.queue.ping() // keeps the probe connected
	err := db.pingClock(ping)
	if bypass, is := errors.AsType[*Bypass](err); is {
		return bypass
	}
	if err != nil && ctx.Err() == nil {
		err = errors.Join(err, context.Cause(ping))
	}
	db.health.record(ctx, err)
	return db.health.verdict()
}
