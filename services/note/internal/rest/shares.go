package rest

import (
	"context"
	"strconv"
	"unicode/utf8"

	"noteworks.dev/services/api/gen/rest/noterest"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/param"
	"noteworks.dev/services/note/internal/share"
)

// ListShares is GET /api/v1/notes/{id}/shares.
func (a *API) ListShares(ctx context.Context, r noterest.ListSharesRequestObject) (noterest.ListSharesResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	id, err := param.NoteID(r.Id)
	if err != nil {
		return nil, err
	}
	q, l := share.Query{Own: valueOf(r.Params.Own)}, param.List{Name: "shares", Actor: actor, Of: []string{r.Id}}
	if r.Params.Q != nil {
		q.Name = *r.Params.Q
	}
	if utf8.RuneCountInString(q.Name) > param.MaxQuery {
		return nil, errs.Invalid("invalid-q", "A search has at most %d characters.", param.MaxQuery).WithField("q")
	}
	if q != (share.Query{}) {
		l.Of = append(l.Of, q.Name, strconv.FormatBool(q.Own))
	}
	if q.Window, err = param.Window(r.Params.Cursor, r.Params.Limit, l); err != nil {
		return nil, err
	}
	page, err := a.Shares.People(ctx, actor, id, q)
	if err != nil {
		return nil, err
	}
	return noterest.ListShares200JSONResponse{Items: each(page.Items, shareJSON(actor)), NextCursor: l.Cursor(page.Next)}, nil
}

// ShareNote is PUT /api/v1/notes/{id}/shares/{userId}.
func (a *API) ShareNote(ctx context.Context, r noterest.ShareNoteRequestObject) (noterest.ShareNoteResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	id, person, err := noteAndPerson(r.Id, r.UserId)
	if err != nil {
		return nil, err
	}
	role, err := note.ShareRole(string(r.Body.Role))
	if err != nil {
		return nil, err
	}
	given, err := a.Shares.WithPerson(ctx, actor, id, person, role)
	if err != nil {
		return nil, err
	}
	return noterest.ShareNote200JSONResponse(shareJSON(actor)(given)), nil
}

// UnshareNote is DELETE /api/v1/notes/{id}/shares/{userId}.
func (a *API) UnshareNote(ctx context.Context, r noterest.UnshareNoteRequestObject) (noterest.UnshareNoteResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	id, person, err := noteAndPerson(r.Id, r.UserId)
	if err != nil {
		return nil, err
	}
	return noterest.UnshareNote204Response{}, a.Shares.EndWithPerson(ctx, actor, id, person)
}

// SetOwner is PUT /api/v1/notes/{id}/owner.
func (a *API) SetOwner(ctx context.Context, r noterest.SetOwnerRequestObject) (noterest.SetOwnerResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	if r.Body.UserId == "" {
		return nil, errs.Invalid("invalid-user-id", "Name the new owner.").WithField("userId")
	}
	id, person, err := noteAndPerson(r.Id, r.Body.UserId)
	if err != nil {
		return nil, err
	}
	n, err := a.Shares.Give(ctx, actor, id, person)
	if err != nil {
		return nil, err
	}
	return noterest.SetOwner200JSONResponse(noteJSON(&n)), nil
}

func noteAndPerson(id, userID string) (note.ID, note.PersonID, error) {
	n, err := param.NoteID(id)
	if err != nil {
		return "", "", err
	}
	p, err := param.PersonID(userID)
	return n, p, err
}
