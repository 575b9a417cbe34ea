package event

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
	"sync"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

// Window is the maximum number of unacknowledged publishes in a Chain. Too many at once stall
// JetStream.
const Window = 256

// ackTimeout is how long a publish may stay unacknowledged before the chain fails.
const ackTimeout = 5 * time.Second

// ErrFenced means that the stream's end changed: another writer published, or messages were lost.
// Open a new chain.
var ErrFenced = errors.New("another writer changed the stream")

// ErrNoAck means that NATS is connected but did not acknowledge a publish.
var ErrNoAck = errors.New("no acknowledgement")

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
	// Bytes is the size of the messages on disk.
	Bytes uint64
	// Missing is the number of messages that were forgotten or lost between the oldest and the
	// newest, the newest included.
	Missing uint64
	// Clustered reports whether the stream is in a cluster, where it can get replicas at any time.
	Clustered bool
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

// Chain is a series of publishes. The stream accepts each one only if its previous message is the
// chain's previous publish; for the first publish, only if the stream's end has not changed. So the
// accepted part of a chain continues the stream without a gap, whatever other writers do, and the
// cursor in its last message is correct.
//
// The expected sequence alone does not guarantee this. If the first of two pipelined publishes is
// rejected, another writer's message can take its sequence, and the second publish then finds the
// sequence that it expects. Hence each publish also names its predecessor's message id. Ids are
// unique for each chain and attempt, so the server's duplicate window never drops one.
//
// A replica of NATS 2.15 takes a wrong predecessor's id for a write error, and stops working; a new replica
// knows no id at all. So a chain in a cluster names none, and waits for each acknowledgement before the next publish.
type Chain struct {
	bus        *Bus
	stream     string
	connection uint64
	id         string
	sub        *nats.Subscription
	inbox      string
	room       chan struct{} // one token for each unacknowledged publish

	last uint64 // the sequence that the next publish expects; only the publisher uses it
	sent uint64 // number of publishes; only the publisher uses it

	mu      sync.Mutex
	acked   uint64
	waiting []underway // in order of publishing, oldest first
	err     error
	failed  chan struct{}
	clock   *time.Timer
}

type underway struct {
	at   time.Time
	done func(error)
}

// Chain starts a chain after end. The chain fails when the connection breaks, because publishes may
// be lost with it.
func (b *Bus) Chain(stream string, end End) (*Chain, error) {
	connection := b.connection()
	if connection == 0 {
		return nil, ErrDisconnected
	}
	id := nats.NewInbox()[len(nats.InboxPrefix):]
	window := Window
	if end.Clustered {
		window = 1
	}
	c := &Chain{
		bus: b, stream: stream, connection: connection, id: id, inbox: b.nc.NewInbox() + ".",
		room: make(chan struct{}, window), last: end.Last, failed: make(chan struct{}),
	}
	sub, err := b.nc.Subscribe(c.inbox+"*", c.answer)
	if err != nil {
		return nil, fmt.Errorf("subscribe to acknowledgements: %w", err)
	}
	c.sub = sub
	c.clock = time.AfterFunc(ackTimeout, c.checkTime)
	return c, nil
}

// Publish sends e as the next message of the chain. It waits while the window is full, and never
// for e's acknowledgement. done is called once, in order, when e is stored or the chain has failed.
// After a failure the chain stores nothing more, and Publish returns the failure.
func (c *Chain) Publish(ctx context.Context, e Event, done func(error)) error {
	select {
	case c.room <- struct{}{}:
	case <-c.failed:
		return c.Err()
	case <-ctx.Done():
		return ctx.Err()
	}
	if !c.enlist(done) {
		return c.Err()
	}
	msg := &nats.Msg{Subject: e.Subject(), Reply: c.inbox + strconv.FormatUint(c.sent, 10), Header: headersOf(e), Data: e.Data}
	c.fence(msg.Header)
	c.sent++
	c.last++
	if err := c.bus.nc.PublishMsg(msg); err != nil {
		c.fail(fmt.Errorf("publish: %w", err))
		return c.Err()
	}
	return nil
}

func (c *Chain) fence(h nats.Header) {
	h[jetstream.ExpectedLastSeqHeader] = []string{strconv.FormatUint(c.last, 10)}
	h[jetstream.MsgIDHeader] = []string{c.attempt(c.sent)}
	if c.sent == 0 {
		h[jetstream.ExpectedStreamHeader] = []string{c.stream}
		return
	}
	if cap(c.room) > 1 {
		h[jetstream.ExpectedLastMsgIDHeader] = []string{c.attempt(c.sent - 1)} // no other stream contains this id
	}
}

func (c *Chain) attempt(n uint64) string { return c.id + "-" + strconv.FormatUint(n, 10) }

func (c *Chain) enlist(done func(error)) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.err != nil {
		return false
	}
	c.waiting = append(c.waiting, underway{at: time.Now(), done: done})
	return true
}

// answer handles one acknowledgement. They arrive in the order of publishing; a gap means that one
// was lost.
func (c *Chain) answer(m *nats.Msg) {
	if err := refusal(m); err != nil {
		c.fail(err)
		return
	}
	n, err := strconv.ParseUint(m.Subject[len(c.inbox):], 10, 64)
	if err != nil {
		return
	}
	c.mu.Lock()
	if c.err != nil || n < c.acked {
		c.mu.Unlock()
		return
	}
	// An accepted publish proves that the earlier ones are stored, because each names its
	// predecessor.
	count := int(n - c.acked + 1)
	ready := c.waiting[:count:count]
	c.waiting = c.waiting[count:]
	c.acked = n + 1
	c.mu.Unlock()
	for _, u := range ready {
		u.done(nil)
		<-c.room
	}
}

// refusal returns the error in an acknowledgement, or nil.
func refusal(m *nats.Msg) error {
	if len(m.Data) == 0 {
		return fmt.Errorf("publish: %w", nats.ErrNoResponders) // no stream has this subject
	}
	var ack struct {
		Error *jetstream.APIError `json:"error"`
	}
	if err := json.Unmarshal(m.Data, &ack); err != nil {
		return fmt.Errorf("publish: acknowledgement: %w", err)
	}
	if ack.Error == nil {
		return nil
	}
	switch ack.Error.ErrorCode {
	case jetstream.JSErrCodeStreamWrongLastSequence, jetstream.JSErrCodeStreamWrongLastSequenceConstant, errCodeWrongLastMsgID:
		return fmt.Errorf("publish: %w: %w", ErrFenced, ack.Error)
	}
	return fmt.Errorf("publish: %w", ack.Error)
}

// errCodeWrongLastMsgID is JSStreamWrongLastMsgIDErrF in the server's errors.json. nats.go does not
// define it.
const errCodeWrongLastMsgID jetstream.ErrorCode = 10070

func (c *Chain) fail(err error) {
	c.mu.Lock()
	if c.err != nil {
		c.mu.Unlock()
		return
	}
	c.err = err
	close(c.failed)
	given := c.waiting
	c.waiting = nil
	c.mu.Unlock()
	for _, u := range given {
		u.done(err)
	}
}

// checkTime fails the chain when its oldest publish is older than ackTimeout. Otherwise it
// schedules the next check.
func (c *Chain) checkTime() {
	c.mu.Lock()
	late := len(c.waiting) > 0 && time.Since(c.waiting[0].at) > ackTimeout
	over := c.err != nil
	c.mu.Unlock()
	switch {
	case over:
	case late:
		c.fail(fmt.Errorf("publish: %w within %v", ErrNoAck, ackTimeout))
	default:
		c.clock.Reset(ackTimeout / 2)
	}
}

// Failed returns a channel that closes when the chain fails.
func (c *Chain) Failed() <-chan struct{} { return c.failed }

// Err returns the chain's failure, or nil.
func (c *Chain) Err() error {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.err
}

// Unbroken reports whether the chain has not failed and its connection has not changed.
func (c *Chain) Unbroken() bool { return c.Err() == nil && c.bus.connection() == c.connection }

// errClosed is the result of publishes that are unacknowledged when the chain closes.
var errClosed = errors.New("chain closed")

// Close ends the chain. Unacknowledged publishes may or may not be stored.
func (c *Chain) Close() {
	c.fail(errClosed)
	c.clock.Stop()
	_ = c.sub.Unsubscribe() // fails only on a closed connection
}

// Drain waits until all publishes are acknowledged or the chain has failed. Do not publish during
// Drain.
func (c *Chain) Drain(ctx context.Context) error {
	for range cap(c.room) {
		select {
		case c.room <- struct{}{}:
		case <-c.failed:
			return c.Err()
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	for range cap(c.room) {
		<-c.room
	}
	return nil
}

// Last returns the stream's last sequence after Drain.
func (c *Chain) Last() uint64 { return c.last }
