package event

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/nats-io/nats.go/jetstream"

	"noteworks.dev/services/internal/retry"
)

// ConsumersOf returns the durable consumers of a stream, in all services. A service may not list
// them in NATS. The stream is trimmed without regard to a consumer that is not declared here.
func ConsumersOf(stream string) []string {
	return map[string][]string{
		StreamUser: {"note-groups", "note-people"},
		StreamNote: {"note-search", "user-audit", "user-mail", "user-push"},
	}[stream]
}

// Progress is how far a durable consumer has processed its stream.
type Progress struct {
	Consumer string
	// Processed is the sequence up to which it needs no message.
	Processed uint64
	// Missing means that the consumer does not exist. It then needs all messages.
	Missing bool
}

// Service returns the name of the service that runs the consumer.
func (p Progress) Service() string {
	service, _, _ := strings.Cut(p.Consumer, "-")
	return service
}

// Slowest returns the progress of the consumer that needs the oldest message.
func (b *Bus) Slowest(ctx context.Context, stream string) (slowest Progress, err error) {
	err = b.ask(ctx, func(ctx context.Context) error {
		s, err := b.lookUp(ctx, stream)
		if err != nil {
			return err
		}
		for i, consumer := range ConsumersOf(stream) {
			progress, err := progressOf(ctx, s, consumer)
			if errors.Is(err, jetstream.ErrConsumerNotFound) {
				slowest = Progress{Consumer: consumer, Missing: true}
				return nil
			}
			if err != nil {
				return err
			}
			if i == 0 || progress.Processed < slowest.Processed {
				slowest = progress
			}
		}
		return nil
	})
	return slowest, err
}

// progressOf asks a consumer. The acknowledgement floor of one with a filter stands still while
// there is nothing for it. With nothing pending, it has passed all that the stream had before it
// was asked.
func progressOf(ctx context.Context, s jetstream.Stream, consumer string) (Progress, error) {
	last := s.CachedInfo().State.LastSeq
	c, err := s.Consumer(ctx, consumer)
	if err != nil {
		return Progress{}, fmt.Errorf("consumer %s: %w", consumer, err)
	}
	info := c.CachedInfo()
	if info.NumPending > 0 || info.NumAckPending > 0 {
		return Progress{Consumer: consumer, Processed: min(info.AckFloor.Stream, last)}, nil
	}
	// NATS counts pending messages late, as while it creates a consumer, so the stream decides.
	subject := jetstream.WithGetMsgSubject(cmp.Or(info.Config.FilterSubject, anySubject))
	next, err := s.GetMsg(ctx, info.Delivered.Stream+1, subject)
	if errors.Is(err, jetstream.ErrMsgNotFound) {
		return Progress{Consumer: consumer, Processed: last}, nil
	}
	if err != nil {
		return Progress{}, fmt.Errorf("next message of consumer %s: %w", consumer, err)
	}
	return Progress{Consumer: consumer, Processed: min(next.Sequence-1, last)}, nil
}

// AwaitConsumer returns when a durable consumer has acknowledged all that the stream has now.
func (b *Bus) AwaitConsumer(ctx context.Context, stream, consumer string) error {
	s, err := b.lookUp(ctx, stream)
	if err != nil {
		return err
	}
	for {
		progress, err := progressOf(ctx, s, consumer)
		if err != nil {
			return err
		}
		if progress.Processed == s.CachedInfo().State.LastSeq {
			return nil
		}
		if !retry.Wait(ctx, 50*time.Millisecond) {
			return fmt.Errorf("consumer %s is behind: %w", consumer, ctx.Err())
		}
	}
}
