package oauth

import (
	"errors"
	"net/http"
	"net/url"

	"github.com/zitadel/oidc/v3/pkg/oidc"
	"github.com/zitadel/oidc/v3/pkg/op"

	"noteworks.dev/services/user/internal/apitoken"
	"noteworks.dev/services/user/internal/tenant"
)

// Token is the token endpoint. It answers refusals itself, and returns other errors.
func (s Server) Token(w http.ResponseWriter, r *http.Request, in tenant.ID, at Issuer) error {
	got, err := s.issue(r, in, at)
	if errors.Is(err, apitoken.ErrKey) || errors.Is(err, apitoken.ErrForbidden) {
		err = oidc.ErrInvalidGrant().WithDescription("The code or the refresh token is wrong, used or expired, or the app is no longer connected.")
	}
	if refusal, is := errors.AsType[*oidc.Error](err); is {
		write(w, http.StatusBadRequest, refusal)
		return nil
	}
	if err == nil {
		write(w, http.StatusOK, oidc.AccessTokenResponse{
			AccessToken: got.Secret, TokenType: oidc.BearerToken, ExpiresIn: uint64(apitoken.AccessLife.Seconds()),
			RefreshToken: got.Refresh, Scope: oidc.SpaceDelimitedArray{string(got.Access)},
		})
	}
	return err
}

func (s Server) issue(r *http.Request, in tenant.ID, at Issuer) (none apitoken.Issued, _ error) {
	r.Body = http.MaxBytesReader(nil, r.Body, maxMetadata)
	if err := r.ParseForm(); err != nil || !plain(r.PostForm) {
		return none, oidc.ErrInvalidRequest().WithDescription("The body must be a form in which no parameter is given twice.")
	}
	form := r.PostForm
	if user, _, basic := r.BasicAuth(); basic && form.Get("client_id") == "" {
		id, _ := url.QueryUnescape(user) // an unreadable one is missing
		form.Set("client_id", id)
	}
	grant := oidc.GrantType(form.Get("grant_type"))
	switch {
	case grant != oidc.GrantTypeCode && grant != oidc.GrantTypeRefreshToken:
		return none, oidc.ErrUnsupportedGrantType().WithDescription("The grant_type must be authorization_code or refresh_token.")
	case form.Get("client_id") == "":
		return none, oidc.ErrInvalidRequest().WithDescription("The client_id is missing.")
	case !at.grants(form["resource"]):
		return none, oidc.ErrInvalidTarget().WithDescription("The resource must be %s.", at.resource())
	case grant == oidc.GrantTypeCode:
		return s.Apps.Renew(r.Context(), in, form.Get("code"), func(app apitoken.App) error { return checkCode(app, form) })
	}
	return s.Apps.Renew(r.Context(), in, form.Get("refresh_token"), func(app apitoken.App) error {
		if app.Challenge != "" || app.ClientID != form.Get("client_id") { // a code must not pass without its verifier
			return apitoken.ErrKey
		}
		return nil
	})
}

func checkCode(app apitoken.App, form url.Values) error {
	if app.Challenge == "" || app.ClientID != form.Get("client_id") || form.Has("redirect_uri") && form.Get("redirect_uri") != app.RedirectURI {
		return apitoken.ErrKey
	}
	return op.AuthorizeCodeChallenge(form.Get("code_verifier"), &oidc.CodeChallenge{Challenge: app.Challenge, Method: oidc.CodeChallengeMethodS256})
}
