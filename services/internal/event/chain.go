package event

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

// Window is the maximum number of publishes that a Chain has in flight. Too many at once stall
// JetStream.
const Window = 256

// ackTimeout is how long a publish may stay unacknowledged before the chain fails.
const ackTimeout = 5 * time.Second

// ErrFenced means that the stream's end changed: another writer published, or messages were lost.
// Open a new chain.
var ErrFenced = errors.New("another writer changed the stream")

// ErrFull means that a publish does not fit into the stream's limit.
var ErrFull = errors.New("the stream is full")

// ErrNoAck means that NATS is connected but did not acknowledge a publish.
var ErrNoAck = errors.New("no acknowledgement")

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
// knows no id at all. So a chain in a cluster names none, and has only one atomic batch in flight while
// it collects the next. Without atomic batches, that is one event for each round trip.
type Chain struct {
	bus        *Bus
	stream     string
	connection uint64
	id         string
	sub        *nats.Subscription
	inbox      string
	room       chan struct{} // one token for each unacknowledged publish
	begin      End

	mu          sync.Mutex
	sent, acked uint64    // numbers of publishes
	waiting     []pending // oldest first: those in flight, then those for the next batch
	err         error
	failed      chan struct{}
	clock       *time.Timer
}

// pending is a publish that is not acknowledged.
type pending struct {
	msg    *nats.Msg
	size   uint64
	sentAt time.Time
	done   func(error)
}

// Chain starts a chain after end. The chain fails when the connection breaks, because publishes may
// be lost with it.
func (b *Bus) Chain(stream string, end End) (*Chain, error) {
	connection := b.connection()
	if connection == 0 {
		return nil, ErrDisconnected
	}
	id := nats.NewInbox()[len(nats.InboxPrefix):]
	c := &Chain{
		bus: b, stream: stream, connection: connection, id: id, inbox: b.nc.NewInbox() + ".",
		room: make(chan struct{}, maxPending(end)), begin: end, failed: make(chan struct{}),
	}
	sub, err := b.nc.Subscribe(c.inbox+"*", c.answer)
	if err != nil {
		return nil, fmt.Errorf("subscribe to acknowledgements: %w", err)
	}
	c.sub = sub
	c.clock = time.AfterFunc(ackTimeout, c.checkTime)
	return c, nil
}

func maxPending(end End) int {
	switch {
	case !end.Clustered:
		return Window
	case end.Atomic:
		return 2 * maxBatch
	}
	return 1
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
	next, err := c.enqueue(pending{msg: messageOf(e), size: e.Size(), done: done})
	if err != nil {
		return err
	}
	if err := c.send(next); err != nil {
		c.fail(err)
		return c.Err()
	}
	return nil
}

// enqueue adds a publish, and returns the messages to send now.
func (c *Chain) enqueue(p pending) ([]*nats.Msg, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.err != nil {
		return nil, c.err
	}
	c.waiting = append(c.waiting, p)
	return c.takeNext(), nil
}

// takeNext returns the messages that may be sent now, and counts them as sent. The caller holds mu.
func (c *Chain) takeNext() []*nats.Msg {
	inFlight := int(c.sent - c.acked) //nolint:gosec // at most Window
	unsent := c.waiting[inFlight:]
	if len(unsent) == 0 || c.begin.Clustered && inFlight > 0 {
		return nil
	}
	batch := make([]*nats.Msg, batchLength(unsent, c.begin.Limit))
	now := time.Now()
	for i := range batch {
		batch[i] = unsent[i].msg
		unsent[i].sentAt = now
	}
	c.fence(batch[0].Header)
	if len(batch) > 1 {
		markAtomic(batch, c.attempt(c.sent))
	}
	c.sent += uint64(len(batch))
	batch[len(batch)-1].Reply = c.inbox + strconv.FormatUint(c.sent-1, 10)
	return batch
}

// fence adds the conditions under which the stream accepts the next publish.
func (c *Chain) fence(h nats.Header) {
	h[jetstream.ExpectedLastSeqHeader] = []string{strconv.FormatUint(c.begin.Last+c.sent, 10)}
	if c.sent == 0 {
		h[jetstream.ExpectedStreamHeader] = []string{c.stream}
	}
	if c.begin.Clustered {
		return
	}
	h[jetstream.MsgIDHeader] = []string{c.attempt(c.sent)}
	if c.sent > 0 {
		h[jetstream.ExpectedLastMsgIDHeader] = []string{c.attempt(c.sent - 1)} // no other stream contains this id
	}
}

func (c *Chain) attempt(n uint64) string { return c.id + "-" + strconv.FormatUint(n, 10) }

func (c *Chain) send(messages []*nats.Msg) error {
	for _, msg := range messages {
		if err := c.bus.nc.PublishMsg(msg); err != nil {
			return fmt.Errorf("publish: %w", err)
		}
	}
	return nil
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
	// An accepted publish proves that the earlier ones are stored, because it names its predecessor
	// or commits their batch.
	count := int(n - c.acked + 1)
	ready := c.waiting[:count:count]
	c.waiting = c.waiting[count:]
	c.acked = n + 1
	next := c.takeNext()
	c.mu.Unlock()
	err = c.send(next)
	for _, u := range ready {
		u.done(nil)
		<-c.room
	}
	if err != nil {
		c.fail(err)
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
	if strings.Contains(ack.Error.Description, "maximum bytes exceeded") { // its code is that of any failure to store
		return fmt.Errorf("publish: %w: %w", ErrFull, ack.Error)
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
	late := len(c.waiting) > 0 && time.Since(c.waiting[0].sentAt) > ackTimeout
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
func (c *Chain) Last() uint64 {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.begin.Last + c.sent
}
