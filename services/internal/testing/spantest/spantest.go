// Package spantest records the spans of one or more services in tests, and asserts the shape of a
// trace. It waits for spans without sleeping, and prints the span trees when an assertion fails.
package spantest

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	sdktrace "go.opentelemetry.io/otel/sdk/trace"
	"go.opentelemetry.io/otel/trace"
)

// timeout is how long a span may take to appear, much longer than it should on a busy machine.
const timeout = time.Minute

// Recorder is a span processor that keeps every ended span. Pass it to each service with
// telemetry.WithSpanProcessor.
type Recorder struct {
	mu    sync.Mutex
	spans []sdktrace.ReadOnlySpan
	news  chan struct{} // closed and replaced for each new span
}

// New returns an empty Recorder.
func New() *Recorder { return &Recorder{news: make(chan struct{})} }

// OnStart does nothing: only ended spans count.
func (r *Recorder) OnStart(context.Context, sdktrace.ReadWriteSpan) {}

// OnEnd stores s and wakes waiting assertions.
func (r *Recorder) OnEnd(s sdktrace.ReadOnlySpan) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.spans = append(r.spans, s)
	close(r.news)
	r.news = make(chan struct{})
}

// Shutdown does nothing, so that recorded spans stay available.
func (r *Recorder) Shutdown(context.Context) error { return nil }

// ForceFlush does nothing.
func (r *Recorder) ForceFlush(context.Context) error { return nil }

// Reset deletes all recorded spans.
func (r *Recorder) Reset() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.spans = nil
}

// Spans returns the ended spans in the order of their end.
func (r *Recorder) Spans() []sdktrace.ReadOnlySpan {
	spans, _ := r.snapshot()
	return spans
}

func (r *Recorder) snapshot() (spans []sdktrace.ReadOnlySpan, more <-chan struct{}) {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Clone(r.spans), r.news
}

// RequirePath waits until one trace has spans with these names, each a descendant of the previous
// one, and returns them. On failure it prints all traces that contain the first name.
func (r *Recorder) RequirePath(t testing.TB, names ...string) []sdktrace.ReadOnlySpan {
	t.Helper()
	found := r.Require(t, fmt.Sprintf("a trace with the path %q", names), func(spans []sdktrace.ReadOnlySpan) []sdktrace.ReadOnlySpan {
		return Path(spans, names...)
	})
	if found == nil {
		t.Fatalf("traces with %q:\n%s", names[0], r.treesWith(names[0]))
	}
	return found
}

// Require waits until find returns spans. After 15 s it reports what was missing as an error, and
// returns nil.
func (r *Recorder) Require(t testing.TB, what string, find func([]sdktrace.ReadOnlySpan) []sdktrace.ReadOnlySpan) []sdktrace.ReadOnlySpan {
	t.Helper()
	if found := r.wait(timeout, find); found != nil {
		return found
	}
	t.Errorf("%s did not appear within %s", what, timeout)
	return nil
}

func (r *Recorder) wait(limit time.Duration, find func([]sdktrace.ReadOnlySpan) []sdktrace.ReadOnlySpan) []sdktrace.ReadOnlySpan {
	deadline := time.NewTimer(limit)
	defer deadline.Stop()
	for {
		spans, more := r.snapshot()
		if found := find(spans); found != nil {
			return found
		}
		select {
		case <-more:
		case <-deadline.C:
			return nil
		}
	}
}

// Tree returns the trace as indented text: one line for each span with its service, and children in
// the order of their start.
func (r *Recorder) Tree(id trace.TraceID) string {
	return Tree(r.Spans(), id)
}

func (r *Recorder) treesWith(name string) string {
	spans := r.Spans()
	var b strings.Builder
	seen := map[trace.TraceID]bool{}
	for _, s := range spans {
		id := s.SpanContext().TraceID()
		if s.Name() == name && !seen[id] {
			seen[id] = true
			b.WriteString(Tree(spans, id))
		}
	}
	if b.Len() == 0 {
		return "(none; there are: " + strings.Join(namesOf(spans), ", ") + ")"
	}
	return b.String()
}

func namesOf(spans []sdktrace.ReadOnlySpan) []string {
	var names []string
	for _, s := range spans {
		names = append(names, s.Name())
	}
	slices.Sort(names)
	return slices.Compact(names)
}
