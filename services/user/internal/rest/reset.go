package rest

import (
	"context"
	"strings"

	"noteworks.dev/services/api/gen/rest/userrest"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/onetime"
	"noteworks.dev/services/user/internal/person"
)

// AllowPasswordReset returns a code that consists of the person's id and the secret.
func (a *API) AllowPasswordReset(ctx context.Context, request userrest.AllowPasswordResetRequestObject) (userrest.AllowPasswordResetResponseObject, error) {
	c, ctx := incoming(ctx)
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

// ResetPassword replaces a forgotten password and signs the person in.
func (a *API) ResetPassword(ctx context.Context, request userrest.ResetPasswordRequestObject) (userrest.ResetPasswordResponseObject, error) {
	c, ctx := incoming(ctx)
	id, code, err := parseResetCode(request.Body.Code)
	if err != nil {
		return nil, err
	}
	in, err := a.signInWorkspace(ctx, c, string(id))
	if err != nil {
		return nil, err
	}
	reclaim := request.Body.EndTokensAndLinks != nil && *request.Body.EndTokensAndLinks
	signed, err := a.Sessions.Reset(ctx, in, a.clientOf(c), id, code, request.Body.Password, reclaim, proofOf(request.Body.FactorCode, request.Body.Passkey))
	if err != nil {
		return nil, asking(err)
	}
	a.Telemetry.Log.InfoContext(ctx, "password reset", about(signed.Person)...)
	return userrest.ResetPassword200JSONResponse{
		Body:    a.answer(c, signed),
		Headers: userrest.ResetPassword200ResponseHeaders{SetCookie: a.setCookie(c, signed.Refresh.String(), signed.RefreshExpires)},
	}, nil
}

// parseResetCode reverses AllowPasswordReset. Only the database knows whether the code is valid.
func parseResetCode(text string) (person.ID, onetime.Code, error) {
	id, secret, _ := strings.Cut(strings.TrimSpace(text), ".")
	if !isID(id) || secret == "" || len(text) > 100 {
		return "", onetime.None, errs.Invalid("invalid-code", "This is no code for a new password. Please open the whole link.").WithField("code")
	}
	return person.ID(id), onetime.Code(secret), nil
}
