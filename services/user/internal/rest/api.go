// Package rest implements the user service's public HTTP API, services/api/openapi/user.yaml.
//
// The actor comes only from the verified access token and a session that has not ended, and the
// workspace from the same token; only the anonymous routes use the Host header. Errors are returned
// as problems with stable codes. Imports gin, the generated server, internal packages and the
// domain packages.
package rest

import (
	"cmp"
	"context"
	"crypto/sha256"
	"net/netip"
	"time"

	"github.com/gin-gonic/gin"

	"noteworks.dev/services/internal/auth"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/httpserver"
	"noteworks.dev/services/internal/telemetry"
	"noteworks.dev/services/user/internal/account"
	"noteworks.dev/services/user/internal/apitoken"
	"noteworks.dev/services/user/internal/archive"
	"noteworks.dev/services/user/internal/argon2id"
	"noteworks.dev/services/user/internal/audit"
	"noteworks.dev/services/user/internal/factor"
	"noteworks.dev/services/user/internal/group"
	"noteworks.dev/services/user/internal/invitation"
	"noteworks.dev/services/user/internal/link"
	"noteworks.dev/services/user/internal/mail"
	"noteworks.dev/services/user/internal/oauth"
	"noteworks.dev/services/user/internal/push"
	"noteworks.dev/services/user/internal/ratelimit"
	"noteworks.dev/services/user/internal/scim"
	"noteworks.dev/services/user/internal/session"
	"noteworks.dev/services/user/internal/tenant"
	"noteworks.dev/services/user/internal/workspace"
)

// API handles requests. All fields must be set, except TrustedProxies, SendsMail and the URLs.
type API struct {
	Sessions    *session.Sessions
	Factors     factor.Factors
	OAuth       oauth.Server
	Accounts    account.Accounts
	Invitations invitation.Invitations
	Groups      group.Groups
	Audit       audit.Log
	Workspaces  *workspace.Workspaces
	APITokens   apitoken.Tokens
	Links       link.Links
	Archives    *archive.Downloads
	Devices     push.Devices
	SCIM        *scim.Service
	Tokens      *auth.Verifier
	Telemetry   *telemetry.Telemetry
	// ByAddress and ByAccount limit attempts to sign in and to open a link with a password; for
	// ByAccount, a link is an account. Renewals limits the use of refresh tokens by address.
	ByAddress, ByAccount, Renewals *ratelimit.Shared
	// Hasher has the queue in which people wait to sign in.
	Hasher *argon2id.Hasher
	// Letters limits the e-mails to one account that strangers can cause.
	Letters        *ratelimit.Shared
	TrustedProxies []netip.Prefix
	// PublicURL is the address for e-mails and identity providers; empty for that of each request.
	PublicURL string
	// SendsMail means that an SMTP server is set.
	SendsMail bool
	// TryMail sends a message at once. change is what to do about a failure.
	TryMail func(context.Context, mail.Message) (said, change string)
	// JaegerURL is where an owner's browser reaches Jaeger, or empty.
	JaegerURL string
}

// incoming returns gin's context and the request's own context. Handlers use the latter: gin reuses
// its own for the next request, while a cancelled query may still read it.
func incoming(ctx context.Context) (*gin.Context, context.Context) {
	c, ok := ctx.(*gin.Context)
	if !ok {
		panic("rest: a handler outside of gin")
	}
	return c, c.Request.Context()
}

// here returns the workspace of an anonymous request.
func (a *API) here(ctx context.Context, c *gin.Context) (tenant.ID, error) {
	return a.Workspaces.OfHost(ctx, c.Request.Host)
}

// origin returns the address of the workspace that the request is for, without a path.
func (a *API) origin(c *gin.Context) string {
	return httpserver.Scheme(c.Request, a.TrustedProxies) + "://" + c.Request.Host
}

// address is origin for answers that others get than who sent the request: a strange Host header
// must not lead them elsewhere.
func (a *API) address(c *gin.Context) string { return cmp.Or(a.PublicURL, a.origin(c)) }

// publicPath returns the path of PublicURL, or "".
func (a *API) publicPath() string {
	_, path, _ := httpserver.SplitAddress(a.PublicURL)
	return path
}

// addressOf returns the request's address for limits.
func (a *API) addressOf(c *gin.Context) string {
	return ratelimit.Network(httpserver.ClientIP(c.Request, a.TrustedProxies))
}

// admitAccount counts an attempt for an account, whether or not the account exists.
func (a *API) admitAccount(ctx context.Context, in tenant.ID, account string) error {
	key := sha256.Sum256([]byte(string(in) + "\x00" + account))
	return admit(ctx, a.ByAccount, string(key[:16]))
}

func admit(ctx context.Context, limit *ratelimit.Shared, key string) error {
	return limited(limit.Take(ctx, key))
}

// limited returns the error for an attempt that has to wait.
func limited(wait time.Duration, err error) error {
	if err != nil || wait <= 0 {
		return err
	}
	return errs.RateLimited("rate-limited", "Too many attempts. Please wait a moment.").WithRetryAfter(max(wait, time.Second))
}
