package oidc

import (
	"errors"
	"io"
	"net/http"
	"time"

	"go.opentelemetry.io/contrib/instrumentation/net/http/otelhttp"
	"go.opentelemetry.io/otel/metric/noop"
	"go.opentelemetry.io/otel/propagation"

	"noteworks.dev/services/telemetry"
)

// maxResponse is the maximum size of a provider's response, in bytes. The rest is cut off.
const maxResponse = 1 << 20

var errInsecure = errors.New("the identity provider's address is not an https one")

// guard refuses requests without TLS, except to the host plain, and limits responses.
type guard struct {
	next  http.RoundTripper
	plain string
}

// RoundTrip implements http.RoundTripper.
func (g guard) RoundTrip(r *http.Request) (*http.Response, error) {
	if r.URL.Scheme != "https" && (g.plain == "" || r.URL.Host != g.plain) {
		if r.Body != nil {
			_ = r.Body.Close() // required of a RoundTripper; nothing was read
		}
		return nil, errInsecure
	}
	res, err := g.next.RoundTrip(r)
	if err == nil {
		res.Body = limited{io.LimitReader(res.Body, maxResponse), res.Body}
	}
	return res, err
}

// CloseIdleConnections makes the method of http.Client work.
func (g guard) CloseIdleConnections() {
	if next, ok := g.next.(interface{ CloseIdleConnections() }); ok {
		next.CloseIdleConnections()
	}
}

type limited struct {
	io.Reader
	io.Closer
}

func newTransport() *http.Transport {
	return &http.Transport{
		Proxy: http.ProxyFromEnvironment, ForceAttemptHTTP2: true, MaxIdleConns: 100, MaxIdleConnsPerHost: 4, IdleConnTimeout: time.Minute,
		MaxResponseHeaderBytes: 64 << 10,
	}
}

// spans adds a client span to each request. It sends no trace context, because providers belong to
// others.
type spans struct {
	http.RoundTripper
	next *http.Transport
}

// CloseIdleConnections makes the method of http.Client work.
func (s spans) CloseIdleConnections() { s.next.CloseIdleConnections() }

func traced(next *http.Transport, tel *telemetry.Telemetry) http.RoundTripper {
	return spans{next: next, RoundTripper: otelhttp.NewTransport(next,
		otelhttp.WithTracerProvider(tel.Tracers),
		otelhttp.WithMeterProvider(noop.NewMeterProvider()),
		otelhttp.WithPropagators(propagation.NewCompositeTextMapPropagator()))}
}
