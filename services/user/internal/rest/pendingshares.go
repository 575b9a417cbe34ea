package rest

import (
	"context"

	"noteworks.dev/services/api/gen/rest/userrest"
	"noteworks.dev/services/user/internal/invitation"
	"noteworks.dev/services/user/internal/link"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/rest/call"
)

// ListPendingShares returns the invited people who get a note when they join. Guests get an empty list.
func (a *API) ListPendingShares(
	ctx context.Context, request userrest.ListPendingSharesRequestObject,
) (userrest.ListPendingSharesResponseObject, error) {
	_, ctx = call.Incoming(ctx)
	me := call.Actor(ctx)
	if !call.IsID(request.Id) {
		return nil, link.ErrNoNote
	}
	answer := userrest.ListPendingShares200JSONResponse{Items: []userrest.PendingShare{}}
	notes, err := a.Links.Granting(ctx, me, link.NoteID(request.Id))
	if err != nil || !me.Can(person.SeeEverybody) {
		return answer, err
	}
	found, err := a.Invitations.PendingOf(ctx, me, notes)
	for _, p := range found {
		answer.Items = append(answer.Items, userrest.PendingShare{
			Invitation: invitationOf(p.Invitation), Role: p.Share.Role, Above: p.Share.Note != request.Id,
		})
	}
	return answer, err
}

// SetPendingShare adds a note to an invitation, or changes its role.
func (a *API) SetPendingShare(
	ctx context.Context, request userrest.SetPendingShareRequestObject,
) (userrest.SetPendingShareResponseObject, error) {
	_, ctx = call.Incoming(ctx)
	if err := a.requirePendingSharer(ctx, request.Id, request.InvitationId); err != nil {
		return nil, err
	}
	err := a.Invitations.Share(ctx, call.Actor(ctx), invitation.ID(request.InvitationId), request.Id, request.Body.Role)
	return userrest.SetPendingShare204Response{}, err
}

// DeletePendingShare takes a note out of an invitation.
func (a *API) DeletePendingShare(
	ctx context.Context, request userrest.DeletePendingShareRequestObject,
) (userrest.DeletePendingShareResponseObject, error) {
	_, ctx = call.Incoming(ctx)
	if err := a.requirePendingSharer(ctx, request.Id, request.InvitationId); err != nil {
		return nil, err
	}
	err := a.Invitations.Unshare(ctx, call.Actor(ctx), invitation.ID(request.InvitationId), request.Id)
	return userrest.DeletePendingShare204Response{}, err
}

func (a *API) requirePendingSharer(ctx context.Context, note, invitationID string) error {
	switch {
	case !call.IsID(note):
		return link.ErrNoNote
	case !call.IsID(invitationID):
		return invitation.ErrNotFound
	}
	return a.Links.RequireSharer(ctx, call.Actor(ctx), link.NoteID(note))
}
