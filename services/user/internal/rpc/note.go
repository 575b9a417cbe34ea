package rpc

import (
	"context"

	"connectrpc.com/connect"

	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/api/gen/note/v1/notev1connect"
	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/api/gen/workspace/v1/workspacev1connect"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/internal/rpc"
	"noteworks.dev/services/telemetry"
	"noteworks.dev/services/user/internal/tenant"
	"noteworks.dev/services/user/internal/workspace"
)

// NoteService implements workspace.Notes with calls to the note service.
type NoteService struct {
	usage  notev1connect.UsageServiceClient
	data   notev1connect.DataServiceClient
	health workspacev1connect.HealthServiceClient
}

// NewNoteService returns a client of the note service at cfg.URL.
func NewNoteService(cfg rpc.Config, tel *telemetry.Telemetry) *NoteService {
	client, options := rpc.NewClient(cfg, tel)
	return &NoteService{
		usage:  notev1connect.NewUsageServiceClient(client, cfg.URL, options...),
		data:   notev1connect.NewDataServiceClient(client, cfg.URL, options...),
		health: workspacev1connect.NewHealthServiceClient(client, cfg.URL, options...),
	}
}

// Usage returns the usage of a workspace.
func (n *NoteService) Usage(ctx context.Context, id tenant.ID) (workspace.Usage, error) {
	res, err := n.usage.GetUsage(ctx, connect.NewRequest(&notev1.GetUsageRequest{WorkspaceId: string(id)}))
	if err != nil {
		return workspace.Usage{}, err
	}
	used := workspace.Usage{Notes: res.Msg.GetNotes(), Bytes: res.Msg.GetBytes(), Data: res.Msg.GetData()}
	if at := res.Msg.GetAsOf(); at != nil {
		used.AsOf = at.AsTime()
	}
	return used, nil
}

// Identify stores the identity of a workspace's data.
func (n *NoteService) Identify(ctx context.Context, id tenant.ID, identity *workspacev1.DataIdentity) error {
	req := &notev1.IdentifyDataRequest{WorkspaceId: string(id), Identity: identity}
	_, err := n.data.IdentifyData(ctx, connect.NewRequest(req))
	return err
}

// Bypass returns why row-level security does not apply to the note service, if it responds.
func (n *NoteService) Bypass(ctx context.Context) *pg.Bypass {
	res, err := n.health.GetHealth(ctx, connect.NewRequest(&workspacev1.GetHealthRequest{}))
	if err == nil && res.Msg.GetBypass() != nil {
		return &pg.Bypass{Cause: res.Msg.GetBypass().GetCause(), Cure: res.Msg.GetBypass().GetCure()}
	}
	return nil
}
