// Package proxy forwards REST requests to the service that owns their path, and returns its
// responses.
//
// It promises:
//   - It removes headers with which outside callers could claim an identity, an origin or another
//     method.
//   - Bodies are streamed and limited.
//   - An unavailable service causes an immediate 503 with Retry-After, a slow one a 504.
//   - When a client disconnects, its request to the service is cancelled.
//   - Connections are never upgraded.
//
// Imports net/http/httputil, OpenTelemetry and internal packages.
package proxy

import (
	"context"
	"errors"
	"net/http"
	"net/http/httputil"
	"net/netip"
	"strings"
	"sync"
	"time"

	"go.opentelemetry.io/contrib/instrumentation/net/http/otelhttp"
	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/metric/noop"
	"go.opentelemetry.io/otel/propagation"
	"go.opentelemetry.io/otel/trace"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/httpserver"
	"noteworks.dev/services/internal/problem"
	"noteworks.dev/services/telemetry"
)

// Proxy is an http.Handler for all paths that UpstreamOf knows.
type Proxy struct {
	to         [upstreams]*httputil.ReverseProxy
	propagator propagation.TextMapPropagator
	trusted    []netip.Prefix
	cursor     func() string
	lookups    chan struct{} // holds a value for each request for memberships
}

// New returns a proxy that sends requests through transports, which choose the address, with the
// trace context that propagator writes. It accepts X-Forwarded headers only from proxies in
// trusted. cursor returns the present cursor of live events, or "".
func New(
	transports map[Upstream]http.RoundTripper, propagator propagation.TextMapPropagator, trusted []netip.Prefix,
	cursor func() string,
) *Proxy {
	p := &Proxy{propagator: propagator, trusted: trusted, cursor: cursor, lookups: make(chan struct{}, maxLookups)}
	buffers := &buffers{}
	for upstream, transport := range transports {
		p.to[upstream] = &httputil.ReverseProxy{
			Rewrite:        func(r *httputil.ProxyRequest) { p.rewrite(r, upstream) },
			Transport:      transport,
			BufferPool:     buffers,
			ModifyResponse: p.modify,
			ErrorHandler:   answer,
			ErrorLog:       nil, // ErrorHandler reports errors; the others only concern disconnected clients
		}
	}
	return p
}

// Traced adds a client span to each request through t, and propagates its context. It spares the
// work for requests that are not recorded and have their context already. It records no metrics,
// because the services and the public port already measure durations.
func Traced(t http.RoundTripper, tel *telemetry.Telemetry) http.RoundTripper {
	return otelhttp.NewTransport(hideQuery{t},
		otelhttp.WithFilter(func(r *http.Request) bool {
			return trace.SpanFromContext(r.Context()).IsRecording() || r.Header.Get("Traceparent") == ""
		}),
		otelhttp.WithTracerProvider(tel.Tracers),
		otelhttp.WithMeterProvider(noop.NewMeterProvider()),
		otelhttp.WithPropagators(tel.Propagator),
		otelhttp.WithSpanNameFormatter(func(_ string, r *http.Request) string { return r.Method + " " + Template(r.URL.Path) }))
}

// hideQuery removes the query from a client span's URL, because it may hold what somebody searches for.
type hideQuery struct{ next http.RoundTripper }

func (h hideQuery) RoundTrip(r *http.Request) (*http.Response, error) {
	if span := trace.SpanFromContext(r.Context()); span.IsRecording() {
		span.SetAttributes(attribute.String("url.full", r.URL.Scheme+"://"+r.URL.Host+r.URL.Path))
	}
	return h.next.RoundTrip(r)
}

// ServeHTTP forwards r, or answers 404 if no service has the path.
func (p *Proxy) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	to := p.to[UpstreamOf(r.URL.Path)]
	if to == nil {
		problem.Write(w, r, errs.NotFound("not-found", "There is nothing at this address."))
		return
	}
	to.ServeHTTP(w, watchBody(r))
}

// CanSee reports whether token's person may see the note with that id. After an error it returns
// false.
func (p *Proxy) CanSee(ctx context.Context, token, note string) bool {
	req, err := http.NewRequestWithContext(ctx, http.MethodHead, "http://"+Note.String()+"/api/v1/notes/"+note, nil)
	if err != nil {
		return false
	}
	req.Header.Set("Authorization", "Bearer "+token)
	p.propagator.Inject(ctx, propagation.HeaderCarrier(req.Header))
	res, err := p.to[Note].Transport.RoundTrip(req)
	if err != nil {
		return false
	}
	_ = res.Body.Close() // a HEAD response has no body
	return res.StatusCode == http.StatusOK
}

// rewrite prepares the outgoing request. Hop-by-hop headers have already been removed.
func (p *Proxy) rewrite(r *httputil.ProxyRequest, upstream Upstream) {
	r.Out.URL.Scheme, r.Out.URL.Host = "http", upstream.String()
	r.Out.Host = r.In.Host
	h := r.Out.Header
	for name := range h {
		if forged(name) {
			delete(h, name)
		}
	}
	if !keepsKeys(r.In) {
		h.Del("Idempotency-Key") // balance and net/http would treat it as permission to send the request twice
	}
	p.propagator.Inject(r.In.Context(), propagation.HeaderCarrier(h))
	h.Del("Connection") // ReverseProxy adds these two again for upgrades
	h.Del("Upgrade")
	if client := httpserver.ClientIP(r.In, p.trusted); client.IsValid() {
		h.Set("X-Forwarded-For", client.String())
	}
	h.Set("X-Forwarded-Proto", httpserver.Scheme(r.In, p.trusted))
	h.Set("X-Forwarded-Host", r.In.Host)
	if _, ok := h["User-Agent"]; !ok {
		h.Set("User-Agent", "") // otherwise net/http sets its own
	}
}

// keepsKeys reports whether r is for the only operation that supports Idempotency-Key: creating a
// note.
func keepsKeys(r *http.Request) bool {
	return r.Method == http.MethodPost && r.URL.Path == "/api/v1/notes"
}

// forged reports whether outside callers must not send this header: only the gateway may set it, or
// no request may have it. name is canonical.
func forged(name string) bool {
	switch name {
	case "Baggage", "Tracestate", "Traceparent", "Forwarded", "Via", "X-Real-Ip", "True-Client-Ip", "X-Client-Ip",
		"X-Http-Method-Override", "X-Http-Method", "X-Method-Override", "X-Original-Url", "X-Original-Method", "X-Rewrite-Url",
		"X-Idempotency-Key": // net/http treats it like Idempotency-Key
		return true
	}
	for _, prefix := range []string{"X-Forwarded-", "X-User-", "X-Workspace-", "X-Auth-", "X-Remote-", "X-Noteworks-", "Nw-"} {
		if strings.HasPrefix(name, prefix) {
			return true
		}
	}
	return strings.EqualFold(name, "x-user") || strings.EqualFold(name, "x-workspace") || strings.Contains(name, "_")
}

// modify removes headers that the gateway sets itself or that must not leave the cluster. A
// new or refreshed session gets the cursor from which its live socket can start.
func (p *Proxy) modify(res *http.Response) error {
	for _, name := range []string{"Server", "X-Powered-By", "X-Content-Type-Options", "Traceparent", "Tracestate"} {
		res.Header.Del(name)
	}
	if res.StatusCode > http.StatusCreated || !strings.HasPrefix(res.Request.URL.Path, apiBase+"/auth/") {
		return nil
	}
	if cursor := p.cursor(); cursor != "" {
		res.Header.Set("Live-Cursor", cursor)
	}
	return nil
}

// answer handles requests without a response from their service.
func answer(w http.ResponseWriter, r *http.Request, err error) {
	var tooLarge *http.MaxBytesError
	var failed *bodyError
	switch {
	case errors.As(err, &tooLarge):
		err = errs.TooLarge("body-too-large", "The body is over %d bytes.", tooLarge.Limit)
	case errors.As(err, &failed) && r.Context().Err() == nil:
		err = errs.Invalid("incomplete-body", "The body ended before it was complete.").WithCause(err)
	case errs.KindOf(err) == errs.KindTimeout: // not errors.Is: a connection that timed out is no slow service
		err = errs.Timeout("timeout", "The request took too long.").WithCause(err)
	case errors.Is(err, context.Canceled):
	case errs.KindOf(err) == errs.KindInternal:
		err = errs.Unavailable("upstream-unavailable", "Part of the service is unavailable. Please try again.").
			WithCause(err).WithRetryAfter(time.Second)
	}
	Refuse(w, r, err)
}

// Refuse answers a request for a service with err. A browser on its way to or from an identity
// provider would show a problem as text, so it is sent to the app, which explains the error.
func Refuse(w http.ResponseWriter, r *http.Request, err error) {
	if r.URL.Path == apiBase+"/auth/oidc/start" || r.URL.Path == apiBase+"/auth/oidc/callback" {
		problem.Redirect(w, r, "../../../../sign-in", nil, err) // relative, because the app may be below a path
		return
	}
	problem.Write(w, r, err)
}

// buffers is a pool for copying responses.
type buffers struct{ pool sync.Pool }

const bufferSize = 16 << 10

func (b *buffers) Get() []byte {
	if p, ok := b.pool.Get().(*[]byte); ok {
		return *p
	}
	return make([]byte, bufferSize)
}

func (b *buffers) Put(p []byte) { b.pool.Put(&p) }
