// Package report has the trace, the events and the log lines of one reconcile. They travel in its context.
//
// A reconcile without changes leaves no trace, unless it failed or was slow: the first write starts the span.
package report

import (
	"cmp"
	"context"
	"log/slog"
	"time"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/codes"
	"go.opentelemetry.io/otel/propagation"
	"go.opentelemetry.io/otel/trace"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/tools/events"

	"noteworks.dev/operator/api/v1alpha1"
)

// slow is the duration from which a reconcile without changes is traced.
const slow = time.Second

// Reconcile reports about one workspace. It is not safe for concurrent use.
type Reconcile struct {
	Workspace *v1alpha1.NoteWorkspace
	Began     time.Time
	Tracer    trace.Tracer
	Events    events.EventRecorder
	Log       *slog.Logger
	// WorkspaceID and TraceParent apply if they are set before the first write. With TraceParent, all
	// reconciles of a move or a recovery are one trace.
	WorkspaceID, TraceParent string

	span trace.Span
}

type key struct{}

// Into returns the context that the functions of this package need.
func (r *Reconcile) Into(ctx context.Context) context.Context {
	return context.WithValue(ctx, key{}, r)
}

func from(ctx context.Context) *Reconcile {
	r, _ := ctx.Value(key{}).(*Reconcile)
	return r
}

// started returns the span, and starts it if necessary.
func (r *Reconcile) started(ctx context.Context) trace.Span {
	if r.span != nil {
		return r.span
	}
	ctx = propagation.TraceContext{}.Extract(ctx, propagation.MapCarrier{"traceparent": r.TraceParent})
	about := trace.WithAttributes(
		attribute.String("k8s.namespace.name", r.Workspace.Namespace),
		attribute.String("noteworks.workspace.name", r.Workspace.Name),
		attribute.String("noteworks.workspace.id", cmp.Or(r.WorkspaceID, string(r.Workspace.UID))))
	//nolint:spancheck // End ends it
	_, r.span = r.Tracer.Start(ctx, "reconcile NoteWorkspace", trace.WithTimestamp(r.Began), about)
	return r.span
}

// TraceID returns "" unless the trace has started and is sampled.
func (r *Reconcile) TraceID() string {
	if r.span == nil || !r.span.SpanContext().IsSampled() {
		return ""
	}
	return r.span.SpanContext().TraceID().String()
}

// End ends the trace.
func (r *Reconcile) End(ctx context.Context, err error, now time.Time) {
	if r.span == nil && err == nil && now.Sub(r.Began) < slow {
		return
	}
	if err != nil {
		r.started(ctx).SetStatus(codes.Error, err.Error())
	}
	r.started(ctx).End()
}

// Changing returns the context for a write.
func Changing(ctx context.Context) context.Context {
	return trace.ContextWithSpan(ctx, from(ctx).started(ctx))
}

// TraceParent returns the span as the value of the header traceparent.
func TraceParent(ctx context.Context) string {
	header := propagation.MapCarrier{}
	propagation.TraceContext{}.Inject(Changing(ctx), header)
	return header["traceparent"]
}

// Log returns a logger that names the workspace.
func Log(ctx context.Context) *slog.Logger {
	r := from(ctx)
	return r.Log.With(slog.Group("workspace", "namespace", r.Workspace.Namespace, "name", r.Workspace.Name))
}

// Event records a normal event.
func Event(ctx context.Context, reason, message string) {
	record(ctx, corev1.EventTypeNormal, reason, message)
}

// Warning records an event about a problem.
func Warning(ctx context.Context, reason, message string) {
	record(ctx, corev1.EventTypeWarning, reason, message)
}

func record(ctx context.Context, kind, reason, message string) {
	const longest = 950 // the API server accepts 1 kB
	if len(message) > longest {
		message = message[:longest] + "…"
	}
	r := from(ctx)
	r.started(ctx)
	if id := r.TraceID(); id != "" {
		message += " (trace " + id + ")"
	}
	r.Events.Eventf(r.Workspace, nil, kind, reason, "Reconcile", "%s", message)
}
