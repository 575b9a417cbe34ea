package edge

import (
	"net/http"
	"net/url"
	"strings"

	"noteworks.dev/services/internal/httpserver"
)

// Untraced removes trace headers that outside callers must not set, before anything reads them:
// baggage, and tracestate, which other vendors' tools use. It keeps the trace id, see
// httpserver.PublicPort.
func Untraced(h http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		r.Header.Del("Baggage")
		r.Header.Del("Tracestate")
		h.ServeHTTP(w, r)
	})
}

// secure sets the security headers of every response. Each handler sets its own content security
// policy.
func (d *Handler) secure(w http.ResponseWriter, r *http.Request) {
	h := w.Header()
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("Referrer-Policy", "same-origin")
	h.Set("X-Frame-Options", "DENY") // for browsers without support for frame-ancestors
	if !leadsToConsent(r.URL) {
		h.Set("Cross-Origin-Opener-Policy", "same-origin")
	}
	h.Set("Cross-Origin-Resource-Policy", "same-origin")
	h.Set("Permissions-Policy", "camera=(), microphone=(), geolocation=(), payment=(), usb=()")
	h.Set("Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'")
	if httpserver.Scheme(r, d.Trusted) == "https" {
		h.Set("Strict-Transport-Security", "max-age=31536000")
	}
}

// leadsToConsent reports whether u is the page on which people connect an app, or on the way there. Apps open it
// in a pop-up, and an opener policy on any response in it, also a redirect, makes that window look closed.
func leadsToConsent(u *url.URL) bool {
	const consent = "/connect"
	switch u.Path {
	case consent, "/api/v1/auth/oidc/start", "/api/v1/auth/oidc/callback":
		return true
	case "/sign-in", "/sign-up":
		return strings.HasPrefix(u.Query().Get("to"), consent+"?")
	}
	return false
}
