package credential

import (
	"context"
	"errors"
	"strings"

	"github.com/gin-gonic/gin"

	"noteworks.dev/services/api/gen/rest/userrest"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/problem"
	"noteworks.dev/services/user/internal/apitoken"
	"noteworks.dev/services/user/internal/audit"
	"noteworks.dev/services/user/internal/oauth"
	"noteworks.dev/services/user/internal/rest/call"
)

// MountOAuth adds the routes that apps call. They have no token, and forms and errors of their own, so they
// come before the guards. Clients put a workspace's path after the well-known names.
func (h *Handlers) MountOAuth(routes gin.IRoutes) {
	for _, rest := range []string{"", "/*path"} {
		routes.GET("/.well-known/oauth-protected-resource"+rest, func(c *gin.Context) { oauth.ResourceMetadata(c.Writer, h.issuer(c)) })
		routes.GET("/.well-known/oauth-authorization-server"+rest, func(c *gin.Context) { h.OAuth.Metadata(c.Writer, h.issuer(c), false) })
	}
	routes.GET("/.well-known/openid-configuration", func(c *gin.Context) { h.OAuth.Metadata(c.Writer, h.issuer(c), true) })
	routes.GET("/oauth/keys", func(c *gin.Context) { oauth.Keys(c.Writer) })
	routes.POST("/oauth/register", func(c *gin.Context) { oauth.Register(c.Writer, c.Request) })
	routes.POST("/oauth/token", func(c *gin.Context) {
		if err := h.issueToken(c); err != nil {
			problem.Write(c.Writer, c.Request, err)
		}
	})
}

func (h *Handlers) issuer(c *gin.Context) oauth.Issuer {
	return oauth.Issuer(strings.TrimSuffix(h.PublicAddress(c), "/"))
}

func (h *Handlers) issueToken(c *gin.Context) error {
	client := h.ClientOf(c)
	ctx := audit.From(c.Request.Context(), audit.Origin{Address: client.Address, Agent: client.Agent})
	if err := call.Admit(ctx, h.Renewals, h.Network(c)); err != nil {
		return err
	}
	in, err := h.WorkspaceOf(ctx, c)
	if err != nil {
		return err
	}
	return h.OAuth.Token(c.Writer, c.Request.WithContext(ctx), in, h.issuer(c))
}

// ListApps returns the person's connected apps.
func (h *Handlers) ListApps(ctx context.Context, _ userrest.ListAppsRequestObject) (userrest.ListAppsResponseObject, error) {
	c, ctx := call.Incoming(ctx)
	me := call.Actor(ctx)
	refusal := h.OAuth.Apps.Allowed(ctx, me.Workspace)
	if refusal != nil && errs.KindOf(refusal) != errs.KindForbidden {
		return nil, refusal
	}
	paused, err := h.Sessions.Paused(ctx, me.Workspace, me.ID)
	if err != nil {
		return nil, err
	}
	all, err := h.OAuth.Apps.List(ctx, me)
	answer := userrest.ListApps200JSONResponse{Items: []userrest.App{}, Url: string(h.issuer(c)) + "/mcp", Forbidden: errors.Is(refusal, apitoken.ErrAppsForbidden)}
	answer.Paused = call.UnlessZero(paused)
	for _, one := range all {
		t := tokenOf(one)
		answer.Items = append(answer.Items, userrest.App{
			Id: t.Id, Name: t.Name, Host: one.App.Host, Access: string(one.Access()), Below: t.Below, CreatedAt: t.CreatedAt, UsedAt: t.UsedAt,
		})
	}
	return answer, err
}

// ReadAppRequest says what an app asks for.
func (h *Handlers) ReadAppRequest(ctx context.Context, request userrest.ReadAppRequestRequestObject) (userrest.ReadAppRequestResponseObject, error) {
	c, ctx := call.Incoming(ctx)
	asked, err := h.appRequest(ctx, c, request.Body.Request)
	if err != nil {
		return nil, err
	}
	answer := userrest.ReadAppRequest200JSONResponse{Name: asked.Name, Host: asked.App.Host, Publisher: call.UnlessZero(asked.Publisher)}
	for _, one := range asked.Accesses {
		answer.Accesses = append(answer.Accesses, string(one))
	}
	answer.RefusalUrl, err = asked.Refusal()
	return answer, err
}

// ConnectApp gives an app the access that the person has chosen.
func (h *Handlers) ConnectApp(ctx context.Context, request userrest.ConnectAppRequestObject) (userrest.ConnectAppResponseObject, error) {
	c, ctx := call.Incoming(ctx)
	body := request.Body
	if body.Below != nil && *body.Below == "" {
		return nil, apitoken.ErrBelow
	}
	asked, err := h.appRequest(ctx, c, body.Request)
	if err != nil {
		return nil, err
	}
	to, err := h.OAuth.Grant(ctx, call.Actor(ctx), asked, apitoken.Access(body.Access), call.OrEmpty(body.Below))
	c.Header("Cache-Control", "no-store")
	return userrest.ConnectApp201JSONResponse{Url: to}, err
}

// appRequest is limited for each person, because it may fetch a document.
func (h *Handlers) appRequest(ctx context.Context, c *gin.Context, query string) (oauth.Request, error) {
	me := call.Actor(ctx)
	if err := call.Admit(ctx, h.Renewals, "apps of "+string(me.ID)); err != nil {
		return oauth.Request{}, err
	}
	return h.OAuth.Read(ctx, me, h.issuer(c), query)
}

// SetAppRule sets whether people can connect apps.
func (h *Handlers) SetAppRule(ctx context.Context, request userrest.SetAppRuleRequestObject) (userrest.SetAppRuleResponseObject, error) {
	_, ctx = call.Incoming(ctx)
	if !request.Body.Rule.Valid() {
		return nil, errs.Invalid("invalid-policy", "The rule must be allowed or forbidden.").WithField("rule")
	}
	return userrest.SetAppRule204Response{}, h.OAuth.Apps.Forbid(ctx, call.Actor(ctx), request.Body.Rule == "forbidden")
}
