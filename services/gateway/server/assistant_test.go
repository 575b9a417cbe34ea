package server

import (
	"net/http"
	"testing"
)

func TestPagesOfAnySiteCanUseOAuthAndThoseOfAllowedOriginsMCP(t *testing.T) {
	t.Parallel()
	const inspector, stranger = "http://localhost:6274", "https://elsewhere.example"
	w := startWorld(t, func(c *Config) { c.Live.AllowedOrigins = []string{inspector} })
	for _, c := range []struct {
		method, path, origin string
		status               int
		allowed              string
	}{
		{http.MethodGet, "/.well-known/oauth-authorization-server", stranger, http.StatusOK, "*"},
		{http.MethodOptions, "/.well-known/oauth-protected-resource/mcp", stranger, http.StatusNoContent, "*"},
		{http.MethodOptions, "/oauth/register", stranger, http.StatusNoContent, "*"},
		{http.MethodPost, "/oauth/token", stranger, http.StatusOK, "*"},
		{http.MethodOptions, "/mcp", inspector, http.StatusNoContent, inspector},
		{http.MethodPost, "/mcp", inspector, http.StatusUnauthorized, inspector},
		{http.MethodOptions, "/mcp", stranger, http.StatusUnauthorized, ""},
		{http.MethodPost, "/mcp", stranger, http.StatusForbidden, ""},
		{http.MethodGet, "/api/v1/notes", inspector, http.StatusOK, ""},
	} {
		a := w.call(c.method, c.path, http.Header{"Origin": {c.origin}}, nil)
		if got := a.header.Get("Access-Control-Allow-Origin"); a.status != c.status || got != c.allowed || a.header.Get("Access-Control-Allow-Credentials") != "" {
			t.Errorf("%s %s from %s: %d, and %q may read it", c.method, c.path, c.origin, a.status, got)
		}
	}
}

func TestOAuthGetsBasicCredentialsButNoToken(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	for given, want := range map[string]string{"Basic YTpi": "Basic YTpi", "Bearer expired": ""} {
		w.call(http.MethodPost, "/oauth/token", http.Header{"Authorization": {given}}, nil)
		if got := w.user.last(t).header.Get("Authorization"); got != want {
			t.Errorf("%s arrives as %q", given, got)
		}
	}
}

func TestOnlyTheWayToTheConsentPageKeepsItsOpener(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	for target, want := range map[string]string{
		"/connect?client_id=a": "", "/sign-in?to=/connect?client_id=a": "", "/api/v1/auth/oidc/start": "", "/api/v1/auth/oidc/callback?code=a": "",
		"/sign-in": "same-origin", "/sign-in?to=/settings": "same-origin", "/settings?to=/connect?": "same-origin",
	} {
		if got := w.call(http.MethodGet, target, http.Header{"Accept": {"text/html"}}, nil).header.Get("Cross-Origin-Opener-Policy"); got != want {
			t.Errorf("%s has the opener policy %q", target, got)
		}
	}
}
