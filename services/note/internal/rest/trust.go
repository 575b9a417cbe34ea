package rest

import (
	"context"

	"noteworks.dev/services/api/gen/rest/commonrest"
	"noteworks.dev/services/api/gen/rest/noterest"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/listing"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/param"
	"noteworks.dev/services/note/internal/trust"
)

// VerifyNote is PUT /api/v1/notes/{id}/verification.
func (a *API) VerifyNote(
	ctx context.Context, r noterest.VerifyNoteRequestObject,
) (noterest.VerifyNoteResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	id, err := param.NoteID(r.Id)
	if err != nil {
		return nil, err
	}
	if r.Body.ReviewerId != nil && !param.Canonical(*r.Body.ReviewerId) {
		return nil, errs.Invalid("invalid-reviewer", "A reviewer is a person's id.").WithField("reviewerId")
	}
	for field, given := range map[string]*int32{"version": r.Body.Version, "months": r.Body.Months} {
		if given != nil && *given < 1 {
			return nil, errs.Invalid("invalid-verification", "Give %s from 1, or leave it out.", field).WithField(field)
		}
	}
	return noterest.VerifyNote204Response{}, a.Trust.Verify(ctx, actor, id, trust.VerifyParams{
		Version: valueOf(r.Body.Version), Months: valueOf(r.Body.Months), DueAt: r.Body.DueAt,
		Reviewer: note.PersonID(valueOf(r.Body.ReviewerId)),
	})
}

// UnverifyNote is DELETE /api/v1/notes/{id}/verification.
func (a *API) UnverifyNote(
	ctx context.Context, r noterest.UnverifyNoteRequestObject,
) (noterest.UnverifyNoteResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	id, err := param.NoteID(r.Id)
	if err != nil {
		return nil, err
	}
	return noterest.UnverifyNote204Response{}, a.Trust.Unverify(ctx, actor, id)
}

// RetireNote is PUT /api/v1/notes/{id}/retirement.
func (a *API) RetireNote(
	ctx context.Context, r noterest.RetireNoteRequestObject,
) (noterest.RetireNoteResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	id, err := param.NoteID(r.Id)
	if err != nil {
		return nil, err
	}
	replacement := note.ID(valueOf(r.Body.ReplacementId))
	if replacement != "" && !param.Canonical(string(replacement)) {
		return nil, errs.Invalid("invalid-replacement", "A replacement is a note's id.").WithField("replacementId")
	}
	return noterest.RetireNote204Response{}, a.Trust.Retire(ctx, actor, id, replacement)
}

// ReinstateNote is DELETE /api/v1/notes/{id}/retirement.
func (a *API) ReinstateNote(
	ctx context.Context, r noterest.ReinstateNoteRequestObject,
) (noterest.ReinstateNoteResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	id, err := param.NoteID(r.Id)
	if err != nil {
		return nil, err
	}
	return noterest.ReinstateNote204Response{}, a.Trust.Reinstate(ctx, actor, id)
}

// LockNote is PUT /api/v1/notes/{id}/lock.
func (a *API) LockNote(
	ctx context.Context, r noterest.LockNoteRequestObject,
) (noterest.LockNoteResponseObject, error) {
	return noterest.LockNote204Response{}, a.mark(ctx, r.Id, a.Trust.Lock, true)
}

// UnlockNote is DELETE /api/v1/notes/{id}/lock.
func (a *API) UnlockNote(
	ctx context.Context, r noterest.UnlockNoteRequestObject,
) (noterest.UnlockNoteResponseObject, error) {
	return noterest.UnlockNote204Response{}, a.mark(ctx, r.Id, a.Trust.Lock, false)
}

// ListReviews is GET /api/v1/reviews.
func (a *API) ListReviews(
	ctx context.Context, _ noterest.ListReviewsRequestObject,
) (noterest.ListReviewsResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	items, err := a.Trust.Reviews(ctx, actor)
	return noterest.ListReviews200JSONResponse{Items: itemsJSON(items)}, err
}

// ListPinned is GET /api/v1/pinned.
func (a *API) ListPinned(
	ctx context.Context, _ noterest.ListPinnedRequestObject,
) (noterest.ListPinnedResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	found, err := a.Marks.Pinned(ctx, actor)
	incomplete := each(found.Incomplete, func(pin note.Ref) commonrest.NoteRef { return *refJSON(&pin) })
	return noterest.ListPinned200JSONResponse{Items: itemsJSON(found.Items), Incomplete: incomplete}, err
}

func itemsJSON(items []listing.Item) []noterest.NoteItem {
	return each(items, func(i listing.Item) noterest.NoteItem { return itemJSON(i, nil) })
}

func verificationJSON(v *note.Verification, isChanged bool) *noterest.Verification {
	if v == nil {
		return nil
	}
	return &noterest.Verification{
		Version: v.Version, At: v.At.UTC(), By: who(v.By, v.ByName), Reviewer: who(v.Reviewer, v.ReviewerName),
		Months: unlessZero(v.Months), DueAt: when(v.DueAt.UTC()), Changed: isChanged,
	}
}

func retirementJSON(r *note.Retirement) *noterest.Retirement {
	if r == nil {
		return nil
	}
	return &noterest.Retirement{
		At: r.At.UTC(), By: who(r.By, r.ByName), Inherited: r.Inherited,
		Above: refJSON(r.Above), Replacement: refJSON(r.Replacement),
	}
}

func refJSON(r *note.Ref) *commonrest.NoteRef {
	if r == nil {
		return nil
	}
	return &commonrest.NoteRef{Id: string(r.ID), Title: r.Title}
}
