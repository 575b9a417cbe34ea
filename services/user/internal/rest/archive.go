package rest

import (
	"context"
	"fmt"
	"net/http"
	"time"

	"noteworks.dev/services/api/gen/rest/userrest"
	"noteworks.dev/services/telemetry"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/rest/call"
)

// ArchivePath is the path of DownloadArchive, which can take longer than other requests.
const ArchivePath = "/api/v1/archive"

// DownloadArchive sends the whole workspace as a file.
func (a *API) DownloadArchive(ctx context.Context, _ userrest.DownloadArchiveRequestObject) (userrest.DownloadArchiveResponseObject, error) {
	_, ctx = call.Incoming(ctx)
	return archiveFile{a, ctx, call.Actor(ctx)}, nil
}

// archiveFile is a response that is written while the services send their parts.
type archiveFile struct {
	api *API
	ctx context.Context
	by  person.Actor
}

// VisitDownloadArchiveResponse implements userrest's interface. After a failure it breaks the
// connection, because a part of the file must not look complete.
func (f archiveFile) VisitDownloadArchiveResponse(w http.ResponseWriter) error {
	out := &streamed{ResponseWriter: w}
	err := f.api.Archives.Download(f.ctx, f.by, out)
	if err != nil && out.begun {
		telemetry.LogFrom(f.ctx).WarnContext(f.ctx, "download of the workspace broken off", telemetry.Err(err))
		panic(http.ErrAbortHandler)
	}
	return err
}

// streamed sends the headers of the archive with its first bytes. Until then, an error can be answered.
type streamed struct {
	http.ResponseWriter
	begun bool
}

// Write implements io.Writer.
func (s *streamed) Write(data []byte) (int, error) {
	if !s.begun {
		s.begun = true
		h := s.Header()
		h.Set("Content-Type", "application/zip")
		h.Set("Content-Disposition", fmt.Sprintf(`attachment; filename="workspace-%s.zip"`, time.Now().UTC().Format(time.DateOnly)))
		h.Set("Cache-Control", "no-store")
		if err := http.NewResponseController(s.ResponseWriter).Flush(); err != nil { // otherwise the beginning would be buffered
			return 0, err
		}
	}
	return s.ResponseWriter.Write(data)
}
