package edge

import (
	"net/http"
	"slices"

	"noteworks.dev/services/gateway/internal/proxy"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/httpserver"
	"noteworks.dev/services/internal/problem"
)

// mcp passes an assistant's request to the note service.
func (d *Handler) mcp(w http.ResponseWriter, r *http.Request) {
	httpserver.SetRoute(r, proxy.MCPPath)
	r.URL.Path = proxy.MCPPath // without a slash at the end
	w.Header().Add("Vary", "Origin")
	origin := r.Header.Get("Origin")
	allowed := slices.Contains(d.AllowedOrigins, origin)
	if allowed && allowOrigin(w, r, origin) {
		return
	}
	if err := d.admitAssistant(r, allowed); err != nil {
		if errs.KindOf(err) == errs.KindUnauthenticated {
			d.challenge(w, r)
		}
		problem.Write(w, r, err)
		return
	}
	d.API.ServeHTTP(w, r)
}

// admitAssistant is admit for a request that needs a token. The protocol demands that pages of other sites are refused.
func (d *Handler) admitAssistant(r *http.Request, allowedOrigin bool) error {
	if !allowedOrigin && new(http.CrossOriginProtection).Check(r) != nil {
		return errs.Forbidden("foreign-origin", "Pages of other sites cannot use this address, unless the setting ALLOWED_ORIGINS names them.")
	}
	if len(r.Header.Values("Authorization")) == 0 {
		return errs.Unauthenticated("unauthenticated", "This address is for assistants (MCP). Connect by OAuth, or send an API token as Authorization: Bearer TOKEN.")
	}
	return d.admit(r)
}
