package edge

import (
	"net/http"

	"noteworks.dev/services/gateway/internal/proxy"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/httpserver"
	"noteworks.dev/services/internal/problem"
)

// mcp passes an assistant's request to the note service.
func (d *Handler) mcp(w http.ResponseWriter, r *http.Request) {
	httpserver.SetRoute(r, proxy.MCPPath)
	if err := d.admitAssistant(r); err != nil {
		if errs.KindOf(err) == errs.KindUnauthenticated {
			d.challenge(w, r)
		}
		problem.Write(w, r, err)
		return
	}
	d.API.ServeHTTP(w, r)
}

// admitAssistant is admit for a request that needs a token. The protocol demands that pages of other sites are refused.
func (d *Handler) admitAssistant(r *http.Request) error {
	if err := new(http.CrossOriginProtection).Check(r); err != nil {
		return errs.Forbidden("foreign-origin", "Pages of other sites cannot use this address.")
	}
	if len(r.Header.Values("Authorization")) == 0 {
		return errs.Unauthenticated("unauthenticated", "This address is for assistants (MCP). Connect by OAuth, or send an API token as Authorization: Bearer TOKEN.")
	}
	return d.admit(r)
}
