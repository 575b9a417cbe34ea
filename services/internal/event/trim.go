package event

import (
	"context"
	"errors"
	"fmt"

	"github.com/nats-io/nats.go/jetstream"
)

// Cut is a place between two messages of a stream. A message always follows it, so trimming never
// removes the newest one, which has the relay's cursor.
type Cut struct {
	// Seq is the sequence of the first message after the cut.
	Seq uint64
	// Cursor is the outbox's position at the cut.
	Cursor Cursor
}

// ErrNoCut means that the stream has no event in the given range of sequences.
var ErrNoCut = errors.New("no event to cut at")

// CutAt returns the first cut after the sequence from. It skips foreign messages, which have no cursor,
// but no message after the sequence limit.
func (b *Bus) CutAt(ctx context.Context, stream string, from, limit uint64) (cut Cut, err error) {
	err = b.ask(ctx, func(ctx context.Context) error {
		s, err := b.lookUp(ctx, stream)
		if err != nil {
			return err
		}
		cut, err = cutAt(ctx, s, from, limit)
		return err
	})
	return cut, err
}

func cutAt(ctx context.Context, s jetstream.Stream, from, limit uint64) (Cut, error) {
	for from <= limit {
		m, err := messageFrom(ctx, s, from+1)
		if errors.Is(err, jetstream.ErrMsgNotFound) {
			break
		}
		if err != nil {
			return Cut{}, err
		}
		if before, ok := cursorBefore(m); ok {
			return Cut{Seq: m.Sequence, Cursor: before}, nil
		}
		from = m.Sequence
	}
	return Cut{}, ErrNoCut
}

// cursorBefore returns the outbox's position before a message. A foreign message has none.
func cursorBefore(m *jetstream.RawStreamMsg) (before Cursor, ok bool) {
	e, err := parse(m.Subject, m.Header, m.Data)
	if err != nil {
		return Cursor{}, false
	}
	before, err = e.cursorBefore()
	return before, err == nil && e.Cursor != ""
}

// Trim removes the messages before a cut.
func (b *Bus) Trim(ctx context.Context, stream string, cut Cut) error {
	if cut.Seq <= 1 { // NATS would remove all messages for 0
		return nil
	}
	return b.ask(ctx, func(ctx context.Context) error {
		s, err := b.lookUp(ctx, stream)
		if err != nil {
			return err
		}
		if err := s.Purge(ctx, jetstream.WithPurgeSequence(cut.Seq)); err != nil {
			return fmt.Errorf("trim stream %s: %w", stream, err)
		}
		return nil
	})
}
