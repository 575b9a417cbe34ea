package telemetry

import (
	"context"
	"net/http"
	"time"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/codes"
	sdktrace "go.opentelemetry.io/otel/sdk/trace"
	"go.opentelemetry.io/otel/trace"
)

// Polling and housekeeping are routine: nobody asked for them, and their traces would push those of
// people out of Jaeger. A routine span is exported only if it fails or is slow, so that its trace
// shows the way to the cause and nothing else.

const (
	// RoutineState is the W3C trace state of a routine trace. It reaches other services with calls and
	// events. The operator sends it with its polls.
	RoutineState = routineKey + "=" + routineValue

	routineKey, routineValue = "noteworks", "routine"

	// SlowAfter is the duration from which a routine span is exported, as in the alert NoteworksRequestsSlow.
	SlowAfter = time.Second

	waitsKey = attribute.Key("noteworks.waits")
	keptKey  = attribute.Key("noteworks.kept")
)

type routineMark struct{}

// Routine makes the spans of ctx routine, unless they continue a recorded trace of another service.
// Calls and events that nothing caused are routine without it.
func Routine(ctx context.Context) context.Context {
	return context.WithValue(ctx, routineMark{}, true)
}

type limitKey struct{}

// Limit lets allow decide about the first span of ctx in this process, if the sampler wants it. If allow refuses, the
// trace is routine.
func Limit(ctx context.Context, allow func() bool) context.Context {
	return context.WithValue(ctx, limitKey{}, allow)
}

func isOverLimit(ctx context.Context) bool {
	if parent := trace.SpanContextFromContext(ctx); parent.IsValid() && !parent.IsRemote() {
		return false
	}
	allow, isLimited := ctx.Value(limitKey{}).(func() bool)
	return isLimited && !allow()
}

// Waits says that the routine span of ctx is not slow, however long it lasts.
func Waits(ctx context.Context) { trace.SpanFromContext(ctx).SetAttributes(waitsKey.Bool(true)) }

// routineSampler records routine spans without sampling them, and leaves the others to its Sampler.
type routineSampler struct{ sdktrace.Sampler }

func (s routineSampler) ShouldSample(p sdktrace.SamplingParameters) sdktrace.SamplingResult {
	if !isRoutine(p) {
		result := s.Sampler.ShouldSample(p)
		if result.Decision == sdktrace.Drop || !isOverLimit(p.ParentContext) {
			return result
		}
	}
	state, _ := trace.TraceState{}.Insert(routineKey, routineValue) // both are valid
	return sdktrace.SamplingResult{Decision: sdktrace.RecordOnly, Tracestate: state}
}

func isRoutine(p sdktrace.SamplingParameters) bool {
	ctx := p.ParentContext
	parent, marked := trace.SpanContextFromContext(ctx), ctx.Value(routineMark{}) != nil
	switch {
	case !parent.IsValid():
		return marked || p.Kind == trace.SpanKindClient || p.Kind == trace.SpanKindProducer
	case parent.IsRemote() && ctx.Value(publicPort{}) != nil:
		return marked
	}
	return !parent.IsSampled() && (marked || parent.TraceState().Get(routineKey) == routineValue)
}

// routineFilter passes routine spans to its SpanProcessor as sampled if they failed or were slow.
type routineFilter struct{ sdktrace.SpanProcessor }

func (f routineFilter) OnEnd(s sdktrace.ReadOnlySpan) {
	if !s.SpanContext().IsSampled() && remarkable(s, s.EndTime()) {
		s = sampled{s}
	}
	f.SpanProcessor.OnEnd(s)
}

// isExported reports whether the span of ctx is sampled, or is routine and has become slow.
func isExported(ctx context.Context) bool {
	span := trace.SpanFromContext(ctx)
	if span.SpanContext().IsSampled() {
		return true
	}
	routine, is := span.(sdktrace.ReadOnlySpan)
	return is && time.Since(routine.StartTime()) >= SlowAfter && remarkable(routine, time.Now())
}

func remarkable(s sdktrace.ReadOnlySpan, end time.Time) bool {
	failed, late := s.Status().Code == codes.Error, end.Sub(s.StartTime()) >= SlowAfter
	for _, a := range s.Attributes() {
		switch {
		case a.Key == keptKey:
			return true
		case a.Key == waitsKey:
			late = false
		case a.Key == "http.response.status_code" && a.Value.AsInt64() < http.StatusInternalServerError:
			failed = false // a client's span calls every 4xx an error
		}
	}
	return failed || late
}

type sampled struct{ sdktrace.ReadOnlySpan }

func (s sampled) SpanContext() trace.SpanContext {
	return s.ReadOnlySpan.SpanContext().WithTraceFlags(trace.FlagsSampled)
}

// Record returns a context from which a routine trace is recorded. It is for the rare effect of a frequent cause,
// such as a notification by a keystroke. Any other trace stays as its sampler has decided.
func Record(ctx context.Context) context.Context {
	span := trace.SpanFromContext(ctx)
	sc := span.SpanContext()
	if sc.IsSampled() || sc.TraceState().Get(routineKey) != routineValue {
		return ctx
	}
	Keep(ctx)
	sc = sc.WithTraceFlags(sc.TraceFlags().WithSampled(true)).WithTraceState(sc.TraceState().Delete(routineKey))
	return trace.ContextWithSpan(ctx, recordedSpan{span, sc})
}

// Keep exports the routine span of ctx, but none of its children.
func Keep(ctx context.Context) {
	if span := trace.SpanFromContext(ctx); !span.SpanContext().IsSampled() {
		span.SetAttributes(keptKey.Bool(true))
	}
}

// recordedSpan gives its children another sampling decision than it got.
type recordedSpan struct {
	trace.Span
	context trace.SpanContext
}

func (s recordedSpan) SpanContext() trace.SpanContext { return s.context }
