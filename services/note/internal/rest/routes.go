package rest

import (
	"context"
	"net/http"
	"strings"

	"github.com/gin-gonic/gin"

	"noteworks.dev/services/api/audience"
	"noteworks.dev/services/api/gen/rest/noterest"
	"noteworks.dev/services/internal/httpserver"
	"noteworks.dev/services/internal/problem"
	"noteworks.dev/services/telemetry"
)

const (
	notesPath = "/api/v1/notes"
	// FilesPath begins the paths of files, which can take longer than other requests.
	FilesPath = "/api/v1/files/"
)

// Handler returns the handler for all routes of the service. All need an access token. GET routes
// also answer HEAD.
//
//	GET  /api/v1/notes                POST /api/v1/notes                GET /api/v1/tags
//	GET  /api/v1/notes/{id}           PATCH | DELETE                    POST /api/v1/notes/{id}/restore
//	PUT | DELETE /api/v1/notes/{id}/pin                                 PUT | DELETE /api/v1/notes/{id}/archive
//	POST /api/v1/notes/{id}/move      PUT | DELETE …/restricted         GET …/path, …/public, POST …/duplicate
//	DELETE /api/v1/notes/{id}/draft   GET /api/v1/reviews               GET /api/v1/pinned
//	PUT | DELETE /api/v1/notes/{id}/verification, …/retirement, …/lock
//	GET  /api/v1/notes/{id}/shares    PUT | DELETE /api/v1/notes/{id}/shares/{userId}
//	PUT  /api/v1/notes/{id}/owner
//	GET  /api/v1/notes/{id}/groups    PUT | DELETE /api/v1/notes/{id}/groups/{groupId}
//	GET  /api/v1/notes/{id}/access-requests                             POST, DELETE …/{userId}
//	GET  /api/v1/notes/{id}/changes   POST, POST …/merge
//	GET  /api/v1/notes/{id}/threads   POST, GET | PATCH | DELETE …/{threadId}, POST …/{threadId}/accept
//	POST /api/v1/notes/{id}/threads/{threadId}/keep-both
//	POST /api/v1/notes/{id}/threads/{threadId}/comments                 PATCH | DELETE …/{commentId}, PUT …/reactions
//	GET  /api/v1/notes/{id}/files     POST                              GET | PATCH /api/v1/files/{fileId}
//	GET  /api/v1/export               POST /api/v1/import, GET …/deleted   GET /api/v1/titles
//	GET  /api/v1/tasks                PATCH /api/v1/notes/{id}/tasks    PUT /api/v1/notifications/time-zone
//	GET  /api/v1/properties           GET | PATCH /api/v1/notes/{id}/properties   GET …/rows
//	GET  /api/v1/webhooks             POST, DELETE …/{webhookId}        GET …/deliveries, POST …/{deliveryId}/send
//	GET  /api/v1/notes/{id}/revisions        GET …/{version}            POST …/{version}/restore
func (a *API) Handler() http.Handler {
	httpserver.InstallGinCodec()
	gin.SetMode(gin.ReleaseMode) // a global setting of gin; the default mode writes to standard output
	engine := gin.New()
	engine.ContextWithFallback = true
	engine.HandleMethodNotAllowed = true
	engine.RedirectTrailingSlash = false
	engine.RemoteIPHeaders = nil // the service does not use client addresses
	if err := engine.SetTrustedProxies(nil); err != nil {
		panic(err) // nil cannot contain an invalid address
	}
	engine.NoRoute(gin.WrapF(httpserver.NotFound))
	engine.NoMethod(gin.WrapF(httpserver.MethodNotAllowed))
	engine.Use(route, a.authenticate, a.serverTime, refuseOddRequests, a.admit)
	engine.GET(audience.MembershipsPath, a.memberships)
	engine.POST(mcpPath, gin.WrapH(a.MCP))

	countLimits := problem.CountLimits(a.Telemetry, "notes", "storage")
	guards := []noterest.StrictMiddlewareFunc{a.keepWithheld}
	strict := noterest.NewStrictHandlerWithOptions(a, guards, noterest.StrictGinServerOptions{
		RequestErrorHandlerFunc: unreadable,
		HandlerErrorFunc: func(c *gin.Context, err error) {
			countLimits(c.Request.Context(), err)
			a.Admission.RecordFailure(c.Request.Context(), err)
			fail(c, err)
		},
		ResponseErrorHandlerFunc: fail,
	})
	noterest.RegisterHandlersWithOptions(engine, strict, noterest.GinServerOptions{
		ErrorHandler: func(c *gin.Context, err error, _ int) { unreadable(c, err) },
	})
	h := httpserver.AccessLog(headAsGet(conditional(engine)), a.Telemetry)
	return httpserver.Instrument(h, a.Telemetry)
}

func route(c *gin.Context) {
	httpserver.SetRoute(c.Request, c.FullPath())
	telemetry.Tag(c.Request.Context(), telemetry.NoteTag, c.Param("id"))
}

// headAsGet passes HEAD requests to GET's handlers. net/http omits the body.
func headAsGet(h http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodHead {
			get := r.WithContext(context.WithValue(r.Context(), headKey{}, true))
			get.Method = http.MethodGet
			r = get
		}
		h.ServeHTTP(w, r)
	})
}

type headKey struct{}

// wantsHead reports whether the client asked for the headers only.
func wantsHead(r *http.Request) bool { return r.Context().Value(headKey{}) != nil }

// conditional marks every response as private, and adds ETags to lists. A single note and a file have
// their own, and their handlers compare them. An export has none.
func conditional(h http.Handler) http.Handler {
	lists := httpserver.ConditionalGET(h)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Cache-Control", "private, no-cache")
		id, is := strings.CutPrefix(r.URL.Path, notesPath+"/")
		if is && !strings.Contains(id, "/") || strings.HasPrefix(r.URL.Path, FilesPath) || r.URL.Path == ExportPath {
			h.ServeHTTP(w, r)
			return
		}
		lists.ServeHTTP(w, r)
	})
}
