package httpserver

import (
	"context"
	"log/slog"
	"net/http"
	"net/http/pprof"
	"strings"
	"time"

	"go.opentelemetry.io/otel/metric"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/problem"
	"noteworks.dev/services/telemetry"
)

const readyBudget = 2 * time.Second

// NewOps returns the operations server. Its port must not be open to the internet. /livez reports
// that the process runs, and checks nothing else. /readyz reports whether the process should get
// requests: ready returns nil within 2 s, and the server is not draining. /metrics serves
// Prometheus. With profiles, /debug/pprof/ has those of Go.
func NewOps(addr string, profiles bool, ready func(context.Context) error, tel *telemetry.Telemetry) *Server {
	mux := http.NewServeMux()
	const profilesPath = "/debug/pprof/"
	s := New("operations", addr, mux, tel, WithStreams(func(r *http.Request) bool { return profiles && strings.HasPrefix(r.URL.Path, profilesPath) }))
	if profiles { // not the command line, which may have a secret
		mux.HandleFunc("GET "+profilesPath, pprof.Index)
		mux.HandleFunc("GET "+profilesPath+"profile", pprof.Profile)
		mux.HandleFunc("GET "+profilesPath+"trace", pprof.Trace)
	}
	mux.HandleFunc("GET /livez", func(w http.ResponseWriter, _ *http.Request) { plain(w, http.StatusOK, "ok\n") })
	mux.HandleFunc("GET /readyz", func(w http.ResponseWriter, r *http.Request) { s.readyz(w, r, ready) })
	mux.Handle("GET /metrics", tel.MetricsHandler())
	s.meter(ready)
	mux.Handle("/", problem.Handler(errs.NotFound("not-found", "There is nothing at this address.")))
	return s
}

// meter exposes the result of /readyz as a metric, so that alerts cover every replica.
func (s *Server) meter(ready func(context.Context) error) {
	// The name is valid, so this does not fail.
	_, _ = s.tel.Meters.Meter(telemetry.Scope).Int64ObservableGauge("noteworks.ready",
		metric.WithDescription("1 while this process is ready, as /readyz reports."),
		metric.WithInt64Callback(func(ctx context.Context, o metric.Int64Observer) error {
			ctx, cancel := context.WithTimeout(ctx, readyBudget)
			defer cancel()
			value := int64(0)
			if !s.draining.Load() && answered(ctx, ready) == nil {
				value = 1
			}
			o.Observe(value)
			return nil
		}))
}

// readyz answers with the reason. It logs only changes, because probes ask every few seconds.
// Services log themselves what they wait for before they are ready for the first time.
func (s *Server) readyz(w http.ResponseWriter, r *http.Request, ready func(context.Context) error) {
	if s.draining.Load() {
		plain(w, http.StatusServiceUnavailable, "draining\n")
		return
	}
	ctx, cancel := context.WithTimeout(r.Context(), readyBudget)
	defer cancel()
	err := answered(ctx, ready)
	s.noteReadiness(ctx, err)
	if err != nil {
		plain(w, http.StatusServiceUnavailable, "not ready: "+oneLine(err)+"\n")
		return
	}
	plain(w, http.StatusOK, "ok\n")
}

// noteReadiness logs that the server is no longer ready, or ready again.
func (s *Server) noteReadiness(ctx context.Context, err error) {
	reason := ""
	if err != nil {
		reason = oneLine(err)
	}
	s.mu.Lock()
	before, known := s.reason, s.everReady
	s.reason, s.everReady = reason, known || err == nil
	s.mu.Unlock()
	switch {
	case !known || reason == before:
	case err != nil:
		s.tel.Log.WarnContext(ctx, "not ready", slog.String("reason", reason))
	default:
		s.tel.Log.InfoContext(ctx, "ready again")
	}
}

// oneLine returns err as one short line.
func oneLine(err error) string {
	const most = 300
	text := strings.Join(strings.Fields(err.Error()), " ")
	return text[:min(len(text), most)]
}

// answered limits the time of a check that ignores its context.
func answered(ctx context.Context, ready func(context.Context) error) error {
	done := make(chan error, 1)
	go func() { done <- ready(ctx) }()
	select {
	case err := <-done:
		return err
	case <-ctx.Done():
		return ctx.Err()
	}
}

func plain(w http.ResponseWriter, status int, text string) {
	w.Header().Set("Content-Type", "text/plain; charset=utf-8")
	w.Header().Set("Cache-Control", "no-store")
	w.WriteHeader(status)
	_, _ = w.Write([]byte(text)) // a prober that disconnects is not our failure
}
