// Package server assembles and runs the gateway. It is the service's only package that others
// import: main, noteworks and the system test.
package server

import (
	"cmp"
	"context"
	"errors"
	"io"
	"net/http"
	"slices"
	"strings"
	"time"

	"noteworks.dev/services/api/gen/user/v1/userv1connect"
	"noteworks.dev/services/api/gen/workspace/v1/workspacev1connect"
	"noteworks.dev/services/gateway/internal/apitoken"
	"noteworks.dev/services/gateway/internal/edge"
	"noteworks.dev/services/gateway/internal/forward"
	"noteworks.dev/services/gateway/internal/listen"
	"noteworks.dev/services/gateway/internal/live"
	"noteworks.dev/services/gateway/internal/proxy"
	"noteworks.dev/services/gateway/internal/quota"
	"noteworks.dev/services/gateway/internal/sites"
	"noteworks.dev/services/gateway/internal/socket"
	"noteworks.dev/services/gateway/internal/tenant"
	"noteworks.dev/services/gateway/internal/tracing"
	"noteworks.dev/services/gateway/internal/web"
	"noteworks.dev/services/internal/auth"
	"noteworks.dev/services/internal/balance"
	"noteworks.dev/services/internal/config"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/httpserver"
	"noteworks.dev/services/internal/program"
	"noteworks.dev/services/internal/rpc"
	"noteworks.dev/services/telemetry"
)

const name = "gateway"

// Server is the gateway. Its lifecycle is New, Start once, Stop.
type Server struct {
	*program.Parts
	cfg Config
	tel *telemetry.Telemetry

	bus        *event.Bus
	hub        *live.Hub
	listener   *listen.Listener
	workspaces *tenant.Directory
	forwarder  *forward.Forwarder
	quota      *quota.Quota
	traceLimit httpserver.TraceLimit // or nil
	sockets    *socket.Server
	app        *web.App
	upstreams  []*balance.Transport
	issuer     *http.Client
	exchange   *http.Client // for RPCs to the user service
	keys       *auth.JWKS
	verifier   *auth.Verifier
	public     *httpserver.Server
	forwarded  *httpserver.Server // nil without FORWARDED_ADDR
	ops        *httpserver.Server
	waiting    *program.Waiting
}

// New assembles the gateway. It contacts nothing, so the services and NATS may be down.
func New(ctx context.Context, cfg Config, tel *telemetry.Telemetry) (*Server, error) {
	if cfg.Now == nil {
		cfg.Now = time.Now
	}
	cfg.UserTimeout = cmp.Or(cfg.UserTimeout, rpc.DefaultTimeout)
	s := &Server{cfg: cfg, tel: tel, hub: live.NewHub(live.Limits{}, cfg.Now), quota: quota.New(cfg.Now), waiting: program.NewWaiting(tel.Log)}
	user, err := s.upstream("user", cfg.UserHTTPURL)
	if err != nil {
		return nil, err
	}
	note, err := s.upstream("note", cfg.NoteHTTPURL)
	if err != nil {
		return nil, err
	}
	if s.app, err = web.Open(cfg.WebDir); err != nil {
		return nil, err
	}
	s.app.Path, s.app.EmbedHosts, cfg.NATS.Name = cfg.PublicPath, cfg.EmbedHosts, name
	if s.bus, err = event.Connect(ctx, cfg.NATS, tel); err != nil {
		return nil, errors.Join(err, s.app.Close())
	}
	s.bus.CheckInBackground()
	s.workspaces = tenant.New(cfg.UserHTTPURL, user, cfg.UserTimeout, cfg.Now)
	s.forwarder = forward.New(ctx, s.workspaces, cfg.TrustedProxies)
	s.listener = listen.New(s.bus, s.hub, s.quota, s.workspaces, tel)
	if rate := float64(cfg.TracesPerMinute); rate > 0 {
		s.traceLimit = tracing.NewRequests(rate, s.workspaces.CachedID, cfg.TrustedProxies, cfg.Now).Begin
	}
	s.build(map[proxy.Upstream]http.RoundTripper{proxy.User: user, proxy.Note: note})
	if cfg.PageReports {
		pages := tracing.NewPages(ctx, tel, cfg.Now)
		s.listener.OnApplied, s.sockets.OnFault = pages.Applied, pages.Fault
	}
	if err := s.observe(); err != nil {
		s.bus.Close()
		return nil, errors.Join(err, s.app.Close())
	}
	return s, nil
}

func (s *Server) upstream(service, url string) (http.RoundTripper, error) {
	t, err := balance.New(service, url, s.tel, balance.WithCallers(s.callerOf))
	if err != nil {
		return nil, err
	}
	s.upstreams = append(s.upstreams, t)
	return proxy.Traced(t, s.tel), nil
}

// callerOf returns the person of a forwarded request, or else its client's address.
func (s *Server) callerOf(r *http.Request) string {
	ctx, err := s.verifier.Authenticate(r)
	if err != nil {
		return r.Header.Get("X-Forwarded-For")
	}
	who, _ := auth.From(ctx)
	return who.PersonID
}

// build connects the parts whose creation cannot fail.
func (s *Server) build(upstreams map[proxy.Upstream]http.RoundTripper) {
	s.issuer = &http.Client{Transport: &http.Transport{IdleConnTimeout: time.Minute}}
	s.keys = auth.NewJWKS(strings.TrimSuffix(s.cfg.UserRPCURL, "/")+"/.well-known/jwks.json", s.issuer, s.cfg.Now)
	s.verifier = auth.NewVerifier(s.keys, s.cfg.Now)
	// It has no token of its own: API tokens and links are its credentials.
	exchange, options := rpc.NewClient(rpc.Config{URL: s.cfg.UserRPCURL, Timeout: s.cfg.UserTimeout}, s.tel)
	s.exchange = exchange
	s.workspaces.Forwards = workspacev1connect.NewForwardServiceClient(exchange, s.cfg.UserRPCURL, options...)
	edgeHandler := &edge.Handler{
		Workspaces:  s.workspaces,
		Verifier:    s.verifier,
		Tokens:      apitoken.NewExchange(userv1connect.NewTokenServiceClient(exchange, s.cfg.UserRPCURL, options...), s.cfg.Now),
		Revocations: s.hub.Revocations(),
		Quota:       s.quota,
		API:         proxy.New(upstreams, s.tel.Propagator, s.cfg.TrustedProxies, s.hub.StartCursor),
		App:         s.app,
		PublicPath:  s.cfg.PublicPath,
		Links:       userv1connect.NewLinkServiceClient(exchange, s.cfg.UserRPCURL, options...),
		PreviewTime: s.cfg.UserTimeout / 2,
		Trusted:     s.cfg.TrustedProxies,

		AllowedOrigins: s.cfg.Live.AllowedOrigins,
	}
	edgeHandler.Sites = sites.New(edgeHandler.API, s.app, s.cfg.TrustedProxies)
	s.sockets = socket.NewServer(s.cfg.Live, s.hub, edgeHandler, s.tel, s.cfg.Now)
	edgeHandler.Live, edgeHandler.Polls = s.sockets, http.HandlerFunc(s.sockets.Poll)

	handler := edge.Below(s.cfg.PublicPath, s.instrument(edgeHandler))
	serving := []httpserver.Option{
		httpserver.WithRequestTimeout(s.cfg.RequestTimeout),
		httpserver.WithLinger(s.cfg.ShutdownLinger),
		httpserver.WithLongLived(func(r *http.Request) bool {
			path := edge.Within(s.cfg.PublicPath, r.URL.Path)
			return sites.IsFile(path) || slices.Contains([]string{
				proxy.LivePath, proxy.PollPath, proxy.ArchivePath, proxy.AuditDownloadPath, proxy.ExportPath,
			}, path) || strings.HasPrefix(path, proxy.FilesPath) || strings.HasPrefix(path, proxy.LinkFilePath)
		}),
	}
	s.ops = httpserver.NewOps(s.cfg.OpsAddr, s.cfg.OpsPprof, s.ready, s.tel)
	parts := []program.Part{s.ops, program.Closing(s.close), s.keys, s.listener}
	if s.cfg.ForwardedAddr != "" {
		s.forwarded = httpserver.New(name+" forwarded", s.cfg.ForwardedAddr, forward.Accept(handler), s.tel, serving...)
		parts = append(parts, s.forwarded)
	}
	if s.cfg.TLSCertificate != "" {
		serving = append(serving, httpserver.WithCertificate(s.cfg.TLSCertificate, s.cfg.TLSKey))
	}
	if s.cfg.TLS != nil {
		serving = append(serving, httpserver.WithTLS(s.cfg.TLS))
	}
	serving = append(serving, httpserver.WithListener(s.cfg.Listeners[s.cfg.HTTPAddr]))
	s.public = httpserver.New(name+" http", s.cfg.HTTPAddr, s.forwarder.Or(handler, s.instrument), s.tel, serving...)

	// The sockets come last, so that they are closed first, while requests are still answered.
	s.Parts = program.NewParts(name, s.waiting, s.cfg.ShutdownGrace, append(parts, s.public, s.sockets)...)
}

// instrument adds metrics, spans and log lines to a handler of the public port.
func (s *Server) instrument(h http.Handler) http.Handler {
	h = httpserver.AccessLog(h, s.tel)
	h = httpserver.Instrument(h, s.tel, httpserver.PublicPort(), httpserver.Routine(edge.IsRoutine),
		httpserver.LimitTraces(s.traceLimit))
	return edge.Untraced(h)
}

// close releases the resources that all parts share.
func (s *Server) close() {
	s.bus.Close()
	s.forwarder.Close()
	s.workspaces.Close()
	for _, t := range s.upstreams {
		t.CloseIdleConnections()
	}
	s.issuer.CloseIdleConnections()
	s.exchange.CloseIdleConnections()
	_ = s.app.Close() // opened for reading only
}

// ready depends only on the first connection to NATS. It ignores the services: while they are down,
// the gateway can still answer with clear errors.
func (s *Server) ready(context.Context) error {
	if err := s.waiting.Err(); err != nil {
		return err
	}
	return s.bus.Ready()
}

// HTTPAddr returns the address of the public port.
func (s *Server) HTTPAddr() string { return s.public.Addr() }

// OpsAddr returns the address of /livez, /readyz and /metrics.
func (s *Server) OpsAddr() string { return s.ops.Addr() }

// Program returns the service as a command.
func Program() program.Program {
	return program.Program{
		Name: name, Summary: "the service behind the public port: the web app, the API and live updates", Serve: Run,
	}
}

// Run runs the service until ctx ends, then stops it within SHUTDOWN_GRACE.
func Run(ctx context.Context, lookup config.LookupFunc, logs io.Writer) error {
	return program.Serve(ctx, name, lookup, logs, New)
}
