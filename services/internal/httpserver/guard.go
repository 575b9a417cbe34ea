package httpserver

import (
	"context"
	"fmt"
	"net/http"
	"runtime/debug"
	"time"

	"go.opentelemetry.io/otel/codes"
	"go.opentelemetry.io/otel/trace"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/problem"
	"noteworks.dev/services/telemetry"
)

// guard checks every request before a handler runs. Rejected requests appear in traces, logs and
// metrics like any others.
func guard(h http.Handler, tel *telemetry.Telemetry, set options) http.Handler {
	inner, away := Recover(h, tel), Instrument(AccessLog(reject(set), tel), tel, PublicPort())
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if refused(r, set) != nil {
			away.ServeHTTP(w, r)
			return
		}
		if set.streams(r) {
			deadlines := http.NewResponseController(w)
			_, _ = deadlines.SetReadDeadline(time.Time{}), deadlines.SetWriteDeadline(time.Time{}) // without support, the first ones stay
			inner.ServeHTTP(w, r)
			return
		}
		if r.Body != nil && r.Body != http.NoBody {
			r.Body = http.MaxBytesReader(w, r.Body, set.maxBody)
		}
		if set.timeout <= 0 || set.longLived(r) {
			inner.ServeHTTP(&patient{w, patience * set.write}, r)
			return
		}
		ctx, cancel := context.WithTimeout(r.Context(), set.timeout)
		defer cancel()
		inner.ServeHTTP(w, r.WithContext(ctx))
	})
}

// patience is how many write timeouts a long response waits for its client. The next write goes on only
// when megabytes of buffers have been read, which takes a slow client longer than an ordinary response.
const patience = 4

// patient extends the write timeout with each write, so that a long response ends only if the
// client stops reading.
type patient struct {
	http.ResponseWriter
	timeout time.Duration
}

func (p *patient) Write(b []byte) (int, error) {
	if p.timeout > 0 {
		_ = http.NewResponseController(p.ResponseWriter).SetWriteDeadline(time.Now().Add(p.timeout)) // without support, the first one stays
	}
	return p.ResponseWriter.Write(b)
}

// Unwrap implements the interface of http.ResponseController.
func (p *patient) Unwrap() http.ResponseWriter { return p.ResponseWriter }

// reject answers r with the reason for its rejection.
func reject(set options) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Connection", "close") // the rest of the body is not read
		problem.Write(w, r, refused(r, set))
	})
}

func refused(r *http.Request, set options) error {
	switch {
	case r.Method == http.MethodTrace || r.Method == http.MethodConnect || r.Method == "TRACK":
		return errs.New(errs.KindMethodNotAllowed, "method-not-allowed", "This method is never allowed.")
	case headerSize(r) > maxHeader:
		return errs.New(errs.KindHeadersTooLarge, "headers-too-large", "The headers are over 32 kB.")
	case r.ContentLength > set.maxBody:
		return bodyTooLarge(set.maxBody)
	}
	return nil
}

func headerSize(r *http.Request) int {
	n := len(r.RequestURI) + len(r.Host)
	for name, values := range r.Header {
		for _, v := range values {
			n += len(name) + len(v) + len(": \r\n")
		}
	}
	return n
}

func bodyTooLarge(limit int64) *errs.Error {
	return errs.TooLarge("body-too-large", "The body is over %d bytes.", limit)
}

// Recover answers a panic of h with a 500 problem, and logs it once with its stack. It passes on
// http.ErrAbortHandler, with which handlers end the connection.
func Recover(h http.Handler, tel *telemetry.Telemetry) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if telemetry.LogFrom(r.Context()) != tel.Log {
			r = r.WithContext(telemetry.WithLog(r.Context(), tel.Log))
		}
		tracked := track(w)
		defer func() {
			if p := recover(); p != nil {
				recovered(tracked, r, p)
			}
		}()
		h.ServeHTTP(tracked, r)
	})
}

func recovered(w *tracked, r *http.Request, p any) {
	if p == http.ErrAbortHandler { //nolint:errorlint,err113 // a panic value, compared as net/http does
		panic(p)
	}
	err := fmt.Errorf("panic: %v\n%s", p, debug.Stack())
	half := w.started
	problem.Write(w, r, errs.Internal("internal", "").WithCause(err))
	trace.SpanFromContext(r.Context()).SetStatus(codes.Error, "panic")
	if half {
		panic(http.ErrAbortHandler) // a partial response must not look complete
	}
}
