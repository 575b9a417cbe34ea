// Package rpc implements calls between our services: Connect on an internal port, with
// authenticated callers, propagated deadlines, and errors that keep their kind, code and detail.
//
// The server runs a procedure only for callers on its list, and with a deadline. A panic
// becomes one internal error. Causes are logged here and never sent.
//
// The client has a timeout within the caller's deadline, a few retries with jitter of idempotent
// procedures when the server is unavailable, and a circuit breaker. It always returns errors of
// package errs.
package rpc

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"runtime/debug"
	"slices"
	"strings"
	"time"

	"connectrpc.com/connect"
	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/codes"
	semconv "go.opentelemetry.io/otel/semconv/v1.43.0"
	"go.opentelemetry.io/otel/trace"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/httpserver"
	"noteworks.dev/services/telemetry"
)

const (
	// MaxDeadline limits the duration of a call, whatever its caller requests, unless Server.Deadline is longer.
	MaxDeadline = 10 * time.Second

	// maxMessage is below httpserver.MaxBody, so that this limit applies first. Only the answer of
	// note.v1.LinkService contains a note's text, and its client accepts more.
	maxMessage = 1 << 20
)

// Server collects the procedures of an internal port. It is the handler of an httpserver with
// WithH2C. Call Mount, Allow and Handle before it serves.
//
//	s := rpc.NewServer(callers, tel)
//	s.Mount(userv1connect.NewDirectoryServiceHandler(directory, s.Options()...))
//	s.Allow("note", userv1connect.DirectoryServiceFindPersonByEmailProcedure)
type Server struct {
	// Deadline replaces MaxDeadline if it is longer. Set it before Options is called.
	Deadline time.Duration

	mux     *http.ServeMux
	callers CallerVerifier
	allowed map[string][]string // procedure → callers
	tel     *telemetry.Telemetry
	traced  http.Handler
}

// NewServer returns a server that identifies callers with callers.
func NewServer(callers CallerVerifier, tel *telemetry.Telemetry) *Server {
	s := &Server{mux: http.NewServeMux(), callers: callers, allowed: map[string][]string{}, tel: tel}
	s.mux.HandleFunc("/", httpserver.NotFound)
	s.traced = httpserver.Instrument(http.HandlerFunc(s.named), tel, httpserver.Routine(func(r *http.Request) bool { return !s.isProcedure(r) }))
	return s
}

// isProcedure is false for the key set, which every service polls.
func (s *Server) isProcedure(r *http.Request) bool { return len(s.allowed[r.URL.Path]) > 0 }

// named names the request's span after its procedure, as OpenTelemetry's RPC convention requires.
func (s *Server) named(w http.ResponseWriter, r *http.Request) {
	if s.isProcedure(r) {
		describeCall(r)
	}
	s.mux.ServeHTTP(w, r)
}

// describeCall gives the span of a request the name and the attributes of its procedure.
func describeCall(r *http.Request) {
	span, method := trace.SpanFromContext(r.Context()), strings.TrimPrefix(r.URL.Path, "/")
	span.SetName(method)
	span.SetAttributes(semconv.RPCSystemNameConnectrpc, semconv.RPCMethod(method))
}

// Mount adds a generated handler. Build the handler with Options.
func (s *Server) Mount(path string, h http.Handler) { s.mux.Handle(path, h) }

// Allow lets caller use procedures. All other calls are rejected.
func (s *Server) Allow(caller string, procedures ...string) {
	for _, p := range procedures {
		s.allowed[p] = append(s.allowed[p], caller)
	}
}

// anyone is in the list of a procedure's callers if it needs none.
const anyone = "*"

// AllowAnyone lets every caller use procedures, with a token of its own or without. Their messages
// must contain a credential, or the response must hold no secret.
func (s *Server) AllowAnyone(procedures ...string) { s.Allow(anyone, procedures...) }

// Handle adds a plain HTTP handler that needs no authenticated caller, for the published key set.
// pattern is one of http.ServeMux.
func (s *Server) Handle(pattern string, h http.Handler) { s.mux.Handle(pattern, h) }

func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) { s.traced.ServeHTTP(w, r) }

// Options returns the options that every generated handler of s needs.
func (s *Server) Options() []connect.HandlerOption {
	return []connect.HandlerOption{
		connect.WithRequestGate(s.admit),
		connect.WithInterceptors(serving{s.tel, max(MaxDeadline, s.Deadline)}),
		connect.WithRecover(s.recovered),
		connect.WithReadMaxBytes(maxMessage),
		strictly(),
		connect.WithCompressMinBytes(1 << 10),
	}
}

// admit checks the caller before a message is read.
func (s *Server) admit(ctx context.Context, spec connect.Spec, _ connect.Peer, header http.Header) (context.Context, error) {
	if slices.Contains(s.allowed[spec.Procedure], anyone) {
		return ctx, nil
	}
	caller, err := s.caller(ctx, header)
	if err == nil && !slices.Contains(s.allowed[spec.Procedure], caller.Name) {
		err = errs.Forbidden(codeCallerNotAllowed, "%s may not call this procedure.", caller.Name)
	}
	if err != nil {
		s.tel.Log.WarnContext(ctx, "caller refused", slog.String("procedure", spec.Procedure), slog.String("caller", caller.Name), telemetry.Err(err))
		return ctx, toConnect(err)
	}
	trace.SpanFromContext(ctx).SetAttributes(attribute.String("noteworks.caller", caller.Name))
	return context.WithValue(ctx, callerKey{}, caller), nil
}

func (s *Server) caller(ctx context.Context, header http.Header) (Caller, error) {
	values := header.Values("Authorization")
	if len(values) != 1 {
		return Caller{}, errs.Unauthenticated(codeCallerUnknown, "The caller should present one bearer token.")
	}
	scheme, token, ok := strings.Cut(values[0], " ")
	if !ok || !strings.EqualFold(scheme, "Bearer") {
		return Caller{}, errs.Unauthenticated(codeCallerUnknown, "The caller should present one bearer token.")
	}
	return s.callers.Caller(ctx, token)
}

func (s *Server) recovered(_ context.Context, _ connect.Spec, _ http.Header, p any) error {
	return errs.Internal("internal", "").WithCause(fmt.Errorf("panic: %v\n%s", p, debug.Stack()))
}

// serving adds to each procedure the translation of errors, and a deadline unless it streams: then
// httpserver has it.
type serving struct {
	tel      *telemetry.Telemetry
	deadline time.Duration
}

func (i serving) WrapUnary(next connect.UnaryFunc) connect.UnaryFunc {
	return func(ctx context.Context, req connect.AnyRequest) (connect.AnyResponse, error) {
		ctx, cancel := context.WithTimeout(telemetry.WithLog(ctx, i.tel.Log), i.deadline)
		defer cancel()
		res, err := next(ctx, req)
		if err != nil {
			return nil, i.leave(ctx, req.Spec().Procedure, err)
		}
		return res, nil
	}
}

func (i serving) WrapStreamingClient(next connect.StreamingClientFunc) connect.StreamingClientFunc {
	return next
}

func (i serving) WrapStreamingHandler(next connect.StreamingHandlerFunc) connect.StreamingHandlerFunc {
	return func(ctx context.Context, conn connect.StreamingHandlerConn) error {
		ctx = telemetry.WithLog(ctx, i.tel.Log)
		if err := next(ctx, conn); err != nil {
			return i.leave(ctx, conn.Spec().Procedure, err)
		}
		return nil
	}
}

// leave logs internal errors once, with their cause, and returns err without its cause.
func (i serving) leave(ctx context.Context, procedure string, err error) error {
	var decoding *connect.Error // Connect's own error, before our code ran
	if errors.As(err, &decoding) && errs.KindOf(err) == errs.KindInternal && decoding.Code() != connect.CodeInternal && decoding.Code() != connect.CodeUnknown {
		return err
	}
	kind := errs.KindOf(err)
	if kind.Status() < http.StatusInternalServerError {
		return toConnect(err)
	}
	level := slog.LevelWarn
	if kind == errs.KindInternal {
		level = slog.LevelError
	}
	i.tel.Log.LogAttrs(ctx, level, "call failed", slog.String("procedure", procedure), slog.String("code", errs.CodeOf(err)), telemetry.Err(err))
	span := trace.SpanFromContext(ctx)
	span.RecordError(err)
	span.SetAttributes(semconv.ErrorTypeKey.String(errs.CodeOf(err)))
	span.SetStatus(codes.Error, errs.CodeOf(err))
	return toConnect(err)
}
