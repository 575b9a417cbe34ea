package outbox

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"noteworks.dev/services/internal/event"
)

// stallAfter is how long events may wait before publishing counts as stalled.
const stallAfter = 30 * time.Second

// Stall says why events are not published. Its texts stay the same while the cause does.
type Stall struct {
	Cause, Fix string
	// Service is the service whose log has the details.
	Service string
}

// Stall returns why committed events have waited for more than half a minute, or nil. Every replica
// can answer. It leaves a database or a NATS server that is down to the caller.
func (o *Outbox) Stall(ctx context.Context) *Stall {
	status, err := o.Status(ctx)
	if o.unreadable.lasts(errors.Is(err, errStreamUnreadable)) > stallAfter {
		return o.stall("NATS does not report the state of the stream %s", "check JetStream and its disk")
	}
	if _, oldest := status.Pending(); err != nil || !status.Connected || oldest <= stallAfter {
		return nil
	}
	switch {
	case status.Leader == "":
		return o.stall("no replica relays events to the stream %s", "find out why the relay does not start")
	case status.Stream == nil:
		return o.stall("the stream %s does not exist", "find out why NATS does not create it")
	case isNearlyFull(*status.Stream):
		return o.explainFull(ctx, *status.Stream)
	}
	return o.notAccepted()
}

// isNearlyFull leaves room for a batch: a stream that is not trimmed refuses events before it
// reaches its limit.
func isNearlyFull(end event.End) bool {
	return end.Limit > 0 && end.Bytes > end.Limit/3*2
}

func (o *Outbox) explainFull(ctx context.Context, end event.End) *Stall {
	if end.PurgeDenied {
		return o.stall("the stream %s is full, and its configuration denies purges",
			"delete the stream in NATS, and the service creates and refills it")
	}
	slowest, err := o.bus.Slowest(ctx, o.cfg.Stream)
	if err != nil || slowest.Processed >= end.Last {
		return o.notAccepted()
	}
	cause := "the stream %s is full, because its consumer %s has not processed the oldest events"
	if slowest.Missing {
		cause = "the stream %s is full, because its consumer %s does not exist"
	}
	return &Stall{
		Cause:   fmt.Sprintf(cause, o.cfg.Stream, slowest.Consumer),
		Fix:     "find out what that consumer waits for",
		Service: slowest.Service(),
	}
}

func (o *Outbox) notAccepted() *Stall {
	return o.stall("NATS refuses events for the stream %s, or the relay is still catching up",
		"check NATS's disk, the stream's limit and the relay's last error")
}

// stall returns a stall of this service. cause has a verb for the stream's name.
func (o *Outbox) stall(cause, fix string) *Stall {
	return &Stall{Cause: fmt.Sprintf(cause, o.cfg.Stream), Fix: fix, Service: o.cfg.Source}
}

// streak measures how long each check has failed.
type streak struct {
	mu    sync.Mutex
	since time.Time
}

// lasts records the result of a check, and returns the time since the first failure in a row.
func (s *streak) lasts(failed bool) time.Duration {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !failed {
		s.since = time.Time{}
		return 0
	}
	if s.since.IsZero() {
		s.since = time.Now()
	}
	return time.Since(s.since)
}
