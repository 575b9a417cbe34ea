package pg

import (
	"context"
	"log/slog"
	"sync/atomic"
	"time"

	"go.opentelemetry.io/otel/metric"

	"noteworks.dev/services/telemetry"
)

// maxSkew is how far this machine's clock may be from the database's before a line in the log says
// so. Replicas date sessions, invitations and idempotency keys by their own clocks.
const maxSkew = 10 * time.Second

// skew is the difference between this machine's clock and the database's, which all replicas share.
type skew struct {
	ahead atomic.Int64 // time.Duration
	told  atomic.Bool
}

func (s *skew) measure(meters metric.MeterProvider) {
	_, _ = meters.Meter(telemetry.Scope).Float64ObservableGauge("noteworks.clock.ahead", // the name is valid
		metric.WithUnit("s"), metric.WithDescription("How far this machine's clock is ahead of the database's."),
		metric.WithFloat64Callback(func(_ context.Context, o metric.Float64Observer) error {
			o.Observe(time.Duration(s.ahead.Load()).Seconds())
			return nil
		}))
}

// pingClock checks that the database answers, and compares the clocks.
func (db *DB) pingClock(ctx context.Context) error {
	asked := db.cfg.Now()
	var theirs time.Time
	if err := db.pool.QueryRow(ctx, "select clock_timestamp()").Scan(&theirs); err != nil {
		return err
	}
	answered := db.cfg.Now()
	ahead := asked.Add(answered.Sub(asked) / 2).Sub(theirs)
	db.skew.ahead.Store(int64(ahead))
	if far := ahead.Abs() > maxSkew; far != db.skew.told.Swap(far) {
		if far {
			db.log.WarnContext(ctx, "this machine's clock differs from the database's: sessions, invitations and requests sent twice may be judged wrongly",
				slog.Duration("ahead", ahead.Round(time.Second)))
		} else {
			db.log.InfoContext(ctx, "this machine's clock agrees with the database's again")
		}
	}
	return nil
}
