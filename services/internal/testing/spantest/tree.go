package spantest

import (
	"fmt"
	"slices"
	"strings"

	"go.opentelemetry.io/otel/attribute"
	sdktrace "go.opentelemetry.io/otel/sdk/trace"
	"go.opentelemetry.io/otel/trace"
)

// Path returns spans of one trace with these names, each a descendant of the previous one, or nil.
func Path(spans []sdktrace.ReadOnlySpan, names ...string) []sdktrace.ReadOnlySpan {
	if len(names) == 0 {
		return nil
	}
	ix := newIndex(spans)
	for _, last := range spans {
		if last.Name() != names[len(names)-1] {
			continue
		}
		if path := ix.upwards(last, names); path != nil {
			return path
		}
	}
	return nil
}

// index maps ids to spans, to find parents.
type index map[spanKey]sdktrace.ReadOnlySpan

type spanKey struct {
	trace trace.TraceID
	span  trace.SpanID
}

func newIndex(spans []sdktrace.ReadOnlySpan) index {
	ix := make(index, len(spans))
	for _, s := range spans {
		ix[spanKey{s.SpanContext().TraceID(), s.SpanContext().SpanID()}] = s
	}
	return ix
}

func (ix index) parent(s sdktrace.ReadOnlySpan) sdktrace.ReadOnlySpan {
	return ix[spanKey{s.SpanContext().TraceID(), s.Parent().SpanID()}]
}

// upwards matches names from last to first along the ancestors of s. It can take the nearest match
// for each name, because it has all the ancestors of a farther one.
func (ix index) upwards(s sdktrace.ReadOnlySpan, names []string) []sdktrace.ReadOnlySpan {
	path := []sdktrace.ReadOnlySpan{s}
	for at := ix.parent(s); len(path) < len(names) && at != nil; at = ix.parent(at) {
		if at.Name() == names[len(names)-1-len(path)] {
			path = append(path, at)
		}
	}
	if len(path) < len(names) {
		return nil
	}
	slices.Reverse(path)
	return path
}

// Tree returns the trace with this id as indented text. Spans without a recorded parent start at
// the left margin.
func Tree(spans []sdktrace.ReadOnlySpan, id trace.TraceID) string {
	ix := newIndex(spans)
	children := map[trace.SpanID][]sdktrace.ReadOnlySpan{}
	for _, s := range spans {
		if s.SpanContext().TraceID() != id {
			continue
		}
		var under trace.SpanID
		if ix.parent(s) != nil {
			under = s.Parent().SpanID()
		}
		children[under] = append(children[under], s)
	}
	var b strings.Builder
	fmt.Fprintf(&b, "trace %s\n", id)
	write(&b, children, trace.SpanID{}, 1)
	return b.String()
}

func write(b *strings.Builder, children map[trace.SpanID][]sdktrace.ReadOnlySpan, under trace.SpanID, depth int) {
	level := children[under]
	slices.SortStableFunc(level, func(x, y sdktrace.ReadOnlySpan) int { return x.StartTime().Compare(y.StartTime()) })
	for _, s := range level {
		fmt.Fprintf(b, "%s%s (%s)\n", strings.Repeat("  ", depth), s.Name(), Service(s))
		write(b, children, s.SpanContext().SpanID(), depth+1)
	}
}

// Service returns the name of the service that recorded s.
func Service(s sdktrace.ReadOnlySpan) string {
	name, _ := s.Resource().Set().Value("service.name")
	return name.AsString()
}

// Attribute returns the value of an attribute of s as text, or "".
func Attribute(s sdktrace.ReadOnlySpan, key string) string {
	set := attribute.NewSet(s.Attributes()...)
	value, _ := set.Value(attribute.Key(key))
	return value.String()
}

// Statements returns the names of a trace's SQL statements in the order of their start. A statement is
// an event, or a span if it was slow or failed.
func Statements(spans []sdktrace.ReadOnlySpan, id trace.TraceID) []string {
	var all []sdktrace.Event
	for _, s := range spans {
		if s.SpanContext().TraceID() == id {
			all = append(append(all, s.Events()...), sdktrace.Event{Name: s.Name(), Attributes: s.Attributes(), Time: s.StartTime()})
		}
	}
	slices.SortFunc(all, func(a, b sdktrace.Event) int { return a.Time.Compare(b.Time) })
	var names []string
	for _, e := range all {
		if slices.ContainsFunc(e.Attributes, func(a attribute.KeyValue) bool { return a.Key == "db.query.text" }) {
			names = append(names, e.Name)
		}
	}
	return names
}
