package rest

import (
	"context"
	"errors"
	"fmt"
	"io"
	"mime"
	"net/http"
	"strings"
	"time"

	"noteworks.dev/services/api/gen/rest/userrest"
	"noteworks.dev/services/telemetry"
	"noteworks.dev/services/user/internal/link"
	"noteworks.dev/services/user/internal/rest/call"
)

// LinkFilePath begins the paths of GetLinkedFile and PlayLinkedFile, which can take longer than other requests.
const LinkFilePath = "/api/v1/links/file"

// GetLinkedFile returns a file that the note of a public link shows.
func (a *API) GetLinkedFile(ctx context.Context, request userrest.GetLinkedFileRequestObject) (userrest.GetLinkedFileResponseObject, error) {
	return a.linkedFile(ctx, link.Key{Secret: request.Body.Secret, Pass: call.OrEmpty(request.Body.Pass), Note: call.OrEmpty(request.Body.NoteId)}, request.Body.Id)
}

// PlayLinkedFile does the same for a browser's player. That can send the key only in a cookie or in the
// address, which proxies write to their logs.
func (a *API) PlayLinkedFile(ctx context.Context, request userrest.PlayLinkedFileRequestObject) (userrest.PlayLinkedFileResponseObject, error) {
	c, _ := call.Incoming(ctx)
	secret, rest, _ := strings.Cut(call.OnlyCookie(c, "nw_file"), ":")
	pass, note, _ := strings.Cut(rest, ":")
	return a.linkedFile(ctx, link.Key{Secret: secret, Pass: pass, Note: note}, request.FileId)
}

func (a *API) linkedFile(ctx context.Context, key link.Key, id string) (*linkedFile, error) {
	c, ctx := call.Incoming(ctx)
	in, err := a.WorkspaceOf(ctx, c)
	if err != nil {
		return nil, err
	}
	f, err := a.Links.File(ctx, in, key, id)
	if err != nil {
		return nil, err
	}
	return &linkedFile{ReadSeeker: f.Content, r: c.Request, id: id, file: f}, nil
}

// linkedFile is a response that is written while the file is read.
type linkedFile struct {
	io.ReadSeeker
	r    *http.Request
	id   string
	file link.File
}

// Read implements io.Reader. After a failure the response is shorter than announced, which breaks the
// connection: a part of the file must not look complete.
func (f *linkedFile) Read(into []byte) (int, error) {
	n, err := f.ReadSeeker.Read(into)
	if ctx := f.r.Context(); err != nil && !errors.Is(err, io.EOF) && ctx.Err() == nil { // a player leaves whenever it seeks
		telemetry.LogFrom(ctx).WarnContext(ctx, "file of a public link broken off", telemetry.Err(err))
	}
	return n, err
}

// VisitGetLinkedFileResponse implements userrest's interface.
func (f *linkedFile) VisitGetLinkedFileResponse(w http.ResponseWriter) error {
	h := w.Header()
	h.Set("Content-Type", f.file.Type)
	h.Set("Content-Disposition", mime.FormatMediaType("attachment", map[string]string{"filename": f.file.Name}))
	h.Set("Content-Security-Policy", "sandbox")
	h.Set("Cache-Control", "no-store")
	if f.file.IsOfSite { // browsers keep it, but ask each time whether it is still published
		h.Set("Cache-Control", "private, no-cache")
		h.Set("ETag", fmt.Sprintf(`"%s-%d"`, f.id, f.file.Size))
	}
	http.ServeContent(w, f.r, "", time.Time{}, f)
	return nil
}

// VisitPlayLinkedFileResponse implements userrest's interface.
func (f *linkedFile) VisitPlayLinkedFileResponse(w http.ResponseWriter) error {
	return f.VisitGetLinkedFileResponse(w)
}
