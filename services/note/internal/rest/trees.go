package rest

import (
	"cmp"
	"context"
	"encoding/json/jsontext"
	"encoding/json/v2"

	"noteworks.dev/services/api/gen/rest/noterest"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/param"
	"noteworks.dev/services/note/internal/tree"
	"noteworks.dev/services/note/internal/typing"
)

// MoveNote is POST /api/v1/notes/{id}/move.
func (a *API) MoveNote(ctx context.Context, r noterest.MoveNoteRequestObject) (noterest.MoveNoteResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	id, err := param.NoteID(r.Id)
	if err != nil {
		return nil, err
	}
	to, err := targetOf(*r.Body)
	if err != nil {
		return nil, err
	}
	var answer noterest.MoveNote200JSONResponseBody
	if valueOf(r.Params.Preview) {
		p, failed := a.Trees.Preview(ctx, actor, id, to)
		err = cmp.Or(failed, answer.FromMovePreview(previewJSON(actor, p)))
	} else {
		n, failed := a.Trees.Move(ctx, actor, id, to)
		err = cmp.Or(failed, answer.FromNote(noteJSON(&n)))
	}
	return answer, err
}

func targetOf(m noterest.Move) (to tree.Target, err error) {
	if to.Parent, err = idOrNull("parentId", m.ParentId); err != nil || m.After == nil {
		return to, err
	}
	to.After, err = idOrNull("after", m.After)
	to.First = to.After == ""
	return to, err
}

// idOrNull returns the empty id for null.
func idOrNull(field string, value jsontext.Value) (note.ID, error) {
	var id *string
	switch err := json.Unmarshal(value, &id); {
	case err != nil:
		return "", errs.Invalid("invalid-json", "The value should be the id of a note, or null.").WithField(field)
	case id == nil:
		return "", nil
	}
	return param.NoteID(*id)
}

func previewJSON(actor note.Actor, p tree.Preview) noterest.MovePreview {
	answer := noterest.MovePreview{Gain: []noterest.RoleChange{}, Lose: []noterest.RoleChange{}, Owner: who(p.Owner, p.OwnerName), Public: p.Public}
	for _, r := range p.Roles {
		one := noterest.RoleChange{UserId: &r.ID, Name: r.Name, Before: roleJSON[noterest.Role](r.Had), After: roleJSON[noterest.Role](r.Has)}
		if r.IsGroup {
			one.UserId, one.GroupId = nil, new(groupID(actor, note.GroupID(r.ID)))
		}
		if r.Has > r.Had {
			answer.Gain = append(answer.Gain, one)
		} else {
			answer.Lose = append(answer.Lose, one)
		}
	}
	return answer
}

// RestrictNote is PUT /api/v1/notes/{id}/restricted.
func (a *API) RestrictNote(ctx context.Context, r noterest.RestrictNoteRequestObject) (noterest.RestrictNoteResponseObject, error) {
	return noterest.RestrictNote204Response{}, a.mark(ctx, r.Id, a.Trees.Restrict, true)
}

// UnrestrictNote is DELETE /api/v1/notes/{id}/restricted.
func (a *API) UnrestrictNote(ctx context.Context, r noterest.UnrestrictNoteRequestObject) (noterest.UnrestrictNoteResponseObject, error) {
	return noterest.UnrestrictNote204Response{}, a.mark(ctx, r.Id, a.Trees.Restrict, false)
}

// ClearDraft is DELETE /api/v1/notes/{id}/draft.
func (a *API) ClearDraft(
	ctx context.Context, r noterest.ClearDraftRequestObject,
) (noterest.ClearDraftResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	id, err := param.NoteID(r.Id)
	if err != nil {
		return nil, err
	}
	return noterest.ClearDraft204Response{}, a.Trees.ClearDraft(ctx, actor, id)
}

// GetPath is GET /api/v1/notes/{id}/path.
func (a *API) GetPath(ctx context.Context, r noterest.GetPathRequestObject) (noterest.GetPathResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	id, err := param.NoteID(r.Id)
	if err != nil {
		return nil, err
	}
	above, err := a.Notes.Above(ctx, actor, id)
	return noterest.GetPath200JSONResponse{Items: each(above, titleJSON)}, err
}

// GetPublic is GET /api/v1/notes/{id}/public.
func (a *API) GetPublic(ctx context.Context, r noterest.GetPublicRequestObject) (noterest.GetPublicResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	id, err := param.NoteID(r.Id)
	if err != nil {
		return nil, err
	}
	var response noterest.GetPublic200JSONResponse
	response.Above, err = a.Trees.PublishedAbove(ctx, actor, id)
	if err != nil {
		return nil, err
	}
	if valueOf(r.Params.Below) {
		below, err := a.Trees.PublishesBelow(ctx, actor, id)
		if err != nil {
			return nil, err
		}
		response.Below = &below
	}
	if valueOf(r.Params.Comments) {
		comments, err := a.Trees.PublishesComments(ctx, actor, id)
		if err != nil {
			return nil, err
		}
		response.Comments = &comments
	}
	if valueOf(r.Params.Withheld) {
		withheld, err := a.Pages.Withheld(ctx, actor, id)
		if err != nil {
			return nil, err
		}
		inDraft, err := a.Trees.InDraft(ctx, actor, id)
		if err != nil {
			return nil, err
		}
		response.Withheld = &noterest.Withheld{
			Section: withheld.Section, Rows: withheld.Rows, Draft: unlessZero(inDraft),
		}
	}
	return response, nil
}

// DuplicateNote is POST /api/v1/notes/{id}/duplicate.
func (a *API) DuplicateNote(ctx context.Context, r noterest.DuplicateNoteRequestObject) (noterest.DuplicateNoteResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	id, err := param.NoteID(r.Id)
	if err != nil {
		return nil, err
	}
	how := typing.Copy{Title: r.Body.Title, Below: valueOf(r.Body.Below)}
	if how.ID, err = newNoteID(r.Body.Id); err != nil {
		return nil, err
	}
	total, largest, err := a.Typing.SizeOfCopy(ctx, actor, id, how)
	if err != nil {
		return nil, err
	}
	release, err := a.Admission.ReserveForCopies(ctx, total, largest)
	if err != nil {
		return nil, err
	}
	defer release()
	n, err := a.Typing.Duplicate(ctx, actor, id, how)
	return noterest.DuplicateNote201JSONResponse{
		Body: noteJSON(&n), Headers: noterest.DuplicateNote201ResponseHeaders{Location: new(notesPath + "/" + string(n.ID))},
	}, err
}
