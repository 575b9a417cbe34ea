package telemetry_test

import (
	"context"
	"io"
	"net/http"
	"slices"
	"testing"
	"time"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/codes"
	"go.opentelemetry.io/otel/propagation"
	"go.opentelemetry.io/otel/trace"

	"noteworks.dev/services/telemetry"
)

func TestRoutineIsExportedOnlyIfItFailsOrIsSlow(t *testing.T) {
	t.Parallel()
	c := startCollector(t, http.StatusOK)
	tel := start(t, io.Discard, map[string]string{"OTEL_EXPORTER_OTLP_ENDPOINT": c.URL, "OTEL_EXPORTER_OTLP_HEADERS": "X-Team=a%20b"})
	called := func(flags, state string) context.Context {
		return tel.Propagator.Extract(t.Context(), propagation.MapCarrier{
			"traceparent": "00-0123456789abcdef0123456789abcdef-0123456789abcdef-" + flags, "tracestate": state,
		})
	}
	span := func(ctx context.Context, name string, then func(context.Context), opts ...trace.SpanStartOption) {
		ctx, span := tel.Tracer().Start(ctx, name, append([]trace.SpanStartOption{trace.WithSpanKind(trace.SpanKindServer)}, opts...)...)
		then(ctx)
		span.End()
	}
	works := func(context.Context) {}
	fails := func(ctx context.Context) { trace.SpanFromContext(ctx).SetStatus(codes.Error, "") }
	routine, long := telemetry.Routine(t.Context()), trace.WithTimestamp(time.Now().Add(-2*time.Second))

	span(routine, "a poll", func(ctx context.Context) { span(ctx, "its statement", works) })
	span(routine, "a socket", telemetry.Waits, long)
	span(routine, "a refusal", fails, trace.WithAttributes(attribute.Int("http.response.status_code", http.StatusUnauthorized)))
	span(t.Context(), "a call of nobody", works, trace.WithSpanKind(trace.SpanKindClient))
	span(called("00", telemetry.RoutineState), "a poll of another service", works)
	span(called("00", ""), "a failure that was not sampled", fails)
	span(telemetry.Routine(telemetry.PublicPort(called("01", ""))), "a poll of a browser", works)
	overLimit := telemetry.Limit(t.Context(), func() bool { return false })
	span(overLimit, "one keystroke too many", works)
	span(telemetry.Record(called("00", "")), "a notification that was not sampled", works)

	span(t.Context(), "a request", works)
	span(routine, "a slow poll", works, long)
	span(routine, "a poll that got over it", func(ctx context.Context) { span(ctx, "a failed statement", fails) })
	span(called("00", telemetry.RoutineState), "a failed poll of another service", fails)
	span(telemetry.Routine(called("01", "")), "a key set for a request", works)
	span(telemetry.Limit(t.Context(), func() bool { return true }), "a keystroke", works)
	span(overLimit, "a keystroke with a mention", func(ctx context.Context) {
		span(ctx, "its edit", works)
		span(telemetry.Record(ctx), "its notification", works)
	})

	if err := tel.Shutdown(t.Context()); err != nil {
		t.Fatal(err)
	}
	var got []string
	for len(c.got) > 0 {
		for _, s := range (<-c.got).GetResourceSpans()[0].GetScopeSpans()[0].GetSpans() {
			got = append(got, s.GetName())
		}
	}
	want := []string{"a request", "a slow poll", "a failed statement", "a failed poll of another service", "a key set for a request"}
	want = append(want, "a keystroke", "its notification", "a keystroke with a mention")
	if !slices.Equal(got, want) {
		t.Errorf("exported %q, want %q", got, want)
	}
}
