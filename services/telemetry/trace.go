package telemetry

import (
	"context"

	"github.com/google/uuid"
	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/trace"
)

// Scope is the instrumentation scope of our own spans and metrics.
const Scope = "noteworks.dev"

// Tracer returns the tracer for our own spans.
func (t *Telemetry) Tracer() trace.Tracer { return t.Tracers.Tracer(Scope) }

// TraceID returns the trace id of ctx in hex, or "".
func TraceID(ctx context.Context) string {
	if sc := trace.SpanContextFromContext(ctx); sc.HasTraceID() {
		return sc.TraceID().String()
	}
	return ""
}

// RecordedTraceID is TraceID for a trace that is exported, and "" for others.
func RecordedTraceID(ctx context.Context) string {
	if !trace.SpanContextFromContext(ctx).IsSampled() {
		return ""
	}
	return TraceID(ctx)
}

// Tags of spans, by which people search in Jaeger.
const (
	WorkspaceTag attribute.Key = "noteworks.workspace.id"
	PersonTag    attribute.Key = "noteworks.person.id"
	NoteTag      attribute.Key = "noteworks.note.id"
	EventTag     attribute.Key = "noteworks.event.type"
)

// Tag adds an id to the span of ctx. It ignores what is no UUID, so id may come from a request.
func Tag[T ~string](ctx context.Context, tag attribute.Key, id T) {
	if span := trace.SpanFromContext(ctx); span.IsRecording() && uuid.Validate(string(id)) == nil {
		span.SetAttributes(tag.String(string(id)))
	}
}
