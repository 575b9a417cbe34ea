package apitoken

import (
	"net/http"
	"slices"
	"strings"

	"noteworks.dev/services/gateway/internal/live"
	"noteworks.dev/services/internal/auth"
	"noteworks.dev/services/internal/errs"
)

// mcpRoute has tools of all scopes. The note service decides about each.
const mcpRoute = "/mcp"

// PermitNarrowed returns an error if a token with limits may not call method on route. It allows only the operations
// that apply the limits, so a new one is closed to such tokens until it is listed here.
func PermitNarrowed(limits auth.Limits, method, route string) error {
	if limits == (auth.Limits{}) || route == mcpRoute || route == "/api/v1/me" {
		return nil
	}
	reads := method == http.MethodGet || method == http.MethodHead
	switch {
	case limits.OnlySuggest && !reads && !strings.HasPrefix(route, "/api/v1/notes/{id}/threads"):
		return errs.Forbidden(live.CodeScope, "This API token can only read, comment and suggest.")
	case limits.Below != "" && !knowsLimits(route):
		return ErrOnlyBelow()
	case limits.NoSharing && !reads && !knowsLimits(route):
		return errs.Forbidden(live.CodeScope, "This API token can change notes, but cannot share them.")
	}
	return nil
}

// ErrOnlyBelow is the error for a request that may tell of notes outside of a token's subtree.
func ErrOnlyBelow() error {
	return errs.Forbidden(live.CodeScope, "This API token is for one note and those below it, so it cannot do this.")
}

func knowsLimits(route string) bool {
	if rest, ofNote := strings.CutPrefix(route, "/api/v1/notes/{id}/"); ofNote {
		part, _, _ := strings.Cut(rest, "/")
		return slices.Contains([]string{
			"restore", "move", "restricted", "draft", "path", "public",
			"duplicate", "pin", "archive", "shares", "groups", "revisions", "changes", "threads", "files",
			"tasks", "properties", "rows",
		}, part)
	}
	return slices.Contains([]string{
		"/api/v1/notes", "/api/v1/notes/{id}", "/api/v1/files/{fileId}", "/api/v1/export", "/api/v1/import", "/api/v1/import/deleted", "/api/v1/titles", "/api/v1/tags",
		"/api/v1/tasks", "/api/v1/properties", "/api/v1/import/missing-files",
	}, route)
}
