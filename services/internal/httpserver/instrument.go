package httpserver

import (
	"context"
	"log/slog"
	"net/http"
	"net/url"
	"strings"
	"time"

	"go.opentelemetry.io/contrib/instrumentation/net/http/otelhttp"
	"go.opentelemetry.io/otel/codes"
	sdktrace "go.opentelemetry.io/otel/sdk/trace"
	semconv "go.opentelemetry.io/otel/semconv/v1.43.0"
	"go.opentelemetry.io/otel/trace"

	"noteworks.dev/services/telemetry"
)

// InstrumentOption changes Instrument.
type InstrumentOption func(*instrumented)

// PublicPort is for ports that are open to the internet: it keeps a caller's trace id, but ignores
// its sampling flag (see telemetry.PublicPort).
func PublicPort() InstrumentOption { return func(i *instrumented) { i.public = true } }

// Routine names the requests that are traced only if they fail or are slow (see telemetry.Routine).
func Routine(is func(*http.Request) bool) InstrumentOption {
	return func(i *instrumented) { i.routine = is }
}

// TraceLimit decides about a request that the sampler wants. One that is not traced is routine, but its span here is
// exported if keep says so. keep is called at the end of each.
type TraceLimit func(*http.Request) (traced bool, keep func(status int) bool)

// LimitTraces applies limit, unless that is nil.
func LimitTraces(limit TraceLimit) InstrumentOption { return func(i *instrumented) { i.limit = limit } }

// instrumented lets otelhttp record spans and metrics. It adds the route, and hides what a span must not
// have: the caller's address, and a path with a secret.
type instrumented struct {
	next, recorded http.Handler
	public         bool
	routine        func(*http.Request) bool // or nil
	limit          TraceLimit               // or nil
}

// Instrument gives each request of h a server span named by method and route ("PUT
// /api/v1/notes/{id}"), records its duration as a metric, and recovers from panics. SetRoute sets
// the route. Without one, the span's name is the method alone, because callers can invent paths.
func Instrument(h http.Handler, tel *telemetry.Telemetry, opts ...InstrumentOption) http.Handler {
	i := &instrumented{next: Recover(h, tel)}
	i.recorded = otelhttp.NewHandler(http.HandlerFunc(i.serve), "",
		otelhttp.WithTracerProvider(tel.Tracers), otelhttp.WithMeterProvider(tel.Meters), otelhttp.WithPropagators(tel.Propagator),
		otelhttp.WithSpanNameFormatter(func(_ string, r *http.Request) string { return method(r) }))
	for _, opt := range opts {
		opt(i)
	}
	return i
}

func (i *instrumented) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	route := &matched{request: r}
	ctx := context.WithValue(r.Context(), routeKey{}, route)
	if i.limit != nil {
		ctx = telemetry.Limit(ctx, func() (traced bool) {
			traced, route.keep = i.limit(r)
			return traced
		})
	}
	if i.public {
		ctx = telemetry.PublicPort(ctx)
	}
	if i.routine != nil && i.routine(r) {
		ctx = telemetry.Routine(ctx)
	}
	shown := r.WithContext(ctx)
	shown.RemoteAddr, shown.URL, shown.Pattern, shown.Header = "", &url.URL{}, "", r.Header.Clone()
	shown.Header.Del("X-Forwarded-For")
	i.recorded.ServeHTTP(track(w), shown)
}

// serve runs the handler with the whole request, inside otelhttp's span.
func (i *instrumented) serve(w http.ResponseWriter, shown *http.Request) {
	ctx, route := shown.Context(), matchedBy(shown)
	r, answer := route.request.WithContext(ctx), track(w)
	defer func() { // also runs when the handler aborts the connection
		span := trace.SpanFromContext(ctx)
		span.SetAttributes(semconv.URLPath(route.shown(r)))
		if labels, _ := otelhttp.LabelerFromContext(ctx); route.name != "" {
			labels.Add(semconv.HTTPRoute(route.name))
			span.SetName(method(r) + " " + route.name)
			span.SetAttributes(semconv.HTTPRoute(route.name))
		}
		if answer.status == http.StatusSwitchingProtocols {
			w.WriteHeader(answer.status) // otelhttp does not notice a hijacked connection, and would count a slow 200
		}
		if route.keep != nil && route.keep(answer.status) {
			telemetry.Keep(ctx)
		}
		if hasFailed(span) { // otelhttp would replace the reason by an empty one
			span.SetAttributes(semconv.HTTPResponseStatusCode(answer.status))
			span.End()
		}
	}()
	i.next.ServeHTTP(answer, r)
}

// hasFailed reports whether the span is already marked as failed.
func hasFailed(span trace.Span) bool {
	recorded, ok := span.(sdktrace.ReadOnlySpan)
	return ok && recorded.Status().Code == codes.Error
}

// unknownMethod replaces invented methods in span names.
const unknownMethod = "HTTP"

// method returns r's method if it is a standard one, else unknownMethod.
func method(r *http.Request) string {
	switch r.Method {
	case http.MethodGet, http.MethodHead, http.MethodPost, http.MethodPut, http.MethodPatch, http.MethodDelete, http.MethodOptions:
		return r.Method
	}
	return unknownMethod
}

type routeKey struct{}

// matched is the route of a request. secret means that the path must not be recorded.
type matched struct {
	request *http.Request
	name    string
	secret  bool
	keep    func(status int) bool // of a TraceLimit, or nil
}

// shown returns what logs and traces show as r's path.
func (m *matched) shown(r *http.Request) string {
	if m.secret {
		return m.name
	}
	return r.URL.Path
}

func matchedBy(r *http.Request) *matched {
	if m, ok := r.Context().Value(routeKey{}).(*matched); ok {
		return m
	}
	return &matched{}
}

// SetRoute records the route that r matched, for the name of its span. A middleware of the router
// calls it. It changes gin's ":id" to OpenAPI's "{id}".
func SetRoute(r *http.Request, route string) { matchedBy(r).name = braces(route) }

// SetSecretRoute is SetRoute for a path that contains a secret: logs and traces show the route in its
// place.
func SetSecretRoute(r *http.Request, route string) {
	m := matchedBy(r)
	m.name, m.secret = route, true
}

// Route returns the route that SetRoute recorded for r, or "".
func Route(r *http.Request) string { return matchedBy(r).name }

func braces(route string) string {
	if !strings.ContainsAny(route, ":*") {
		return route
	}
	parts := strings.Split(route, "/")
	for i, p := range parts {
		if len(p) > 1 && (p[0] == ':' || p[0] == '*') {
			parts[i] = "{" + p[1:] + "}"
		}
	}
	return strings.Join(parts, "/")
}

// AccessLog writes one line for each request: at INFO if it was rejected or failed, else at DEBUG,
// because metrics count those. It logs the path without the query, which may contain search terms.
func AccessLog(h http.Handler, tel *telemetry.Telemetry) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		start := time.Now()
		t := track(w)
		defer func() {
			level := slog.LevelDebug
			if t.status >= http.StatusBadRequest {
				level = slog.LevelInfo
			}
			if !tel.Log.Enabled(r.Context(), level) {
				return
			}
			tel.Log.LogAttrs(r.Context(), level, "request",
				slog.String("method", r.Method),
				slog.String("path", matchedBy(r).shown(r)),
				slog.Int("status", t.status),
				slog.Int64("bytes", t.bytes),
				slog.Duration("took", time.Since(start)))
		}()
		h.ServeHTTP(t, r)
	})
}
