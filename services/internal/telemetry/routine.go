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
)

type routineMark struct{}

// Routine makes the spans of ctx routine, unless they continue a recorded trace of another service.
// Calls and events that nothing caused are routine without it.
func Routine(ctx context.Context) context.Context {
	return context.WithValue(ctx, routineMark{}, true)
}

// Waits says that the routine span of ctx is not slow, however long it lasts.
func Waits(ctx context.Context) { trace.SpanFromContext(ctx).SetAttributes(waitsKey.Bool(true)) }

// routineSampler records routine spans without sampling them, and leaves the others to its Sampler.
type routineSampler struct{ sdktrace.Sampler }

func (s routineSampler) ShouldSample(p sdktrace.SamplingParameters) sdktrace.SamplingResult {
	if !isRoutine(p) {
		return s.Sampler.ShouldSample(p)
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
	if !s.SpanContext().IsSampled() && remarkable(s) {
		s = sampled{s}
	}
	f.SpanProcessor.OnEnd(s)
}

func remarkable(s sdktrace.ReadOnlySpan) bool {
	failed, late := s.Status().Code == codes.Error, s.EndTime().Sub(s.StartTime()) >= SlowAfter
	for _, a := range s.Attributes() {
		switch {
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
