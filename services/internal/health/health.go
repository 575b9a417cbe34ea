// Package health tells the operator what it cannot see in a service's pods: the state of its database, of
// NATS and of its outbox. Imports the generated messages, and the internal packages dataid, event, outbox, pg and rpc.
package health

import (
	"context"
	"time"

	"connectrpc.com/connect"

	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/api/gen/workspace/v1/workspacev1connect"
	"noteworks.dev/services/internal/dataid"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/outbox"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/internal/rpc"
)

// reconnectTime is how long NATS may be unreachable before it counts as down. pg has its own limit.
const reconnectTime = 5 * time.Second

// Mount adds HealthService to s, for these callers.
func Mount(s *rpc.Server, db *pg.DB, bus *event.Bus, events *outbox.Outbox, callers ...string) {
	s.Mount(workspacev1connect.NewHealthServiceHandler(healthService{db, bus, events}, s.Options()...))
	for _, caller := range callers {
		s.Allow(caller, workspacev1connect.HealthServiceGetHealthProcedure)
	}
}

type healthService struct {
	db     *pg.DB
	bus    *event.Bus
	outbox *outbox.Outbox
}

func (s healthService) GetHealth(
	ctx context.Context, _ *connect.Request[workspacev1.GetHealthRequest],
) (*connect.Response[workspacev1.Health], error) {
	const pingTime = time.Second // a database that hangs must not delay the answer
	ctx, cancel := context.WithTimeout(ctx, pingTime)
	defer cancel()
	connected, since := s.bus.Connected()
	health := &workspacev1.Health{
		DatabaseDown: s.db.Ready(ctx) != nil, NatsDown: !connected && time.Since(since) > reconnectTime,
		TablesMissing: dataid.TablesMissing(ctx, s.db),
	}
	if bypass, refusing := s.db.Bypass(ctx); bypass != nil {
		health.Bypass = &workspacev1.RowSecurityBypass{Cause: bypass.Cause, Cure: bypass.Cure, Refusing: refusing}
	}
	if !health.GetDatabaseDown() {
		health.Stall = s.stall(ctx)
	}
	return connect.NewResponse(health), nil
}

func (s healthService) stall(ctx context.Context) *workspacev1.PublishingStall {
	stall := s.outbox.Stall(ctx)
	if stall == nil {
		return nil
	}
	return &workspacev1.PublishingStall{Cause: stall.Cause, Fix: stall.Fix, Service: stall.Service}
}
