package edge

import (
	"net/http"
	"slices"
	"strings"

	"noteworks.dev/services/gateway/internal/proxy"
	"noteworks.dev/services/telemetry"
)

// IsRoutine reports whether a browser sends r by itself: it loads the app, listens for changes or
// renews its session.
func IsRoutine(r *http.Request) bool {
	return !strings.HasPrefix(r.URL.Path, apiPrefix) && r.URL.Path != proxy.MCPPath ||
		slices.Contains([]string{proxy.LivePath, proxy.PollPath, workspacePath, "/api/v1/auth/refresh"}, r.URL.Path)
}

// tagNote adds the note to r's span: the one in its path, or the one that it created.
func tagNote(w http.ResponseWriter, r *http.Request) {
	const notes = "/api/v1/notes"
	path := r.URL.Path
	if path == notes {
		path = w.Header().Get("Location")
	}
	if _, rest, found := strings.Cut(path, notes+"/"); found {
		id, _, _ := strings.Cut(rest, "/")
		telemetry.Tag(r.Context(), telemetry.NoteTag, id)
	}
}
