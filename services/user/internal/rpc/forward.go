package rpc

import (
	"context"

	"connectrpc.com/connect"

	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/api/gen/workspace/v1/workspacev1connect"
	"noteworks.dev/services/internal/rpc"
	"noteworks.dev/services/user/internal/forward"
)

// MountForwards adds the forwarded hosts to s. Only the operator can change them.
func MountForwards(s *rpc.Server, forwards forward.Service) {
	s.Mount(workspacev1connect.NewForwardServiceHandler(forwardService{forwards}, s.Options()...))
	s.Allow(Operator, workspacev1connect.ForwardServiceSetForwardProcedure)
	s.AllowAnyone(workspacev1connect.ForwardServiceFindForwardProcedure)
}

type forwardService struct{ forwards forward.Service }

func (s forwardService) SetForward(
	ctx context.Context, req *connect.Request[workspacev1.SetForwardRequest],
) (*connect.Response[workspacev1.SetForwardResponse], error) {
	id, err := tenantID(req.Msg.GetWorkspaceId())
	if err != nil {
		return nil, err
	}
	if err := s.forwards.Set(ctx, id, req.Msg.GetHosts(), req.Msg.GetTarget()); err != nil {
		return nil, err
	}
	return connect.NewResponse(&workspacev1.SetForwardResponse{}), nil
}

func (s forwardService) FindForward(
	ctx context.Context, req *connect.Request[workspacev1.FindForwardRequest],
) (*connect.Response[workspacev1.FindForwardResponse], error) {
	target, err := s.forwards.Find(ctx, req.Msg.GetHost())
	if err != nil {
		return nil, err
	}
	return connect.NewResponse(&workspacev1.FindForwardResponse{Target: target}), nil
}
