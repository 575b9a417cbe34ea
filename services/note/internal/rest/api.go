// Package rest implements the note service's public HTTP API, services/api/openapi/note.yaml.
//
// The actor comes only from the verified access token. Invalid requests (malformed ids, cursors of
// another list, duplicate parameters) are rejected before they reach the domain. Errors are
// returned as problems with stable codes. Imports gin, the generated server, internal packages and
// the packages with the use cases.
package rest

import (
	"context"
	"errors"
	"net/http"
	"strconv"
	"time"

	"github.com/gin-gonic/gin"

	"noteworks.dev/services/api/gen/rest/noterest"
	"noteworks.dev/services/internal/auth"
	"noteworks.dev/services/internal/dataid"
	"noteworks.dev/services/internal/httpserver"
	"noteworks.dev/services/internal/problem"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/admission"
	"noteworks.dev/services/note/internal/export"
	"noteworks.dev/services/note/internal/file"
	"noteworks.dev/services/note/internal/follow"
	"noteworks.dev/services/note/internal/history"
	"noteworks.dev/services/note/internal/mark"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/notification"
	"noteworks.dev/services/note/internal/param"
	"noteworks.dev/services/note/internal/property"
	"noteworks.dev/services/note/internal/publish"
	"noteworks.dev/services/note/internal/rewrite"
	"noteworks.dev/services/note/internal/search"
	"noteworks.dev/services/note/internal/share"
	"noteworks.dev/services/note/internal/task"
	"noteworks.dev/services/note/internal/thread"
	"noteworks.dev/services/note/internal/trash"
	"noteworks.dev/services/note/internal/tree"
	"noteworks.dev/services/note/internal/trust"
	"noteworks.dev/services/note/internal/typing"
	"noteworks.dev/services/note/internal/webhook"
	"noteworks.dev/services/telemetry"
)

// API handles requests. All fields must be set.
type API struct {
	Admission     *admission.Controller
	Notes         access.Notes
	Typing        *typing.Queue
	Rewrite       rewrite.Notes
	Search        search.Notes
	History       history.History
	Shares        share.Shares
	Marks         mark.Marks
	Trust         trust.Notes
	Trash         trash.Trash
	Trees         tree.Trees
	Threads       thread.Threads
	Tasks         task.Tasks
	Properties    property.Properties
	Pages         publish.Pages
	Notifications notification.Notifications
	Follows       follow.Follows
	Files         file.Store
	Uploads       *file.Receiver
	Export        *export.Exporter
	MCP           http.Handler
	Webhooks      webhook.Webhooks
	Tokens        *auth.Verifier
	Identities    *dataid.Store
	Telemetry     *telemetry.Telemetry
	Now           func() time.Time
}

var _ noterest.StrictServerInterface = (*API)(nil)

// authenticate rejects requests without a valid access token.
func (a *API) authenticate(c *gin.Context) {
	if c.FullPath() == "" {
		return // the route does not exist
	}
	ctx, err := a.Tokens.Authenticate(c.Request)
	if err != nil {
		fail(c, err)
		return
	}
	c.Request = c.Request.WithContext(ctx)
	who, _ := auth.From(ctx)
	if err := a.Identities.Verify(c.Request, who.WorkspaceID); err != nil {
		fail(c, err)
	}
}

// serverTime tells clients the clock that Typed-At refers to. Date has only seconds, and proxies replace it.
func (a *API) serverTime(c *gin.Context) {
	c.Header("Server-Time", strconv.FormatInt(a.Now().UnixMilli(), 10))
}

// incoming returns gin's context, the request's own context and the actor. Handlers use the
// request's own context: gin reuses its own for the next request, while a cancelled query may still
// read it.
func incoming(ctx context.Context) (*gin.Context, context.Context, note.Actor) {
	c, ok := ctx.(*gin.Context)
	if !ok {
		panic("rest: a handler outside of gin")
	}
	who, ok := auth.From(c.Request.Context())
	if !ok {
		panic("rest: a route without authentication")
	}
	actor := param.Actor(who)
	actor.MayShowWithheld = c.GetBool(mayShowWithheldKey)
	return c, c.Request.Context(), actor
}

// unreadable answers a request that the generated code could not parse.
func unreadable(c *gin.Context, err error) { fail(c, httpserver.BindError(err)) }

// fail answers with err. All errors leave through it.
func fail(c *gin.Context, err error) {
	var stale *note.StaleError
	if errors.As(err, &stale) {
		err = staleProblem{stale}
	}
	problem.Write(c.Writer, c.Request, err)
	c.Abort()
}

// staleProblem adds the current note to the problem, so that clients can merge without another
// request.
type staleProblem struct{ *note.StaleError }

func (p staleProblem) Unwrap() error { return p.StaleError.Unwrap() }

// ProblemExtensions implements problem's interface for additional members.
func (p staleProblem) ProblemExtensions() map[string]any {
	return map[string]any{"current": noteJSON(&p.Current)}
}

// private allows only this caller to cache the response, and only with revalidation. Another access
// token makes the cache entry invalid, because it may belong to another person.
func private(c *gin.Context) {
	c.Header("Cache-Control", "private, no-cache")
	c.Header("Vary", "Authorization")
}

// refuseOddRequests rejects requests that two programs could interpret differently: duplicate
// parameters, broken escapes, and bodies that are not plain JSON.
func refuseOddRequests(c *gin.Context) {
	if err := param.CheckQuery(c.Request.URL.RawQuery); err != nil {
		fail(c, err)
		return
	}
	if err := checkBody(c); err != nil {
		fail(c, err)
		return
	}
	if c.Request.Method == http.MethodGet {
		private(c)
	}
}

// valueOf returns the zero value for a field that was not given.
func valueOf[T any](field *T) (value T) {
	if field != nil {
		value = *field
	}
	return value
}
