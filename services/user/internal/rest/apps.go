package rest

import (
	"context"
	"errors"
	"strings"

	"github.com/gin-gonic/gin"

	"noteworks.dev/services/api/gen/rest/userrest"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/apitoken"
	"noteworks.dev/services/user/internal/audit"
	"noteworks.dev/services/user/internal/oauth"
)

// mountOAuth adds the routes that apps call. They have no token, and forms and errors of their own, so they
// come before the guards. Clients put a workspace's path after the well-known names.
func (a *API) mountOAuth(engine *gin.Engine) {
	routes := engine.Group("", route)
	for _, rest := range []string{"", "/*path"} {
		routes.GET("/.well-known/oauth-protected-resource"+rest, func(c *gin.Context) { oauth.ResourceMetadata(c.Writer, a.issuer(c)) })
		routes.GET("/.well-known/oauth-authorization-server"+rest, func(c *gin.Context) { a.OAuth.Metadata(c.Writer, a.issuer(c), false) })
	}
	routes.GET("/.well-known/openid-configuration", func(c *gin.Context) { a.OAuth.Metadata(c.Writer, a.issuer(c), true) })
	routes.GET("/oauth/keys", func(c *gin.Context) { oauth.Keys(c.Writer) })
	routes.POST("/oauth/register", func(c *gin.Context) { oauth.Register(c.Writer, c.Request) })
	routes.POST("/oauth/token", func(c *gin.Context) {
		if err := a.issueToken(c); err != nil {
			fail(c, err)
		}
	})
}

func (a *API) issuer(c *gin.Context) oauth.Issuer {
	return oauth.Issuer(strings.TrimSuffix(a.address(c), "/"))
}

func (a *API) issueToken(c *gin.Context) error {
	client := a.clientOf(c)
	ctx := audit.From(c.Request.Context(), audit.Origin{Address: client.Address, Agent: client.Agent})
	if err := admit(ctx, a.Renewals, a.addressOf(c)); err != nil {
		return err
	}
	in, err := a.here(ctx, c)
	if err != nil {
		return err
	}
	return a.OAuth.Token(c.Writer, c.Request.WithContext(ctx), in, a.issuer(c))
}

// ListApps returns the person's connected apps.
func (a *API) ListApps(ctx context.Context, _ userrest.ListAppsRequestObject) (userrest.ListAppsResponseObject, error) {
	c, ctx := incoming(ctx)
	me := actor(ctx)
	refusal := a.OAuth.Apps.Allowed(ctx, me.Workspace)
	if refusal != nil && errs.KindOf(refusal) != errs.KindForbidden {
		return nil, refusal
	}
	all, err := a.OAuth.Apps.List(ctx, me)
	answer := userrest.ListApps200JSONResponse{Items: []userrest.App{}, Url: string(a.issuer(c)) + "/mcp", Forbidden: errors.Is(refusal, apitoken.ErrAppsForbidden)}
	for _, one := range all {
		t := tokenOf(one)
		answer.Items = append(answer.Items, userrest.App{
			Id: t.Id, Name: t.Name, Host: one.App.Host, Access: string(one.Access()), Below: t.Below, CreatedAt: t.CreatedAt, UsedAt: t.UsedAt,
		})
	}
	return answer, err
}

// ReadAppRequest says what an app asks for.
func (a *API) ReadAppRequest(ctx context.Context, request userrest.ReadAppRequestRequestObject) (userrest.ReadAppRequestResponseObject, error) {
	c, ctx := incoming(ctx)
	asked, err := a.appRequest(ctx, c, request.Body.Request)
	if err != nil {
		return nil, err
	}
	answer := userrest.ReadAppRequest200JSONResponse{Name: asked.Name, Host: asked.App.Host, Publisher: unlessEmpty(asked.Publisher)}
	for _, one := range asked.Accesses {
		answer.Accesses = append(answer.Accesses, string(one))
	}
	answer.RefusalUrl, err = asked.Refusal()
	return answer, err
}

// ConnectApp gives an app the access that the person has chosen.
func (a *API) ConnectApp(ctx context.Context, request userrest.ConnectAppRequestObject) (userrest.ConnectAppResponseObject, error) {
	c, ctx := incoming(ctx)
	body := request.Body
	if body.Below != nil && *body.Below == "" {
		return nil, apitoken.ErrBelow
	}
	asked, err := a.appRequest(ctx, c, body.Request)
	if err != nil {
		return nil, err
	}
	to, err := a.OAuth.Grant(ctx, actor(ctx), asked, apitoken.Access(body.Access), orEmpty(body.Below))
	c.Header("Cache-Control", "no-store")
	return userrest.ConnectApp201JSONResponse{Url: to}, err
}

// appRequest is limited for each person, because it may fetch a document.
func (a *API) appRequest(ctx context.Context, c *gin.Context, query string) (oauth.Request, error) {
	me := actor(ctx)
	if err := admit(ctx, a.Renewals, "apps of "+string(me.ID)); err != nil {
		return oauth.Request{}, err
	}
	return a.OAuth.Read(ctx, me, a.issuer(c), query)
}

// SetAppRule sets whether people can connect apps.
func (a *API) SetAppRule(ctx context.Context, request userrest.SetAppRuleRequestObject) (userrest.SetAppRuleResponseObject, error) {
	_, ctx = incoming(ctx)
	if !request.Body.Rule.Valid() {
		return nil, errs.Invalid("invalid-policy", "The rule must be allowed or forbidden.").WithField("rule")
	}
	return userrest.SetAppRule204Response{}, a.OAuth.Apps.Forbid(ctx, actor(ctx), request.Body.Rule == "forbidden")
}
