//go:build e2e

package e2e

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	ctrl "sigs.k8s.io/controller-runtime/pkg/client"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/test/trace"
)

// click is a trace that begins in a browser.
type click struct{ trace, span string }

func newClick() click {
	id := make([]byte, 24)
	_, _ = rand.Read(id) // never fails
	return click{hex.EncodeToString(id[:16]), hex.EncodeToString(id[16:])}
}

func (c click) header() http.Header {
	return http.Header{"Traceparent": {"00-" + c.trace + "-" + c.span + "-01"}}
}

// requireInJaeger waits until Jaeger's query API has a whole trace with the paths, and returns it.
func (s *stack) requireInJaeger(t *testing.T, c click, paths ...[]string) trace.Trace {
	t.Helper()
	var found trace.Trace
	_, err := within(t.Context(), 30*time.Second, func(ctx context.Context) error {
		now, err := s.fromJaeger(ctx, t, c.trace)
		if err != nil {
			return err
		}
		found = now
		for _, p := range paths {
			if !found.HasPath(p...) {
				return fmt.Errorf("there is no path %s", strings.Join(p, " → "))
			}
		}
		if orphans := found.Orphans(c.span); len(orphans) > 0 {
			return fmt.Errorf("the parents of %v are missing", orphans)
		}
		return nil
	})
	if err != nil {
		t.Fatalf("trace %s in Jaeger: %v; it is\n%v", c.trace, err, found)
	}
	return found
}

// otlp is a response of the query API: OTLP as JSON, possibly in several parts.
type otlp struct {
	Result struct {
		ResourceSpans []struct {
			Resource   struct{ Attributes []attribute }
			ScopeSpans []struct{ Spans []otlpSpan }
		}
	}
}

type attribute struct {
	Key   string
	Value struct{ StringValue string }
}

type otlpSpan struct {
	TraceID, SpanID, ParentSpanID, Name string
	StartTimeUnixNano, EndTimeUnixNano  string
	Attributes                          []attribute
	Links                               []struct{ TraceID string }
	Status                              struct{ Code json.RawMessage }
}

// fromJaeger returns the trace with this id. A span of another trace or without a service is an
// error. It uses /api/v3, because the older API omits a span's parent if the span also links to it,
// as the spans of consumers do.
func (s *stack) fromJaeger(ctx context.Context, t *testing.T, id string) (trace.Trace, error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+s.service(t, "jaeger", "16686")+"/api/v3/traces/"+id, nil)
	if err != nil {
		return nil, err
	}
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		return nil, err
	}
	defer func() { _ = resp.Body.Close() }()
	if resp.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("Jaeger responded with %s", resp.Status)
	}
	var found trace.Trace
	for pieces := json.NewDecoder(resp.Body); ; {
		var piece otlp
		switch err := pieces.Decode(&piece); {
		case errors.Is(err, io.EOF):
			return found, nil
		case err != nil:
			return nil, err
		}
		more, err := piece.trace(id)
		if err != nil {
			return nil, err
		}
		found = append(found, more...)
	}
}

func (o otlp) trace(id string) (trace.Trace, error) {
	var out trace.Trace
	for _, r := range o.Result.ResourceSpans {
		service := ""
		for _, a := range r.Resource.Attributes {
			if a.Key == "service.name" {
				service = a.Value.StringValue
			}
		}
		for _, scope := range r.ScopeSpans {
			for _, s := range scope.Spans {
				if s.TraceID != id || service == "" {
					return nil, fmt.Errorf("span %s %q belongs to trace %s, service %q", s.SpanID, s.Name, s.TraceID, service)
				}
				out = append(out, s.span(service))
			}
		}
	}
	return out, nil
}

func (s otlpSpan) span(service string) trace.Span {
	begin, _ := strconv.ParseInt(s.StartTimeUnixNano, 10, 64)
	end, _ := strconv.ParseInt(s.EndTimeUnixNano, 10, 64)
	out := trace.Span{
		Service: service, Name: s.Name, ID: s.SpanID, Parent: s.ParentSpanID, Failed: strings.Trim(string(s.Status.Code), `"`) == "2",
		Begin: time.Duration(begin), Duration: time.Duration(end - begin),
	}
	for _, l := range s.Links {
		out.Links = append(out.Links, l.TraceID)
	}
	return out
}

// The profile dev polls a workspace's usage every five seconds.
func TestJaegerFindsANoteByItsIDAndHasNoTracesOfPolls(t *testing.T) {
	m := thePlatform(t).team(t)
	w := sample(t, m.root, "shared.yaml", newSlug("acme"))
	w.Spec.Backup = &v1alpha1.Backup{} // the first backup would begin at once, and has traces
	m.apply(t, w)
	m.ready(t, w, 20*time.Second)
	ann, note, share := m.mainJob(t, w)
	m.requireInJaeger(t, share, []string{"gateway: PUT", "note: PUT"})
	if found := m.searchJaeger(t, "gateway", time.Time{}, note.ID); found[share.trace] == nil {
		t.Errorf("a search for the note finds %v, not the trace of sharing", found)
	}

	began := time.Now()
	for range 3 { // each changed usage proves a poll
		before := w.Status.Usage.Notes
		_, err := ann.Create(t.Context(), "One more", "")
		must(t, err)
		eventually(t, time.Minute, "the operator has polled", func(ctx context.Context) error {
			if err := m.api.Get(ctx, ctrl.ObjectKeyFromObject(w), w); err != nil || w.Status.Usage.Notes <= before {
				return errors.Join(err, errors.New("the usage is the same"))
			}
			return nil
		})
	}
	for _, service := range []string{"operator", "gateway", "user", "note"} {
		for id, names := range m.searchJaeger(t, service, began, "") {
			if len(names) > 0 && !slices.Contains(names, "POST /api/v1/notes") {
				t.Errorf("nobody asked for the trace %s: %q", id, names)
			}
		}
	}
}

// searchJaeger returns the ids of a service's traces, each with the names of its spans that took less than a second.
// With a note, it returns only the spans that have its id. The API of Jaeger 2.13 cannot filter by that.
func (s *stack) searchJaeger(t *testing.T, service string, since time.Time, note string) map[string][]string {
	t.Helper()
	query := url.Values{
		"query.service_name": {service}, "query.num_traces": {"200"},
		"query.start_time_min": {cmp.Or(since, time.Now().Add(-time.Hour)).UTC().Format(time.RFC3339Nano)},
		"query.start_time_max": {time.Now().UTC().Format(time.RFC3339Nano)},
	}
	res, err := http.Get("http://" + s.service(t, "jaeger", "16686") + "/api/v3/traces?" + query.Encode())
	must(t, err)
	defer func() { _ = res.Body.Close() }()
	found := map[string][]string{}
	if res.StatusCode == http.StatusNotFound {
		return found
	}
	var answer otlp
	if err := json.NewDecoder(res.Body).Decode(&answer); err != nil || res.StatusCode != http.StatusOK {
		t.Fatalf("search in Jaeger: %s, %v", res.Status, err)
	}
	for _, resource := range answer.Result.ResourceSpans {
		for _, scope := range resource.ScopeSpans {
			for _, span := range scope.Spans {
				isAbout := func(a attribute) bool { return a.Key == "noteworks.note.id" && a.Value.StringValue == note }
				fits := note == "" || slices.ContainsFunc(span.Attributes, isAbout)
				if fits && span.span(service).Duration < time.Second {
					found[span.TraceID] = append(found[span.TraceID], span.Name)
				}
			}
		}
	}
	return found
}
