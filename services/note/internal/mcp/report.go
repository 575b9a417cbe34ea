package mcp

import (
	"cmp"
	"context"
	"fmt"
	"log/slog"
	"net/http"

	sdk "github.com/modelcontextprotocol/go-sdk/mcp"
	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/codes"
	"go.opentelemetry.io/otel/propagation"
	semconv "go.opentelemetry.io/otel/semconv/v1.43.0"
	"go.opentelemetry.io/otel/trace"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/telemetry"
)

// startSpan begins the span of a call. The protocol carries a client's trace in _meta. If the request's headers have
// another one, the call continues the client's, and links to the request.
func (s *server) startSpan(ctx context.Context, req *sdk.CallToolRequest) (context.Context, trace.Span) {
	options := []trace.SpanStartOption{trace.WithAttributes(attribute.String("mcp.method.name", "tools/call"), attribute.String("gen_ai.tool.name", req.Params.Name))}
	parent, _ := req.Params.Meta["traceparent"].(string)
	clients := propagation.TraceContext{}.Extract(ctx, propagation.MapCarrier{"traceparent": parent})
	if trace.SpanContextFromContext(clients).TraceID() != trace.SpanContextFromContext(ctx).TraceID() {
		options = append(options, trace.WithLinks(trace.LinkFromContext(ctx)), trace.WithSpanKind(trace.SpanKindServer))
		ctx = telemetry.PublicPort(clients)
	}
	return s.tel.Tracers.Tracer(telemetry.Scope).Start(ctx, "tools/call "+req.Params.Name, options...) //nolint:spancheck // the caller ends it
}

// refusal returns what the assistant may read of an error, and logs our own failures.
func (s *server) refusal(ctx context.Context, err error) error {
	if err == nil {
		return nil
	}
	e, span := errs.As(err), trace.SpanFromContext(ctx)
	code := cmp.Or(e.Code, e.Kind.Code())
	span.SetAttributes(semconv.ErrorTypeKey.String(code))
	if e.Kind.Status() < http.StatusInternalServerError {
		return fmt.Errorf("%s: %s", code, e.Detail)
	}
	level := slog.LevelError
	if e.Kind == errs.KindUnavailable || e.Kind == errs.KindTimeout {
		level = slog.LevelWarn
	}
	span.RecordError(err)
	span.SetStatus(codes.Error, code)
	s.tel.Log.LogAttrs(ctx, level, "tool failed", slog.String("code", code), telemetry.Err(err))
	return fmt.Errorf("%s: the server failed (trace %s), try again in a moment", code, span.SpanContext().TraceID())
}
