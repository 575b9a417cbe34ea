package apitoken

import (
	"net/http"
	"slices"
	"strings"

	"noteworks.dev/services/gateway/internal/live"
	"noteworks.dev/services/internal/errs"
)

// Read is the scope of tokens that can change nothing, not even what others see on the live socket.
const Read = "read"

// scopes are in ascending order: each includes the ones before.
var scopes = []string{Read, "write", "admin"} //nolint:gochecknoglobals // a constant

// Permit returns an error if a token with this scope may not call method on route, an OpenAPI path.
func Permit(scope, method, route string) error {
	needed := scopeOf(method, route)
	switch {
	case needed == "":
		return errs.Forbidden("session-required", "API tokens cannot do this, whatever their scope. Please sign in to the app.")
	case slices.Index(scopes, scope) < slices.Index(scopes, needed):
		return errs.Forbidden(live.CodeScope, "This needs an API token with the scope %s.", needed)
	}
	return nil
}

// scopeOf returns the scope that an operation needs, or "" if it manages credentials or gives away private notes.
func scopeOf(method, route string) string {
	reads := method == http.MethodGet || method == http.MethodHead
	within := func(path string) bool { return route == path || strings.HasPrefix(route, path+"/") }
	switch {
	case route == "/api/v1/me" && reads, route == mcpRoute:
		return Read
	case within("/api/v1/me"), within("/api/v1/webhooks"), strings.HasSuffix(route, "/password-reset"), strings.HasSuffix(route, "/hand-over"),
		route == "/api/v1/workspace/owner", route == "/api/v1/scim-token":
		return ""
	case within("/api/v1/admission"), within("/api/v1/invitations"), within("/api/v1/join-links"), within("/api/v1/audit"), route == "/api/v1/archive",
		within("/api/v1/checks"), route == "/api/v1/second-factor", route == "/api/v1/connected-apps", (within("/api/v1/users") || within("/api/v1/groups")) && !reads:
		return "admin"
	case within("/api/v1/sites"), route == "/api/v1/backup",
		within("/api/v1/users") && strings.HasSuffix(route, "/links"):
		return "admin"
	case reads:
		return Read
	}
	return "write"
}
