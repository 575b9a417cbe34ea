package rest

import (
	"net/http"
	"strings"

	"github.com/gin-gonic/gin"

	"noteworks.dev/services/api/gen/rest/userrest"
	"noteworks.dev/services/internal/httpserver"
	"noteworks.dev/services/internal/problem"
	"noteworks.dev/services/user/internal/rest/credential"
	"noteworks.dev/services/user/internal/scim"
)

// anonymous reports whether a route works without an access token. All others need one.
//
//	GET  /api/v1/workspace
//	POST /api/v1/auth/{register,login,send-password-reset,reset-password,refresh,logout}
//	POST /api/v1/auth/{invitation,send-invitation}
//	GET  /api/v1/auth/oidc/{start,callback}
//	POST /api/v1/auth/oidc/logout
//	POST /api/v1/links/{open,pages,comments}
//	GET  /api/v1/links/sites
func anonymous(route string) bool {
	return route == "/api/v1/workspace" || strings.HasPrefix(route, "/api/v1/links/") || strings.HasPrefix(route, credential.CookiePath+"/")
}

// Handler returns the handler for all routes of the service:
//
//	GET    /api/v1/me                        PATCH /api/v1/me
//	GET    /api/v1/me/sessions               DELETE /api/v1/me/sessions
//	DELETE /api/v1/me/sessions/{sessionId}
//	GET    /api/v1/me/factors                POST /api/v1/me/factors, …/offer, …/{factorId}/remove
//	POST   /api/v1/me/recovery-codes         PUT  /api/v1/second-factor
//	GET    /api/v1/me/apps                   POST /api/v1/me/apps, …/request; PUT /api/v1/connected-apps
//	GET    /api/v1/me/tokens                 POST /api/v1/me/tokens
//	DELETE /api/v1/me/tokens/{tokenId}
//	GET    /api/v1/me/push                   PUT | DELETE
//	POST   /api/v1/me/email                  PUT
//	PUT    /api/v1/workspace/owner           GET | POST | DELETE /api/v1/scim-token
//	GET    /api/v1/users                     PATCH | DELETE /api/v1/users/{userId}
//	POST   /api/v1/users/{userId}/hand-over  GET  /api/v1/users/{userId}/links
//	POST   /api/v1/users/{userId}/deactivate POST /api/v1/users/{userId}/reactivate
//	POST   /api/v1/users/{userId}/password-reset
//	GET    /api/v1/invitations               POST /api/v1/invitations
//	DELETE /api/v1/invitations/{invitationId}
//	GET    /api/v1/notes/{id}/invitations    PUT | DELETE /api/v1/notes/{id}/invitations/{invitationId}
//	GET    /api/v1/join-links                POST /api/v1/join-links
//	DELETE /api/v1/join-links/{invitationId}
//	GET    /api/v1/admission                 PUT
//	GET    /api/v1/groups                    POST /api/v1/groups
//	GET    /api/v1/groups/{groupId}          PATCH | DELETE
//	GET    /api/v1/notes/{id}/links          POST /api/v1/notes/{id}/links
//	DELETE /api/v1/notes/{id}/links/{linkId}
//	GET    /api/v1/notes/{id}/sites
//	GET    /api/v1/sites                     DELETE /api/v1/sites/{name}
//	GET    /api/v1/audit                     GET /api/v1/audit/download
//	GET    /api/v1/archive                   POST /api/v1/checks/{sign-in,mail}
//	GET    /api/v1/backup
//
// and the anonymous ones above.
func (a *API) Handler() http.Handler {
	httpserver.InstallGinCodec()
	gin.SetMode(gin.ReleaseMode) // its debug mode prints to standard output
	engine := gin.New()
	engine.ContextWithFallback = true
	engine.HandleMethodNotAllowed = true
	engine.RedirectTrailingSlash = false
	engine.RemoteIPHeaders = nil // httpserver.ClientIP determines client addresses
	if err := engine.SetTrustedProxies(nil); err != nil {
		panic(err) // nil cannot contain an invalid address
	}
	engine.NoRoute(gin.WrapF(httpserver.NotFound))
	engine.NoMethod(gin.WrapF(httpserver.MethodNotAllowed))
	engine.Any(scim.Path+"/*resource", a.serveSCIM) // before the guards: it has a token, a media type and errors of its own
	a.MountOAuth(engine.Group("", route))
	engine.Use(route, refuseOddRequests, a.refuseOtherOrigins, a.authenticate)
	countLimits := problem.CountLimits(a.Telemetry, "members")
	strict := userrest.NewStrictHandlerWithOptions(a, nil, userrest.StrictGinServerOptions{
		RequestErrorHandlerFunc: unreadable,
		HandlerErrorFunc: func(c *gin.Context, err error) {
			countLimits(c.Request.Context(), err)
			fail(c, err)
		},
		ResponseErrorHandlerFunc: fail,
	})
	userrest.RegisterHandlersWithOptions(engine, strict, userrest.GinServerOptions{
		ErrorHandler: func(c *gin.Context, err error, _ int) { unreadable(c, err) },
	})
	h := httpserver.AccessLog(httpserver.ConditionalGET(engine), a.Telemetry)
	return httpserver.Instrument(h, a.Telemetry)
}

func route(c *gin.Context) { httpserver.SetRoute(c.Request, c.FullPath()) }

// unreadable answers a request that the generated code could not parse.
func unreadable(c *gin.Context, err error) { fail(c, httpserver.BindError(err)) }

// fail answers with err. All errors leave through it.
func fail(c *gin.Context, err error) {
	if credential.IsNavigation(c.FullPath()) {
		credential.FailPage(c, err)
	} else {
		problem.Write(c.Writer, c.Request, err)
	}
	c.Abort()
}
