package rest

import (
	"net/http"
	"net/url"
	"strings"
	"unicode/utf8"

	"github.com/gin-gonic/gin"

	"noteworks.dev/services/internal/auth"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/fairqueue"
	"noteworks.dev/services/internal/httpserver"
	"noteworks.dev/services/user/internal/audit"
	"noteworks.dev/services/user/internal/rest/call"
	"noteworks.dev/services/user/internal/rest/credential"
)

// refuseOddRequests rejects requests that two programs could interpret differently: duplicate
// parameters, broken escapes, and bodies that are not plain JSON.
func refuseOddRequests(c *gin.Context) {
	if err := checkQuery(c.Request.URL.RawQuery); err != nil {
		fail(c, err)
		return
	}
	if c.FullPath() == credential.LogoutPath {
		return // a form, as the specification says
	}
	if err := httpserver.CheckJSONBody(c.Request); err != nil {
		fail(c, err)
	}
}

func checkQuery(raw string) error {
	query, err := url.ParseQuery(raw)
	if err != nil {
		return errs.Invalid("invalid-query", "The query of the URL is not valid.").WithCause(err)
	}
	for name, values := range query {
		switch {
		case len(values) > 1:
			return errs.Invalid("repeated-parameter", "A parameter is given more than once.").WithField(printable(name))
		case !utf8.ValidString(values[0]) || strings.ContainsRune(values[0], 0):
			return errs.Invalid("invalid-query", "A parameter is not valid text.").WithField(printable(name))
		}
	}
	return nil
}

// printable returns a parameter's name if it is safe to repeat in an error.
func printable(name string) string {
	if len(name) > 32 || strings.ContainsFunc(name, func(r rune) bool { return r < '!' || r > '~' }) {
		return ""
	}
	return name
}

// refuseOtherOrigins protects the routes that read or set the refresh cookie: pages of other
// origins can make a browser call them. The identity provider's page has to; there, the attempt's
// cookie protects.
func (a *API) refuseOtherOrigins(c *gin.Context) {
	if strings.HasPrefix(c.FullPath(), credential.CookiePath+"/") && !credential.IsNavigation(c.FullPath()) && !a.sameOrigin(c.Request) {
		fail(c, errs.Forbidden("cross-origin", "Only the workspace's own pages can send this request. A proxy in front of Noteworks has to pass the Host header."))
	}
}

// sameOrigin asks the browser first, because a proxy may have replaced the Host header. Browsers
// send Sec-Fetch-Site to https addresses and to this machine, and Origin with every POST.
func (a *API) sameOrigin(r *http.Request) bool {
	if site := r.Header.Get("Sec-Fetch-Site"); site != "" {
		return site == "same-origin" || site == "none"
	}
	origins := r.Header.Values("Origin")
	if len(origins) != 1 {
		return len(origins) == 0
	}
	public, _, _ := httpserver.SplitAddress(a.PublicURL)
	u, ok := httpserver.ParseOrigin(origins[0])
	return origins[0] == public || ok && strings.EqualFold(u.Host, r.Host)
}

// authenticate rejects requests with an invalid token, an ended session or a person without access.
// It notes the origin of the others for the audit log.
func (a *API) authenticate(c *gin.Context) {
	if c.FullPath() == "" {
		return
	}
	client := a.ClientOf(c)
	from := audit.Origin{Address: client.Address, Agent: client.Agent}
	if anonymous(c.FullPath()) {
		c.Request = c.Request.WithContext(audit.From(c.Request.Context(), from))
		return
	}
	ctx, err := a.Tokens.Authenticate(c.Request)
	if err != nil {
		fail(c, err)
		return
	}
	claimed, _ := auth.From(ctx)
	// Signing in has no flow, so it finds a free connection whatever people's scripts do.
	ctx = fairqueue.WithFlow(ctx, fairqueue.Flow{Workspace: claimed.WorkspaceID, Person: claimed.PersonID})
	acting, err := a.Sessions.Actor(ctx, claimed)
	if err != nil {
		fail(c, err)
		return
	}
	from.Actor, from.Session = acting.ID, acting.Session
	c.Request = c.Request.WithContext(audit.From(call.WithActor(ctx, acting), from))
}
