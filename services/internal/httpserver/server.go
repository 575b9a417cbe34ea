// Package httpserver runs HTTP servers: net/http with all timeouts and limits set, graceful
// shutdown, an operations port, and shared middleware (traces, recovery, strict JSON, conditional
// GET).
//
// It promises:
//   - No request exceeds its deadline or its limits.
//   - Package problem answers every failure.
//   - A panic causes one 500 response and one log line.
//   - Stop first asks clients to reconnect elsewhere, with each response, then waits for running
//     requests until its context ends, then closes.
//
// The owners of hijacked connections close them. Imports net/http, OpenTelemetry and internal
// packages; of gin only the interface of its JSON codec.
package httpserver

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"noteworks.dev/services/telemetry"
)

const (
	// MaxBody is the default limit of a request body, in bytes.
	MaxBody = 2 << 20
	// RequestTimeout is the default deadline of a request.
	RequestTimeout = 10 * time.Second

	maxHeader         = 32 << 10
	readHeaderTimeout = 5 * time.Second
	readTimeout       = 30 * time.Second
	writeTimeout      = 30 * time.Second
	idleTimeout       = 2 * time.Minute
)

// Server is one listening port. Create it with New and call Start once. Stop may be called at any
// time and repeatedly.
type Server struct {
	name, addr  string
	tel         *telemetry.Telemetry
	http        *http.Server
	listener    net.Listener // of WithListener
	linger      time.Duration
	certificate *certificate
	draining    atomic.Bool
	conns       atomic.Int64
	empty       chan struct{} // receives a token when the last connection closes

	mu     sync.Mutex
	drain  time.Time // when draining began
	state  state
	bound  net.Addr
	served chan struct{} // closed when Serve has returned
	// For an operations server: the last reason for not being ready, and whether it was ever ready.
	reason    string
	everReady bool
}

type state uint8

const (
	idle state = iota
	running
	stopped
)

var (
	errStarted = errors.New("already started")
	errStopped = errors.New("already stopped")
)

// New returns a server that handles requests with h on addr (an empty host means every interface,
// port 0 any free one). name is for logs and errors.
func New(name, addr string, h http.Handler, tel *telemetry.Telemetry, opts ...Option) *Server {
	set := defaults()
	for _, opt := range opts {
		opt(&set)
	}
	s := &Server{name: name, addr: addr, tel: tel, linger: set.linger, empty: make(chan struct{}, 1)}
	s.listener = set.listener
	s.http = &http.Server{
		Handler:           s.askToClose(guard(h, tel, set)),
		ConnState:         s.count,
		ReadHeaderTimeout: readHeaderTimeout,
		ReadTimeout:       readTimeout,
		WriteTimeout:      set.write,
		IdleTimeout:       idleTimeout,
		ErrorLog:          slog.NewLogLogger(tel.Log.Handler(), slog.LevelDebug),
		BaseContext:       func(net.Listener) context.Context { return telemetry.WithLog(context.Background(), tel.Log) },

		// Above these, net/http answers with a bare 431. guard answers with a problem before that.
		MaxHeaderBytes:      maxHeader + 8<<10,
		MaxHeaderValueCount: maxHeader,
	}
	if s.certificate = set.certificate; s.certificate != nil {
		s.certificate.tel = tel
		set.tls = &tls.Config{GetCertificate: s.certificate.get, MinVersion: tls.VersionTLS12}
	}
	s.http.TLSConfig = set.tls
	if set.h2c {
		s.http.Protocols = new(http.Protocols)
		s.http.Protocols.SetHTTP1(true)
		s.http.Protocols.SetUnencryptedHTTP2(true)
	}
	return s
}

// Start returns when the server listens. ctx limits only the binding of the port.
func (s *Server) Start(ctx context.Context) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch s.state {
	case running:
		return fmt.Errorf("%s: %w", s.name, errStarted)
	case stopped:
		return fmt.Errorf("%s: %w", s.name, errStopped)
	}
	if s.certificate != nil {
		if _, err := s.certificate.get(nil); err != nil {
			return fmt.Errorf("%s: %w", s.name, err)
		}
	}
	ln, err := s.listen(ctx)
	if err != nil {
		return fmt.Errorf("%s cannot listen on %s: %w", s.name, s.addr, err)
	}
	s.state, s.bound, s.served = running, ln.Addr(), make(chan struct{})
	go s.serve(ln)
	return nil
}

func (s *Server) listen(ctx context.Context) (net.Listener, error) {
	if s.listener != nil {
		return s.listener, nil
	}
	var lc net.ListenConfig
	return lc.Listen(ctx, "tcp", s.addr)
}

func (s *Server) serve(ln net.Listener) {
	defer close(s.served)
	run := s.http.Serve
	if s.http.TLSConfig != nil {
		run = func(ln net.Listener) error { return s.http.ServeTLS(ln, "", "") }
	}
	if err := run(ln); !errors.Is(err, http.ErrServerClosed) {
		s.tel.Log.Error("server ended unexpectedly", slog.String("server", s.name), telemetry.Err(err))
	}
}

// Drain begins the shutdown while the server still handles requests. An operations server reports
// "not ready". Every response asks the client to close the connection; its next one leads to
// another replica. Drain is the first step of stopping a service, and of Stop.
func (s *Server) Drain() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.draining.CompareAndSwap(false, true) {
		s.drain = time.Now()
	}
}

// askToClose asks clients to close the connection: in HTTP/1.1 with this header, which net/http
// translates to GOAWAY in HTTP/2.
func (s *Server) askToClose(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if s.draining.Load() {
			w.Header().Set("Connection", "close")
		}
		next.ServeHTTP(w, r)
	})
}

func (s *Server) count(_ net.Conn, now http.ConnState) {
	switch now {
	case http.StateNew:
		s.conns.Add(1)
	case http.StateClosed, http.StateHijacked:
		if s.conns.Add(-1) == 0 {
			select {
			case s.empty <- struct{}{}:
			default:
			}
		}
	case http.StateActive, http.StateIdle:
	}
}

// Stop drains for the time of WithLinger, or until all connections are closed. Then it accepts no
// new ones and waits for running requests until ctx ends. It cuts off the rest and returns ctx's
// error.
func (s *Server) Stop(ctx context.Context) error {
	s.Drain()
	s.mu.Lock()
	was, served, until := s.state, s.served, s.drain.Add(s.linger)
	s.state = stopped
	s.mu.Unlock()
	if was == idle || served == nil {
		return nil
	}
	s.lingerUntil(ctx, until, served)
	if err := s.http.Shutdown(ctx); err != nil {
		err = errors.Join(err, s.http.Close())
		<-served
		return fmt.Errorf("%s: requests cut off: %w", s.name, err)
	}
	<-served
	return nil
}

func (s *Server) lingerUntil(ctx context.Context, until time.Time, served <-chan struct{}) {
	timer := time.NewTimer(time.Until(until))
	defer timer.Stop()
	for s.conns.Load() > 0 && time.Now().Before(until) {
		select {
		case <-s.empty:
		case <-timer.C:
		case <-served: // another call has stopped it
			return
		case <-ctx.Done():
			return
		}
	}
}

// Addr returns the bound address while the server runs, and the configured one before.
func (s *Server) Addr() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.bound == nil {
		return s.addr
	}
	return s.bound.String()
}
