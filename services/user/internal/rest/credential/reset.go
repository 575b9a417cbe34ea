package credential

import (
	"context"
	"strings"

	"noteworks.dev/services/api/gen/rest/userrest"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/onetime"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/rest/call"
)

// ResetPassword replaces a forgotten password and signs the person in.
func (h *Handlers) ResetPassword(ctx context.Context, request userrest.ResetPasswordRequestObject) (userrest.ResetPasswordResponseObject, error) {
	c, ctx := call.Incoming(ctx)
	id, code, err := parseResetCode(request.Body.Code)
	if err != nil {
		return nil, err
	}
	in, err := h.signInWorkspace(ctx, c, string(id))
	if err != nil {
		return nil, err
	}
	reclaim := request.Body.EndTokensAndLinks != nil && *request.Body.EndTokensAndLinks
	signed, err := h.Sessions.Reset(ctx, in, h.ClientOf(c), id, code, request.Body.Password, reclaim, proofOf(request.Body.FactorCode, request.Body.Passkey))
	if err != nil {
		return nil, asking(err)
	}
	h.Telemetry.Log.InfoContext(ctx, "password reset", call.About(signed.Person)...)
	return userrest.ResetPassword200JSONResponse{
		Body:    h.answer(c, signed),
		Headers: userrest.ResetPassword200ResponseHeaders{SetCookie: h.setCookie(c, signed.Refresh.String(), signed.RefreshExpires)},
	}, nil
}

// parseResetCode reverses AllowPasswordReset. Only the database knows whether the code is valid.
func parseResetCode(text string) (person.ID, onetime.Code, error) {
	id, secret, _ := strings.Cut(strings.TrimSpace(text), ".")
	if !call.IsID(id) || secret == "" || len(text) > 100 {
		return "", onetime.None, errs.Invalid("invalid-code", "This is not a valid code for a new password. Please open the whole link.").WithField("code")
	}
	return person.ID(id), onetime.Code(secret), nil
}

// errNoMail means that no SMTP server is set.
var errNoMail = errs.Conflict("no-mail", "Noteworks sends no e-mail here. Please ask the workspace's owner for a link.")

// SendPasswordReset sends a link for a new password, if the address has an account.
func (h *Handlers) SendPasswordReset(ctx context.Context, request userrest.SendPasswordResetRequestObject) (userrest.SendPasswordResetResponseObject, error) {
	c, ctx := call.Incoming(ctx)
	email, err := person.ParseEmail(request.Body.Email)
	if err != nil {
		return nil, err
	}
	if !h.SendsMail {
		return nil, errNoMail
	}
	in, err := h.signInWorkspace(ctx, c, request.Body.Email)
	if err != nil {
		return nil, err
	}
	if err := call.Admit(ctx, h.Letters, string(in)+" "+string(email)); err != nil {
		return nil, err
	}
	post, err := h.PostOf(c, in)
	if err != nil {
		return nil, err
	}
	if err := h.Sessions.SendReset(ctx, in, email, post); err != nil {
		return nil, err
	}
	return userrest.SendPasswordReset202Response{}, nil
}
