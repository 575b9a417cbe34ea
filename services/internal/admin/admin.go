// Package admin implements admin.v1.EventService for one service: operators inspect and repair its
// dead letters, outbox and stream. It is an RPC with a short-lived token, because kubectl exec would
// give away the database password and would not record who did what.
//
// Only callers named CallerName or OnCall have access. Each call is logged with its caller and subject.
// Only a request for a single event returns its contents. Imports connect, the generated messages,
// and the internal packages errs, event, outbox, rpc and telemetry.
package admin

import (
	"context"
	"errors"
	"log/slog"
	"slices"

	"connectrpc.com/connect"

	"noteworks.dev/services/api/gen/admin/v1/adminv1connect"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/outbox"
	"noteworks.dev/services/internal/rpc"
	"noteworks.dev/services/telemetry"
)

// CallerName is the name of callers that may do everything of OnCall, and back up workspaces. No caller
// has one of these names by default: RPC_CALLERS or RPC_SERVICE_ACCOUNTS assign them.
const CallerName = "admin"

// OnCall is the name of callers that may use the on-call commands.
const OnCall = "oncall"

// Allow makes procedures on-call commands.
func Allow(s *rpc.Server, procedures ...string) {
	s.Allow(CallerName, procedures...)
	s.Allow(OnCall, procedures...)
}

// Events holds the service's outbox and consumers.
type Events struct {
	Bus    *event.Bus
	Outbox *outbox.Outbox
	// Consumers lists the durable names of the service's own consumers. It does not handle dead
	// letters of others.
	Consumers []string
}

// Mount adds the service for e to s.
func Mount(s *rpc.Server, e Events, tel *telemetry.Telemetry) {
	options := append(s.Options(), connect.WithInterceptors(Logged(tel)))
	s.Mount(adminv1connect.NewEventServiceHandler(service{e}, options...))
	Allow(s,
		adminv1connect.EventServiceListDeadLettersProcedure, adminv1connect.EventServiceGetDeadLetterProcedure,
		adminv1connect.EventServiceReplayDeadLetterProcedure, adminv1connect.EventServiceDiscardDeadLetterProcedure,
		adminv1connect.EventServiceGetOutboxStatusProcedure, adminv1connect.EventServiceRebuildStreamProcedure)
}

type service struct{ Events }

// Logged logs each call with its caller, subject and result.
func Logged(tel *telemetry.Telemetry) connect.UnaryInterceptorFunc {
	log := tel.Log.With(telemetry.Component("admin"))
	return func(next connect.UnaryFunc) connect.UnaryFunc {
		return func(ctx context.Context, req connect.AnyRequest) (connect.AnyResponse, error) {
			res, err := next(ctx, req)
			caller := rpc.CallerFrom(ctx)
			attrs := []slog.Attr{slog.String("procedure", req.Spec().Procedure), slog.String("caller", caller.Name), slog.String("account", caller.Account)}
			attrs = append(attrs, subject(req.Any())...)
			if err != nil {
				attrs = append(attrs, slog.String("refused", errs.CodeOf(err)))
			}
			log.LogAttrs(ctx, slog.LevelInfo, "administered", attrs...)
			return res, err
		}
	}
}

// subject returns the log attributes for a request's subject.
func subject(req any) (attrs []slog.Attr) {
	if r, ok := req.(interface{ GetNumber() uint64 }); ok {
		attrs = append(attrs, slog.Uint64("dead_letter", r.GetNumber()))
	}
	if r, ok := req.(interface{ GetWithData() bool }); ok {
		attrs = append(attrs, slog.Bool("with_data", r.GetWithData()))
	}
	if r, ok := req.(interface{ GetStream() string }); ok {
		attrs = append(attrs, slog.String("stream", r.GetStream()))
	}
	return attrs
}

// explain translates err for the caller. Other errors are internal.
func (s service) explain(err error) error {
	connected, _ := s.Bus.Connected()
	switch {
	case err == nil:
		return nil
	case !connected, errors.Is(err, event.ErrDisconnected), errors.Is(err, context.DeadlineExceeded):
		return errs.Unavailable("nats-away", "%s cannot reach NATS, which stores this data. See NoteworksWithoutNATS in docs/operate/alerts.md.", s.Outbox.Source()).WithCause(err)
	case errors.Is(err, event.ErrNoDeadLetter):
		return errs.NotFound("no-such-dead-letter", "%s has no dead letter of this number. It was replayed or discarded, or is another service's.", s.Outbox.Source()).WithCause(err)
	case errors.Is(err, event.ErrNoStream):
		return errs.NotFound("no-such-stream", "The stream does not exist yet; the relay creates it when it reaches NATS.").WithCause(err)
	}
	return err
}

func (s service) has(consumer string) error {
	if consumer == "" || slices.Contains(s.Consumers, consumer) {
		return nil
	}
	return errs.NotFound("no-such-consumer", "%s has no consumer of this name. It has: %s.", s.Outbox.Source(), names(s.Consumers))
}
