package event

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/nats-io/nats.go/jetstream"
)

// End describes the contents of a stream.
type End struct {
	// Last is the sequence of the newest message that the stream ever had, or 0. First is that of
	// the oldest existing message; in an empty stream it is greater than Last.
	Last, First uint64
	// Cursor is the outbox's position after the newest message. It is zero when that message is
	// gone or did not come from an outbox.
	Cursor Cursor
	// Newest is the event in that message, empty when Cursor is zero. Stored is when the stream
	// stored it.
	Newest Event
	Stored time.Time
	// Before is the outbox's position before the oldest existing message. Messages is the number of
	// messages.
	Before   Cursor
	Messages uint64
	// Bytes is the size of the messages on disk. Limit is the size at which the stream refuses more, or 0.
	Bytes, Limit uint64
	// PurgeDenied means that the stream's configuration keeps it from being trimmed.
	PurgeDenied bool
	// Missing is the number of messages that were forgotten or lost between the oldest and the
	// newest, the newest included.
	Missing uint64
	// Clustered reports whether the stream is in a cluster, where it can get replicas at any time.
	Clustered bool
	// Atomic reports whether the stream and its leader take atomic batches.
	Atomic bool
}

// EndOf creates or corrects the stream, and returns the state of its end. It asks the stream's
// leader, whose answer is never stale.
func (b *Bus) EndOf(ctx context.Context, stream string) (end End, err error) {
	err = b.ask(ctx, func(ctx context.Context) error {
		end, err = b.endOf(ctx, stream)
		return err
	})
	return end, err
}

func (b *Bus) endOf(ctx context.Context, stream string) (End, error) {
	if err := b.EnsureStream(ctx, stream); err != nil {
		return End{}, err
	}
	return b.currentEnd(ctx, stream)
}

// ReadEnd is EndOf without creating or correcting the stream. It returns ErrNoStream when there is
// none.
func (b *Bus) ReadEnd(ctx context.Context, stream string) (end End, err error) {
	err = b.ask(ctx, func(ctx context.Context) error {
		end, err = b.currentEnd(ctx, stream)
		return err
	})
	return end, err
}

func (b *Bus) currentEnd(ctx context.Context, stream string) (End, error) {
	s, err := b.lookUp(ctx, stream)
	if err != nil {
		return End{}, err
	}
	for tries := 1; ; tries++ {
		end, err := readEnd(ctx, s, s.CachedInfo().State)
		if !errors.Is(err, errOldestGone) || tries == endTries {
			return end, err
		}
		if _, err := s.Info(ctx); err != nil {
			return End{}, fmt.Errorf("look up stream %s: %w", stream, err)
		}
	}
}

// endTries limits how often the end is read while the oldest message keeps expiring. EndOf has no overall timeout.
const endTries = 1000

// errOldestGone means that the oldest message expired during the request.
var errOldestGone = errors.New("the oldest message is gone")

func readEnd(ctx context.Context, s jetstream.Stream, state jetstream.StreamState) (End, error) {
	end := End{Last: state.LastSeq, First: state.FirstSeq, Messages: state.Msgs, Bytes: state.Bytes}
	cluster := s.CachedInfo().Cluster
	end.Clustered = cluster != nil && cluster.Name != ""
	config := s.CachedInfo().Config
	end.Limit = uint64(max(config.MaxBytes, 0))
	end.PurgeDenied = config.DenyPurge
	end.Atomic = config.AllowAtomicPublish && supportsBatches(config.Metadata[leaderVersionKey])
	if state.Msgs == 0 {
		return end, nil
	}
	end.Missing = state.LastSeq - state.FirstSeq + 1 - state.Msgs
	newest, stored, err := eventAt(ctx, s, state.LastSeq)
	if err != nil {
		return end, passes(err) // no event precedes the beginning
	}
	end.Newest, end.Stored = newest, stored
	if end.Cursor, err = ParseCursor(newest.Cursor); err != nil {
		return End{}, err
	}
	end.Before, err = beforeOldest(ctx, s, state.FirstSeq)
	return end, err
}

// passes returns nil if err only means that there is no event at that position, else err.
func passes(err error) error {
	if errors.Is(err, ErrMalformed) || errors.Is(err, jetstream.ErrMsgNotFound) {
		return nil
	}
	return err
}

func beforeOldest(ctx context.Context, s jetstream.Stream, seq uint64) (Cursor, error) {
	e, _, err := eventAt(ctx, s, seq)
	if errors.Is(err, jetstream.ErrMsgNotFound) {
		return Cursor{}, errOldestGone
	}
	if err != nil {
		return Cursor{}, passes(err) // a foreign message has no cursor
	}
	return e.cursorBefore()
}

// cursorBefore returns the outbox's position before an event of a stream.
func (e Event) cursorBefore() (Cursor, error) {
	c, err := ParseCursor(e.Cursor)
	return c.After(e.Lane, e.Position-1), err
}

// cursorAt returns the cursor in the message at seq. For a missing or foreign message it returns
// the zero Cursor.
func cursorAt(ctx context.Context, s jetstream.Stream, seq uint64) (Cursor, error) {
	e, _, err := eventAt(ctx, s, seq)
	if err != nil {
		return Cursor{}, passes(err)
	}
	return ParseCursor(e.Cursor)
}

func eventAt(ctx context.Context, s jetstream.Stream, seq uint64) (Event, time.Time, error) {
	m, err := s.GetMsg(ctx, seq)
	if err != nil {
		return Event{}, time.Time{}, fmt.Errorf("read message %d: %w", seq, err)
	}
	e, err := parse(m.Subject, m.Header, m.Data)
	return e, m.Time, err
}

// PurgeStream removes all messages of the stream, so that a refill leaves no gap. Sequences
// continue.
func (b *Bus) PurgeStream(ctx context.Context, stream string) error {
	return b.ask(ctx, func(ctx context.Context) error {
		s, err := b.lookUp(ctx, stream)
		if err != nil {
			return err
		}
		if err := s.Purge(ctx); err != nil {
			return fmt.Errorf("empty stream %s: %w", stream, err)
		}
		return nil
	})
}
