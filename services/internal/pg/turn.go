package pg

import (
	"context"
	"time"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/metric"

	"noteworks.dev/services/internal/fairqueue"
	"noteworks.dev/services/telemetry"
)

// shares divides the pool among transactions with a flow. Of 16 connections, ordinary flows have 8, and interactive
// ones 6. The others are reserved for work without a flow, such as signing in and consuming events.
type shares struct{ ordinary, interactive *fairqueue.Queue }

func newShares(conns int) shares {
	share := func(eighths int) *fairqueue.Queue {
		return fairqueue.New(fairqueue.Config{
			Name: "a database connection", Capacity: max(1, conns*eighths/8), MaxWaiting: conns * waitersPerConn,
		})
	}
	return shares{ordinary: share(4), interactive: share(3)}
}

func (s shares) measure(meters metric.MeterProvider) {
	_, _ = meters.Meter(telemetry.Scope).Float64ObservableGauge("noteworks.database.share.utilization", // a valid name
		metric.WithDescription("Part of a share of the database connections that is in use, from 0 to 1."),
		metric.WithFloat64Callback(func(_ context.Context, o metric.Float64Observer) error {
			o.Observe(s.ordinary.Utilization(), metric.WithAttributes(attribute.String("share", "ordinary")))
			o.Observe(s.interactive.Utilization(), metric.WithAttributes(attribute.String("share", "interactive")))
			return nil
		}))
}

// awaitTurn waits for the turn of the flow of ctx, but not for a server that is silent.
func (db *DB) awaitTurn(ctx context.Context) (release func(), err error) {
	flow := fairqueue.FlowOf(ctx)
	if flow == (fairqueue.Flow{}) {
		return func() {}, nil
	}
	share := db.shares.ordinary
	if flow.Interactive {
		share = db.shares.interactive
	}
	ctx, stop := db.WhileAnswering(ctx)
	defer stop()
	return share.Acquire(ctx, 1)
}

// WhileAnswering returns the context for a wait in front of the pool. It ends when the server has been silent for
// Config.AcquireTimeout, and its cause is then errs.Unavailable.
func (db *DB) WhileAnswering(ctx context.Context) (context.Context, context.CancelFunc) {
	ctx, end := context.WithCancelCause(ctx)
	watcher := time.AfterFunc(db.queue.interval(), func() {
		watch := silenceWatch{queue: db.queue}
		for ctx.Err() == nil && !watch.tick() {
			select {
			case <-ctx.Done():
			case <-time.After(db.queue.interval()):
			}
		}
		end(errUnavailable(errNoConnection))
	})
	return ctx, func() {
		watcher.Stop()
		end(nil)
	}
}
