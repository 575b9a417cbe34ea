// Package rpc implements the note service's internal procedures, and its client for the user
// service's directory. Errors keep their kind and code in both directions. Imports connect, the
// generated clients and handlers, internal/rpc and its domain.
package rpc

import (
	"context"
	"time"

	"connectrpc.com/connect"
	"google.golang.org/protobuf/types/known/timestamppb"

	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/api/gen/note/v1/notev1connect"
	"noteworks.dev/services/internal/dataid"
	"noteworks.dev/services/internal/rpc"
	"noteworks.dev/services/note/internal/note"
)

// Meter measures a workspace's usage.
type Meter interface {
	Usage(ctx context.Context, workspace note.WorkspaceID) (note.Usage, error)
}

// MountUsage adds UsageService to s, for the user service.
func MountUsage(s *rpc.Server, meter Meter, identities *dataid.Store, now func() time.Time) {
	s.Mount(notev1connect.NewUsageServiceHandler(usage{meter, identities, now}, s.Options()...))
	s.Allow("user", notev1connect.UsageServiceGetUsageProcedure)
}

type usage struct {
	meter      Meter
	identities *dataid.Store
	now        func() time.Time
}

// GetUsage implements the RPC.
func (u usage) GetUsage(ctx context.Context, req *connect.Request[notev1.GetUsageRequest]) (*connect.Response[notev1.Usage], error) {
	asOf := u.now()
	held, err := u.meter.Usage(ctx, note.WorkspaceID(req.Msg.GetWorkspaceId()))
	if err != nil {
		return nil, err
	}
	data, err := u.identities.Read(ctx, req.Msg.GetWorkspaceId())
	if err != nil {
		return nil, err
	}
	return connect.NewResponse(&notev1.Usage{
		Notes: held.Notes, Bytes: held.Bytes, AsOf: timestamppb.New(asOf), Data: data,
	}), nil
}
