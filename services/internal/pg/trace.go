package pg

import (
	"context"
	"errors"
	"strings"
	"time"

	"github.com/exaring/otelpgx"
	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/codes"
	semconv "go.opentelemetry.io/otel/semconv/v1.43.0"
	"go.opentelemetry.io/otel/trace"
	"go.opentelemetry.io/otel/trace/noop"

	"noteworks.dev/services/telemetry"
)

const (
	scope = "noteworks.dev/services/internal/pg"
	// slowStatement is the duration from which a statement is a span.
	slowStatement = 50 * time.Millisecond
)

type inSpanKey struct{}

// InSpan makes span the span of a transaction that runs with the returned context.
func InSpan(ctx context.Context, span trace.Span) context.Context {
	return context.WithValue(trace.ContextWithSpan(ctx, span), inSpanKey{}, true)
}

// traceTransaction starts the span of a transaction, named after the use case that runs it. Without a
// parent span it records nothing. end takes the transaction's result.
//
//nolint:spancheck // end ends the span
func (db *DB) traceTransaction(ctx context.Context) (_ context.Context, end func(error)) {
	if !trace.SpanFromContext(ctx).IsRecording() || ctx.Value(inSpanKey{}) != nil {
		return ctx, func(error) {}
	}
	ctx, span := db.tracer.Start(ctx, useCaseName(), trace.WithSpanKind(trace.SpanKindClient),
		trace.WithAttributes(semconv.DBSystemNamePostgreSQL))
	return ctx, func(err error) {
		if err != nil && IsUnavailable(meaning(ctx, err)) { // other errors are the use case's result, or have a statement's span
			span.SetStatus(codes.Error, absence(err).Error())
			span.SetAttributes(semconv.ErrorType(err))
		}
		span.End()
	}
}

// tracer records each statement as an event of its transaction's span, so that a trace shows use cases
// and events first. A statement that fails or is slow is a span. otelpgx records the metrics.
type tracer struct {
	metrics *otelpgx.Tracer
	spans   trace.Tracer
}

func newTracer(tel *telemetry.Telemetry) pgx.QueryTracer {
	return tracer{
		metrics: otelpgx.NewTracer(otelpgx.WithTracerProvider(noop.NewTracerProvider()), otelpgx.WithMeterProvider(tel.Meters)),
		spans:   tel.Tracers.Tracer(scope),
	}
}

// statement is one round trip to the server.
type statement struct {
	parent    trace.Span
	name, sql string
	began     time.Time
}

type statementKey struct{}

// begin returns the context of a statement. It has no span, so otelpgx does not prepare one.
func (tracer) begin(ctx context.Context, describe func() (name, sql string)) context.Context {
	parent := trace.SpanFromContext(ctx)
	if !parent.IsRecording() {
		return ctx
	}
	s := &statement{parent: parent, began: time.Now()}
	s.name, s.sql = describe()
	return context.WithValue(trace.ContextWithSpanContext(ctx, parent.SpanContext()), statementKey{}, s)
}

func (t tracer) end(ctx context.Context, err error) {
	s, recorded := ctx.Value(statementKey{}).(*statement)
	if !recorded {
		return
	}
	text, took := semconv.DBQueryText(s.sql), time.Since(s.began)
	failed := err != nil && !errors.Is(err, pgx.ErrNoRows)
	if !failed && took < slowStatement {
		s.parent.AddEvent(s.name, trace.WithTimestamp(s.began), trace.WithAttributes(text, attribute.Int64("duration_us", took.Microseconds())))
		return
	}
	_, span := t.spans.Start(ctx, s.name, trace.WithTimestamp(s.began), trace.WithSpanKind(trace.SpanKindClient),
		trace.WithAttributes(text, semconv.DBQuerySummary(s.name), semconv.DBSystemNamePostgreSQL))
	if failed {
		span.SetStatus(codes.Error, err.Error())
		span.SetAttributes(semconv.ErrorType(err))
	}
	if refused, ok := errors.AsType[*pgconn.PgError](err); ok {
		span.SetAttributes(semconv.DBResponseStatusCode(refused.Code), semconv.ErrorTypeKey.String(refused.Code))
	}
	span.End()
}

func (t tracer) TraceQueryStart(ctx context.Context, conn *pgx.Conn, data pgx.TraceQueryStartData) context.Context {
	return t.metrics.TraceQueryStart(t.begin(ctx, func() (string, string) { return spanName(data.SQL), data.SQL }), conn, data)
}

func (t tracer) TraceQueryEnd(ctx context.Context, conn *pgx.Conn, data pgx.TraceQueryEndData) {
	t.metrics.TraceQueryEnd(ctx, conn, data)
	t.end(ctx, data.Err)
}

// TraceBatchStart begins one of Exchange's two round trips.
func (t tracer) TraceBatchStart(ctx context.Context, conn *pgx.Conn, data pgx.TraceBatchStartData) context.Context {
	return t.metrics.TraceBatchStart(t.begin(ctx, func() (name, sql string) {
		all := make([]string, data.Batch.Len())
		for i, query := range data.Batch.QueuedQueries {
			all[i] = query.SQL
		}
		if name = "write and commit"; all[0] == "begin" {
			name = "begin and read"
		}
		return name, strings.Join(all, ";\n")
	}), conn, data)
}

func (t tracer) TraceBatchQuery(ctx context.Context, conn *pgx.Conn, data pgx.TraceBatchQueryData) {
	t.metrics.TraceBatchQuery(ctx, conn, data)
}

func (t tracer) TraceBatchEnd(ctx context.Context, conn *pgx.Conn, data pgx.TraceBatchEndData) {
	t.metrics.TraceBatchEnd(ctx, conn, data)
	t.end(ctx, data.Err)
}

func (t tracer) TraceCopyFromStart(ctx context.Context, conn *pgx.Conn, data pgx.TraceCopyFromStartData) context.Context {
	return t.metrics.TraceCopyFromStart(t.begin(ctx, func() (string, string) {
		return "COPY " + strings.Join(data.TableName, "."), "copy " + data.TableName.Sanitize() + " from stdin"
	}), conn, data)
}

func (t tracer) TraceCopyFromEnd(ctx context.Context, conn *pgx.Conn, data pgx.TraceCopyFromEndData) {
	t.metrics.TraceCopyFromEnd(ctx, conn, data)
	t.end(ctx, data.Err)
}
