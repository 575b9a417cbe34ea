// Package problem writes errors as HTTP API responses: RFC 9457 application/problem+json with a
// stable code and the trace id. It never shows a cause. It logs only server errors (5xx), each once
// and with its cause, which it also adds to the request's span. Error responses are never cached.
package problem

import (
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"maps"
	"math"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"go.opentelemetry.io/otel/codes"
	"go.opentelemetry.io/otel/trace"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/telemetry"
)

// ContentType is the media type of a problem.
const ContentType = "application/problem+json"

const statusClientGone = 499 // the client has disconnected; the status appears only in access logs and metrics

// Write answers r with err. The response contains the fields of err's *errs.Error; without one it
// is a 500 without details.
//
// An error in err's tree with a method ProblemExtensions() map[string]any adds members to the
// problem (a 412's "current"), but cannot replace the standard ones. If the handler has already
// sent a response, err is only logged.
func Write(w http.ResponseWriter, r *http.Request, err error) {
	e := publicError(r.Context(), err)
	report(r, e, err)
	if written, ok := w.(interface{ Written() bool }); ok && written.Written() {
		return
	}
	body, failed := json.Marshal(members(r.Context(), e, err))
	if failed != nil {
		telemetry.LogFrom(r.Context()).ErrorContext(r.Context(), "problem not encoded", telemetry.Err(failed))
		body = []byte(`{"type":"about:blank","title":"Internal Server Error","status":500,"code":"internal"}`)
		e = errs.New(errs.KindInternal, "internal", "")
	}
	header(w.Header(), e)
	w.WriteHeader(e.Kind.Status())
	_, _ = w.Write(body) // a disconnected client is not our failure
}

// Public is Write for a protocol with errors of its own form: it logs err and sets the headers, and returns the part
// that the caller may see.
func Public(w http.ResponseWriter, r *http.Request, err error) *errs.Error {
	e := publicError(r.Context(), err)
	report(r, e, err)
	header(w.Header(), e)
	return e
}

// Redirect is Write for a route that browsers open as a page, where they would show a problem as
// text. It leads them to page, and adds the code to query as the parameter error.
func Redirect(w http.ResponseWriter, r *http.Request, page string, query url.Values, err error) {
	if !strings.Contains(r.Header.Get("Accept"), "text/html") {
		Write(w, r, err)
		return
	}
	e := publicError(r.Context(), err)
	report(r, e, err)
	all := url.Values{"error": {code(e)}}
	maps.Copy(all, query)
	w.Header().Set("Cache-Control", "no-store")
	w.Header().Set("Location", page+"?"+all.Encode())
	w.WriteHeader(http.StatusSeeOther)
}

// Handler answers every request with err. Routers use it for unknown routes and wrong methods.
func Handler(err error) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { Write(w, r, err) })
}

// publicError returns the part of err that the caller may see.
func publicError(ctx context.Context, err error) *errs.Error {
	e := errs.As(err)
	switch {
	case gone(ctx, e, err):
		return errs.New(errs.KindCanceled, errs.KindCanceled.Code(), "")
	case e.Kind == errs.KindCanceled: // the caller is still connected, so the cancellation came from the service
		return errs.New(errs.KindInternal, errs.KindInternal.Code(), "").WithCause(err)
	}
	return e
}

// gone reports whether err is a result of the client's disconnection. Other failures still count as
// failures.
func gone(ctx context.Context, e *errs.Error, err error) bool {
	if !errors.Is(ctx.Err(), context.Canceled) {
		return false
	}
	return e.Kind == errs.KindCanceled || e.Kind == errs.KindTimeout || e.Kind == errs.KindUnavailable || errors.Is(err, context.Canceled)
}

func report(r *http.Request, e *errs.Error, err error) {
	if e.Kind.Status() < http.StatusInternalServerError {
		return
	}
	level := slog.LevelError
	if e.Kind == errs.KindUnavailable || e.Kind == errs.KindTimeout {
		level = slog.LevelWarn // a dependency is down; its own owner logs the reason
	}
	span := trace.SpanFromContext(r.Context())
	span.RecordError(err)
	span.SetStatus(codes.Error, e.Code)
	telemetry.LogFrom(r.Context()).LogAttrs(r.Context(), level, "request failed",
		slog.Int("status", e.Kind.Status()),
		slog.String("code", e.Code),
		slog.String("method", r.Method),
		slog.String("path", r.URL.Path),
		telemetry.Err(err))
}

func header(h http.Header, e *errs.Error) {
	h.Del("Content-Length")
	h.Del("Content-Encoding")
	h.Del("ETag")
	h.Del("Last-Modified")
	h.Set("Content-Type", ContentType)
	h.Set("Cache-Control", "no-store")
	h.Set("X-Content-Type-Options", "nosniff")
	if wait := retryAfter(e); wait > 0 {
		h.Set("Retry-After", strconv.Itoa(wait))
	}
	if e.Kind == errs.KindUnauthenticated && h.Get("WWW-Authenticate") == "" {
		h.Set("WWW-Authenticate", "Bearer")
	}
}

// retryAfter returns whole seconds, rounded up. Statuses that ask for a retry always have a value.
func retryAfter(e *errs.Error) int {
	if e.RetryAfter <= 0 && e.Kind != errs.KindUnavailable && e.Kind != errs.KindRateLimited {
		return 0
	}
	return max(1, int(math.Ceil(float64(e.RetryAfter)/float64(time.Second))))
}

func members(ctx context.Context, e *errs.Error, err error) map[string]any {
	all := map[string]any{}
	var extended interface{ ProblemExtensions() map[string]any }
	if errors.As(err, &extended) {
		for name, value := range extended.ProblemExtensions() {
			all[name] = value
		}
	}
	all["type"] = "about:blank"
	all["title"] = title(e.Kind)
	all["status"] = e.Kind.Status()
	all["code"] = code(e)
	set(all, "detail", detail(e))
	set(all, "field", e.Field)
	set(all, "traceId", telemetry.TraceID(ctx))
	if e.Kind.Status() >= http.StatusInternalServerError && trace.SpanFromContext(ctx).IsRecording() {
		all["traceRecorded"] = true
	}
	return all
}

func set(all map[string]any, name, value string) {
	delete(all, name)
	if value != "" {
		all[name] = value
	}
}

func title(k errs.Kind) string {
	if k.Status() == statusClientGone {
		return "Client Closed Request"
	}
	return http.StatusText(k.Status())
}

func code(e *errs.Error) string {
	if e.Code == "" {
		return e.Kind.Code()
	}
	return e.Code
}

// detail returns the error's detail, except for an internal error, because it may contain internal
// information.
func detail(e *errs.Error) string {
	switch {
	case e.Kind == errs.KindInternal:
		return "Something went wrong on our side. Please include the trace id when you report it."
	case e.Detail == "" && e.Kind == errs.KindTimeout:
		return "The request took too long."
	case e.Detail == "" && e.Kind == errs.KindUnavailable:
		return "Part of the service is unavailable. Please try again."
	}
	return e.Detail
}
