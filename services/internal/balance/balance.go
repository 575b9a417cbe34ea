// Package balance distributes a client's requests over the healthy addresses of an upstream.
// Otherwise a long-lived connection would send all requests to one replica.
//
// It promises:
//   - It resolves the addresses again every few seconds, and immediately when one refuses a
//     connection. While DNS is down, it keeps the old ones.
//   - It skips an address that refuses connections for a short time.
//   - If an address does not accept a request, it tries the others.
//   - It retries a request that failed later only if repeating it is safe (GET, HEAD, PUT, and a
//     POST with an Idempotency-Key), and at most 10 % of all requests.
//   - It keeps bodies of up to 64 kB for a retry, and streams longer ones.
//   - Each upstream has a circuit breaker.
//   - If everything fails, the error is errs.Unavailable.
//
// It does not follow redirects.
package balance

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"strings"
	"time"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/trace"

	"noteworks.dev/services/internal/balance/breaker"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/telemetry"
)

const (
	maxAttempts = 3 // attempts that reach an address
	maxRefusals = 8 // attempts that are refused
	dialTimeout = time.Second
	idleTimeout = 30 * time.Second
	retryAfter  = time.Second
	// The answers of one transaction free many connections at once. Opening them again would cost more
	// than the requests.
	maxIdlePerAddr = 1024
)

// Resolver resolves a host name. *net.Resolver implements it.
type Resolver interface {
	LookupNetIP(ctx context.Context, network, host string) ([]netip.Addr, error)
}

// Transport is an http.RoundTripper for one upstream. It replaces the scheme and address of each
// request's URL, and keeps its path and Host. Its background work ends after a few seconds, so it
// needs no Close.
type Transport struct {
	base    *url.URL
	pool    *pool
	inner   *http.Transport
	breaker *breaker.Breaker
	budget  *budget

	callerOf func(*http.Request) string
	timeouts *timeouts
}

// Option changes how New builds a Transport.
type Option func(*options)

type options struct {
	resolver Resolver
	now      func() time.Time
	callerOf func(*http.Request) string
}

// WithResolver replaces the system's resolver.
func WithResolver(r Resolver) Option { return func(o *options) { o.resolver = r } }

// WithClock replaces time.Now.
func WithClock(now func() time.Time) Option { return func(o *options) { o.now = now } }

// WithCallers names the caller of each request. The timeouts of a single caller then do not open the breaker.
func WithCallers(callerOf func(*http.Request) string) Option {
	return func(o *options) { o.callerOf = callerOf }
}

// New returns a Transport for the upstream at base ("http://note:8081"). name appears in logs and
// errors.
func New(name, base string, tel *telemetry.Telemetry, opts ...Option) (*Transport, error) {
	u, err := url.Parse(base)
	if err != nil || u.Host == "" || u.Scheme != "http" && u.Scheme != "https" {
		return nil, fmt.Errorf("upstream %s: the address must be a URL such as http://host:8080", name)
	}
	o := options{resolver: net.DefaultResolver, now: time.Now}
	for _, opt := range opts {
		opt(&o)
	}
	b, err := breaker.New(name, tel)
	if err != nil {
		return nil, fmt.Errorf("upstream %s: %w", name, err)
	}
	return &Transport{
		base:    u,
		pool:    newPool(u, o.resolver, o.now),
		inner:   inner(u),
		breaker: b,
		budget:  newBudget(),

		callerOf: o.callerOf,
		timeouts: &timeouts{now: o.now},
	}, nil
}

func inner(u *url.URL) *http.Transport {
	t := &http.Transport{
		DialContext:           dial,
		MaxIdleConnsPerHost:   maxIdlePerAddr,
		IdleConnTimeout:       idleTimeout,
		TLSHandshakeTimeout:   2 * dialTimeout,
		ExpectContinueTimeout: time.Second,
		DisableCompression:    true, // pass on the upstream's response unchanged
	}
	if u.Scheme == "https" {
		t.TLSClientConfig = &tls.Config{ServerName: u.Hostname(), MinVersion: tls.VersionTLS12} // needed because the URL then contains an address
	}
	return t
}

// dial gives up soon on a host that may have vanished. This machine is only busy, so it gets more time.
func dial(ctx context.Context, network, address string) (net.Conn, error) {
	dialer := net.Dialer{Timeout: dialTimeout, KeepAlive: 15 * time.Second}
	if to, err := netip.ParseAddrPort(address); err == nil && to.Addr().IsLoopback() {
		dialer.Timeout = 10 * dialTimeout
	}
	return dialer.DialContext(ctx, network, address)
}

// CloseIdleConnections closes unused connections.
func (t *Transport) CloseIdleConnections() { t.inner.CloseIdleConnections() }

// MayRepeat takes one retry from the budget, and reports whether one was left. It is for callers
// that repeat requests after a temporary rejection.
func (t *Transport) MayRepeat() bool { return t.budget.withdraw() }

// RoundTrip sends r to the next address. It returns errs.Unavailable when the upstream cannot be
// reached or the breaker is open, describes a request body that could not be read, and wraps the
// context's error when that ended first.
func (t *Transport) RoundTrip(r *http.Request) (*http.Response, error) {
	body := hold(r)
	if _, broken := body.state(); broken != nil {
		body.discard()
		return nil, failure(r.Context(), broken, body)
	}
	done, err := t.breaker.Allow()
	if err != nil {
		body.discard()
		return nil, err
	}
	res, err := t.try(r, body)
	done(t.blameless(r, err, body))
	if err != nil {
		body.discard()
		return nil, failure(r.Context(), err, body)
	}
	body.release()
	return res, nil
}

// blameless returns err, or a cancellation if the caller is its cause: the request's body broke off or arrived too
// late, or only this caller has timeouts. Otherwise a few such requests would open the breaker for all callers.
func (t *Transport) blameless(r *http.Request, err error, body *heldBody) error {
	ended, broken := body.state()
	timedOut := errors.Is(r.Context().Err(), context.DeadlineExceeded)
	switch {
	case err == nil:
		return nil
	case broken != nil, r.Context().Err() != nil && !ended:
		return context.Canceled
	case timedOut && t.callerOf != nil && !t.timeouts.record(t.callerOf(r)):
		return context.Canceled
	}
	return err
}

func (t *Transport) try(r *http.Request, body *heldBody) (*http.Response, error) {
	t.budget.deposit()
	var last error
	var used []netip.AddrPort
	for attempts, refusals := 0, 0; attempts < maxAttempts && refusals < maxRefusals; {
		addr, err := t.pool.next(r.Context(), used)
		if errors.Is(err, errNoOther) {
			return nil, last
		}
		if err != nil {
			return nil, errors.Join(err, last)
		}
		if len(used) > 0 {
			trace.SpanFromContext(r.Context()).AddEvent("retry", trace.WithAttributes(attribute.String("server.address", addr.String())))
		}
		res, err := t.inner.RoundTrip(t.outbound(r, addr, body))
		if err == nil {
			t.pool.worked(addr)
			return res, nil
		}
		last = err
		switch {
		case r.Context().Err() != nil || body.spent():
			return nil, err
		case refused(err):
			t.pool.refused(addr)
			used = append(used, addr)
			refusals++
		case closedIdle(err): // the same address may work over another connection
			refusals++
		case repeatable(r) && t.budget.withdraw():
			used = append(used, addr)
			attempts++
		default:
			return nil, err
		}
	}
	return nil, last
}

// refused reports whether no connection was made, so that nothing was sent.
func refused(err error) bool {
	var op *net.OpError
	return errors.As(err, &op) && op.Op == "dial"
}

// closedIdle reports whether a stopping server closed the connection before the request was sent.
// net/http exports no value for this error.
func closedIdle(err error) bool {
	return strings.Contains(err.Error(), "server closed idle connection")
}

// repeatable reports whether r can safely be sent twice. A second DELETE cannot, because it would
// return "not found". Neither can a second PATCH, because the first one changed the version.
func repeatable(r *http.Request) bool {
	switch r.Method {
	case http.MethodGet, http.MethodHead, http.MethodOptions, http.MethodPut:
		return true
	}
	return r.Method == http.MethodPost && r.Header.Get("Idempotency-Key") != ""
}

// outbound returns a copy of r for addr, because RoundTrippers must not change a request. The copy
// shares r's headers, so do not change them.
func (t *Transport) outbound(r *http.Request, addr netip.AddrPort, body *heldBody) *http.Request {
	out, to := r.WithContext(r.Context()), *r.URL
	if out.Host == "" {
		out.Host = r.URL.Host
	}
	to.Scheme, to.Host = t.base.Scheme, addr.String()
	out.URL = &to
	body.put(out)
	return out
}

func failure(ctx context.Context, err error, body *heldBody) error {
	var over *http.MaxBytesError
	_, broken := body.state()
	switch {
	case ctx.Err() != nil:
		return fmt.Errorf("%w: %w", ctx.Err(), err)
	case errors.As(broken, &over):
		return errs.TooLarge("body-too-large", "The body is over %d bytes.", over.Limit).WithCause(err)
	case broken != nil:
		return errs.Invalid("invalid-request", "The body ended before it was complete.").WithCause(broken)
	}
	return errs.Unavailable("upstream-unavailable", "Part of the service is unavailable. Please try again.").
		WithCause(err).WithRetryAfter(retryAfter)
}
