package problem

import (
	"context"
	"strings"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/metric"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/telemetry"
)

// CountLimits returns a function that counts errors with the code "<limit>-limit-reached", which
// mean that a workspace has reached a limit.
func CountLimits(tel *telemetry.Telemetry, limits ...string) func(context.Context, error) {
	refused, _ := tel.Meters.Meter(telemetry.Scope).Int64Counter("noteworks.limits.refused",
		metric.WithDescription("Changes rejected because their workspace reached a limit."))
	by := func(limit string) metric.MeasurementOption {
		return metric.WithAttributes(attribute.String("limit", limit))
	}
	for _, limit := range limits {
		refused.Add(context.Background(), 0, by(limit)) // Prometheus sees no increase in a series that begins at 1
	}
	return func(ctx context.Context, err error) {
		if limit, reached := strings.CutSuffix(errs.CodeOf(err), "-limit-reached"); reached {
			refused.Add(ctx, 1, by(limit))
		}
	}
}
