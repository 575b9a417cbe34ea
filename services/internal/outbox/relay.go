package outbox

import (
	"context"
	"errors"
	"log/slog"
	"time"

	"go.opentelemetry.io/otel/codes"
	"go.opentelemetry.io/otel/propagation"
	semconv "go.opentelemetry.io/otel/semconv/v1.43.0"
	"go.opentelemetry.io/otel/trace"

	"noteworks.dev/services/internal/background"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/telemetry"
)

const (
	// connectTimeout limits connecting to the database and housekeeping in it. For other queries
	// see queryTimeout.
	connectTimeout = 5 * time.Second
	// behindAfter is the age of an unpublished event from which the events after it count as a
	// backlog. Gateways hold a backlog back, so a short burst must not count.
	behindAfter = 10 * time.Second
)

// relay is the state of the active relay.
type relay struct {
	*Outbox
	journal  *journal
	stopping <-chan struct{}

	known   bool         // whether the published cursor is known
	next    event.Cursor // the cursor after the last event given to the chain
	acked   cursorBox    // the cursor acknowledged by the stream
	backlog event.Cursor // the end of what was committed when the chain began, or when the relay last fell behind
	worked  time.Time    // when the chain began, or last got an event
	rotated time.Time
	audited time.Time
	rows    []event.Event

	stuck      stuck
	explained  uint64 // number of messages missing in the stream because they were also forgotten in the outbox
	forgetting *round // nil if there is none

	inspected   time.Time // zero if the next inspection is due at once
	allowance   int64     // bytes that may be published before the next inspection
	refused     bool      // the last chain ended at a full stream, which has not been trimmed since
	trimTrouble trouble
}

// lead relays over one chain after another. It returns a database error or errStopped.
func (r *relay) lead(ctx context.Context) error {
	pause := backoff{}
	for {
		began := time.Now()
		err := r.chain(ctx)
		var lost *databaseError
		if ctx.Err() != nil || errors.Is(err, errStopped) || errors.As(err, &lost) {
			return err
		}
		r.refused = errors.Is(err, event.ErrFull)
		r.meter.failures.Add(ctx, 1, r.meter.attrs)
		r.log.WarnContext(ctx, "relay restarts from the stream's last message", telemetry.Err(err))
		if why := r.stuck.after(err, time.Now()); why != "" {
			r.remake(ctx, why)
		}
		if !pause.wait(ctx, r.stopping, time.Since(began)) {
			return errStopped
		}
		if err := r.housekeep(ctx); err != nil {
			return err
		}
	}
}

// chain waits for NATS, finds out which events are published, and publishes the rest until it
// fails.
func (r *relay) chain(ctx context.Context) error {
	if err := r.awaitBus(ctx); err != nil {
		return err
	}
	r.explained = 0 // the stream may be a different one
	end, err := r.verify(ctx)
	if err != nil {
		return err
	}
	r.stuck.at(end.Last)
	if err := r.makeRoom(ctx, end); err != nil { // a full stream would end the chain at once
		return err
	}
	chain, err := r.bus.Chain(r.cfg.Stream, end)
	if err != nil {
		return err
	}
	defer chain.Close()
	r.dropHanded() // forgotten events must not be published again
	r.forgetting = nil
	if r.backlog, err = r.journal.end(ctx); err != nil {
		return &databaseError{err}
	}
	r.known, r.next = true, end.Cursor
	r.acked.store(end.Cursor)
	r.audited, r.worked = time.Time{}, time.Now()
	return r.pump(ctx, chain)
}

// awaitBus waits for NATS, and measures the growing backlog meanwhile.
func (r *relay) awaitBus(ctx context.Context) error {
	for {
		waiting, cancel := context.WithTimeout(ctx, r.cfg.AuditInterval)
		err := r.bus.Await(waiting, r.stopping)
		stopped := waiting.Err() == nil
		cancel()
		switch {
		case err == nil:
			return nil
		case ctx.Err() != nil:
			return ctx.Err()
		case stopped:
			return errStopped
		}
		if err := r.housekeep(ctx); err != nil {
			return err
		}
	}
}

// pump publishes the events after the cursor, and waits for more.
func (r *relay) pump(ctx context.Context, chain *event.Chain) error {
	poll := time.NewTicker(r.cfg.PollInterval)
	defer poll.Stop()
	for {
		more, err := r.publishNext(ctx, chain)
		if err != nil {
			return err
		}
		if err := r.inspect(ctx, chain); err != nil {
			return err
		}
		if err := r.audit(ctx); err != nil {
			return err
		}
		forgetting, err := r.forget(ctx)
		if err != nil {
			return err
		}
		if more || forgetting || r.inspected.IsZero() {
			continue
		}
		if err := r.await(ctx, chain, poll); err != nil {
			return err
		}
	}
}

// await returns when the relay must read the outbox. Until then it publishes events that it
// receives in memory.
func (r *relay) await(ctx context.Context, chain *event.Chain, poll *time.Ticker) error {
	for {
		select {
		case e := <-r.handed:
			inLine, err := r.publishHanded(ctx, chain, e)
			if err != nil || !inLine || r.allowance <= 0 {
				return err
			}
		case <-r.woken:
			return nil
		case <-poll.C:
			poll.Reset(background.Pause(r.worked, r.cfg.PollInterval, r.cfg.AuditInterval/2))
			if !chain.Unbroken() {
				return errors.Join(event.ErrDisconnected, chain.Err())
			}
			return nil
		case <-chain.Failed():
			return chain.Err()
		case <-r.stopping:
			return r.finish(ctx, chain)
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// publishHanded publishes e if no unpublished event precedes it in its lane. It reports whether e
// is published, now or earlier.
func (r *relay) publishHanded(ctx context.Context, chain *event.Chain, e placed) (inLine bool, err error) {
	switch {
	case r.next.Covers(e.Lane, e.Position):
		return true, nil
	case r.next.Covers(e.Lane, e.before):
		return true, r.publish(ctx, chain, e.Event)
	}
	return false, nil
}

// publishNext publishes one read of events, and reports whether there may be more.
func (r *relay) publishNext(ctx context.Context, chain *event.Chain) (more bool, err error) {
	if r.rows, err = r.journal.after(ctx, r.next, r.rows[:0]); err != nil {
		return false, &databaseError{err}
	}
	for i := range r.rows {
		if err := r.publish(ctx, chain, r.rows[i]); err != nil {
			return false, err
		}
	}
	return len(r.rows) == readAtMost, nil
}

func (r *relay) publish(ctx context.Context, chain *event.Chain, e event.Event) error {
	cursor := r.next.After(e.Lane, e.Position)
	if r.backlog.Before(cursor) && r.cfg.Now().Sub(e.Time) > behindAfter {
		end, err := r.journal.end(ctx)
		if err != nil {
			return &databaseError{err}
		}
		r.backlog = end
	}
	e.Source, e.Cursor, e.Overtaken = r.cfg.Source, cursor.String(), !r.backlog.Before(cursor)
	span := r.span(&e)
	done := func(err error) {
		if err != nil {
			span.SetStatus(codes.Error, err.Error())
			span.SetAttributes(semconv.ErrorType(err))
			span.End()
			return
		}
		r.acked.store(cursor)
		r.meter.published.Add(ctx, 1, r.meter.attrs)
		span.End()
	}
	if err := chain.Publish(ctx, e, done); err != nil {
		return err
	}
	r.next, r.worked = cursor, time.Now()
	r.allowance -= int64(e.Size()) //nolint:gosec // at most 1 MiB
	return nil
}

// span continues the trace of the transaction that appended e, and puts the publish span's context
// into e for consumers.
func (r *relay) span(e *event.Event) trace.Span {
	if !e.Recorded() {
		return trace.SpanFromContext(context.Background())
	}
	stored := propagation.MapCarrier{"traceparent": e.TraceParent, "tracestate": e.TraceState}
	ctx := r.tel.Propagator.Extract(context.Background(), stored)
	ctx, span := r.tracer.Start(ctx, "publish "+e.Type, trace.WithSpanKind(trace.SpanKindProducer))
	if span.IsRecording() {
		span.SetAttributes(
			semconv.MessagingSystemKey.String("nats"),
			semconv.MessagingOperationName("publish"),
			semconv.MessagingOperationTypeSend,
			semconv.MessagingDestinationName(r.cfg.Stream),
			semconv.MessagingMessageID(e.ID),
			telemetry.EventTag.String(e.Type),
		)
	}
	carrier := propagation.MapCarrier{}
	r.tel.Propagator.Inject(ctx, carrier)
	e.TraceParent, e.TraceState = carrier["traceparent"], carrier["tracestate"]
	return span
}

// finish publishes the events that were committed before the stop.
func (r *relay) finish(ctx context.Context, chain *event.Chain) error {
	for {
		more, err := r.publishNext(ctx, chain)
		if err != nil {
			return err
		}
		if !more {
			break
		}
	}
	if err := chain.Drain(ctx); err != nil {
		return err
	}
	return errStopped
}

// inspect checks whether the stream still matches the chain, and trims it. It does so regularly, on
// a request to refill, and before a small stream can fill up.
func (r *relay) inspect(ctx context.Context, chain *event.Chain) error {
	if time.Since(r.inspected) < r.cfg.AuditInterval && r.allowance > 0 && r.refill.Load() == 0 {
		return nil
	}
	if err := chain.Drain(ctx); err != nil {
		return err
	}
	end, err := r.verify(ctx)
	if err != nil {
		return err
	}
	if end.Last != chain.Last() || end.Cursor != r.next {
		return event.ErrFenced
	}
	return r.makeRoom(ctx, end)
}

// makeRoom runs one step of trimming, and schedules the next inspection.
func (r *relay) makeRoom(ctx context.Context, end event.End) error {
	more, err := r.trim(ctx, end)
	r.refused = false
	r.allowance = int64(kept(end) / 4) //nolint:gosec // at most keepAtMost
	r.inspected = time.Now()
	if more {
		r.inspected = time.Time{}
	}
	return err
}

// audit starts due deletions and runs the housekeeping, at the start and then regularly.
func (r *relay) audit(ctx context.Context) error {
	if time.Since(r.audited) < r.cfg.AuditInterval {
		return nil
	}
	first := r.audited.IsZero()
	r.audited = time.Now()
	if err := r.beginForgetting(ctx, first); err != nil {
		return err
	}
	return r.housekeep(ctx)
}

// housekeep measures the backlog and rotates partitions. It returns only database errors.
func (r *relay) housekeep(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, connectTimeout)
	defer cancel()
	var published *event.Cursor
	if r.known {
		cursor := r.acked.load()
		published = &cursor
		b, err := r.journal.backlog(ctx, cursor)
		if err != nil {
			return &databaseError{err}
		}
		r.meter.set(b)
	} else if err := r.journal.alive(ctx); err != nil {
		return &databaseError{err}
	}
	if time.Since(r.rotated) < r.cfg.RotateInterval {
		return nil
	}
	made, dropped, err := r.journal.rotate(ctx, r.cfg.Retention, published)
	if err != nil {
		return &databaseError{err}
	}
	r.rotated = time.Now()
	if made+dropped > 0 {
		r.log.InfoContext(ctx, "outbox rotated", slog.Int("made", made), slog.Int("dropped", dropped))
	}
	return nil
}
