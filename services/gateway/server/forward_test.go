package server

import (
	"context"
	"net/http"
	"net/netip"
	"strings"
	"sync"
	"testing"

	"connectrpc.com/connect"

	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/api/gen/workspace/v1/workspacev1connect"
	"noteworks.dev/services/internal/testing/servicetest"
)

// forwards simulates the user service's forwarded hosts.
type forwards struct {
	workspacev1connect.UnimplementedForwardServiceHandler
	targets sync.Map
}

func (f *forwards) FindForward(_ context.Context, req *connect.Request[workspacev1.FindForwardRequest]) (*connect.Response[workspacev1.FindForwardResponse], error) {
	found, _ := f.targets.Load(req.Msg.GetHost())
	target, _ := found.(string)
	return connect.NewResponse(&workspacev1.FindForwardResponse{Target: target}), nil
}

// startTwoStacks returns a platform without workspaces that forwards localhost to a dedicated stack.
func startTwoStacks(t *testing.T, change ...func(*Config)) (platform, dedicated *world) {
	t.Helper()
	platform = startWorld(t, change...)
	dedicated = startWorld(t, func(c *Config) { c.ForwardedAddr = "127.0.0.1:0" })
	platform.user.handle("/api/v1/workspace", http.NotFound)
	platform.forwards.targets.Store("localhost", "http://"+dedicated.gateway.forwarded.Addr())
	return platform, dedicated
}

func TestTheOtherStackAnswersForAForwardedHost(t *testing.T) {
	t.Parallel()
	platform, dedicated := startTwoStacks(t)
	ann := dedicated.person(here)

	if page := platform.call(http.MethodGet, "/", nil, nil); !strings.Contains(page.body, "<title>app") || len(page.header.Values("X-Frame-Options")) != 1 {
		t.Errorf("the page is %+v", page)
	}
	platform.call(http.MethodPost, "/api/v1/notes?a=%2F", bearer(ann.token), strings.NewReader("text"))
	if got := dedicated.note.last(t); got.uri != "/api/v1/notes?a=%2F" || got.host != "localhost" || got.body != "text" {
		t.Errorf("the note service got %+v", got)
	}
	if got := platform.call(http.MethodGet, "/api/v1/notes?a=%zz", bearer(ann.token), nil); got.code != "invalid-query" {
		t.Errorf("an unreadable query got %+v", got)
	}
	if got := platform.call(http.MethodGet, "/api/v1/notes", bearer(platform.person(here).token), nil); got.status != http.StatusUnauthorized {
		t.Errorf("a token of the platform got %+v", got)
	}
	platform.live(ann, "").is("ready")
	if n := platform.note.count(); n > 0 {
		t.Errorf("the platform's note service got %d requests", n)
	}
}

func TestTheOtherStackLearnsTheClientsAddressAndNoClientCanForgeIt(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		trusted        []netip.Prefix
		client, scheme string
	}{
		"behind a trusted proxy": {[]netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")}, "203.0.113.7", "https"},
		"without one":            {nil, "127.0.0.1", "http"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			platform, dedicated := startTwoStacks(t, func(cfg *Config) { cfg.TrustedProxies = c.trusted })
			platform.call(http.MethodPost, "/api/v1/auth/login", http.Header{"X-Forwarded-For": {"198.51.100.1, 203.0.113.7"}, "X-Forwarded-Proto": {"https"}}, nil)
			if got := dedicated.user.last(t).header; got.Get("X-Forwarded-For") != c.client || got.Get("X-Forwarded-Proto") != c.scheme {
				t.Errorf("the user service got %v", got)
			}
		})
	}
}

func TestARequestIsForwardedOnlyOnce(t *testing.T) {
	t.Parallel()
	platform, dedicated := startTwoStacks(t)
	dedicated.user.handle("/api/v1/workspace", http.NotFound)
	dedicated.forwards.targets.Store("localhost", "http://"+platform.gateway.HTTPAddr())
	if got := platform.call(http.MethodGet, "/api/v1/notes", nil, nil); got.code != "upstream-unavailable" {
		t.Errorf("got %+v", got)
	}
}

func TestAStackThatIsDownIsReportedAsUnavailable(t *testing.T) {
	t.Parallel()
	platform, dedicated := startTwoStacks(t)
	if err := dedicated.gateway.forwarded.Stop(t.Context()); err != nil {
		t.Fatal(err)
	}
	if got := platform.call(http.MethodGet, "/api/v1/notes", nil, nil); got.code != "upstream-unavailable" || got.header.Get("Retry-After") == "" {
		t.Errorf("the API answers %+v", got)
	}
	got := platform.call(http.MethodGet, "/", http.Header{"Accept": {"text/html"}}, nil)
	if got.status != http.StatusServiceUnavailable || !strings.Contains(got.body, "Workspace unavailable") {
		t.Errorf("the page is %+v", got)
	}
}

func TestAForwardedRequestIsCountedAndLoggedWithoutItsPath(t *testing.T) {
	t.Parallel()
	platform, _ := startTwoStacks(t)
	platform.call(http.MethodPost, "/api/v1/SECRET", nil, nil) // only refusals are logged by default
	servicetest.Eventually(t, "the request is counted", func() bool {
		return strings.Contains(platform.ops("/metrics"), `http_route="/{forwarded}"`)
	})
	if log := platform.log.String(); !strings.Contains(log, "/{forwarded}") || strings.Contains(log, "SECRET") {
		t.Errorf("the log is %s", log)
	}
}
