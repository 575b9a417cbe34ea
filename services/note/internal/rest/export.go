package rest

import (
	"context"
	"fmt"
	"net/http"

	"noteworks.dev/services/api/gen/rest/noterest"
	"noteworks.dev/services/note/internal/export"
	"noteworks.dev/services/note/internal/param"
	"noteworks.dev/services/telemetry"
)

// ExportPath is the path of ExportNotes, which can take longer than other requests.
const ExportPath = "/api/v1/export"

// ExportNotes is GET /api/v1/export.
func (a *API) ExportNotes(ctx context.Context, r noterest.ExportNotesRequestObject) (noterest.ExportNotesResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	if r.Params.Note == nil {
		all, err := a.Export.All(ctx, actor)
		return archive{ctx, all}, err
	}
	id, err := param.NoteID(*r.Params.Note)
	if err != nil {
		return nil, err
	}
	if r.Params.Alone != nil && *r.Params.Alone {
		one, err := a.Export.One(ctx, actor, id)
		return archive{ctx, one}, err
	}
	branch, err := a.Export.Branch(ctx, actor, id)
	return archive{ctx, branch}, err
}

// archive is a response that is written while the notes are read.
type archive struct {
	ctx     context.Context
	content *export.Archive
}

// VisitExportNotesResponse implements noterest's interface. After a failure it breaks the connection,
// because a part of the archive must not look complete.
func (a archive) VisitExportNotesResponse(w http.ResponseWriter) error {
	w.Header().Set("Content-Type", "application/zip")
	w.Header().Set("Content-Disposition", `attachment; filename="notes.zip"`)
	w.Header().Set("Cache-Control", "no-store")
	if err := a.content.Write(a.ctx, w); err != nil {
		telemetry.LogFrom(a.ctx).WarnContext(a.ctx, "export broken off", telemetry.Err(fmt.Errorf("export: %w", err)))
		panic(http.ErrAbortHandler)
	}
	return nil
}
