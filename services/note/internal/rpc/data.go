package rpc

import (
	"context"

	"connectrpc.com/connect"

	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/api/gen/note/v1/notev1connect"
	"noteworks.dev/services/internal/dataid"
	"noteworks.dev/services/internal/rpc"
)

// MountData adds DataService to s, for the user service.
func MountData(s *rpc.Server, identities *dataid.Store) {
	s.Mount(notev1connect.NewDataServiceHandler(dataService{identities}, s.Options()...))
	s.Allow("user", notev1connect.DataServiceIdentifyDataProcedure)
}

type dataService struct{ identities *dataid.Store }

// IdentifyData implements the RPC.
func (d dataService) IdentifyData(
	ctx context.Context, req *connect.Request[notev1.IdentifyDataRequest],
) (*connect.Response[notev1.IdentifyDataResponse], error) {
	if err := d.identities.Add(ctx, req.Msg.GetWorkspaceId(), req.Msg.GetIdentity()); err != nil {
		return nil, err
	}
	return connect.NewResponse(&notev1.IdentifyDataResponse{}), nil
}
