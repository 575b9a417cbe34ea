package edge

import (
	"net/http"
	"strings"

	"noteworks.dev/services/gateway/internal/proxy"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/httpserver"
	"noteworks.dev/services/internal/problem"
)

// isOAuth reports whether path belongs to the authorization server for /mcp.
func isOAuth(path string) bool {
	return strings.HasPrefix(path, "/oauth/") || strings.HasPrefix(path, "/.well-known/oauth-") || strings.HasPrefix(path, "/.well-known/openid-configuration")
}

// oauth passes an app's request to the user service. None of them has a token or a cookie, so the pages
// of any site may send them.
func (d *Handler) oauth(w http.ResponseWriter, r *http.Request, path string) {
	httpserver.SetRoute(r, proxy.Template(path))
	if allowOrigin(w, r, "*") {
		return
	}
	client, secret, basic := r.BasicAuth()
	r.Header.Del("Authorization")
	err := error(errs.NotFound("not-found", "There is nothing at this address."))
	if proxy.PlainPath(path) {
		err = d.admit(r)
	}
	if err != nil {
		problem.Write(w, r, err)
		return
	}
	if basic {
		r.SetBasicAuth(client, secret)
	}
	d.API.ServeHTTP(w, r)
}

// challenge tells an assistant without a valid token where to get one (RFC 9728).
func (d *Handler) challenge(w http.ResponseWriter, r *http.Request) {
	here := httpserver.Scheme(r, d.Trusted) + "://" + r.Host + d.PublicPath
	w.Header().Set("WWW-Authenticate", `Bearer resource_metadata="`+here+`/.well-known/oauth-protected-resource`+proxy.MCPPath+`"`)
}
