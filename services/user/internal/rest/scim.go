package rest

import (
	"context"

	"github.com/gin-gonic/gin"

	"noteworks.dev/services/api/gen/rest/userrest"
	"noteworks.dev/services/internal/fairqueue"
	"noteworks.dev/services/user/internal/audit"
	"noteworks.dev/services/user/internal/rest/call"
	"noteworks.dev/services/user/internal/scim"
)

// GetScimToken says where SCIM is, and whether it has a token.
func (a *API) GetScimToken(ctx context.Context, _ userrest.GetScimTokenRequestObject) (userrest.GetScimTokenResponseObject, error) {
	c, ctx := call.Incoming(ctx)
	since, err := a.SCIM.Since(ctx, call.Actor(ctx))
	return userrest.GetScimToken200JSONResponse{Url: a.PublicAddress(c) + scim.Path, CreatedAt: call.UnlessZero(since.UTC())}, err
}

// CreateScimToken replaces the token. Only this response contains it.
func (a *API) CreateScimToken(ctx context.Context, _ userrest.CreateScimTokenRequestObject) (userrest.CreateScimTokenResponseObject, error) {
	c, ctx := call.Incoming(ctx)
	token, err := a.SCIM.Create(ctx, call.Actor(ctx))
	c.Header("Cache-Control", "no-store")
	return userrest.CreateScimToken201JSONResponse{Token: token}, err
}

// EndScimToken ends the token.
func (a *API) EndScimToken(ctx context.Context, _ userrest.EndScimTokenRequestObject) (userrest.EndScimTokenResponseObject, error) {
	_, ctx = call.Incoming(ctx)
	return userrest.EndScimToken204Response{}, a.SCIM.Revoke(ctx, call.Actor(ctx))
}

// serveSCIM answers an identity provider, in the workspace of the host.
func (a *API) serveSCIM(c *gin.Context) {
	client := a.ClientOf(c)
	ctx := audit.From(c.Request.Context(), audit.Origin{Address: client.Address, Agent: client.Agent, Via: "scim"})
	in, err := a.WorkspaceOf(ctx, c)
	if err != nil {
		scim.Fail(c.Writer, c.Request, err)
		return
	}
	ctx = fairqueue.WithFlow(ctx, fairqueue.Flow{Workspace: string(in), Kind: "scim"})
	a.SCIM.Serve(c.Writer, c.Request.WithContext(ctx), in, a.PublicAddress(c))
}
