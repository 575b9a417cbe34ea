package credential

import (
	"cmp"
	"context"
	"errors"
	"strings"
	"time"

	"github.com/gin-gonic/gin"

	"noteworks.dev/services/api/gen/rest/userrest"
	"noteworks.dev/services/telemetry"
	"noteworks.dev/services/user/internal/admission"
	"noteworks.dev/services/user/internal/onetime"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/rest/call"
	"noteworks.dev/services/user/internal/session"
	"noteworks.dev/services/user/internal/tenant"
)

// Register creates a person and signs them in.
func (h *Handlers) Register(ctx context.Context, request userrest.RegisterRequestObject) (userrest.RegisterResponseObject, error) {
	c, ctx := call.Incoming(ctx)
	in, err := h.signInWorkspace(ctx, c, request.Body.Email)
	if err != nil {
		return nil, err
	}
	signed, err := h.Sessions.SignUp(ctx, in, h.ClientOf(c), person.Registration{
		Email: request.Body.Email, Name: request.Body.Name, Password: request.Body.Password,
	}, codeOf(request.Body.Invitation))
	if errors.Is(err, admission.ErrUnverified) && h.SendsMail {
		return nil, cmp.Or[error](h.mailInvitation(c, in, request.Body.Email), errInvitationSent)
	}
	if err != nil {
		return nil, asking(err)
	}
	h.Telemetry.Log.InfoContext(ctx, "person signed up", call.About(signed.Person)...)
	return userrest.Register201JSONResponse{
		Body:    h.answer(c, signed),
		Headers: userrest.Register201ResponseHeaders{SetCookie: h.setCookie(c, signed.Refresh.String(), signed.RefreshExpires)},
	}, nil
}

func codeOf(invitation *string) onetime.Code {
	if invitation == nil {
		return onetime.None
	}
	return onetime.Parse(*invitation)
}

// Login signs a person in. People wait for their turn before the database is asked: a crowd then
// slows down writers less, and being sent away uses up no attempt of the account. A flood from one
// address gets no place in the queue.
func (h *Handlers) Login(ctx context.Context, request userrest.LoginRequestObject) (userrest.LoginResponseObject, error) {
	c, ctx := call.Incoming(ctx)
	if err := call.Limited(h.ByAddress.TakeHere(h.Network(c)), nil); err != nil {
		return nil, err
	}
	ctx, leave, err := h.Hasher.Enter(ctx)
	if err != nil {
		return nil, err
	}
	defer leave()
	if err := call.Limited(h.ByAddress.TakeEverywhere(ctx, h.Network(c))); err != nil {
		return nil, err
	}
	in, err := h.accountWorkspace(ctx, c, request.Body.Email)
	if err != nil {
		return nil, err
	}
	signed, err := h.Sessions.SignIn(ctx, in, h.ClientOf(c), request.Body.Email, request.Body.Password, proofOf(request.Body.FactorCode, request.Body.Passkey))
	if err != nil {
		return nil, asking(err)
	}
	h.link(ctx, c, signed)
	h.Telemetry.Log.InfoContext(ctx, "person signed in", call.About(signed.Person)...)
	return userrest.Login200JSONResponse{
		Body:    h.answer(c, signed),
		Headers: userrest.Login200ResponseHeaders{SetCookie: h.setCookie(c, signed.Refresh.String(), signed.RefreshExpires)},
	}, nil
}

// signInWorkspace returns the workspace of the host, or an error after too many attempts.
func (h *Handlers) signInWorkspace(ctx context.Context, c *gin.Context, address string) (tenant.ID, error) {
	if err := call.Admit(ctx, h.ByAddress, h.Network(c)); err != nil {
		return "", err
	}
	return h.accountWorkspace(ctx, c, address)
}

// accountWorkspace is signInWorkspace with only the account's limit.
func (h *Handlers) accountWorkspace(ctx context.Context, c *gin.Context, address string) (tenant.ID, error) {
	in, err := h.WorkspaceOf(ctx, c)
	if err != nil {
		return "", err
	}
	return in, h.AdmitAccount(ctx, in, strings.ToLower(strings.TrimSpace(address)))
}

// Refresh exchanges the refresh cookie for new tokens. Its limit by address, shared with Logout, is
// far above what a large office needs: only the session shows whether a token is valid, so a low
// limit would let an attacker lock out everyone with the same address.
func (h *Handlers) Refresh(ctx context.Context, _ userrest.RefreshRequestObject) (userrest.RefreshResponseObject, error) {
	c, ctx := call.Incoming(ctx)
	if err := call.Admit(ctx, h.Renewals, h.Network(c)); err != nil {
		return nil, err
	}
	in, err := h.WorkspaceOf(ctx, c)
	if err != nil {
		return nil, err
	}
	signed, err := h.Sessions.Refresh(ctx, in, h.ClientOf(c), refreshCookie(c))
	if err != nil {
		h.ended(ctx, c, err)
		return nil, err
	}
	h.followProvider(ctx, signed)
	return userrest.Refresh200JSONResponse{
		Body:    h.answer(c, signed),
		Headers: userrest.Refresh200ResponseHeaders{SetCookie: h.setCookie(c, signed.Refresh.String(), signed.RefreshExpires)},
	}, nil
}

// ended deletes a cookie that is no longer valid, and logs one that was probably stolen.
func (h *Handlers) ended(ctx context.Context, c *gin.Context, err error) {
	if !errors.Is(err, session.ErrEnded) {
		return
	}
	c.Header("Set-Cookie", *h.setCookie(c, "", 0))
	if errors.Is(err, session.ErrReused) {
		h.Telemetry.Log.WarnContext(ctx, "refresh token reused, session ended")
	}
}

// Logout ends the session of the refresh cookie.
func (h *Handlers) Logout(ctx context.Context, _ userrest.LogoutRequestObject) (userrest.LogoutResponseObject, error) {
	c, ctx := call.Incoming(ctx)
	if err := call.Admit(ctx, h.Renewals, h.Network(c)); err != nil {
		return nil, err
	}
	in, err := h.WorkspaceOf(ctx, c)
	if err != nil {
		return nil, err
	}
	if err := h.Sessions.SignOut(ctx, in, refreshCookie(c)); err != nil {
		return nil, err
	}
	c.Header("Cache-Control", "no-store")
	return userrest.Logout204Response{Headers: userrest.Logout204ResponseHeaders{SetCookie: h.setCookie(c, "", 0)}}, nil
}

func (h *Handlers) answer(c *gin.Context, signed session.SignedIn) userrest.Session {
	telemetry.Tag(c.Request.Context(), telemetry.WorkspaceTag, signed.Person.Workspace)
	telemetry.Tag(c.Request.Context(), telemetry.PersonTag, signed.Person.ID)
	c.Header("Cache-Control", "no-store")
	answer := userrest.Session{
		User: h.SelfOf(person.Actor{Person: signed.Person}), AccessToken: signed.Access.Token, ExpiresIn: int(signed.Access.Expires / time.Second),
	}
	if signed.RecoveryCodes != nil {
		answer.RecoveryCodes = &signed.RecoveryCodes
	}
	return answer
}
