package event

import (
	"context"
	"fmt"

	"github.com/nats-io/nats.go/jetstream"
)

// continuity notices that a stream was trimmed past a tail. No trim waits for a tail.
type continuity struct {
	next     uint64 // the expected sequence; 0 until it is known
	at       Cursor // the outbox's position before that sequence
	replaced bool   // next belongs to an earlier stream
}

// expect sets the position of a tail that has had no delivery.
func (c *continuity) expect(next uint64, at Cursor) {
	if c.next == 0 {
		*c = continuity{next: next, at: at}
	}
}

// isGapBefore reports whether events that the tail has not had may be gone from the stream's
// beginning. Sequences also jump over the messages of a deleted workspace, which nobody needs.
func (c *continuity) isGapBefore(ctx context.Context, stream jetstream.Stream, d Delivery) (bool, error) {
	switch {
	case c.next == 0, d.Seq == c.next && !c.replaced:
		return false, nil
	case d.Err == nil && c.at.Covers(d.Event.Lane, d.Event.Position):
		return false, nil // a refill repeats events
	case c.replaced, d.Seq < c.next:
		return true, nil
	}
	info, err := stream.Info(ctx)
	if err != nil {
		return false, fmt.Errorf("look for a gap: %w", err)
	}
	return info.State.FirstSeq > c.next, nil
}

// pass records a delivery.
func (c *continuity) pass(d Delivery) {
	c.next, c.replaced = d.Seq+1, false
	if d.Err == nil {
		c.at, _ = ParseCursor(d.Event.Cursor) // a delivery without an error has a valid one
	}
}
