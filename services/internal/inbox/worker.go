package inbox

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"time"

	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/retry"
	"noteworks.dev/services/telemetry"
)

const (
	backoffFirst  = 50 * time.Millisecond
	backoffAtMost = time.Second
)

// life is the state of Start and Stop.
type life struct {
	mu      sync.Mutex
	started bool
	stop    func() // stops taking events
	kill    func() // cancels handlers
	done    sync.WaitGroup
}

// Start begins to consume the stream's events and the dead letters to replay. Database, NATS and
// stream may still be missing. The inbox runs until Stop.
func (in *Inbox) Start(ctx context.Context) error {
	in.life.mu.Lock()
	defer in.life.mu.Unlock()
	if in.life.started {
		return errors.New("inbox: started twice")
	}
	in.life.started = true
	var handling, taking context.Context
	handling, in.life.kill = context.WithCancel(context.WithoutCancel(ctx))
	taking, in.life.stop = context.WithCancel(handling)
	for _, w := range []*worker{in.events(), in.replays()} {
		in.life.done.Go(func() { w.run(taking, handling) })
	}
	in.life.done.Go(func() { in.purge(taking) })
	return nil
}

// Stop takes no more events and waits for running handlers until ctx ends. It then returns ctx's
// error.
func (in *Inbox) Stop(ctx context.Context) error {
	in.life.mu.Lock()
	defer in.life.mu.Unlock()
	if !in.life.started {
		return nil
	}
	in.life.stop()
	defer in.life.kill()
	done := make(chan struct{})
	go func() {
		in.life.done.Wait()
		close(done)
	}()
	select {
	case <-done:
		return nil
	case <-ctx.Done():
		in.life.kill()
		<-done
		return fmt.Errorf("inbox: stop: %w", ctx.Err())
	}
}

// worker reads one stream: the events, or the requests to replay dead letters.
type worker struct {
	*Inbox
	reader *event.Reader
	replay bool
}

func (in *Inbox) events() *worker {
	cfg := event.ReaderConfig{Stream: in.cfg.Stream, Consumer: in.cfg.Consumer, Filter: in.cfg.Filter, AckWait: in.cfg.AckWait, Linger: in.cfg.Linger}
	return &worker{Inbox: in, reader: in.bus.Reader(cfg, in.ledger)}
}

func (in *Inbox) replays() *worker {
	cfg := event.ReaderConfig{
		Stream: event.StreamDead, Consumer: in.cfg.Consumer + "-replay", Filter: event.ReplaySubject(in.cfg.Consumer), AckWait: in.cfg.AckWait,
	}
	return &worker{Inbox: in, reader: in.bus.Reader(cfg, nil), replay: true}
}

// run opens session after session until taking ends.
func (w *worker) run(taking, handling context.Context) {
	delay := backoffFirst
	var before string
	for {
		began := time.Now()
		err := w.session(taking, handling)
		if taking.Err() != nil {
			return
		}
		if time.Since(began) > backoffAtMost {
			delay, before = backoffFirst, ""
		}
		if err.Error() != before { // repeated errors are logged once
			w.log.InfoContext(taking, "consuming interrupted", slog.Bool("replay", w.replay), telemetry.Err(err))
			before = err.Error()
		}
		if !retry.Wait(taking, delay) {
			return
		}
		delay = min(2*delay, backoffAtMost)
	}
}

// session consumes over one connection. It always returns an error.
func (w *worker) session(taking, handling context.Context) error {
	if w.replay {
		if err := w.deadStream(taking); err != nil {
			return err
		}
	}
	s, err := w.reader.Open(taking)
	if err != nil {
		return err
	}
	defer s.Close()
	measuring, stop := context.WithCancel(taking)
	defer stop()
	go w.measure(measuring, s)
	return w.consume(taking, handling, s)
}

func (w *worker) deadStream(ctx context.Context) error {
	if err := w.bus.Await(ctx, nil); err != nil {
		return err
	}
	return w.bus.EnsureStream(ctx, event.StreamDead)
}

func (w *worker) consume(taking, handling context.Context, s *event.Session) error {
	delay := backoffFirst
	held := &throttle{resting: map[subject]*rest{}}
	if !w.replay { // dead letters are replayed in any order
		held.intervals = w.intervals
	}
	defer held.giveBack()
	for {
		waiting, cancel := held.untilDue(taking)
		arrived, err := s.Batch(waiting, w.cfg.Batch)
		cancel()
		if err != nil && !errors.Is(err, context.DeadlineExceeded) {
			return err
		}
		batch := held.pass(w.jobsOf(handling, arrived), time.Now())
		if w.alive(handling, batch) {
			delay = backoffFirst
			continue
		}
		if delay == backoffFirst {
			w.log.WarnContext(taking, "events are delayed: a dependency of their handlers is unavailable", slog.Int("events", len(batch)))
		}
		if !retry.Wait(taking, delay) {
			return taking.Err()
		}
		delay = min(2*delay, backoffAtMost)
	}
}

// alive processes a batch, and regularly extends AckWait for its deliveries.
func (w *worker) alive(ctx context.Context, batch []*job) (available bool) {
	done := make(chan struct{})
	defer close(done)
	go func() {
		tick := time.NewTicker(w.cfg.AckWait / 3)
		defer tick.Stop()
		for {
			select {
			case <-tick.C:
				for _, d := range batch {
					_ = d.Working() // fails for answered deliveries, which is harmless
				}
			case <-done:
				return
			}
		}
	}()
	return w.process(ctx, slices.Clone(batch)) // it sorts them
}

// measure regularly measures the consumer's lag and counts its dead letters. It also corrects the
// configuration of the dead-letter stream, which has no relay.
func (w *worker) measure(ctx context.Context, s *event.Session) {
	for {
		waiting, unacknowledged, err := s.Pending(ctx)
		if w.replay {
			if err := w.bus.EnsureStream(ctx, event.StreamDead); err != nil {
				w.log.DebugContext(ctx, "dead-letter stream not checked", telemetry.Err(err))
			}
			if n, err := w.bus.CountDeadLetters(ctx, w.cfg.Consumer); err == nil {
				w.meter.dead.Store(int64(n)) //nolint:gosec // bounded by the stream
			}
		} else if err == nil {
			w.meter.lag(waiting, unacknowledged)
		}
		if !retry.Wait(ctx, w.cfg.MeasureInterval) {
			return
		}
	}
}

func (in *Inbox) purge(ctx context.Context) {
	for retry.Wait(ctx, in.cfg.PurgeInterval) {
		removed, err := in.ledger.purge(ctx, time.Now().Add(-Retention))
		if err != nil && ctx.Err() == nil {
			in.log.WarnContext(ctx, "inbox not purged", telemetry.Err(err))
		}
		if removed > 0 {
			in.log.InfoContext(ctx, "inbox purged", slog.Int64("rows", removed))
		}
	}
}
