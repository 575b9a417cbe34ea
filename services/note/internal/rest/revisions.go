package rest

import (
	"context"

	"noteworks.dev/services/api/gen/rest/noterest"
	"noteworks.dev/services/note/internal/history"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/param"
)

// ListRevisions is GET /api/v1/notes/{id}/revisions.
func (a *API) ListRevisions(ctx context.Context, r noterest.ListRevisionsRequestObject) (noterest.ListRevisionsResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	id, err := param.NoteID(r.Id)
	if err != nil {
		return nil, err
	}
	l := param.List{Name: "revisions", Actor: actor, Of: []string{r.Id}}
	window, err := param.Window(r.Params.Cursor, r.Params.Limit, l)
	if err != nil {
		return nil, err
	}
	page, err := a.History.Revisions(ctx, actor, id, window)
	if err != nil {
		return nil, err
	}
	return noterest.ListRevisions200JSONResponse{Items: each(page.Items, revisionItemJSON), NextCursor: l.Cursor(page.Next)}, nil
}

// GetRevision is GET /api/v1/notes/{id}/revisions/{version}.
func (a *API) GetRevision(ctx context.Context, r noterest.GetRevisionRequestObject) (noterest.GetRevisionResponseObject, error) {
	c, ctx, actor := incoming(ctx)
	id, err := param.NoteID(r.Id)
	if err != nil {
		return nil, err
	}
	if err := checkVersion(c, r.Version); err != nil {
		return nil, err
	}
	revision, err := a.History.Revision(ctx, actor, id, r.Version)
	if err != nil {
		return nil, err
	}
	return noterest.GetRevision200JSONResponse(revisionJSON(revision)), nil
}

// RestoreRevision is POST /api/v1/notes/{id}/revisions/{version}/restore.
func (a *API) RestoreRevision(ctx context.Context, r noterest.RestoreRevisionRequestObject) (noterest.RestoreRevisionResponseObject, error) {
	c, ctx, actor := incoming(ctx)
	id, err := param.NoteID(r.Id)
	if err != nil {
		return nil, err
	}
	if err := checkVersion(c, r.Version); err != nil {
		return nil, err
	}
	version, err := param.RequiredBase(r.Params.IfMatch)
	if err != nil {
		return nil, err
	}
	was, err := a.History.Revision(ctx, actor, id, r.Version)
	if err != nil {
		return nil, err
	}
	n, err := a.Typing.Change(ctx, actor, id, version, note.Edit{Title: &was.Title, Body: &was.Body, Tags: &was.Tags, Restored: true})
	if err != nil {
		return nil, err
	}
	tag := param.ETag(n.Version)
	return noterest.RestoreRevision200JSONResponse{
		Body: noteJSON(&n), Headers: noterest.RestoreRevision200ResponseHeaders{ETag: &tag},
	}, nil
}

// ListTitles is GET /api/v1/titles.
func (a *API) ListTitles(ctx context.Context, r noterest.ListTitlesRequestObject) (noterest.ListTitlesResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	ids, err := param.NoteIDs(r.Params.Ids)
	if err != nil {
		return nil, err
	}
	titles, err := a.History.Titles(ctx, actor, ids)
	if err != nil {
		return nil, err
	}
	return noterest.ListTitles200JSONResponse{Items: each(titles, func(t history.Title) noterest.NoteTitle {
		return noterest.NoteTitle{Id: string(t.Note), Title: t.Present, Earlier: notNull(t.Earlier)}
	})}, nil
}
