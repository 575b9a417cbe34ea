package fairqueue

import (
	"context"
	"fmt"
	"sync"
	"time"

	"go.opentelemetry.io/otel/trace"

	"noteworks.dev/services/internal/errs"
)

const scope = "noteworks.dev/services/internal/fairqueue"

// Acquire waits for a turn of the flow of ctx, which lasts until release is called. Further calls of release do
// nothing. The wait ends after two thirds of the time until the deadline of ctx, which leaves time for the work.
// If ctx ends first, Acquire returns its cause.
func (q *Queue) Acquire(ctx context.Context, cost int) (release func(), err error) {
	flow := FlowOf(ctx)
	if flow == (Flow{}) {
		return func() {}, nil
	}
	t := q.join(flow, cost)
	if t == nil {
		return nil, q.errBusy()
	}
	if err := q.await(ctx, t); err != nil {
		q.leave(t)
		return nil, err
	}
	return sync.OnceFunc(func() { q.leave(t) }), nil
}

func (q *Queue) await(ctx context.Context, t *turn) error {
	if t.isGranted() {
		return nil
	}
	_, span := trace.SpanFromContext(ctx).TracerProvider().Tracer(scope).Start(ctx, "wait for "+q.cfg.Name)
	defer span.End()
	var tooLong <-chan time.Time
	if deadline, ok := ctx.Deadline(); ok {
		tooLong = time.After(time.Until(deadline) * 2 / 3)
	}
	select {
	case <-t.granted:
		return nil
	case <-tooLong:
		return q.errBusy()
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

func (q *Queue) errBusy() error {
	return errs.Unavailable("busy", "Too many requests at the moment. Please try again.").
		WithRetryAfter(time.Second).WithCause(fmt.Errorf("too many callers wait for %s", q.cfg.Name))
}
