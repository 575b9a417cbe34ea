package web

import (
	"crypto/rand"
	"net/http"
	"strings"
)

// noncePlaceholder in index.html is replaced in each response.
const noncePlaceholder = "__CSP_NONCE__"

// policy returns the content security policy of a page. Styles need the nonce, because the editor
// adds style elements while it runs. Images may come from any https address, because notes may
// contain them; the app loads images of other sites only on request.
func policy(r *http.Request, nonce string, embedHosts []string) string {
	style, script := "'self'", "'self'"
	if nonce != "" {
		style += " 'nonce-" + nonce + "'"
		script += " 'nonce-" + nonce + "'"
	}
	return strings.Join([]string{
		"default-src 'none'",
		"script-src " + script,
		"style-src " + style,
		"img-src 'self' data: blob: https:",
		"media-src 'self' blob:",
		"frame-src " + frameSources(embedHosts),
		"font-src 'self'",
		"connect-src 'self'" + sockets(r.Host),
		"worker-src 'self'",
		"manifest-src 'self'",
		"base-uri 'none'",
		"form-action 'self'",
		"frame-ancestors 'none'",
	}, "; ")
}

// sockets returns the CSP sources for WebSockets to host: older browsers do not include them in
// 'self'.
func sockets(host string) string {
	for _, c := range []byte(host) {
		letter := c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9'
		if !letter && c != '.' && c != '-' && c != ':' && c != '[' && c != ']' {
			return "" // a semicolon would end the directive
		}
	}
	return " ws://" + host + " wss://" + host
}

// writePage sends html with a new nonce. Browsers revalidate it, unless the caller has set a stricter
// Cache-Control. It must not have validators: a 304 would combine an old nonce with a new header.
// fills are placeholders and their contents, in turns.
func writePage(w http.ResponseWriter, r *http.Request, status int, html []byte, embedHosts []string, fills ...string) {
	nonce := rand.Text()
	h := w.Header()
	h.Set("Content-Type", "text/html; charset=utf-8")
	if h.Get("Cache-Control") == "" {
		h.Set("Cache-Control", askMe)
	}
	h.Set("Content-Security-Policy", policy(r, nonce, embedHosts))
	w.WriteHeader(status)
	if r.Method != http.MethodHead {
		fills = append(fills, noncePlaceholder, nonce, embedHostsPlaceholder, strings.Join(embedHosts, " "))
		fill := strings.NewReplacer(fills...)
		_, _ = fill.WriteString(w, string(html)) // a disconnected client is not our failure
	}
}
