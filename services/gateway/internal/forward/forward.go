// Package forward passes the requests of a workspace that runs in another stack to that stack's
// gateway, and accepts such requests there.
//
// It promises:
//   - Requests and WebSockets arrive unchanged. The other gateway checks them like any others.
//   - The other gateway learns the client's address and scheme, and a client cannot forge them.
//   - A request is forwarded at most once.
//
// Imports net/http/httputil, the gateway's own packages and internal packages.
package forward

import (
	"context"
	"crypto/tls"
	"errors"
	"net"
	"net/http"
	"net/http/httputil"
	"net/netip"
	"net/url"
	"time"

	"go.opentelemetry.io/otel/propagation"
	"go.opentelemetry.io/otel/trace"

	"noteworks.dev/services/gateway/internal/tenant"
	"noteworks.dev/services/gateway/internal/web"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/httpserver"
	"noteworks.dev/services/internal/problem"
	"noteworks.dev/services/telemetry"
)

const (
	dialTimeout = 3 * time.Second
	// idleConnections is for each other stack.
	idleConnections = 64
)

// Forwarder forwards requests. Close it when its server has stopped.
type Forwarder struct {
	workspaces *tenant.Directory
	trusted    []netip.Prefix
	transport  *http.Transport
	closed     context.Context //nolint:containedctx // ends the WebSockets, which the server does not track
	close      context.CancelFunc
}

// New returns a forwarder that accepts X-Forwarded headers only from proxies in trusted.
func New(ctx context.Context, workspaces *tenant.Directory, trusted []netip.Prefix) *Forwarder {
	f := &Forwarder{workspaces: workspaces, trusted: trusted, transport: &http.Transport{
		DialContext:         (&net.Dialer{Timeout: dialTimeout}).DialContext,
		MaxIdleConnsPerHost: idleConnections,
		IdleConnTimeout:     time.Minute,
		DisableCompression:  true,
	}}
	f.closed, f.close = context.WithCancel(context.WithoutCancel(ctx))
	return f
}

// Close ends all forwarded connections. Browsers reconnect to another replica.
func (f *Forwarder) Close() {
	f.close()
	f.transport.CloseIdleConnections()
}

// Or returns a handler that forwards the requests for other stacks, and passes the rest to local. instrument
// gives forwarded requests their metrics, spans and log lines.
func (f *Forwarder) Or(local http.Handler, instrument func(http.Handler) http.Handler) http.Handler {
	forwarded := instrument(http.HandlerFunc(f.forward))
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		workspace, _ := f.workspaces.Find(r.Context(), r.Host) // local looks again, and reports the error
		if workspace.Forward == nil {
			local.ServeHTTP(w, r)
			return
		}
		forwarded.ServeHTTP(w, r.WithContext(context.WithValue(r.Context(), targetKey{}, workspace.Forward)))
	})
}

type targetKey struct{}

func (f *Forwarder) forward(w http.ResponseWriter, r *http.Request) {
	httpserver.SetSecretRoute(r, "/{forwarded}") // only the other gateway knows which paths contain secrets
	telemetry.Waits(r.Context())                 // and which requests are slow
	target, _ := r.Context().Value(targetKey{}).(*url.URL)
	ctx, cancel := context.WithCancel(r.Context())
	defer cancel()
	defer context.AfterFunc(f.closed, cancel)()
	f.proxyTo(target).ServeHTTP(w, r.WithContext(ctx))
}

func (f *Forwarder) proxyTo(target *url.URL) http.Handler {
	return &httputil.ReverseProxy{
		Transport:    f.transport,
		ErrorHandler: unreachable,
		Rewrite: func(r *httputil.ProxyRequest) {
			r.Out.URL.Scheme, r.Out.URL.Host = target.Scheme, target.Host
			r.Out.URL.RawQuery = r.In.URL.RawQuery // ReverseProxy has dropped unreadable parameters, which the other gateway must refuse
			r.Out.Header.Set("X-Forwarded-For", httpserver.ClientIP(r.In, f.trusted).String())
			r.Out.Header.Set("X-Forwarded-Proto", httpserver.Scheme(r.In, f.trusted))
			if trace.SpanContextFromContext(r.In.Context()).IsSampled() { // otherwise the other gateway decides
				propagation.TraceContext{}.Inject(r.In.Context(), propagation.HeaderCarrier(r.Out.Header))
			}
		},
	}
}

// unreachable answers a request that got no response from the other stack. It never says that there is no
// workspace, which the app takes as final: the target's Service is also missing while it is replaced.
func unreachable(w http.ResponseWriter, r *http.Request, err error) {
	var tooLarge *http.MaxBytesError
	switch {
	case errors.Is(err, context.Canceled):
		problem.Write(w, r, err)
	case errors.As(err, &tooLarge):
		problem.Write(w, r, errs.TooLarge("body-too-large", "The body is over %d bytes.", tooLarge.Limit))
	case web.IsNavigation(r):
		web.Unavailable(w, r)
	default:
		problem.Write(w, r, tenant.ErrUnavailable(err))
	}
}

// Accept lets h see a forwarded request as the first gateway saw it. It trusts every caller, so only
// gateways may be able to reach its port.
func Accept(h http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		r = r.Clone(r.Context())
		if client, err := netip.ParseAddr(r.Header.Get("X-Forwarded-For")); err == nil {
			r.RemoteAddr = netip.AddrPortFrom(client, 0).String()
		}
		if r.Header.Get("X-Forwarded-Proto") == "https" {
			r.TLS = &tls.ConnectionState{}
		}
		r.Header.Del("X-Forwarded-For")
		r.Header.Del("X-Forwarded-Proto")
		h.ServeHTTP(w, r)
	})
}
