package server

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"connectrpc.com/connect"

	userv1 "noteworks.dev/services/api/gen/user/v1"
	"noteworks.dev/services/api/gen/user/v1/userv1connect"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/rpc"
)

// previews simulates the user service's previews of links: one, in the workspace at localhost.
type previews struct{}

const secretOfLink = "SECRETOFTHELINK"

func (previews) GetLinkPreview(_ context.Context, r *connect.Request[userv1.GetLinkPreviewRequest]) (*connect.Response[userv1.LinkPreview], error) {
	if r.Msg.GetWorkspaceId() != here || r.Msg.GetSecret() != secretOfLink {
		return nil, errs.NotFound("link-not-found", "This link was revoked, has expired, or never existed.")
	}
	return connect.NewResponse(&userv1.LinkPreview{Title: `"><script>alert(1)</script>`, Excerpt: "First & last"}), nil
}

func startWithLink(t *testing.T) *world {
	t.Helper()
	w := startWorld(t)
	callers, err := rpc.NewStaticCallers("nobody=0123456789abcdef")
	if err != nil {
		t.Fatal(err)
	}
	s := rpc.NewServer(callers, w.tel)
	s.Mount(userv1connect.NewLinkServiceHandler(previews{}, s.Options()...))
	s.AllowAnyone(userv1connect.LinkServiceGetLinkPreviewProcedure)
	w.user.handle(userv1connect.LinkServiceGetLinkPreviewProcedure, s.ServeHTTP)
	return w
}

func TestThePageOfALinkIsKeptByNobodyAndTellsNobodyItsAddress(t *testing.T) {
	t.Parallel()
	w := startWithLink(t)
	for _, accept := range []string{"text/html", "*/*", ""} { // what makes previews does not ask for HTML
		a := w.call(http.MethodGet, "/p/"+secretOfLink, http.Header{"Accept": {accept}}, nil)
		if a.status != 200 || !strings.Contains(a.body, "<title>link</title>") || strings.Contains(a.body, "__") {
			t.Errorf("with %q: %d %s", accept, a.status, a.body)
		}
		for name, want := range map[string]string{"X-Robots-Tag": "noindex", "Referrer-Policy": "no-referrer", "Cache-Control": "no-store"} {
			if got := a.header.Values(name); len(got) != 1 || got[0] != want {
				t.Errorf("%s is %q", name, got)
			}
		}
	}
	if a := w.call(http.MethodPost, "/p/"+secretOfLink, nil, nil); a.status != 405 {
		t.Errorf("POST: %d", a.status)
	}
	if strings.Contains(w.log.String(), secretOfLink) {
		t.Errorf("the log has the secret: %s", w.log)
	}
	w.spans.RequirePath(t, "POST /p/{secret}")
	for _, span := range w.spans.Spans() {
		if said := fmt.Sprint(span.Name(), span.Attributes()); strings.Contains(said, secretOfLink) {
			t.Errorf("a span has the secret: %s", said)
		}
	}
}

func TestAPreviewIsEscapedAndOfItsWorkspaceOnly(t *testing.T) {
	t.Parallel()
	w := startWithLink(t)
	const preview = `<meta property="og:type" content="article"><meta property="og:title" content="&#34;&gt;&lt;script&gt;alert(1)&lt;/script&gt;">` +
		`<meta property="og:description" content="First &amp; last">`
	if a := w.call(http.MethodGet, "/p/"+secretOfLink, nil, nil); !strings.Contains(a.body, preview) {
		t.Errorf("%d %s", a.status, a.body)
	}
	for what, a := range map[string]answer{
		"a wrong link":      w.call(http.MethodGet, "/p/OTHER", nil, nil),
		"another workspace": w.call(http.MethodGet, "/p/"+secretOfLink, http.Header{"Host": {"other.localhost"}}, nil),
	} {
		if a.status != 200 || strings.Contains(a.body, "og:") {
			t.Errorf("%s: %d %s", what, a.status, a.body)
		}
	}
	w.user.handle(userv1connect.LinkServiceGetLinkPreviewProcedure, func(rw http.ResponseWriter, _ *http.Request) { rw.WriteHeader(http.StatusBadGateway) })
	if a := w.call(http.MethodGet, "/p/"+secretOfLink, nil, nil); a.status != 200 || strings.Contains(a.body, "og:") {
		t.Errorf("while the user service is away: %d %s", a.status, a.body)
	}
}

func TestASuspendedWorkspaceShowsNoLink(t *testing.T) {
	t.Parallel()
	w := startWithLink(t)
	w.mu.Lock()
	w.policy = policy{Suspended: true}
	w.mu.Unlock()
	for _, accept := range []string{"text/html", "*/*"} {
		if a := w.call(http.MethodGet, "/p/"+secretOfLink, http.Header{"Accept": {accept}}, nil); strings.Contains(a.body, "First") {
			t.Errorf("with %q: %d %s", accept, a.status, a.body)
		}
	}
	if a := w.call(http.MethodPost, "/api/v1/links/open", nil, nil); a.status != 503 || a.code != "workspace-suspended" {
		t.Errorf("%d %s", a.status, a.body)
	}
}
