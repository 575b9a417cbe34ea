package pg

import (
	"context"
	"time"

	"go.opentelemetry.io/otel/metric"

	"noteworks.dev/services/telemetry"
)

// sizeTimeout limits the query for the database's size, which delays a scrape.
const sizeTimeout = 250 * time.Millisecond

// measureSize reads the database's size whenever the metrics are read. While the database is down,
// the gauge is missing.
func (db *DB) measureSize(meters metric.MeterProvider) {
	observe := func(ctx context.Context, o metric.Int64Observer) error {
		ctx, cancel := context.WithTimeout(ctx, sizeTimeout)
		defer cancel()
		var bytes int64
		err := db.pool.QueryRow(ctx, "select pg_database_size(current_database())").Scan(&bytes)
		if err == nil {
			o.Observe(bytes)
		}
		return nil
	}
	_, _ = meters.Meter(telemetry.Scope).Int64ObservableGauge("noteworks.database.size", // the name is valid
		metric.WithUnit("By"), metric.WithInt64Callback(observe),
		metric.WithDescription("Size of the service's database on disk, without the write-ahead log."))
}
