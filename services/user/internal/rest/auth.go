package rest

import (
	"context"
	"errors"
	"strings"
	"time"

	"github.com/gin-gonic/gin"

	"noteworks.dev/services/api/gen/rest/userrest"
	"noteworks.dev/services/internal/telemetry"
	"noteworks.dev/services/user/internal/onetime"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/session"
	"noteworks.dev/services/user/internal/tenant"
	"noteworks.dev/services/user/internal/workspace"
)

// GetWorkspace describes the workspace for the sign-in page.
func (a *API) GetWorkspace(ctx context.Context, _ userrest.GetWorkspaceRequestObject) (userrest.GetWorkspaceResponseObject, error) {
	c, ctx := incoming(ctx)
	id, err := a.here(ctx, c)
	if err != nil {
		return nil, err
	}
	found, err := a.Workspaces.Get(ctx, id)
	if err != nil {
		return nil, err
	}
	found.Policy.PublicLinksForbidden = found.Policy.PublicLinksForbidden || !a.Links.Possible()
	methods, err := a.Sessions.Methods(ctx, id)
	if err != nil {
		return nil, err
	}
	answer := workspaceOf(found)
	answer.SendsMail, answer.SendsPush = &a.SendsMail, new(a.Devices.Enabled())
	answer.PasswordSignIn = &methods.Password
	if methods.Provider != nil {
		name := methods.Provider.DisplayName()
		answer.IdentityProvider = &name
	}
	return userrest.GetWorkspace200JSONResponse(answer), nil
}

// workspaceOf returns the public data of a workspace: its ways to sign in, and its limits for the
// gateway.
func workspaceOf(w workspace.Workspace) userrest.Workspace {
	suspended := w.Suspended()
	answer := userrest.Workspace{
		Id: string(w.ID), Slug: string(w.Slug), Title: w.Title, SignUp: userrest.WorkspaceSignUp(w.Policy.Admission.SignUp), Suspended: &suspended,
	}
	if domains := w.Policy.Admission.EmailDomains; len(domains) > 0 {
		answer.EmailDomains = &domains
	}
	if w.Policy.APITokensForbidden {
		answer.ApiTokensForbidden = &w.Policy.APITokensForbidden
	}
	if w.Policy.PublicLinksForbidden {
		answer.PublicLinksForbidden = &w.Policy.PublicLinksForbidden
	}
	if most := int(w.Policy.Limits.RequestsPerMinute); most > 0 {
		answer.RequestsPerMinute = &most
	}
	return answer
}

// Register creates a person and signs them in.
func (a *API) Register(ctx context.Context, request userrest.RegisterRequestObject) (userrest.RegisterResponseObject, error) {
	c, ctx := incoming(ctx)
	in, err := a.signInWorkspace(ctx, c, request.Body.Email)
	if err != nil {
		return nil, err
	}
	signed, err := a.Sessions.SignUp(ctx, in, a.clientOf(c), person.Registration{
		Email: request.Body.Email, Name: request.Body.Name, Password: request.Body.Password,
	}, codeOf(request.Body.Invitation))
	if err != nil {
		return nil, asking(err)
	}
	a.Telemetry.Log.InfoContext(ctx, "person signed up", about(signed.Person)...)
	return userrest.Register201JSONResponse{
		Body:    a.answer(c, signed),
		Headers: userrest.Register201ResponseHeaders{SetCookie: a.setCookie(c, signed.Refresh.String(), signed.RefreshExpires)},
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
func (a *API) Login(ctx context.Context, request userrest.LoginRequestObject) (userrest.LoginResponseObject, error) {
	c, ctx := incoming(ctx)
	if err := limited(a.ByAddress.TakeHere(a.addressOf(c)), nil); err != nil {
		return nil, err
	}
	ctx, leave, err := a.Hasher.Enter(ctx)
	if err != nil {
		return nil, err
	}
	defer leave()
	if err := limited(a.ByAddress.TakeEverywhere(ctx, a.addressOf(c))); err != nil {
		return nil, err
	}
	in, err := a.accountWorkspace(ctx, c, request.Body.Email)
	if err != nil {
		return nil, err
	}
	signed, err := a.Sessions.SignIn(ctx, in, a.clientOf(c), request.Body.Email, request.Body.Password, proofOf(request.Body.FactorCode, request.Body.Passkey))
	if err != nil {
		return nil, asking(err)
	}
	a.link(ctx, c, signed)
	a.Telemetry.Log.InfoContext(ctx, "person signed in", about(signed.Person)...)
	return userrest.Login200JSONResponse{
		Body:    a.answer(c, signed),
		Headers: userrest.Login200ResponseHeaders{SetCookie: a.setCookie(c, signed.Refresh.String(), signed.RefreshExpires)},
	}, nil
}

// signInWorkspace returns the workspace of the host, or an error after too many attempts.
func (a *API) signInWorkspace(ctx context.Context, c *gin.Context, address string) (tenant.ID, error) {
	if err := admit(ctx, a.ByAddress, a.addressOf(c)); err != nil {
		return "", err
	}
	return a.accountWorkspace(ctx, c, address)
}

// accountWorkspace is signInWorkspace with only the account's limit.
func (a *API) accountWorkspace(ctx context.Context, c *gin.Context, address string) (tenant.ID, error) {
	in, err := a.here(ctx, c)
	if err != nil {
		return "", err
	}
	return in, a.admitAccount(ctx, in, strings.ToLower(strings.TrimSpace(address)))
}

// Refresh exchanges the refresh cookie for new tokens. Its limit by address, shared with Logout, is
// far above what a large office needs: only the session shows whether a token is valid, so a low
// limit would let an attacker lock out everyone with the same address.
func (a *API) Refresh(ctx context.Context, _ userrest.RefreshRequestObject) (userrest.RefreshResponseObject, error) {
	c, ctx := incoming(ctx)
	if err := admit(ctx, a.Renewals, a.addressOf(c)); err != nil {
		return nil, err
	}
	in, err := a.here(ctx, c)
	if err != nil {
		return nil, err
	}
	signed, err := a.Sessions.Refresh(ctx, in, a.clientOf(c), refreshCookie(c))
	if err != nil {
		a.ended(ctx, c, err)
		return nil, err
	}
	a.followProvider(ctx, signed)
	return userrest.Refresh200JSONResponse{
		Body:    a.answer(c, signed),
		Headers: userrest.Refresh200ResponseHeaders{SetCookie: a.setCookie(c, signed.Refresh.String(), signed.RefreshExpires)},
	}, nil
}

// ended deletes a cookie that is no longer valid, and logs one that was probably stolen.
func (a *API) ended(ctx context.Context, c *gin.Context, err error) {
	if !errors.Is(err, session.ErrEnded) {
		return
	}
	c.Header("Set-Cookie", *a.setCookie(c, "", 0))
	if errors.Is(err, session.ErrReused) {
		a.Telemetry.Log.WarnContext(ctx, "refresh token reused, session ended")
	}
}

// Logout ends the session of the refresh cookie.
func (a *API) Logout(ctx context.Context, _ userrest.LogoutRequestObject) (userrest.LogoutResponseObject, error) {
	c, ctx := incoming(ctx)
	if err := admit(ctx, a.Renewals, a.addressOf(c)); err != nil {
		return nil, err
	}
	in, err := a.here(ctx, c)
	if err != nil {
		return nil, err
	}
	if err := a.Sessions.SignOut(ctx, in, refreshCookie(c)); err != nil {
		return nil, err
	}
	c.Header("Cache-Control", "no-store")
	return userrest.Logout204Response{Headers: userrest.Logout204ResponseHeaders{SetCookie: a.setCookie(c, "", 0)}}, nil
}

func (a *API) answer(c *gin.Context, signed session.SignedIn) userrest.Session {
	telemetry.Tag(c.Request.Context(), telemetry.WorkspaceTag, signed.Person.Workspace)
	telemetry.Tag(c.Request.Context(), telemetry.PersonTag, signed.Person.ID)
	c.Header("Cache-Control", "no-store")
	answer := userrest.Session{
		User: a.selfOf(person.Actor{Person: signed.Person}), AccessToken: signed.Access.Token, ExpiresIn: int(signed.Access.Expires / time.Second),
	}
	if signed.RecoveryCodes != nil {
		answer.RecoveryCodes = &signed.RecoveryCodes
	}
	return answer
}

func about(p person.Person) []any {
	return []any{telemetry.PersonID(p.ID), telemetry.WorkspaceID(p.Workspace), telemetry.Role(p.Role)}
}
