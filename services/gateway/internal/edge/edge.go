// Package edge handles every public request: it checks the request and passes it to the live
// socket, a service or the web app.
//
// It promises:
//   - The request is for a workspace that exists, is not suspended, and is within its request
//     limit.
//   - A token is valid, belongs to that workspace, and its session has not ended. The scope of an API
//     token allows the request.
//   - The path has the same meaning here and in the services.
//   - Every response has the security headers.
//
// Imports the gateway's own packages, the generated client for links and internal packages.
package edge

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"net/http"
	"net/netip"
	"net/url"
	"strings"
	"time"

	"noteworks.dev/services/api/audience"
	"noteworks.dev/services/api/gen/user/v1/userv1connect"
	"noteworks.dev/services/gateway/internal/apitoken"
	"noteworks.dev/services/gateway/internal/live"
	"noteworks.dev/services/gateway/internal/proxy"
	"noteworks.dev/services/gateway/internal/quota"
	"noteworks.dev/services/gateway/internal/sites"
	"noteworks.dev/services/gateway/internal/socket"
	"noteworks.dev/services/gateway/internal/tenant"
	"noteworks.dev/services/gateway/internal/visitor"
	"noteworks.dev/services/gateway/internal/web"
	"noteworks.dev/services/internal/auth"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/httpserver"
	"noteworks.dev/services/internal/problem"
	"noteworks.dev/services/telemetry"
)

const (
	apiPrefix = "/api/"
	// workspacePath describes the workspace to anyone, also when it is suspended.
	workspacePath = "/api/v1/workspace"
	// maxTarget limits the length of a request's path and query, in bytes.
	maxTarget = 8 << 10
	maxPath   = 2 << 10
)

// Handler is the handler of the public port.
type Handler struct {
	Workspaces  *tenant.Directory
	Verifier    *auth.Verifier
	Tokens      *apitoken.Exchange
	Revocations *live.Revocations
	Quota       *quota.Quota
	Live, Polls http.Handler
	API         *proxy.Proxy
	App         *web.App
	Sites       *sites.Handler
	Links       userv1connect.LinkServiceClient
	PreviewTime time.Duration
	Trusted     []netip.Prefix
	// AllowedOrigins are the other sites whose pages may use /mcp.
	AllowedOrigins []string
	// PublicPath is the path below which people reach the gateway, or empty.
	PublicPath string
}

// ServeHTTP passes r to its handler.
func (d *Handler) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	d.secure(w, r)
	path, _, _ := strings.Cut(r.RequestURI, "?")
	if len(r.RequestURI) > maxTarget || len(path) > maxPath {
		problem.Write(w, r, errs.Invalid("path-too-long", "The address is too long."))
		return
	}
	if path == proxy.MCPPath || path == proxy.MCPPath+"/" {
		d.mcp(w, r)
		return
	}
	if visitor.IsOfSite(r.URL.Path) {
		d.site(w, r)
		return
	}
	if isOAuth(path) {
		d.oauth(w, r, path)
		return
	}
	if strings.HasPrefix(r.URL.Path, proxy.SCIMPath) {
		path = strings.TrimSuffix(path, "/") // some providers ask for Users/
	} else if !strings.HasPrefix(r.URL.Path, apiPrefix) && r.URL.Path != strings.TrimSuffix(apiPrefix, "/") {
		d.page(w, r)
		return
	}
	w.Header().Set("Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'")
	if !proxy.PlainPath(path) {
		problem.Write(w, r, errs.NotFound("not-found", "There is nothing at this address."))
		return
	}
	if _, err := url.ParseQuery(r.URL.RawQuery); err != nil { // the proxy would drop unreadable parameters, and the service would act on an incomplete request
		problem.Write(w, r, errs.Invalid("invalid-query", "The query of the URL is not valid.").WithCause(err))
		return
	}
	httpserver.SetRoute(r, proxy.Template(path))
	d.call(w, r)
	tagNote(w, r)
}

func (d *Handler) call(w http.ResponseWriter, r *http.Request) {
	switch {
	case r.URL.Path == proxy.LivePath:
		telemetry.Waits(r.Context())
		d.Live.ServeHTTP(w, r) // calls AuthorizeSocket itself, and verifies the token in the first frame
	case r.URL.Path == proxy.PollPath:
		telemetry.Waits(r.Context())
		d.Polls.ServeHTTP(w, r) // likewise
	case proxy.UpstreamOf(r.URL.Path) == proxy.None:
		problem.Write(w, r, errs.NotFound("not-found", "There is nothing at this address."))
	default:
		if err := d.admit(r); err != nil {
			proxy.Refuse(w, r, err)
			return
		}
		d.API.ServeHTTP(w, r)
	}
}

// page serves the app at hosts with a workspace. If the user service is down, it also serves the
// app, which then shows an error. It serves the app's files also for a suspended workspace, because
// open pages still need them.
func (d *Handler) page(w http.ResponseWriter, r *http.Request) {
	if strings.HasPrefix(r.URL.Path, visitor.LinkPrefix) {
		httpserver.SetSecretRoute(r, visitor.LinkPrefix+"{secret}")
	}
	workspace, err := d.find(r.Context(), r.Host)
	switch {
	case workspace.Unavailable && web.IsNavigation(r):
		web.Unavailable(w, r)
	case workspace.Suspended && !workspace.Moving && web.IsNavigation(r):
		web.Suspended(w, r)
	case errs.KindOf(err) != errs.KindNotFound && strings.HasPrefix(r.URL.Path, visitor.LinkPrefix):
		d.App.Link(w, r, d.preview(r, workspace))
	case errs.KindOf(err) != errs.KindNotFound:
		d.App.ServeHTTP(w, r)
	case web.IsNavigation(r):
		web.NoWorkspace(w, r)
	case isHealthCheck(r):
		w.WriteHeader(http.StatusOK)
	default:
		problem.Write(w, r, err)
	}
}

// isHealthCheck reports whether r asks for / at an IP address, as load balancers do by default.
func isHealthCheck(r *http.Request) bool {
	host := url.URL{Host: r.Host}
	_, err := netip.ParseAddr(host.Hostname())
	return err == nil && r.URL.Path == "/" && (r.Method == http.MethodGet || r.Method == http.MethodHead)
}

// AuthorizeSocket returns where r may open a socket: in the workspace that its host names. It counts
// as one of the workspace's requests. An API token in r's header must be valid; other tokens come in
// the first frame.
func (d *Handler) AuthorizeSocket(r *http.Request) (socket.Visit, error) {
	w, err := d.find(r.Context(), r.Host)
	switch {
	case err != nil:
		return socket.Visit{}, err
	case w.Suspended:
		return socket.Visit{}, w.ErrSuspended()
	}
	visit := socket.Visit{Host: r.Host, Workspace: w.ID, Client: httpserver.ClientIP(r, d.Trusted)}
	if token, err := auth.Bearer(r.Header); err == nil && apitoken.Is(token) {
		who, err := d.Verify(r.Context(), visit, token)
		if err == nil {
			err = d.mayAct(who, w.ID)
		}
		if err != nil {
			return socket.Visit{}, err
		}
		visit.Token = token
	}
	return visit, d.count(r, w)
}

// admit checks that r's workspace accepts requests, and that r's token, if any, is valid there.
// Requests with an invalid token do not count towards the workspace's limit: otherwise anyone could
// use it up.
func (d *Handler) admit(r *http.Request) error {
	w, err := d.find(r.Context(), r.Host)
	telemetry.Tag(r.Context(), telemetry.WorkspaceTag, w.ID)
	r.Header.Del(httpserver.DataIDHeader)
	if w.DataID != "" {
		r.Header.Set(httpserver.DataIDHeader, w.DataID)
	}
	switch {
	case err != nil:
		return err
	case r.URL.Path == workspacePath && !w.Unavailable:
		return d.identify(r, w)
	case w.Suspended:
		return w.ErrSuspended()
	}
	if err := d.identify(r, w); err != nil {
		return err
	}
	return d.count(r, w)
}

// find returns the workspace of this stack at host.
func (d *Handler) find(ctx context.Context, host string) (tenant.Workspace, error) {
	w, err := d.Workspaces.Find(ctx, host)
	if w.Forward != nil { // the forwarder's own lookup failed or was earlier, or the request is a forwarded one
		return tenant.Workspace{}, tenant.ErrUnavailable(errors.New("the workspace runs in another stack"))
	}
	return w, err
}

// count takes one request from w's limit. Visitors have one of their own, so that a crawler cannot use up the team's.
func (d *Handler) count(r *http.Request, w tenant.Workspace) error {
	ctx, bucket := r.Context(), w.ID
	if visitor.Uses(r.URL.Path) {
		bucket += " visitors"
	}
	why, ok := d.Quota.Take(bucket, w.RequestsPerMinute)
	if ok {
		return nil
	}
	if why.Log {
		telemetry.LogFrom(ctx).WarnContext(ctx, "workspace exceeds its request limit", telemetry.WorkspaceID(w.ID), slog.String("slug", w.Slug),
			slog.Int("requests_per_minute", w.RequestsPerMinute), slog.Bool("visitors", bucket != w.ID))
	}
	return errs.RateLimited("requests-limit-reached", "This workspace has exceeded its request limit. Please wait a moment.").
		WithRetryAfter(why.RetryAfter)
}

// identify accepts requests without a token, or with a valid one. The services decide what
// anonymous requests may do. They get an access token in place of an API token.
func (d *Handler) identify(r *http.Request, w tenant.Workspace) error {
	if strings.HasPrefix(r.URL.Path, proxy.SCIMPath) {
		return nil // the user service checks that token
	}
	if !takesToken(r.URL.Path) {
		r.Header.Del("Authorization") // clients get a new token here and may send the expired one
		return nil
	}
	if tokenOfPlayer(r); len(r.Header.Values("Authorization")) == 0 {
		return nil
	}
	given, err := auth.Bearer(r.Header)
	if err != nil {
		return err
	}
	if apitoken.IsOfApp(given) && r.URL.Path != proxy.MCPPath {
		return errs.Unauthenticated("invalid-token", "The token of a connected app works only at /mcp.")
	}
	token, err := d.access(r.Context(), w, httpserver.ClientIP(r, d.Trusted), given)
	if err != nil {
		return err
	}
	actor, err := d.Verifier.Verify(r.Context(), token)
	if err != nil {
		return err
	}
	telemetry.Tag(r.Context(), telemetry.PersonTag, actor.PersonID)
	if err := d.mayAct(identity(actor), w.ID); err != nil || actor.Scope == "" {
		return err
	}
	r.Header.Set("Authorization", "Bearer "+token)
	route := proxy.Template(r.URL.Path)
	return cmp.Or(apitoken.Permit(actor.Scope, r.Method, route), apitoken.PermitNarrowed(actor.Limits, r.Method, route))
}

// tokenOfPlayer takes the token from a cookie when a file is read: a browser's player asks for ranges by
// itself, and cannot send a header. No other request accepts the cookie, so other sites cannot act with it.
func tokenOfPlayer(r *http.Request) {
	if r.Method != http.MethodGet || !strings.HasPrefix(r.URL.Path, proxy.FilesPath) || len(r.Header.Values("Authorization")) > 0 {
		return
	}
	if found := r.CookiesNamed("nw_file"); len(found) == 1 {
		r.Header.Set("Authorization", "Bearer "+found[0].Value)
	}
}

// access returns the access token for an API token, and other tokens unchanged.
func (d *Handler) access(ctx context.Context, w tenant.Workspace, from netip.Addr, token string) (string, error) {
	switch {
	case !apitoken.Is(token) && !apitoken.IsOfApp(token):
		return token, nil
	case w.APITokensForbidden:
		return "", errs.Forbidden(live.CodeTokensForbidden, "This workspace does not allow API tokens.")
	}
	return d.Tokens.Access(ctx, w.ID, from, token)
}

// takesToken reports whether path uses tokens. Sign-in routes use a password or a cookie, and public
// links are for everybody.
func takesToken(path string) bool {
	return !strings.HasPrefix(path, "/api/v1/auth/") && !visitor.Uses(path) && path != workspacePath
}

func (d *Handler) mayAct(who live.Identity, workspace string) error {
	if who.Workspace != workspace {
		return errs.Unauthenticated(live.CodeWrongWorkspace, "The token belongs to another workspace.")
	}
	if d.Revocations.Revoked(who) {
		if who.Scope != "" {
			return errs.Unauthenticated("invalid-token", "The API token was revoked.")
		}
		return errs.Unauthenticated(live.CodeSessionEnded, "The session has ended.")
	}
	return nil
}

// Verify returns the identity in a socket's token.
func (d *Handler) Verify(ctx context.Context, at socket.Visit, token string) (live.Identity, error) {
	access, err := d.accessAt(ctx, at, token)
	if err != nil {
		return live.Identity{}, err
	}
	actor, err := d.Verifier.Verify(ctx, access)
	if actor.Limits.Below != "" { // events do not say where their note is
		return live.Identity{}, apitoken.ErrOnlyBelow()
	}
	return identity(actor), err
}

// CanSee reports whether token's person may see a note.
func (d *Handler) CanSee(ctx context.Context, at socket.Visit, token, note string) bool {
	access, err := d.accessAt(ctx, at, token)
	return err == nil && d.API.CanSee(ctx, access, note)
}

// Memberships implements socket.Authorizer.
func (d *Handler) Memberships(ctx context.Context, at socket.Visit, token string) ([]audience.Membership, error) {
	access, err := d.accessAt(ctx, at, token)
	if err != nil {
		return nil, err
	}
	return d.API.Memberships(ctx, access)
}

// accessAt is access for a socket. Its workspace may have changed since the socket was opened.
func (d *Handler) accessAt(ctx context.Context, at socket.Visit, token string) (string, error) {
	if !apitoken.Is(token) {
		return token, nil
	}
	w, err := d.find(ctx, at.Host)
	if err != nil {
		return "", err
	}
	return d.access(ctx, w, at.Client, token)
}

func identity(a auth.Actor) live.Identity {
	return live.Identity{Person: a.PersonID, Workspace: a.WorkspaceID, Session: a.SessionID, Scope: a.Scope, Guest: a.Guest, Expires: a.Expires}
}
