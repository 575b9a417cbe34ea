package rpc

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"net/url"
	"strings"
	"time"

	"connectrpc.com/connect"
	"go.opentelemetry.io/contrib/instrumentation/net/http/otelhttp"

	"noteworks.dev/services/internal/balance"
	"noteworks.dev/services/internal/config"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/retry"
	"noteworks.dev/services/telemetry"
)

const (
	// DefaultTimeout limits a call if Config.Timeout is 0.
	DefaultTimeout = 2 * time.Second
	maxTries       = 3
	// The pause before the second attempt is random, up to firstPause, and before the third up to
	// twice that. The delay that the server asked for is added. Randomness keeps many callers from
	// reconnecting to a restarted service at once.
	firstPause = 50 * time.Millisecond
)

// Config holds the address of a service's internal port and the token for it. Nest it with an
// envPrefix such as "USER_RPC_".
type Config struct {
	URL   string        `env:"URL,required" should:"a URL such as http://user:8082"`
	Token config.Secret `env:"TOKEN,required" should:"the token this service is known by there"`
	// TokenFile is the file that Token came from, if any. It is read again when it changes, because
	// Kubernetes replaces projected tokens.
	TokenFile string        `env:"TOKEN_FILE"`
	Timeout   time.Duration `env:"TIMEOUT" envDefault:"2s"`
}

// Validate rejects settings with which every call would fail.
func (c *Config) Validate() error {
	var all []error
	if u, err := url.Parse(c.URL); err != nil || u.Scheme != "http" && u.Scheme != "https" || u.Host == "" {
		all = append(all, &config.SettingError{Name: "URL", Problem: "is not a URL", Should: "a URL such as http://user:8082"})
	}
	if c.Timeout < 0 {
		all = append(all, &config.SettingError{Name: "TIMEOUT", Problem: "is negative", Should: "a duration such as 2s"})
	}
	return errors.Join(all...)
}

// NewClient returns the arguments for a generated client, except the URL:
//
//	client, options := rpc.NewClient(cfg.User, tel)
//	directory := userv1connect.NewDirectoryServiceClient(client, cfg.User.URL, options...)
//
// The HTTP client alone also works for auth.NewJWKS: it is balanced, traced and guarded by the
// breaker, but sends no token. If Validate rejects the URL, every call returns that error.
func NewClient(cfg Config, tel *telemetry.Telemetry, opts ...balance.Option) (*http.Client, []connect.ClientOption) {
	if cfg.Timeout <= 0 {
		cfg.Timeout = DefaultTimeout
	}
	through, mayRepeat := newTransport(cfg, tel, opts)
	client := &http.Client{
		Transport:     through,
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
	return client, []connect.ClientOption{
		connect.WithInterceptors(calling{cfg, &token{known: cfg.Token, file: cfg.TokenFile, log: tel.Log}, mayRepeat}),
		connect.WithReadMaxBytes(maxMessage),
		connect.WithSendMaxBytes(maxMessage),
		connect.WithCompressMinBytes(1 << 10),
	}
}

// newTransport also returns a function that reports whether the retry budget allows a retry.
func newTransport(cfg Config, tel *telemetry.Telemetry, opts []balance.Option) (_ http.RoundTripper, mayRepeat func() bool) {
	name := cfg.URL
	if u, err := url.Parse(cfg.URL); err == nil {
		name = u.Host
	}
	upstream, err := balance.New(name, cfg.URL, tel, opts...)
	if err != nil {
		return broken{errs.Internal("internal", "").WithCause(fmt.Errorf("rpc client: %w", err))}, func() bool { return false }
	}
	return transport{instrument(upstream, tel), upstream}, upstream.MayRepeat
}

// broken is the transport of a client with invalid settings.
type broken struct{ err error }

func (b broken) RoundTrip(r *http.Request) (*http.Response, error) {
	if r.Body != nil {
		_ = r.Body.Close() // required of a RoundTripper; nothing was read
	}
	return nil, b.err
}

// instrument names spans by procedure, as otelconnect would. That library needs Connect v2, and our
// generated code uses v1.
func instrument(next http.RoundTripper, tel *telemetry.Telemetry) http.RoundTripper {
	return otelhttp.NewTransport(described{next},
		otelhttp.WithTracerProvider(tel.Tracers),
		otelhttp.WithMeterProvider(tel.Meters),
		otelhttp.WithPropagators(tel.Propagator),
		otelhttp.WithSpanNameFormatter(func(_ string, r *http.Request) string { return strings.TrimPrefix(r.URL.Path, "/") }))
}

// described runs inside the client's span.
type described struct{ next http.RoundTripper }

func (d described) RoundTrip(r *http.Request) (*http.Response, error) {
	if r.Method == http.MethodPost { // the key set is no procedure
		describeCall(r)
	}
	return d.next.RoundTrip(r)
}

// transport makes http.Client's CloseIdleConnections work through the instrumentation.
type transport struct {
	http.RoundTripper
	upstream *balance.Transport
}

func (t transport) CloseIdleConnections() { t.upstream.CloseIdleConnections() }

type timeoutKey struct{}

// WithLongerTimeout gives the calls with this context at least so much time, whatever Config.Timeout is.
func WithLongerTimeout(ctx context.Context, atLeast time.Duration) context.Context {
	return context.WithValue(ctx, timeoutKey{}, atLeast)
}

// calling adds to each call the token, the timeout, the retries and the translation of errors.
type calling struct {
	cfg       Config
	token     *token
	mayRepeat func() bool
}

func (c calling) WrapUnary(next connect.UnaryFunc) connect.UnaryFunc {
	return func(ctx context.Context, req connect.AnyRequest) (connect.AnyResponse, error) {
		c.authenticatedClient(req.Header())
		atLeast, _ := ctx.Value(timeoutKey{}).(time.Duration)
		limited, cancel := context.WithTimeout(ctx, max(c.cfg.Timeout, atLeast))
		defer cancel()
		hurried := sameDeadline(ctx, limited)
		for try := 1; ; try++ {
			began := time.Now()
			res, err := next(limited, req)
			if err == nil {
				return res, nil
			}
			err = fromConnect(ctx, hurried, err)
			if try == maxTries || !worthAnother(req.Spec(), err) {
				return nil, err
			}
			if !c.pause(limited, try, errs.As(err).RetryAfter, time.Since(began)) {
				return nil, err
			}
		}
	}
}

func (c calling) WrapStreamingClient(next connect.StreamingClientFunc) connect.StreamingClientFunc {
	return func(ctx context.Context, spec connect.Spec) connect.StreamingClientConn {
		conn := next(ctx, spec)
		c.authenticatedClient(conn.RequestHeader())
		return stream{conn, ctx}
	}
}

// stream translates the errors of a streaming call, which has no timeout of its own.
type stream struct {
	connect.StreamingClientConn
	ctx context.Context
}

func (s stream) Receive(m any) error {
	err := s.StreamingClientConn.Receive(m)
	if errors.Is(err, io.EOF) {
		return err
	}
	return fromConnect(s.ctx, false, err)
}

func (c calling) WrapStreamingHandler(next connect.StreamingHandlerFunc) connect.StreamingHandlerFunc {
	return next
}

func (c calling) authenticatedClient(h http.Header) {
	h.Set("Authorization", "Bearer "+c.token.now().Reveal())
}

// sameDeadline reports whether limited has ctx's own deadline and not the client's timeout.
func sameDeadline(ctx, limited context.Context) bool {
	own, has := ctx.Deadline()
	used, _ := limited.Deadline()
	return has && own.Equal(used)
}

// worthAnother reports whether a retry is safe and useful: the procedure is idempotent, and the
// server was unavailable.
func worthAnother(spec connect.Spec, err error) bool {
	twice := spec.IdempotencyLevel == connect.IdempotencyNoSideEffects || spec.IdempotencyLevel == connect.IdempotencyIdempotent
	return twice && errs.KindOf(err) == errs.KindUnavailable
}

// pause waits before the next attempt, at least for the delay that the server asked for, and
// reports whether to retry. It returns false immediately if the budget is used up, or if an attempt as
// long as the last one would time out: that would hide the server's answer, and count for the breaker.
func (c calling) pause(ctx context.Context, try int, asked, took time.Duration) bool {
	longest := firstPause << (try - 1)
	wait := asked + longest/2 + rand.N(longest/2) //nolint:gosec // chance, not secrecy
	if deadline, _ := ctx.Deadline(); time.Until(deadline) <= wait+took || !c.mayRepeat() {
		return false
	}
	return retry.Wait(ctx, wait)
}
