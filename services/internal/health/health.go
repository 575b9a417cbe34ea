package rpc

import (
	"context"
	"time"

	"connectrpc.com/connect"

	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/api/gen/workspace/v1/workspacev1connect"
	"noteworks.dev/services/internal/dataid"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/internal/rpc"
)

// reconnectTime is how long NATS may be unreachable before it counts as down. pg has its own limit.
const reconnectTime = 5 * time.Second

// MountHealth lets the operator ask whether the database and NATS answer.
func MountHealth(s *rpc.Server, db *pg.DB, bus *event.Bus) {
	s.Mount(workspacev1connect.NewHealthServiceHandler(healthService{db, bus}, s.Options()...))
	s.Allow(Operator, workspacev1connect.HealthServiceGetHealthProcedure)
}

type healthService struct {
	db  *pg.DB
	bus *event.Bus
}

func (s healthService) GetHealth(ctx context.Context, _ *connect.Request[workspacev1.GetHealthRequest]) (*connect.Response[workspacev1.Health], error) {
	const pingTime = time.Second // a database that hangs must not delay the answer
	ctx, cancel := context.WithTimeout(ctx, pingTime)
	defer cancel()
	connected, since := s.bus.Connected()
	return connect.NewResponse(&workspacev1.Health{
		DatabaseDown: s.db.Ready(ctx) != nil, NatsDown: !connected && time.Since(since) > reconnectTime,
		TablesMissing: dataid.TablesMissing(ctx, s.db),
	}), nil
}
