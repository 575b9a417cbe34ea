package telemetry_test

import (
	"context"
	"io"
	"net/http"
	"net/http/httptest"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/metric"
	"go.opentelemetry.io/otel/trace"

	"noteworks.dev/services/telemetry"
)

func TestOpenMetricsHasTheSameSeriesAndExemplarsOfExportedTraces(t *testing.T) {
	t.Parallel()
	tel := start(t, io.Discard, map[string]string{
		"OTEL_EXPORTER_OTLP_ENDPOINT": startCollector(t, http.StatusOK).URL,
		"OTEL_EXPORTER_OTLP_HEADERS":  "X-Team=a%20b",
	})
	durations, _ := tel.Meters.Meter("test").Float64Histogram("http.server.request.duration", metric.WithUnit("s"))
	request := func(ctx context.Context, route string, took time.Duration) string {
		ctx, span := tel.Tracer().Start(ctx, route, trace.WithTimestamp(time.Now().Add(-took)))
		defer span.End()
		filtered := attribute.String("server.address", strings.Repeat("a", 200))
		durations.Record(ctx, 1, metric.WithAttributes(attribute.String("http.route", route), filtered))
		return telemetry.TraceID(ctx)
	}
	wanted := map[string]bool{
		request(t.Context(), "recorded", 0):                          true,
		request(telemetry.Routine(t.Context()), "slow", time.Minute): true,
		request(telemetry.Routine(t.Context()), "quick", -time.Hour): false,
	}
	scrape := func(accept string) string {
		r, w := httptest.NewRequestWithContext(t.Context(), http.MethodGet, "/", nil), httptest.NewRecorder()
		r.Header.Set("Accept", accept)
		tel.MetricsHandler().ServeHTTP(w, r)
		return w.Body.String()
	}

	plain, open := scrape("text/plain"), scrape("application/openmetrics-text;version=1.0.0")

	for id, want := range wanted {
		if strings.Contains(open, `trace_id="`+id) != want {
			t.Errorf("an exemplar of %s is wanted: %t\n%s", id, want, open)
		}
	}
	series := regexp.MustCompile(`(?m)^\w\S+`)
	if was, is := series.FindAllString(plain, -1), series.FindAllString(open, -1); !slices.Equal(was, is) {
		t.Errorf("the series differ:\n%q\n%q", was, is)
	}
}
