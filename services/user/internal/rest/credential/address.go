package credential

import (
	"cmp"
	"context"

	"noteworks.dev/services/api/gen/rest/userrest"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/onetime"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/rest/call"
)

// RequestEmailChange sends a link to the address that the signed-in person wants.
func (h *Handlers) RequestEmailChange(ctx context.Context, request userrest.RequestEmailChangeRequestObject) (userrest.RequestEmailChangeResponseObject, error) {
	c, ctx := call.Incoming(ctx)
	me := call.Actor(ctx)
	password := *cmp.Or(request.Body.CurrentPassword, new(""))
	to, err := person.ParseEmail(request.Body.Email)
	switch {
	case err != nil:
		return nil, err
	case len(password) > 1024:
		return nil, person.ErrWrongPassword
	case to == me.Email:
		return nil, person.ErrEmailTaken
	case !h.SendsMail:
		return nil, errs.Conflict("no-mail", "Noteworks sends no e-mail here, so you cannot prove that an address is yours.")
	}
	if err := call.Admit(ctx, h.Letters, string(me.ID)); err != nil { // it also limits guessing the password
		return nil, err
	}
	post, err := h.PostOf(c, me.Workspace)
	if err != nil {
		return nil, err
	}
	return userrest.RequestEmailChange202Response{}, h.Accounts.RequestEmail(ctx, me, to, password, post)
}

// ConfirmEmailChange changes the address of the signed-in person.
func (h *Handlers) ConfirmEmailChange(ctx context.Context, request userrest.ConfirmEmailChangeRequestObject) (userrest.ConfirmEmailChangeResponseObject, error) {
	c, ctx := call.Incoming(ctx)
	code := onetime.Parse(request.Body.Code)
	if code == onetime.None || len(code) > 100 {
		return nil, errs.Invalid("invalid-code", "This is not a valid code for a new address. Please open the whole link.").WithField("code")
	}
	post, err := h.PostOf(c, call.Actor(ctx).Workspace)
	if err != nil {
		return nil, err
	}
	changed, err := h.Accounts.ConfirmEmail(ctx, call.Actor(ctx), code, post)
	return userrest.ConfirmEmailChange200JSONResponse(h.SelfOf(person.Actor{Person: changed})), err
}
