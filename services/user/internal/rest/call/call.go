// Package call has what all REST handlers need to know about a request: its workspace, its actor,
// its client, and its limits.
package call

import (
	"cmp"
	"context"
	"errors"
	"net/netip"
	"time"

	"github.com/gin-gonic/gin"

	"noteworks.dev/services/internal/dataid"
	"noteworks.dev/services/internal/httpserver"
	"noteworks.dev/services/telemetry"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/ratelimit"
	"noteworks.dev/services/user/internal/tenant"
	"noteworks.dev/services/user/internal/workspace"
)

// Site has the settings that all handlers share.
type Site struct {
	Workspaces *workspace.Workspaces
	Identities *dataid.Store
	Telemetry  *telemetry.Telemetry
	// ByAddress and ByAccount limit attempts to sign in and to open a link with a password; for
	// ByAccount, a link is an account.
	ByAddress, ByAccount *ratelimit.Shared
	TrustedProxies       []netip.Prefix
	// PublicURL is the address for e-mails and identity providers; empty for that of each request.
	PublicURL string
	// SendsMail means that an SMTP server is set.
	SendsMail bool
	// JaegerURL is where an owner's browser reaches Jaeger, or empty.
	JaegerURL string
	// CertificateEnd is nil unless the program renews its TLS certificate itself.
	CertificateEnd func() *time.Time
}

// Incoming returns gin's context and the request's own context. Handlers use the latter: gin reuses
// its own for the next request, while a cancelled query may still read it.
func Incoming(ctx context.Context) (*gin.Context, context.Context) {
	c, ok := ctx.(*gin.Context)
	if !ok {
		panic("rest: a handler outside of gin")
	}
	return c, c.Request.Context()
}

// WorkspaceOf returns the workspace of an anonymous request.
func (s *Site) WorkspaceOf(ctx context.Context, c *gin.Context) (tenant.ID, error) {
	id, err := s.Workspaces.OfHost(ctx, c.Request.Host)
	if errors.Is(err, workspace.ErrNotFound) && c.GetHeader(httpserver.DataIDHeader) != "" {
		return "", httpserver.ErrDataMissing()
	}
	if err != nil {
		return "", err
	}
	return id, s.Identities.Verify(c.Request, string(id))
}

// Origin returns the address of the workspace that the request is for, without a path.
func (s *Site) Origin(c *gin.Context) string {
	return httpserver.Scheme(c.Request, s.TrustedProxies) + "://" + c.Request.Host
}

// PublicAddress is Origin for answers that others get than who sent the request: a strange Host header
// must not lead them elsewhere.
func (s *Site) PublicAddress(c *gin.Context) string { return cmp.Or(s.PublicURL, s.Origin(c)) }

// PublicPath returns the path of PublicURL, or "".
func (s *Site) PublicPath() string {
	_, path, _ := httpserver.SplitAddress(s.PublicURL)
	return path
}

type actorKey struct{}

// Actor returns the actor. Every route except the anonymous ones has one.
func Actor(ctx context.Context) person.Actor {
	a, ok := ctx.Value(actorKey{}).(person.Actor)
	if !ok {
		panic("rest: a route that needs an actor is anonymous")
	}
	return a
}

// WithActor returns the context of an authenticated request.
func WithActor(ctx context.Context, a person.Actor) context.Context {
	return context.WithValue(ctx, actorKey{}, a)
}
