package socket

import (
	"context"
	"encoding/base64"
	"fmt"
	"log/slog"
	"maps"
	"net/http"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"time"

	"go.opentelemetry.io/otel/trace"

	"noteworks.dev/services/api/audience"
	"noteworks.dev/services/gateway/internal/live"
	"noteworks.dev/services/internal/background"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/problem"
	"noteworks.dev/services/telemetry"
)

// Visit is what is known of a socket before it is signed in.
type Visit struct {
	Host      string // the value of the Host header
	Workspace string // id of the workspace that Host names
	Client    netip.Addr
	// Token is an API token in the handshake, which signs the socket in, or "".
	Token string
}

// Authorizer authenticates and authorises.
type Authorizer interface {
	// AuthorizeSocket returns the visit that r begins, if a socket may be opened there now.
	AuthorizeSocket(r *http.Request) (Visit, error)
	// Verify returns the identity in a token. It returns the verifier's errors.
	Verify(ctx context.Context, at Visit, token string) (live.Identity, error)
	// CanSee reports whether token's person may see the note with that id. After an error it
	// returns false.
	CanSee(ctx context.Context, at Visit, token, note string) bool
	// Memberships returns the groups of token's person.
	Memberships(ctx context.Context, at Visit, token string) ([]audience.Membership, error)
}

// Server upgrades requests to sockets of the hub, and manages them from Start to Stop.
type Server struct {
	*background.Work
	// OnFault, if set before Start, gets the reports of signed-in pages.
	OnFault func(live.Identity, live.Fault)

	cfg        Config
	hub        *live.Hub
	authorizer Authorizer
	log        *slog.Logger
	tracer     trace.Tracer
	now        func() time.Time

	readers sync.Pool

	mu       sync.Mutex
	peers    map[*peer]struct{}
	opening  int
	draining bool
	stopping chan struct{} // closed when draining begins
	dead     int64

	running sync.WaitGroup
}

// NewServer returns a server of sockets for hub.
func NewServer(cfg Config, hub *live.Hub, authorizer Authorizer, tel *telemetry.Telemetry, now func() time.Time) *Server {
	s := &Server{
		cfg: cfg, hub: hub, authorizer: authorizer, now: now,
		log:     tel.Log.With(telemetry.Component("live")),
		tracer:  tel.Tracer(),
		peers:   make(map[*peer]struct{}),
		readers: sync.Pool{New: newReader}, stopping: make(chan struct{}),
	}
	s.Work = background.New(s.keep)
	return s
}

// ServeHTTP upgrades r, or answers with an error.
func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	visit, err := s.admit(r)
	if err != nil {
		problem.Write(w, r, err)
		return
	}
	if !s.reserve() {
		problem.Write(w, r, errTooMany())
		return
	}
	p := &peer{server: s, visit: visit, opened: s.now()}
	err = p.open(w, r)
	s.opened(p, err == nil)
	if err != nil {
		s.running.Done()
		telemetry.LogFrom(r.Context()).DebugContext(r.Context(), "not upgraded", telemetry.Err(err))
		return
	}
	if visit.Token != "" {
		p.authenticate(live.ClientFrame{Token: visit.Token})
	}
	go p.read() // the request's own goroutine and its buffers end here
}

// join signs c in, after the hub has learnt the person's groups.
func (s *Server) join(ctx context.Context, c *live.Client, at Visit, who live.Identity, token string, asked live.ClientFrame) error {
	err := s.hub.LoadGroups(who, func() ([]audience.Membership, error) { return s.authorizer.Memberships(ctx, at, token) })
	if err != nil {
		return err
	}
	return s.hub.Join(c, who, asked.Since, asked.Brief)
}

func (s *Server) report(who live.Identity, fault live.Fault) {
	if s.OnFault != nil && who.Person != "" {
		s.OnFault(who, fault)
	}
}

func errTooMany() error {
	return errs.Unavailable("live-unavailable", "There are too many live connections. Please try again.").WithRetryAfter(time.Second)
}

func (s *Server) admit(r *http.Request) (Visit, error) {
	switch {
	case r.Method != http.MethodGet:
		return Visit{}, errs.New(errs.KindMethodNotAllowed, "method-not-allowed", "Use GET to open a live socket.")
	case r.URL.RawQuery != "":
		return Visit{}, errs.Invalid("query-not-allowed", "The live socket takes no parameters: a token in a URL ends up in logs. Send it in the first frame.")
	case !isHandshake(r):
		return Visit{}, errs.Invalid("websocket-required", "This address requires WebSocket, version 13.")
	case !originAllowed(r, s.cfg.AllowedOrigins):
		return Visit{}, errs.Forbidden("foreign-origin", "Pages of other sites may not connect.")
	}
	return s.authorizer.AuthorizeSocket(r)
}

func isHandshake(r *http.Request) bool {
	key, err := base64.StdEncoding.DecodeString(r.Header.Get("Sec-WebSocket-Key"))
	return err == nil && len(key) == 16 && r.ProtoMajor == 1 &&
		strings.EqualFold(r.Header.Get("Upgrade"), "websocket") &&
		hasToken(r.Header.Get("Connection"), "upgrade") &&
		r.Header.Get("Sec-WebSocket-Version") == "13"
}

func hasToken(list, token string) bool {
	for item := range strings.SplitSeq(list, ",") {
		if strings.EqualFold(strings.TrimSpace(item), token) {
			return true
		}
	}
	return false
}

// reserve reserves a place for a socket; Stop waits for it.
func (s *Server) reserve() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.draining || len(s.peers)+s.opening >= s.cfg.MaxSockets {
		return false
	}
	s.opening++
	s.running.Add(1)
	return true
}

// opened assigns the reserved place to p, or releases it. It also closes p if Stop began meanwhile
// and did not see p.
func (s *Server) opened(p *peer, ok bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.opening--
	if !ok {
		return
	}
	s.peers[p] = struct{}{}
	if s.draining {
		p.client.Close(live.CodeRestart)
	}
}

func (s *Server) remove(p *peer) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.peers, p)
}

// Sockets returns the number of open sockets, signed in or not.
func (s *Server) Sockets() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return len(s.peers) + s.opening
}

// Dead returns the number of sockets that were closed because the client did not answer.
func (s *Server) Dead() int64 {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.dead
}

// all appends every socket to into, in random order, which a drain needs.
func (s *Server) all(into []*peer) []*peer {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.AppendSeq(into, maps.Keys(s.peers))
}

func (s *Server) keep(ctx context.Context) {
	ticker := time.NewTicker(keepEvery)
	defer ticker.Stop()
	var peers []*peer
	for {
		select {
		case <-ticker.C:
		case <-ctx.Done():
			return
		}
		s.hub.Sweep()
		now := s.now()
		peers = s.all(peers[:0])
		for _, p := range peers {
			p.keep(now)
		}
		clear(peers)
	}
}

// Stop rejects new sockets and closes the existing ones, in random order and spread over time, so
// that the clients do not all reconnect to the next process at once. It waits for the closing
// handshakes until ctx ends, and then closes the remaining connections.
func (s *Server) Stop(ctx context.Context) error {
	s.mu.Lock()
	if !s.draining {
		s.draining = true
		close(s.stopping)
	}
	s.mu.Unlock()
	peers := s.all(nil)
	spread(ctx, len(peers), func(i int) { peers[i].client.Close(live.CodeRestart) })
	kept := s.Work.Stop(ctx)
	done := make(chan struct{})
	go func() {
		s.running.Wait()
		close(done)
	}()
	select {
	case <-done:
		return kept
	case <-ctx.Done():
	}
	left := s.all(nil)
	for _, p := range left {
		p.kill()
	}
	<-done
	if len(left) == 0 {
		return kept
	}
	return fmt.Errorf("%d sockets cut off: %w", len(left), ctx.Err())
}

// spread calls do for 0 to n-1, spread over at most drainAtMost and half of ctx's remaining time.
func spread(ctx context.Context, n int, do func(int)) {
	over := min(time.Duration(n)*drainPace, drainAtMost)
	if deadline, ok := ctx.Deadline(); ok {
		over = min(over, time.Until(deadline)/2)
	}
	begin := time.Now()
	timer := time.NewTimer(0)
	defer timer.Stop()
	for i := range n {
		if wait := time.Until(begin.Add(over * time.Duration(i) / time.Duration(n))); wait > 0 {
			timer.Reset(wait)
			select {
			case <-timer.C:
			case <-ctx.Done():
			}
		}
		do(i)
	}
}
