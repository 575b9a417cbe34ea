package event

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"time"

	"github.com/nats-io/nats.go/jetstream"

	"noteworks.dev/services/internal/retry"
	"noteworks.dev/services/telemetry"
)

// TailConfig names the streams to follow.
type TailConfig struct {
	Streams []string
	// Since is how far back to begin; 0 means now.
	Since time.Duration
	// Ready, if set, is called once, after all messages that were in the streams at the start have
	// been handled. A missing stream counts as empty.
	Ready func()
	// Following, if set, is called with true when the tail has handled all messages that a stream
	// contained when following began, and with false when following is interrupted after that. A
	// missing stream counts as followed.
	Following func(stream string, caughtUp bool)
	// OnPosition, if set, is called with the position of a stream's outbox when following begins
	// and the stream contains only events older than Since.
	OnPosition func(stream string, at Cursor)
	// OnGap, if set, is called before an event if earlier ones may be missing: the stream was
	// trimmed before the tail had read them.
	OnGap func(stream string)
}

const (
	// tailIdle is how long the server keeps the consumer of a silent tail.
	tailIdle      = 30 * time.Second
	tailRetry     = 100 * time.Millisecond
	tailRetryMost = 2 * time.Second
)

// Tail calls handle for each event of the streams, in each stream's order and one at a time, until
// ctx ends. It returns ctx's error. It survives restarts of NATS: it continues after the last
// handled event. If that event is no longer at its position because the stream was lost and
// refilled, it starts again from Since before the loss. So events may arrive more than once, but no
// event published while Tail runs is missing without a call of OnGap. Callers that must not act
// twice compare Lane and Position with the last ones of that Source. Tail logs and skips messages
// that are not events. The functions of cfg, except Ready, also never run at the same time as handle.
func (b *Bus) Tail(ctx context.Context, cfg TailConfig, handle func(Event)) error {
	var one sync.Mutex
	var caughtUp, done sync.WaitGroup
	for _, stream := range cfg.Streams {
		caughtUp.Add(1)
		t := &tail{bus: b, cfg: cfg, stream: stream, begin: time.Now().Add(-cfg.Since), caughtUp: sync.OnceFunc(caughtUp.Done)}
		t.handle = func(e Event) {
			one.Lock()
			defer one.Unlock()
			handle(e)
		}
		t.one = &one
		done.Go(func() { t.run(ctx) })
	}
	if cfg.Ready != nil {
		done.Go(func() {
			caughtUp.Wait()
			if ctx.Err() == nil {
				cfg.Ready()
			}
		})
	}
	done.Wait()
	return ctx.Err()
}

// tail follows one stream.
type tail struct {
	bus    *Bus
	cfg    TailConfig
	stream string
	begin  time.Time
	handle func(Event)

	one      *sync.Mutex
	caughtUp func()
	current  bool   // last value passed to Following
	until    uint64 // last sequence of the stream when the session began, or 0 if there was nothing to handle; after it, the tail has caught up
	seen     Mark
	lost     time.Time // when the last session ended

	continuity continuity
}

func (t *tail) run(ctx context.Context) {
	defer t.caughtUp()
	delay := tailRetry
	for ctx.Err() == nil {
		before := t.seen.Seq
		err := t.follow(ctx)
		if ctx.Err() != nil {
			return
		}
		if !errors.Is(err, ErrNoStream) {
			t.interrupted()
		}
		if t.seen.Seq != before {
			delay = tailRetry
		}
		t.bus.log.DebugContext(ctx, "tail interrupted", slog.String("stream", t.stream), telemetry.Err(err))
		if !errors.Is(err, ErrSessionOver) {
			if !retry.Wait(ctx, delay) {
				return
			}
			delay = min(2*delay, tailRetryMost)
		}
	}
}

// follow handles events over one connection. It always returns an error.
func (t *tail) follow(ctx context.Context) error {
	connection, err := t.bus.await(ctx)
	if err != nil {
		return err
	}
	api, cancel := t.bus.apiContext(ctx)
	defer cancel()
	began := time.Now()
	stream, err := t.bus.lookUp(api, t.stream)
	roundTrip := time.Since(began)
	if errors.Is(err, ErrNoStream) {
		t.continuity.expect(1, Cursor{})
		t.isCurrent()
	}
	if err != nil {
		return err
	}
	if err := t.resume(api, stream); err != nil {
		return err
	}
	consumer, err := stream.CreateConsumer(api, t.consumerConfig())
	if err != nil {
		return fmt.Errorf("tail %s: %w", t.stream, err)
	}
	t.until = 0
	if consumer.CachedInfo().NumPending > 0 {
		t.until = max(stream.CachedInfo().State.LastSeq, 1)
	}
	if err := t.reportPosition(api, stream); err != nil {
		return err
	}
	r := &Reader{bus: t.bus, cfg: ReaderConfig{Stream: t.stream, Consumer: consumer.CachedInfo().Name, ackNone: true}}
	s, err := r.begin(connection, consumer, roundTrip)
	if err != nil {
		return err
	}
	defer s.forget(stream, r.cfg.Consumer)
	if t.until == 0 {
		t.isCurrent()
	}
	err = t.drain(ctx, s, stream)
	t.lost = time.Now()
	return err
}

// resume resets the tail's position if the stream was replaced.
func (t *tail) resume(ctx context.Context, stream jetstream.Stream) error {
	if t.seen.Seq == 0 {
		return nil
	}
	same, err := stillThere(ctx, stream, t.seen)
	if err != nil || same {
		return err
	}
	t.bus.log.WarnContext(ctx, "tail starts over: the stream was replaced", slog.String("stream", t.stream), slog.Uint64("at", t.seen.Seq))
	t.seen = Mark{}
	t.continuity.replaced = true
	t.begin = t.lost.Add(-t.cfg.Since - clockSkew)
	return nil
}

// clockSkew is the largest accepted difference between the clocks of this process and of NATS.
const clockSkew = time.Minute

func (t *tail) consumerConfig() jetstream.ConsumerConfig {
	cfg := jetstream.ConsumerConfig{
		AckPolicy:         jetstream.AckNonePolicy,
		MemoryStorage:     true,
		Replicas:          1,
		InactiveThreshold: tailIdle,
	}
	if t.seen.Seq > 0 {
		cfg.DeliverPolicy, cfg.OptStartSeq = jetstream.DeliverByStartSequencePolicy, t.seen.Seq+1
		return cfg
	}
	cfg.DeliverPolicy, cfg.OptStartTime = jetstream.DeliverByStartTimePolicy, &t.begin
	return cfg
}

const tailBatch = 64

func (t *tail) drain(ctx context.Context, s *Session, stream jetstream.Stream) error {
	var expect uint64 = 1
	for {
		batch, err := s.Batch(ctx, tailBatch)
		if err != nil {
			return err
		}
		for _, d := range batch {
			if d.consumerSeq != expect {
				return fmt.Errorf("%w: delivery %d came in place of %d", ErrSessionOver, d.consumerSeq, expect)
			}
			expect++
			if err := t.reportGap(ctx, stream, d); err != nil {
				return err
			}
			t.take(ctx, d)
		}
	}
}

// reportGap calls OnGap if events before d may be missing.
func (t *tail) reportGap(ctx context.Context, stream jetstream.Stream, d Delivery) error {
	gap, err := t.continuity.isGapBefore(ctx, stream, d)
	if err != nil || !gap || t.cfg.OnGap == nil {
		return err
	}
	t.one.Lock()
	defer t.one.Unlock()
	t.cfg.OnGap(t.stream)
	return nil
}

func (t *tail) take(ctx context.Context, d Delivery) {
	if d.Err != nil {
		t.bus.log.WarnContext(ctx, "not an event", slog.String("stream", t.stream), slog.Uint64("seq", d.Seq), telemetry.Err(d.Err))
	} else {
		t.handle(d.Event)
	}
	t.seen = d.Mark()
	t.continuity.pass(d)
	// Messages are not counted, because forgotten ones never arrive. A later message always does.
	if d.Seq >= t.until {
		t.isCurrent()
	}
}

// reportPosition reports the outbox's position when no event is due that would carry it.
func (t *tail) reportPosition(ctx context.Context, stream jetstream.Stream) error {
	if t.until > 0 || t.seen.Seq > 0 {
		return nil
	}
	var at Cursor
	last := stream.CachedInfo().State.LastSeq
	if last > 0 {
		var err error
		if at, err = cursorAt(ctx, stream, last); err != nil {
			return err
		}
	}
	t.continuity.expect(last+1, at)
	expired := last > 0 && at == (Cursor{}) // the position is unknown then
	if expired || t.cfg.OnPosition == nil {
		return nil
	}
	t.one.Lock()
	defer t.one.Unlock()
	t.cfg.OnPosition(t.stream, at)
	return nil
}

func (t *tail) isCurrent() {
	t.tell(true)
	t.caughtUp()
}

func (t *tail) interrupted() { t.tell(false) }

func (t *tail) tell(current bool) {
	if t.cfg.Following == nil || t.current == current {
		return
	}
	t.one.Lock()
	defer t.one.Unlock()
	t.current = current
	t.cfg.Following(t.stream, current)
}

// forget ends the session and deletes its consumer, which has no other reader.
func (s *Session) forget(stream jetstream.Stream, consumer string) {
	s.Close()
	if s.reader.bus.connection() != s.connection {
		return // the connection is down; the server deletes the consumer after tailIdle
	}
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	_ = stream.DeleteConsumer(ctx, consumer) // after a failure, the server deletes it after tailIdle
}
