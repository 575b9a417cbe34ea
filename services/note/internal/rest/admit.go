package rest

import (
	"bytes"
	"io"
	"net/http"
	"strings"

	"github.com/gin-gonic/gin"

	"noteworks.dev/services/api/audience"
	"noteworks.dev/services/internal/httpserver"
	"noteworks.dev/services/note/internal/admission"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/param"
)

const mcpPath = "/mcp"

// admit holds a request back until it may begin. Its body stays in the network meanwhile.
func (a *API) admit(c *gin.Context) {
	if c.FullPath() == "" {
		return // the route does not exist
	}
	_, ctx, actor := incoming(c)
	kind := kindOf(c)
	ctx, done, err := a.Admission.Admit(ctx, actor, kind, bodySize(c.Request))
	if err != nil {
		_, _ = io.Copy(io.Discard, c.Request.Body) // or the gateway would see a broken connection
		fail(c, err)
		return
	}
	defer done()
	c.Request = c.Request.WithContext(ctx)

	release, err := a.reserveMemory(c, kind)
	if err != nil {
		fail(c, err)
		return
	}
	defer release()
	c.Writer = releasingWriter{c.Writer, release}
	c.Next()
}

// operationOf returns the method and the route, such as "GET notes/:id".
func operationOf(c *gin.Context) string {
	return c.Request.Method + " " + strings.TrimPrefix(c.FullPath(), "/api/v1/")
}

func kindOf(c *gin.Context) admission.Kind {
	switch operationOf(c) {
	case "GET notes/:id", "GET notes/:id/changes", "GET notes/:id/threads", "GET notes/:id/path",
		"GET " + audience.MembershipsPath:
		return admission.Opening
	case "POST notes/:id/files", "PATCH files/:fileId":
		return admission.Upload
	case "GET files/:fileId":
		return admission.Download
	case "GET export":
		return admission.Export
	}
	switch {
	case bodySize(c.Request) >= note.LargeBody:
		return admission.Large
	case operationOf(c) == "POST notes/:id/changes":
		return admission.Typing
	}
	return admission.Ordinary
}

// bodySize assumes a large body if the request does not give its length.
func bodySize(r *http.Request) int {
	if r.ContentLength < 0 {
		return note.MaxBody
	}
	return int(r.ContentLength)
}

// reserveMemory first receives the body, so that a slow client holds no reservation.
func (a *API) reserveMemory(c *gin.Context, kind admission.Kind) (release func(), err error) {
	_, ctx, actor := incoming(c)
	var body []byte
	if c.Request.ContentLength != 0 && kind != admission.Upload && c.FullPath() != mcpPath { // tools reserve
		if body, err = httpserver.ReceiveBody(c.Request.Body); err != nil {
			return nil, err
		}
		c.Request.Body = io.NopCloser(bytes.NewReader(body))
	}
	switch operationOf(c) {
	case "POST notes/:id/changes/merge", "POST notes/:id/threads/:threadId/accept", "PATCH notes/:id/tasks",
		"POST notes/:id/threads/:threadId/keep-both":
		if id := c.Param("id"); param.Canonical(id) {
			return a.Admission.ReserveForNote(ctx, admission.Merging, actor, note.ID(id), min(len(body), note.MaxBody))
		}
	case "PATCH notes/:id/properties": // it copies the text, and parses only the block
		if id := c.Param("id"); param.Canonical(id) {
			return a.Admission.ReserveForNote(ctx, admission.Copying, actor, note.ID(id), len(body))
		}
	case "POST notes/:id/duplicate": // DuplicateNote reserves
		return func() {}, nil
	case "GET notes/:id/threads":
		if id := c.Param("id"); param.Canonical(id) {
			return a.Threads.Reserve(ctx, a.Admission, actor, note.ID(id))
		}
	case "POST notes/:id/revisions/:version/restore":
		return a.Admission.Reserve(ctx, admission.Parsing, note.MaxBody)
	}
	return a.Admission.Reserve(ctx, admission.Parsing, min(len(body), note.MaxBody))
}

// releasingWriter ends a reservation when the response begins.
type releasingWriter struct {
	gin.ResponseWriter
	release func()
}

// Write implements http.ResponseWriter.
func (w releasingWriter) Write(p []byte) (int, error) {
	w.release()
	return w.ResponseWriter.Write(p)
}
