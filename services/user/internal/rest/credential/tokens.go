package credential

import (
	"context"

	"noteworks.dev/services/api/gen/rest/userrest"
	"noteworks.dev/services/user/internal/apitoken"
	"noteworks.dev/services/user/internal/rest/call"
)

// ListTokens returns the person's API tokens.
func (h *Handlers) ListTokens(ctx context.Context, _ userrest.ListTokensRequestObject) (userrest.ListTokensResponseObject, error) {
	_, ctx = call.Incoming(ctx)
	all, err := h.APITokens.List(ctx, call.Actor(ctx))
	if err != nil {
		return nil, err
	}
	answer := userrest.ListTokens200JSONResponse{Items: make([]userrest.ApiToken, 0, len(all))}
	for _, one := range all {
		answer.Items = append(answer.Items, tokenOf(one))
	}
	return answer, nil
}

func tokenOf(t apitoken.Token) userrest.ApiToken {
	answer := userrest.ApiToken{
		Id: string(t.ID), Name: string(t.Name), Scope: userrest.ApiTokenScope(t.Scope), CreatedAt: t.CreatedAt.UTC(), ExpiresAt: t.ExpiresAt.UTC(),
	}
	if t.Restrictions.Below != "" {
		answer.Below = &t.Restrictions.Below
	}
	if t.Restrictions.OnlySuggest {
		answer.OnlySuggest = new(true)
	}
	if t.Restrictions.NoSharing {
		answer.NoSharing = new(true)
	}
	if !t.UsedAt.IsZero() {
		answer.UsedAt = new(t.UsedAt.UTC())
	}
	return answer
}

// CreateToken creates an API token. Only its answer contains the secret.
func (h *Handlers) CreateToken(ctx context.Context, request userrest.CreateTokenRequestObject) (userrest.CreateTokenResponseObject, error) {
	c, ctx := call.Incoming(ctx)
	me, body := call.Actor(ctx), request.Body
	restrictions := apitoken.Restrictions{OnlySuggest: body.OnlySuggest != nil && *body.OnlySuggest, NoSharing: body.NoSharing != nil && *body.NoSharing}
	if body.Below != nil {
		if restrictions.Below = *body.Below; restrictions.Below == "" { // a script's empty variable must not widen the token
			return nil, apitoken.ErrBelow
		}
	}
	made, secret, err := h.APITokens.Create(ctx, me, apitoken.CreateParams{Name: body.Name, Scope: string(body.Scope), Days: body.ExpiresInDays, Restrictions: restrictions})
	if err != nil {
		return nil, err
	}
	h.Telemetry.Log.InfoContext(ctx, "API token created", call.About(me.Person)...)
	c.Header("Cache-Control", "no-store")
	shown := tokenOf(made)
	return userrest.CreateToken201JSONResponse{
		Id: shown.Id, Name: shown.Name, Scope: userrest.ApiTokenWithSecretScope(shown.Scope), CreatedAt: shown.CreatedAt, ExpiresAt: shown.ExpiresAt, Token: secret,
		Below: shown.Below, OnlySuggest: shown.OnlySuggest, NoSharing: shown.NoSharing,
	}, nil
}

// EndToken ends one of the person's API tokens.
func (h *Handlers) EndToken(ctx context.Context, request userrest.EndTokenRequestObject) (userrest.EndTokenResponseObject, error) {
	_, ctx = call.Incoming(ctx)
	if !call.IsID(request.TokenId) {
		return nil, apitoken.ErrNotFound
	}
	if err := h.APITokens.Revoke(ctx, call.Actor(ctx), apitoken.ID(request.TokenId)); err != nil {
		return nil, err
	}
	return userrest.EndToken204Response{}, nil
}
