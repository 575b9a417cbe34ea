package job

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/metric"

	"noteworks.dev/services/telemetry"
)

// The outcomes of an attempt.
const done, failed = "done", "failed"

// failingAfter is after how many failed attempts a job counts as failing.
const failingAfter = 3

type meter struct {
	meter    metric.Meter
	kinds    []string
	attempts metric.Int64Counter
	waiting  metric.Int64ObservableGauge
	failing  metric.Int64ObservableGauge
}

func newMeter(tel *telemetry.Telemetry) *meter {
	m := &meter{meter: tel.Meters.Meter(telemetry.Scope)}
	// The names are valid.
	m.attempts, _ = m.meter.Int64Counter("noteworks.job.attempts", metric.WithDescription("Attempts of background jobs."))
	m.waiting, _ = m.meter.Int64ObservableGauge("noteworks.jobs.waiting", metric.WithDescription("Background jobs that are not finished, on all replicas."))
	m.failing, _ = m.meter.Int64ObservableGauge("noteworks.jobs.failing",
		metric.WithDescription("Background jobs that have failed three times and have not succeeded since, on all replicas."))
	return m
}

// begin makes the metrics of a kind exist before its first job.
func (m *meter) begin(kind string) {
	m.kinds = append(m.kinds, kind)
	for _, outcome := range []string{done, failed} {
		m.attempts.Add(context.Background(), 0, labels(kind, outcome))
	}
}

func (m *meter) count(ctx context.Context, kind, outcome string) {
	m.attempts.Add(ctx, 1, labels(kind, outcome))
}

func labels(kind, outcome string) metric.AddOption {
	return metric.WithAttributes(attribute.String("kind", kind), attribute.String("outcome", outcome))
}

// observe counts the jobs whenever the metrics are read, until stop is called. While the database is
// away, the gauges are missing.
func (m *meter) observe(pool *pgxpool.Pool) (stop func()) {
	registered, err := m.meter.RegisterCallback(func(ctx context.Context, o metric.Observer) error {
		const timeout = 250 * time.Millisecond
		ctx, cancel := context.WithTimeout(ctx, timeout)
		defer cancel()
		var (
			kind             string
			waiting, failing int64
		)
		rows, _ := pool.Query(ctx, `
select k.kind, count(j.id) filter (where j.finalized_at is null), count(j.id) filter (where cardinality(j.errors) >= $2)
from unnest($1::text[]) k (kind) left join river_job j on j.kind = k.kind and j.state not in ('completed', 'cancelled')
group by k.kind`, m.kinds, failingAfter)
		_, _ = pgx.ForEachRow(rows, []any{&kind, &waiting, &failing}, func() error {
			o.ObserveInt64(m.waiting, waiting, metric.WithAttributes(attribute.String("kind", kind)))
			o.ObserveInt64(m.failing, failing, metric.WithAttributes(attribute.String("kind", kind)))
			return nil
		})
		return nil
	}, m.waiting, m.failing)
	if err != nil {
		return func() {}
	}
	return func() { _ = registered.Unregister() } // it was registered
}
