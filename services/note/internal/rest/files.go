package rest

import (
	"cmp"
	"context"
	"encoding/hex"
	"errors"
	"io"
	"maps"
	"mime"
	"net/http"
	"slices"
	"strings"

	"github.com/gin-gonic/gin"

	"noteworks.dev/services/api/gen/rest/noterest"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/httpserver"
	"noteworks.dev/services/note/internal/file"
	"noteworks.dev/services/note/internal/param"
)

// contentType is the type of all bodies that are files. What a client says about theirs is not used.
const contentType = "application/octet-stream"

// checkBody rejects bodies that are neither plain JSON nor a file where one is expected.
func checkBody(c *gin.Context) error {
	r := c.Request
	if !strings.HasPrefix(r.URL.Path, FilesPath) && c.FullPath() != notesPath+"/:id/files" || r.ContentLength == 0 {
		return httpserver.CheckJSONBody(r)
	}
	if kind := r.Header.Values("Content-Type"); !slices.Equal(kind, []string{contentType}) {
		return errs.UnsupportedMedia("unsupported-media-type", "The body should be %s.", contentType)
	}
	if len(r.Header.Values("Content-Encoding")) > 0 {
		return errs.UnsupportedMedia("unsupported-encoding", "The body must not be compressed.")
	}
	return nil
}

// ListFiles is GET /api/v1/notes/{id}/files.
func (a *API) ListFiles(ctx context.Context, r noterest.ListFilesRequestObject) (noterest.ListFilesResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	id, err := param.NoteID(r.Id)
	if err != nil {
		return nil, err
	}
	all, err := a.Files.Of(ctx, actor, id)
	if err != nil {
		return nil, err
	}
	return noterest.ListFiles200JSONResponse{Items: each(all, listedFileJSON)}, nil
}

func listedFileJSON(f file.File) noterest.File {
	listed := fileJSON(f)
	listed.Search = new(cmp.Or(string(f.Search), "waiting"))
	return listed
}

// CreateFile is POST /api/v1/notes/{id}/files.
func (a *API) CreateFile(ctx context.Context, r noterest.CreateFileRequestObject) (noterest.CreateFileResponseObject, error) {
	c, ctx, actor := incoming(ctx)
	to, err := param.NoteID(r.Id)
	if err != nil {
		return nil, err
	}
	id, err := newID(r.Params.Id)
	if err != nil {
		return nil, err
	}
	size := c.Request.ContentLength
	if r.Params.Size != nil {
		size = *r.Params.Size
	}
	keep := r.Params.KeepMetadata != nil && *r.Params.KeepMetadata
	f, err := a.Uploads.Add(ctx, actor, file.Upload{ID: file.ID(id), Note: to, Name: r.Params.Name, Size: size, KeepMetadata: keep}, r.Body)
	if err != nil {
		return nil, unreceived(err)
	}
	return noterest.CreateFile201JSONResponse{
		Body: fileJSON(f), Headers: noterest.CreateFile201ResponseHeaders{Location: new(FilesPath + string(f.ID))},
	}, nil
}

// ContinueFile is PATCH /api/v1/files/{fileId}.
func (a *API) ContinueFile(ctx context.Context, r noterest.ContinueFileRequestObject) (noterest.ContinueFileResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	id, err := fileID(r.FileId)
	if err != nil {
		return nil, err
	}
	f, err := a.Uploads.Continue(ctx, actor, id, r.Params.Offset, r.Body)
	if err != nil {
		return nil, unreceived(err)
	}
	return noterest.ContinueFile200JSONResponse(fileJSON(f)), nil
}

// GetFile is GET /api/v1/files/{fileId}.
func (a *API) GetFile(ctx context.Context, r noterest.GetFileRequestObject) (noterest.GetFileResponseObject, error) {
	c, ctx, actor := incoming(ctx)
	id, err := fileID(r.FileId)
	if err != nil {
		return nil, err
	}
	f, content, err := a.Files.Open(ctx, actor, id)
	if err != nil {
		return nil, err
	}
	return fileContent{c.Request, f, content}, nil
}

// fileContent is a response that is written while the file is read. If not even its beginning can be read,
// there is a problem instead.
type fileContent struct {
	r       *http.Request
	file    file.File
	content io.ReadSeeker
}

// VisitGetFileResponse implements noterest's interface. A browser that comes here saves the file, and
// never runs it.
func (f fileContent) VisitGetFileResponse(w http.ResponseWriter) error {
	content, answer := &source{ReadSeeker: f.content}, &late{ResponseWriter: w, header: http.Header{}}
	h := answer.Header()
	h.Set("Content-Type", f.file.Type)
	h.Set("Content-Disposition", mime.FormatMediaType("attachment", map[string]string{"filename": f.file.Name}))
	h.Set("Content-Security-Policy", "sandbox")
	h.Set("ETag", `"`+hex.EncodeToString(f.file.Hash)+`"`)
	r := f.r
	if wantsHead(r) {
		r = r.Clone(r.Context())
		r.Method = http.MethodHead
	}
	http.ServeContent(answer, r, f.file.Name, f.file.CreatedAt, content)
	if content.err == nil {
		answer.begin()
	}
	return content.err
}

// source remembers why it could not be read.
type source struct {
	io.ReadSeeker
	err error
}

// Read implements io.Reader.
func (s *source) Read(p []byte) (int, error) {
	n, err := s.ReadSeeker.Read(p)
	if err != nil && !errors.Is(err, io.EOF) {
		s.err = err
	}
	return n, err
}

// late sends its header with the first byte of the body.
type late struct {
	http.ResponseWriter
	header http.Header
	status int // 0 when it is sent
}

// Header implements http.ResponseWriter.
func (l *late) Header() http.Header { return l.header }

// WriteHeader implements http.ResponseWriter.
func (l *late) WriteHeader(status int) { l.status = status }

// Write implements http.ResponseWriter.
func (l *late) Write(body []byte) (int, error) {
	l.begin()
	return l.ResponseWriter.Write(body)
}

func (l *late) begin() {
	if l.status != 0 {
		maps.Copy(l.ResponseWriter.Header(), l.header)
		l.ResponseWriter.WriteHeader(l.status)
		l.status = 0
	}
}

func fileID(id string) (file.ID, error) {
	if !param.Canonical(id) {
		return "", file.ErrNotFound()
	}
	return file.ID(id), nil
}

func fileJSON(f file.File) noterest.File {
	return noterest.File{Id: string(f.ID), Name: f.Name, Type: f.Type, Size: f.Size, Received: f.Received, CreatedAt: f.CreatedAt}
}

// unreceived returns an error of receiving a file as the API tells it.
func unreceived(err error) error {
	var offset *file.OffsetError
	if errors.As(err, &offset) {
		return offsetProblem{offset}
	}
	return err
}

// offsetProblem adds where to continue to the problem.
type offsetProblem struct{ *file.OffsetError }

func (p offsetProblem) Unwrap() error { return p.OffsetError.Unwrap() }

// ProblemExtensions implements problem's interface for additional members.
func (p offsetProblem) ProblemExtensions() map[string]any {
	return map[string]any{"received": p.Received}
}
