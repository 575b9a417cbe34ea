package index

import (
	"context"

	"go.opentelemetry.io/otel/codes"
	semconv "go.opentelemetry.io/otel/semconv/v1.43.0"
	"go.opentelemetry.io/otel/trace"

	"noteworks.dev/services/note/internal/cause"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/telemetry"
)

// spans are those of a turn: one in the trace of each recorded change.
type spans struct {
	all []trace.Span
	// latest has the span of each note's last change, which links to the earlier ones.
	latest map[note.ID]trace.Span
}

// startSpans takes marks in the order of their changes.
func (t *turn) startSpans(ctx context.Context, marks []Mark) spans {
	s := spans{latest: map[note.ID]trace.Span{}}
	earlier := map[note.ID][]string{}
	for _, m := range marks {
		tags := trace.WithAttributes(
			telemetry.WorkspaceTag.String(string(t.workspace)), telemetry.NoteTag.String(string(m.Note)))
		parent, links := cause.Continue(ctx, m.Traceparent), cause.Links(earlier[m.Note])
		_, s.latest[m.Note] = t.tracer.Start(parent, "index notes", tags, links) //nolint:spancheck // end ends them
		s.all = append(s.all, s.latest[m.Note])
		earlier[m.Note] = append(earlier[m.Note], m.Traceparent)
	}
	return s
}

// shared returns the context for the statements that the notes share.
func (s spans) shared(ctx context.Context) context.Context {
	if len(s.all) == 0 {
		return ctx
	}
	return trace.ContextWithSpan(ctx, s.all[len(s.all)-1])
}

// of returns the context for the events of a note.
func (s spans) of(ctx context.Context, id note.ID) context.Context {
	if span, recorded := s.latest[id]; recorded {
		return trace.ContextWithSpan(ctx, span)
	}
	return ctx
}

func (s spans) end(err error) {
	for _, span := range s.all {
		if err != nil {
			span.SetStatus(codes.Error, err.Error())
			span.SetAttributes(semconv.ErrorType(err))
		}
		span.End()
	}
}
