package listen

import (
	"context"
	"strings"
	"time"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/propagation"
	semconv "go.opentelemetry.io/otel/semconv/v1.43.0"
	"go.opentelemetry.io/otel/trace"
	"google.golang.org/protobuf/proto"

	"noteworks.dev/services/gateway/internal/live"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/telemetry"
)

// typeOf returns an event's type: the full name of its message.
func typeOf(m proto.Message) string { return string(m.ProtoReflect().Descriptor().FullName()) }

// pushed records the time from the arrival of an event until it is queued for the sockets.
func (l *Listener) pushed(e event.Event, sockets int, begin time.Time) trace.SpanContext {
	ctx := l.tel.Propagator.Extract(context.Background(), propagation.MapCarrier{
		"traceparent": e.TraceParent,
		"tracestate":  e.TraceState,
	})
	opts := []trace.SpanStartOption{trace.WithTimestamp(begin), trace.WithSpanKind(trace.SpanKindConsumer)}
	if published := trace.SpanContextFromContext(ctx); published.IsValid() {
		opts = append(opts, trace.WithLinks(trace.Link{SpanContext: published}))
	}
	_, span := l.tracer.Start(ctx, "push "+e.Type, opts...)
	if span.IsRecording() {
		span.SetAttributes(
			semconv.MessagingSystemKey.String("nats"),
			semconv.MessagingOperationName("push"),
			semconv.MessagingOperationTypeProcess,
			semconv.MessagingDestinationName(e.Subject()),
			semconv.MessagingMessageID(e.ID),
			telemetry.EventTag.String(e.Type),
			telemetry.WorkspaceTag.String(e.WorkspaceID),
			attribute.Int("noteworks.live.sockets", sockets),
		)
	}
	span.End()
	return span.SpanContext()
}

// askToConfirm continues a recorded trace in a few of the pages that have got its event.
func (l *Listener) askToConfirm(push trace.SpanContext, e *live.Event) {
	if !push.IsSampled() {
		return
	}
	ctx, queued := trace.ContextWithSpanContext(context.Background(), push), time.Now()
	id, name := strings.Clone(e.ID), strings.Clone(e.Type) // the message that has them can be freed
	for _, witness := range e.Witnesses {
		witness.Page.AskToConfirm(id, queued, func() { l.OnApplied(ctx, witness.Who, name, queued) })
	}
}
