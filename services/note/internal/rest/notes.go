package rest

import (
	"context"
	"net/http"
	"strconv"

	"github.com/gin-gonic/gin"

	"noteworks.dev/services/api/gen/rest/noterest"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/backlink"
	"noteworks.dev/services/note/internal/listing"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/param"
	"noteworks.dev/services/note/internal/search"
	"noteworks.dev/services/telemetry"
)

// ListNotes is GET /api/v1/notes.
func (a *API) ListNotes(ctx context.Context, r noterest.ListNotesRequestObject) (noterest.ListNotesResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	linked, err := linksTo(&r.Params)
	if err != nil {
		return nil, err
	}
	q, l, err := param.Selection(actor, r.Params)
	if err != nil {
		return nil, err
	}
	page, err := a.Search.List(ctx, actor, q)
	if err == nil && linked != "" {
		page.Items, err = backlink.Filter(ctx, a.Search.DB, a.Admission, actor, linked, page.Items)
	}
	if err != nil {
		return nil, err
	}
	items := each(page.Items, func(i listing.Item) noterest.NoteItem { return itemJSON(i, page.Matches[i.ID]) })
	list := noterest.ListNotes200JSONResponse{Items: items, NextCursor: l.Cursor(page.Next)}
	if len(page.Corrections) > 0 {
		list.Corrections = new(each(page.Corrections, func(c search.Correction) noterest.Correction { return noterest.Correction(c) }))
	}
	if page.Truncated {
		list.Truncated = new(true)
	}
	if page.IndexBehind {
		list.IndexBehind = new(true)
	}
	return list, nil
}

// linksTo returns the note whose backlinks are wanted, if any, and makes p search for them.
func linksTo(p *noterest.ListNotesParams) (note.ID, error) {
	if p.LinksTo == nil {
		return "", nil
	}
	if p.Q != nil {
		return "", errs.Invalid("invalid-query", "Give q or linksTo, not both.").WithField("linksTo")
	}
	id, err := param.NoteID(*p.LinksTo)
	p.Q = new(backlink.Query(id))
	return id, err
}

// CreateNote is POST /api/v1/notes.
func (a *API) CreateNote(ctx context.Context, r noterest.CreateNoteRequestObject) (noterest.CreateNoteResponseObject, error) {
	c, ctx, actor := incoming(ctx)
	key, err := param.IdempotencyKey(r.Params.IdempotencyKey)
	if err != nil {
		return nil, err
	}
	if r.Body.Extras != nil {
		return nil, errs.Invalid("unknown-field", "Only POST /api/v1/import takes extras.").WithField("extras")
	}
	params, err := createParams(*r.Body)
	if err != nil {
		return nil, err
	}
	n, replayed, err := a.Typing.Create(ctx, actor, params, key)
	if err != nil {
		return nil, err
	}
	telemetry.Tag(ctx, telemetry.NoteTag, n.ID)
	if replayed {
		c.Header("Idempotent-Replayed", "true")
	}
	tag, location := param.ETag(n.Version), notesPath+"/"+string(n.ID)
	return noterest.CreateNote201JSONResponse{
		Body:    noteJSON(&n),
		Headers: noterest.CreateNote201ResponseHeaders{ETag: &tag, Location: &location},
	}, nil
}

func createParams(n noterest.NewNote) (d note.CreateParams, err error) {
	if d.ID, err = newNoteID(n.Id); err != nil {
		return d, err
	}
	if n.TemplateId != nil {
		if d.Template, err = param.NoteID(*n.TemplateId); err != nil {
			return d, err
		}
	}
	if n.Title != nil {
		d.Title = *n.Title
	}
	if n.Body != nil {
		d.Body = *n.Body
	}
	if n.Tags != nil {
		d.Tags = *n.Tags
	}
	if n.ParentId != nil {
		d.Parent, err = param.NoteID(*n.ParentId)
	}
	if n.CreatedAt != nil {
		d.CreatedAt = *n.CreatedAt
	}
	if n.UpdatedAt != nil {
		d.UpdatedAt = *n.UpdatedAt
	}
	return d, err
}

// newNoteID returns the id that a client has chosen for a new note, if any.
func newNoteID(id *string) (note.ID, error) {
	switch {
	case id == nil:
		return "", nil
	case !param.Canonical(*id):
		return "", errNewID()
	}
	return note.ID(*id), nil
}

// GetNote is GET /api/v1/notes/{id}.
func (a *API) GetNote(ctx context.Context, r noterest.GetNoteRequestObject) (noterest.GetNoteResponseObject, error) {
	c, ctx, actor := incoming(ctx)
	id, err := param.NoteID(r.Id)
	if err != nil {
		return nil, err
	}
	want := note.ToRead
	if valueOf(r.Params.Trashed) {
		want = note.ToReadTrashed
	}
	n, err := a.Notes.Read(ctx, actor, id, want)
	if err != nil {
		return nil, err
	}
	tag, modified := param.ETag(n.Version), n.ModifiedAt().UTC().Format(http.TimeFormat)
	inTree := n.Parent != "" || n.HasChildren || n.Retirement != nil || n.Verification != nil
	if inTree { // changes of other notes change the answer, and the date does not cover them
		c.Header("Cache-Control", "no-store")
	}
	if param.Unchanged(r.Params, n.Version, n.ModifiedAt()) && (!inTree || r.Params.IfModifiedSince == nil) {
		c.Header("ETag", tag)
		c.Header("Last-Modified", modified)
		return noterest.GetNote304Response{}, nil
	}
	return noterest.GetNote200JSONResponse{
		Body:    noteJSON(&n),
		Headers: noterest.GetNote200ResponseHeaders{ETag: &tag, LastModified: &modified},
	}, nil
}

// UpdateNote is PATCH /api/v1/notes/{id}.
func (a *API) UpdateNote(ctx context.Context, r noterest.UpdateNoteRequestObject) (noterest.UpdateNoteResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	id, err := param.NoteID(r.Id)
	if err != nil {
		return nil, err
	}
	e := note.Edit{Title: r.Body.Title, Body: r.Body.Body, Tags: r.Body.Tags}
	if previous := r.Body.Previous; previous != nil {
		if previous.Title == nil || previous.Tags == nil {
			return nil, errs.Invalid("invalid-json", "Give the previous title and tags.").WithField("previous")
		}
		e.Previous = &note.Fields{Title: *previous.Title, Tags: previous.Tags}
	}
	parseBase := param.RequiredBase
	if e.Previous != nil && e.Body == nil {
		parseBase = param.Base
	}
	version, err := parseBase(r.Params.IfMatch)
	if err != nil {
		return nil, err
	}
	n, err := a.Typing.Change(ctx, actor, id, version, e)
	if err != nil {
		return nil, err
	}
	tag := param.ETag(n.Version)
	return noterest.UpdateNote200JSONResponse{Body: noteJSON(&n), Headers: noterest.UpdateNote200ResponseHeaders{ETag: &tag}}, nil
}

// DeleteNote is DELETE /api/v1/notes/{id}.
func (a *API) DeleteNote(ctx context.Context, r noterest.DeleteNoteRequestObject) (noterest.DeleteNoteResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	id, err := param.NoteID(r.Id)
	if err != nil {
		return nil, err
	}
	version, err := param.Base(r.Params.IfMatch)
	if err != nil {
		return nil, err
	}
	if valueOf(r.Params.Permanently) {
		err = a.Trash.Destroy(ctx, actor, id, version)
	} else {
		err = a.Trash.Put(ctx, actor, id, version)
	}
	return noterest.DeleteNote204Response{}, err
}

// RestoreNote is POST /api/v1/notes/{id}/restore.
func (a *API) RestoreNote(ctx context.Context, r noterest.RestoreNoteRequestObject) (noterest.RestoreNoteResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	id, err := param.NoteID(r.Id)
	if err != nil {
		return nil, err
	}
	version, err := param.Base(r.Params.IfMatch)
	if err != nil {
		return nil, err
	}
	n, err := a.Trash.Restore(ctx, actor, id, version)
	if err != nil {
		return nil, err
	}
	tag := param.ETag(n.Version)
	return noterest.RestoreNote200JSONResponse{Body: noteJSON(&n), Headers: noterest.RestoreNote200ResponseHeaders{ETag: &tag}}, nil
}

// PinNote is PUT /api/v1/notes/{id}/pin.
func (a *API) PinNote(ctx context.Context, r noterest.PinNoteRequestObject) (noterest.PinNoteResponseObject, error) {
	return noterest.PinNote204Response{}, a.mark(ctx, r.Id, a.Marks.Pin, true)
}

// UnpinNote is DELETE /api/v1/notes/{id}/pin.
func (a *API) UnpinNote(ctx context.Context, r noterest.UnpinNoteRequestObject) (noterest.UnpinNoteResponseObject, error) {
	return noterest.UnpinNote204Response{}, a.mark(ctx, r.Id, a.Marks.Pin, false)
}

// ArchiveNote is PUT /api/v1/notes/{id}/archive.
func (a *API) ArchiveNote(ctx context.Context, r noterest.ArchiveNoteRequestObject) (noterest.ArchiveNoteResponseObject, error) {
	return noterest.ArchiveNote204Response{}, a.mark(ctx, r.Id, a.Marks.Archive, true)
}

// UnarchiveNote is DELETE /api/v1/notes/{id}/archive.
func (a *API) UnarchiveNote(ctx context.Context, r noterest.UnarchiveNoteRequestObject) (noterest.UnarchiveNoteResponseObject, error) {
	return noterest.UnarchiveNote204Response{}, a.mark(ctx, r.Id, a.Marks.Archive, false)
}

func (a *API) mark(ctx context.Context, id string, set func(context.Context, note.Actor, note.ID, bool) error, on bool) error {
	_, ctx, actor := incoming(ctx)
	n, err := param.NoteID(id)
	if err != nil {
		return err
	}
	return set(ctx, actor, n, on)
}

// ListTags is GET /api/v1/tags.
func (a *API) ListTags(ctx context.Context, r noterest.ListTagsRequestObject) (noterest.ListTagsResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	tags, err := listing.Tags(ctx, a.Search.DB, actor, valueOf(r.Params.Quick))
	if err != nil {
		return nil, err
	}
	answer := noterest.ListTags200JSONResponse{}
	answer.Items = each(tags, func(t listing.TagCount) (item struct {
		Notes int    `json:"notes"`
		Tag   string `json:"tag"`
	},
	) {
		item.Notes, item.Tag = t.Notes, t.Tag
		return item
	})
	return answer, nil
}

// checkVersion rejects impossible versions before they reach the database. A version has only one
// valid spelling, like every id in a path.
func checkVersion(c *gin.Context, version int32) error {
	if version < 1 || c.Param("version") != strconv.Itoa(int(version)) {
		return errs.Invalid("invalid-version", "A version is a whole number from 1.").WithField("version")
	}
	return nil
}
