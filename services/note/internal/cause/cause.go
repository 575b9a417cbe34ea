// Package cause stores the trace of a change as a W3C traceparent, for work that a row leaves for later.
package cause

import (
	"context"

	"go.opentelemetry.io/otel/propagation"
	"go.opentelemetry.io/otel/trace"

	"noteworks.dev/services/telemetry"
)

const header = "traceparent"

// Of returns the traceparent of ctx, or "" if its trace is not recorded.
func Of(ctx context.Context) string {
	if !trace.SpanContextFromContext(ctx).IsSampled() {
		return ""
	}
	return traceparentOf(ctx)
}

// RecordLater returns a traceparent below which a routine trace is recorded. The span itself stays routine,
// so work that is replaced before it runs leaves no trace.
func RecordLater(span trace.SpanContext) string {
	return traceparentOf(telemetry.Record(trace.ContextWithSpanContext(context.Background(), span)))
}

func traceparentOf(ctx context.Context) string {
	carrier := propagation.MapCarrier{}
	propagation.TraceContext{}.Inject(ctx, carrier)
	return carrier[header]
}

// Continue returns a context whose spans are children of a traceparent.
func Continue(ctx context.Context, traceparent string) context.Context {
	return propagation.TraceContext{}.Extract(ctx, propagation.MapCarrier{header: traceparent})
}

// Links links a new span to those of the traceparents that are recorded.
func Links(traceparents []string) trace.SpanStartOption {
	var links []trace.Link
	for _, one := range traceparents {
		if link := trace.LinkFromContext(Continue(context.Background(), one)); link.SpanContext.IsSampled() {
			links = append(links, link)
		}
	}
	return trace.WithLinks(links...)
}
