package controller

import (
	"cmp"
	"context"
	"time"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/codes"
	"go.opentelemetry.io/otel/propagation"
	"go.opentelemetry.io/otel/trace"
)

// slow is the duration from which a reconcile without changes is traced.
const slow = time.Second

// changing returns the context for a write. The first write of a reconcile starts its trace, so
// that reconciles without changes leave none.
func (w *work) changing(ctx context.Context) context.Context {
	return trace.ContextWithSpan(ctx, w.traced())
}

// traced returns the reconcile's span, and starts it if necessary. All reconciles of a move are one trace.
func (w *work) traced() trace.Span {
	if w.parent != nil {
		return w.parent.traced()
	}
	if w.span == nil {
		ctx := context.Background()
		if m := w.ws.Status.Move; m.IsRunning() {
			ctx = propagation.TraceContext{}.Extract(ctx, propagation.MapCarrier{"traceparent": m.TraceParent})
		}
		_, w.span = w.tracer.Start(ctx, "reconcile NoteWorkspace", trace.WithTimestamp(w.began), trace.WithAttributes( //nolint:spancheck // endTrace ends it
			attribute.String("k8s.namespace.name", w.ws.Namespace),
			attribute.String("noteworks.workspace.name", w.ws.Name),
			attribute.String("noteworks.workspace.id", w.id())))
	}
	return w.span
}

// traceParent returns the reconcile's span as the value of the header traceparent.
func (w *work) traceParent() string {
	header := propagation.MapCarrier{}
	propagation.TraceContext{}.Inject(w.changing(context.Background()), header)
	return header["traceparent"]
}

// withTrace adds the id of the reconcile's trace to the message of an event, if it is recorded.
func (w *work) withTrace(message string) string {
	if span := w.traced().SpanContext(); span.IsSampled() {
		return message + " (trace " + span.TraceID().String() + ")"
	}
	return message
}

// endTrace ends the reconcile's trace. One without changes has a trace only if it failed or was slow.
func (w *work) endTrace(err error, now time.Time) {
	err = cmp.Or(err, w.unanswered)
	if w.span == nil && err == nil && now.Sub(w.began) < slow {
		return
	}
	if err != nil {
		w.traced().SetStatus(codes.Error, err.Error())
	}
	w.traced().End()
}
