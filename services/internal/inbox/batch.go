package inbox

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"runtime/debug"
	"slices"
	"strings"
	"time"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/codes"
	"go.opentelemetry.io/otel/propagation"
	semconv "go.opentelemetry.io/otel/semconv/v1.43.0"
	"go.opentelemetry.io/otel/trace"
	"gorm.io/gorm"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/telemetry"
)

// job is one delivery in a batch.
type job struct {
	event.Delivery
	handle     handler // nil for an unknown type
	ifReplaced handler // or nil
	ignored    bool    // by Ignore
	span       trace.Span
	// borrowsTrace means that it has replaced a recorded event. If it is replaced too, it is untraced.
	borrowsTrace, untraced bool
	handled                bool // by the current transaction
}

// kind is the event type for metrics. Foreign events share one value, so that they create no new
// series.
func (j *job) kind() string {
	if j.handle == nil {
		return "unknown"
	}
	return j.Event.Type
}

// jobsOf returns a job for each event of a batch. It parks messages that are no events.
func (w *worker) jobsOf(ctx context.Context, batch []event.Delivery) []*job {
	jobs := make([]*job, 0, len(batch))
	for _, d := range batch {
		if d.Err != nil {
			w.fail(ctx, &job{Delivery: d}, Park(d.Err))
			continue
		}
		jobs = append(jobs, &job{
			Delivery: d, handle: w.handlers[d.Event.Type], ifReplaced: w.replaced[d.Event.Type],
			ignored: w.ignored[d.Event.Type],
		})
	}
	return jobs
}

// process handles jobs, and reports whether the database was available.
func (w *worker) process(ctx context.Context, jobs []*job) (available bool) {
	err := w.together(ctx, jobs)
	if err == nil {
		return true
	}
	if len(jobs) == 1 {
		w.fail(ctx, jobs[0], err)
		return !temporary(err)
	}
	return w.oneByOne(ctx, jobs)
}

// oneByOne gives each event its own transaction, so that one failure does not affect the others.
func (w *worker) oneByOne(ctx context.Context, jobs []*job) (available bool) {
	for i, j := range jobs {
		err := w.together(ctx, jobs[i:i+1])
		if err == nil {
			available = true
			continue
		}
		w.fail(ctx, j, err)
		if temporary(err) && ctx.Err() != nil {
			return false
		}
		available = available || !temporary(err)
	}
	return available
}

// together handles jobs in one transaction, and acknowledges them after the commit.
func (w *worker) together(ctx context.Context, jobs []*job) error {
	if len(jobs) == 0 {
		return nil
	}
	for _, j := range jobs {
		w.begin(j)
	}
	if len(jobs) == 1 { // the statements of a single job's transaction belong to its trace
		ctx = pg.InSpan(ctx, jobs[0].span)
	}
	err := w.transaction(ctx, jobs)
	for _, j := range jobs {
		end(j, err)
	}
	if err != nil {
		return err
	}
	for _, j := range jobs {
		w.acknowledge(ctx, j)
	}
	return nil
}

// transaction runs effect. If all jobs belong to one workspace, the transaction begins in it, which
// saves a round trip. Otherwise the jobs are sorted by workspace and keep their order within it, so
// that the transaction enters each workspace once and runs its gathered work once.
func (w *worker) transaction(ctx context.Context, jobs []*job) error {
	ctx, cancel := context.WithTimeout(ctx, w.cfg.Timeout)
	defer cancel()
	first := jobs[0].Event.WorkspaceID
	for _, j := range jobs {
		if j.Event.WorkspaceID != first {
			slices.SortStableFunc(jobs, func(a, b *job) int { return strings.Compare(a.Event.WorkspaceID, b.Event.WorkspaceID) })
			return w.db.Tx(ctx, func(tx *gorm.DB) error { return w.effect(tx, jobs, "") })
		}
	}
	return w.db.InWorkspace(pg.DespiteFreeze(ctx), first, func(tx *gorm.DB) error { return w.effect(tx, jobs, first) })
}

// effect is the body of the transaction. workspace is the one that the transaction begins in.
func (w *worker) effect(tx *gorm.DB, jobs []*job, workspace string) error {
	fresh, err := w.claim(tx, jobs)
	if err != nil {
		return err
	}
	var off gathered
	for _, j := range jobs {
		j.handled = false
		if j.handle == nil || !fresh[j.Event.ID] {
			continue
		}
		delete(fresh, j.Event.ID) // a batch can contain the same event twice
		if j.Event.WorkspaceID != workspace {
			if err := w.finish(tx, &off); err != nil {
				return err
			}
			workspace = j.Event.WorkspaceID
			if err := pg.SwitchWorkspace(tx, workspace); err != nil {
				return err
			}
		}
		if err := w.call(tx, j, &off); err != nil {
			return err
		}
		j.handled = true
	}
	if err := w.finish(tx, &off); err != nil {
		return err
	}
	return w.mark(tx, jobs)
}

func (w *worker) claim(tx *gorm.DB, jobs []*job) (map[string]bool, error) {
	ids := make([]string, 0, len(jobs))
	seen := make(map[string]bool, len(jobs)) // a statement cannot update a row twice
	for _, j := range jobs {
		if j.handle != nil && !seen[j.Event.ID] {
			seen[j.Event.ID] = true
			ids = append(ids, j.Event.ID)
		}
	}
	if len(ids) == 0 {
		return nil, nil
	}
	if w.cfg.Idempotent && !w.replay {
		return w.ledger.unrecorded(tx, ids)
	}
	return w.ledger.claim(tx, ids, w.replay)
}

func (w *worker) mark(tx *gorm.DB, jobs []*job) error {
	if w.replay {
		return nil
	}
	newest := jobs[0]
	for _, j := range jobs {
		if j.Seq > newest.Seq {
			newest = j
		}
	}
	return w.ledger.mark(tx, newest.Mark())
}

// call runs the handler in its span.
func (w *worker) call(tx *gorm.DB, j *job, off *gathered) error {
	ctx := trace.ContextWithSpan(tx.Statement.Context, j.span)
	return w.guard(ctx, func() error { return j.handle(ctx, Tx{DB: tx.WithContext(ctx), Event: j.Event, gathered: off}) },
		telemetry.EventType(j.Event.Type), telemetry.EventID(j.Event.ID))
}

// finish runs the work that handlers have gathered.
func (w *worker) finish(tx *gorm.DB, off *gathered) error {
	return w.guard(tx.Statement.Context, off.finish)
}

// guard runs do and returns a panic as an error.
func (w *worker) guard(ctx context.Context, do func() error, about ...slog.Attr) (err error) {
	defer func() {
		if value := recover(); value != nil {
			w.log.LogAttrs(ctx, slog.LevelError, "handler panicked",
				append(about, slog.Any("panic", value), slog.String("stack", string(debug.Stack())))...)
			err = &panicError{value}
		}
	}()
	return do()
}

// begin starts the span of a job, and end ends it.
func (w *worker) begin(j *job) {
	if j.handle == nil || j.ignored || j.untraced {
		j.span = trace.SpanFromContext(context.Background())
		return
	}
	j.span = w.span(j)
}

// span returns a child of the publish span. It also links to that span, because some tools follow
// queues through links.
func (w *worker) span(j *job) trace.Span {
	carrier := propagation.MapCarrier{"traceparent": j.Event.TraceParent, "tracestate": j.Event.TraceState}
	ctx := w.tel.Propagator.Extract(context.Background(), carrier)
	opts := []trace.SpanStartOption{trace.WithSpanKind(trace.SpanKindConsumer)}
	if publish := trace.SpanContextFromContext(ctx); publish.IsValid() {
		opts = append(opts, trace.WithLinks(trace.Link{SpanContext: publish}))
	}
	_, span := w.tracer.Start(ctx, "process "+j.Event.Type, opts...)
	if span.IsRecording() {
		span.SetAttributes(
			semconv.MessagingSystemKey.String("nats"),
			semconv.MessagingOperationName("process"),
			semconv.MessagingOperationTypeProcess,
			semconv.MessagingDestinationName(w.cfg.Stream),
			semconv.MessagingConsumerGroupName(w.cfg.Consumer),
			semconv.MessagingMessageID(j.Event.ID),
			telemetry.EventTag.String(j.Event.Type),
			attribute.Int64("noteworks.event.attempt", int64(j.Attempt)),
		)
	}
	return span
}

func end(j *job, err error) {
	switch {
	case err != nil:
		j.span.SetStatus(codes.Error, err.Error())
		j.span.SetAttributes(semconv.ErrorType(err))
	case !j.handled && j.span.IsRecording():
		j.span.SetAttributes(attribute.Bool("noteworks.duplicate", true))
	}
	j.span.End()
}

// acknowledge acknowledges a job after its transaction. If the acknowledgement fails, the event is
// delivered again.
func (w *worker) acknowledge(ctx context.Context, j *job) {
	w.failures.forget(j.Event.ID)
	w.meter.acknowledged(ctx, j)
	if err := w.Inbox.ack(j.Delivery); err != nil {
		w.log.DebugContext(ctx, "not acknowledged", telemetry.EventID(j.Event.ID), telemetry.Err(err))
	}
}

// temporary reports whether the error has a temporary cause outside the event. Such events are
// retried without a limit.
func temporary(err error) bool {
	if shouldPark(err) {
		return false
	}
	switch errs.KindOf(err) {
	case errs.KindUnavailable, errs.KindTimeout, errs.KindCanceled:
		return true
	}
	return false
}

// fail schedules a retry for a failed event, or parks it.
func (w *worker) fail(ctx context.Context, j *job, err error) {
	if ctx.Err() != nil {
		return // forced stop: the event is delivered again after AckWait
	}
	if temporary(err) {
		w.retry(ctx, slog.LevelDebug, j, err, w.temporaryDelay(j)) // consume logs this once for the whole batch
		return
	}
	n := w.failures.add(j.Event.ID)
	if shouldPark(err) || n > w.tries(err) {
		w.park(ctx, j, err, n)
		return
	}
	w.retry(ctx, slog.LevelWarn, j, err, w.cfg.Retries[n-1])
}

// tries returns the number of retries that this error allows.
func (w *worker) tries(err error) int {
	var panicked *panicError
	if errors.As(err, &panicked) {
		return min(w.cfg.PanicRetries, len(w.cfg.Retries))
	}
	return len(w.cfg.Retries)
}

// temporaryDelay grows with the number of deliveries. It stays short, so that events are processed
// soon after the trouble ends.
func (w *worker) temporaryDelay(j *job) time.Duration {
	const atMost = 2 * time.Second
	attempt := int(min(j.Attempt, uint64(len(w.cfg.Retries))))
	return min(w.cfg.Retries[max(attempt-1, 0)], atMost)
}

func (w *worker) retry(ctx context.Context, level slog.Level, j *job, err error, after time.Duration) {
	w.meter.retried.Add(ctx, 1, w.meter.of(j.kind()))
	w.log.Log(ctx, level, "event will be retried", telemetry.EventType(j.Event.Type), telemetry.EventID(j.Event.ID),
		slog.Duration("after", after), telemetry.Err(err))
	_ = j.Retry(after) // if this fails, the event is delivered again after AckWait
}

// park moves the event to the dead-letter stream and records it in the inbox. It acknowledges the
// event only after both succeed.
func (w *worker) park(ctx context.Context, j *job, cause error, attempts int) {
	err := w.bus.Park(ctx, w.cfg.Consumer, j.Delivery, cause.Error(), attempts)
	if err == nil {
		var mark *event.Mark
		if !w.replay {
			m := j.Mark()
			mark = &m
		}
		err = w.ledger.park(ctx, j.Event.ID, cause.Error(), mark)
	}
	if err != nil {
		w.retry(ctx, slog.LevelWarn, j, fmt.Errorf("park: %w", err), w.temporaryDelay(j))
		return
	}
	w.failures.forget(j.Event.ID)
	w.meter.parked.Add(ctx, 1, w.meter.of(j.kind()))
	w.log.ErrorContext(ctx, "event parked", telemetry.EventType(j.Event.Type), telemetry.EventID(j.Event.ID),
		slog.Int("attempts", attempts), telemetry.Err(cause))
	_ = w.Inbox.ack(j.Delivery) // if this fails, the next delivery finds it parked
}
