package rest

import (
	"context"

	"noteworks.dev/services/api/gen/rest/userrest"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/account"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/rest/call"
)

// UpdateUser appoints or dismisses an administrator, or says how long a guest stays.
func (a *API) UpdateUser(ctx context.Context, request userrest.UpdateUserRequestObject) (userrest.UpdateUserResponseObject, error) {
	_, ctx = call.Incoming(ctx)
	var changed person.Person
	err := a.administer(ctx, request.UserId, "person changed", func(ctx context.Context, by person.Actor, id person.ID) (err error) {
		changed, err = a.Accounts.UpdateRole(ctx, by, id, account.RoleUpdate{Admin: request.Body.Admin, GuestDays: request.Body.GuestDays})
		return err
	})
	return userrest.UpdateUser200JSONResponse(userFor(call.Actor(ctx), changed)), err
}

// HandOverWorkspace gives the workspace another owner.
func (a *API) HandOverWorkspace(ctx context.Context, request userrest.HandOverWorkspaceRequestObject) (userrest.HandOverWorkspaceResponseObject, error) {
	_, ctx = call.Incoming(ctx)
	if !call.IsID(request.Body.UserId) {
		return nil, errNoID("userId")
	}
	return userrest.HandOverWorkspace204Response{}, a.administer(ctx, request.Body.UserId, "workspace handed over", a.Accounts.TransferOwnership)
}

// HandOverSealedNotes gives the private notes of somebody who has left to a member.
func (a *API) HandOverSealedNotes(ctx context.Context, request userrest.HandOverSealedNotesRequestObject) (userrest.HandOverSealedNotesResponseObject, error) {
	_, ctx = call.Incoming(ctx)
	return userrest.HandOverSealedNotes204Response{}, a.administerWith(ctx, request.UserId, "userId", request.Body.UserId, "sealed notes handed over", a.Accounts.Unseal)
}

// administerWith is administer with a second person, whom a field names.
func (a *API) administerWith(ctx context.Context, id, field, other, what string, do func(ctx context.Context, by person.Actor, id, other person.ID) error) error {
	if !call.IsID(other) {
		return errNoID(field)
	}
	return a.administer(ctx, id, what, func(ctx context.Context, by person.Actor, id person.ID) error {
		return do(ctx, by, id, person.ID(other))
	})
}

func errNoID(field string) error {
	return errs.Invalid("invalid-user-id", "This is not a person's id.").WithField(field)
}

// AllowPasswordReset returns a code that consists of the person's id and the secret.
func (a *API) AllowPasswordReset(ctx context.Context, request userrest.AllowPasswordResetRequestObject) (userrest.AllowPasswordResetResponseObject, error) {
	c, ctx := call.Incoming(ctx)
	var answer userrest.AllowPasswordReset201JSONResponse
	err := a.administer(ctx, request.UserId, "password reset allowed", func(ctx context.Context, by person.Actor, id person.ID) error {
		code, until, err := a.Sessions.AllowReset(ctx, by, id)
		answer.Code, answer.ExpiresAt = string(id)+"."+string(code), until.UTC()
		return err
	})
	if err != nil {
		return nil, err
	}
	c.Header("Cache-Control", "no-store")
	return answer, nil
}
