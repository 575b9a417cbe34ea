package event

import (
	"context"
	"fmt"
	"time"

	"noteworks.dev/services/internal/retry"
)

// AwaitConsumer returns when a durable consumer has acknowledged all that the stream has now.
func (b *Bus) AwaitConsumer(ctx context.Context, stream, consumer string) error {
	s, err := b.lookUp(ctx, stream)
	if err != nil {
		return err
	}
	for last := s.CachedInfo().State.LastSeq; ; {
		c, err := s.Consumer(ctx, consumer)
		if err != nil {
			return fmt.Errorf("consumer %s: %w", consumer, err)
		}
		if info := c.CachedInfo(); info.AckFloor.Stream >= last || info.NumPending == 0 && info.NumAckPending == 0 {
			return nil
		}
		if !retry.Wait(ctx, 50*time.Millisecond) {
			return fmt.Errorf("consumer %s is behind: %w", consumer, ctx.Err())
		}
	}
}
