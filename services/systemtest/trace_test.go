package systemtest

import (
	"fmt"
	"maps"
	"net/http"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"connectrpc.com/connect"

	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/api/gen/workspace/v1/workspacev1connect"
	"noteworks.dev/services/telemetry"
	"noteworks.dev/test/client"
	"noteworks.dev/test/trace"
)

func TestAnIdleStackMakesNoTraces(t *testing.T) {
	t.Parallel()
	w := startWorld(t, nil)
	ann := w.owner()

	// An open browser
	w.watch(ann, "").Close()
	w.must(ann.Refresh(w.ctx()))
	var workspace struct{ ID string }
	_, err := ann.Do(w.ctx(), http.MethodGet, "/api/v1/workspace", nil, nil, &workspace)
	w.must(err)
	// A page, a key set and the operator
	rpc, token := w.stack.UserRPC()
	for _, url := range []string{w.stack.URL(), rpc + "/.well-known/jwks.json"} {
		res, err := http.Get(url)
		w.must(err)
		w.must(res.Body.Close())
	}
	poll, routine := connect.NewRequest(&workspacev1.GetWorkspaceRequest{WorkspaceId: workspace.ID}), newClick()
	poll.Header().Set("Authorization", "Bearer "+token)
	poll.Header().Set("Traceparent", "00-"+routine.trace+"-"+routine.span+"-00")
	poll.Header().Set("Tracestate", telemetry.RoutineState)
	_, err = workspacev1connect.NewWorkspaceServiceClient(http.DefaultClient, rpc).GetWorkspace(w.ctx(), poll)
	w.must(err)

	// Each service exports its spans in order, so the earlier ones arrive before these.
	last := w.click(ann, http.MethodGet, "/api/v1/me", nil, nil)
	w.collector.requirePaths(t, last.trace, []string{"gateway: GET", "user: GET"})
	_, err = ann.Do(w.ctx(), http.MethodGet, "/api/v1/tags", last.header(), nil, nil)
	w.must(err)
	w.collector.requirePaths(t, last.trace, []string{"gateway: GET", "note: GET"})

	for id, spans := range w.collector.all() {
		asked := id == last.trace || spans.HasPath("user: POST /api/v1/auth/login")
		if !asked && !onlySlow(spans) {
			t.Errorf("nobody asked for\n%s", spans)
		}
	}
}

// onlySlow reports whether a slow machine explains a trace. Routine work is exported if it is slow, and so is
// what fails in it, such as a query that a health check cancels after a second.
func onlySlow(spans trace.Trace) bool {
	slow := func(s trace.Span) bool { return s.Duration >= telemetry.SlowAfter }
	ordinary := func(s trace.Span) bool { return !slow(s) && !s.Failed }
	return slices.ContainsFunc(spans, slow) && !slices.ContainsFunc(spans, ordinary)
}

func TestTracesAreFoundByIDsAndHoldNoTextOrAddress(t *testing.T) {
	t.Parallel()
	w := startWorld(t, nil)
	ann, bob := w.owner(), w.signUp("bob")
	var n, workspace struct{ ID string }
	w.click(ann, http.MethodGet, "/api/v1/workspace", nil, &workspace)

	create := w.click(ann, http.MethodPost, "/api/v1/notes", map[string]any{"title": "Zebra", "body": "zebra", "tags": []string{"zebra"}}, &n)
	share := w.click(ann, http.MethodPut, "/api/v1/notes/"+n.ID+"/shares/"+bob.User().ID, map[string]string{"role": "editor"}, nil)
	search := w.click(ann, http.MethodGet, "/api/v1/notes?q=zebra", nil, nil)
	w.collector.requirePaths(t, search.trace, []string{"gateway: GET", "note: GET"})
	w.collector.requireWhole(t, search.trace, search.span)

	all := w.collector.all()
	want := map[string]string{"noteworks.workspace.id": workspace.ID, "noteworks.person.id": ann.User().ID, "noteworks.note.id": n.ID}
	for _, c := range []click{create, share} {
		for _, service := range []string{"gateway", "note"} {
			tagged := func(s trace.Span) bool {
				both := maps.Clone(s.Tags)
				maps.Copy(both, want)
				return s.Service == service && maps.Equal(both, s.Tags) && (service != "gateway" || s.Parent == c.span)
			}
			if !slices.ContainsFunc(all[c.trace], tagged) {
				t.Errorf("the first span of %s lacks one of %v in\n%s", service, want, all[c.trace])
			}
		}
	}
	for _, spans := range all {
		for _, s := range spans {
			said := strings.ToLower(fmt.Sprint(s.Name, s.Tags))
			if strings.Contains(said, "zebra") || strings.Contains(said, "@example") || s.Tags["network.peer.address"] != "" {
				t.Errorf("%s tells too much: %v", s, s.Tags)
			}
		}
	}
}

func TestTheTraceOfASharedNoteHasTheSpansThatTheManualExplains(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.owner(), w.signUp("bob")
	w.stayConnected(bob)
	n, err := ann.Create(w.ctx(), "Hello", "hello")
	w.must(err)
	share := w.click(ann, http.MethodPut, "/api/v1/notes/"+n.ID+"/shares/"+bob.User().ID, map[string]string{"role": "editor"}, nil)

	manual, err := os.ReadFile("../../docs/operate/tracing.md")
	w.must(err)
	lines := regexp.MustCompile(`(?m)^( *)((?:gateway|note|user):(?: \S+)+)`).FindAllStringSubmatch(string(manual), -1)
	if len(lines) == 0 {
		t.Fatal("the manual shows no trace")
	}
	var path []string
	for _, line := range lines {
		path = append(path[:len(line[1])/2], line[2])
		w.collector.requirePaths(t, share.trace, path)
	}
}

func TestVersionsAndAuditEntriesNameTheirTraces(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.owner(), w.signUp("bob")
	var n struct{ ID string }
	create := w.click(ann, http.MethodPost, "/api/v1/notes", map[string]string{"title": "Hello", "body": "hello"}, &n)
	path := "/api/v1/notes/" + n.ID
	key := w.click(ann, http.MethodPost, path+"/changes", map[string]any{"version": 1, "change": []any{5, []any{0, "!"}}, "key": "k"}, nil)
	for i, c := range []click{create, key} {
		var version struct{ TraceID string }
		if w.click(ann, http.MethodGet, fmt.Sprint(path, "/revisions/", i+1), nil, &version); version.TraceID != c.trace {
			t.Errorf("version %d names the trace %q, want %s", i+1, version.TraceID, c.trace)
		}
	}

	deactivate := w.click(ann, http.MethodPost, "/api/v1/users/"+bob.User().ID+"/deactivate", nil, nil)
	var log struct{ Items []struct{ TraceID string } }
	w.click(ann, http.MethodGet, "/api/v1/audit", nil, &log)
	if !slices.Contains(log.Items, struct{ TraceID string }{deactivate.trace}) {
		t.Errorf("the audit log has the traces %v, want %s", log.Items, deactivate.trace)
	}
}

func TestOnlyTheOwnerLearnsWhereJaegerIs(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	for who, want := range map[*client.Client]string{w.owner(): jaegerURL, w.signUp("bob"): ""} {
		var me struct{ JaegerURL string }
		if w.click(who, http.MethodGet, "/api/v1/me", nil, &me); me.JaegerURL != want {
			t.Errorf("%s gets %q, want %q", who.User().Name, me.JaegerURL, want)
		}
	}
}

// click sends a request in a trace of its own.
func (w *world) click(who *client.Client, method, path string, body, answer any) click {
	w.t.Helper()
	c := newClick()
	_, err := who.Do(w.ctx(), method, path, c.header(), body, answer)
	w.must(err)
	return c
}
