package httpserver

import (
	"crypto/tls"
	"net"
	"net/http"
	"time"
)

// Option changes a Server's limits.
type Option func(*options)

type options struct {
	maxBody     int64
	timeout     time.Duration
	write       time.Duration
	h2c         bool
	longLived   func(*http.Request) bool
	streams     func(*http.Request) bool
	linger      time.Duration
	certificate *certificate
	tls         *tls.Config // nil: plain http
	listener    net.Listener
}

func defaults() options {
	return options{
		maxBody:   MaxBody,
		timeout:   RequestTimeout,
		write:     writeTimeout,
		longLived: func(*http.Request) bool { return false },
		streams:   func(*http.Request) bool { return false },
	}
}

// WithH2C enables HTTP/2 without TLS, which gRPC needs on an internal port.
func WithH2C() Option { return func(o *options) { o.h2c = true } }

// WithListener serves on an open listener instead of binding the address. It ignores nil.
func WithListener(l net.Listener) Option { return func(o *options) { o.listener = l } }

// WithTLS serves https with these settings.
func WithTLS(settings *tls.Config) Option { return func(o *options) { o.tls = settings } }

// WithMaxBody limits request bodies to n bytes. Longer ones are answered with 413.
func WithMaxBody(n int64) Option { return func(o *options) { o.maxBody = n } }

// WithRequestTimeout sets the deadline of a request's context; 0 sets none. A long one extends the write
// timeout, so that the response can still be sent.
func WithRequestTimeout(d time.Duration) Option {
	const toRespond = 5 * time.Second
	return func(o *options) {
		o.timeout = d
		o.write = max(o.write, d+toRespond)
	}
}

// WithLongLived exempts the requests for which is returns true from the deadline, for example
// WebSockets and downloads. Their write timeout begins again with each write. Callers must not
// control the decision freely, so check the path.
func WithLongLived(is func(*http.Request) bool) Option {
	return func(o *options) { o.longLived = is }
}

// WithStreams exempts requests from all limits of time and length. Their handlers must notice a
// client that is gone.
func WithStreams(is func(*http.Request) bool) Option {
	return func(o *options) { o.streams = is }
}

// WithLinger keeps serving for up to d after draining begins, so that clients close their
// connections themselves. If the server closes an idle connection, a request may be on its way, and
// the client cannot know whether it was processed.
func WithLinger(d time.Duration) Option { return func(o *options) { o.linger = d } }
