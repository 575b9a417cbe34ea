package transfer

import (
	"context"
	"io"
	"log/slog"

	"connectrpc.com/connect"

	archivev1 "noteworks.dev/services/api/gen/archive/v1"
	"noteworks.dev/services/api/gen/archive/v1/archivev1connect"
	"noteworks.dev/services/internal/admin"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/rpc"
	"noteworks.dev/services/internal/version"
	"noteworks.dev/services/telemetry"
)

type service struct {
	name  string
	store Store
	state State
	log   *slog.Logger
}

// Names of callers that back up and restore workspaces: Kubernetes operators, and people with this
// right alone.
const operatorName, backupName = "operator", "backup"

// Mount adds the service with this name to s.
func Mount(s *rpc.Server, name string, store Store, state State, tel *telemetry.Telemetry) {
	s.Mount(archivev1connect.NewArchiveServiceHandler(service{name, store, state, tel.Log.With(telemetry.Component("archive"))}, s.Options()...))
	Allow(s, archivev1connect.ArchiveServiceDescribeWorkspaceProcedure,
		archivev1connect.ArchiveServiceDumpWorkspaceProcedure, archivev1connect.ArchiveServiceLoadWorkspaceProcedure)
	s.Allow(admin.CallerName, archivev1connect.ArchiveServiceFreezeWorkspaceProcedure)
	s.Allow(operatorName, archivev1connect.ArchiveServiceFreezeWorkspaceProcedure)
}

// Allow lets all callers that back up workspaces use these procedures.
func Allow(s *rpc.Server, procedures ...string) {
	for _, caller := range []string{admin.CallerName, operatorName, backupName} {
		s.Allow(caller, procedures...)
	}
}

// DescribeWorkspace implements archivev1connect.ArchiveServiceHandler.
func (s service) DescribeWorkspace(ctx context.Context, req *connect.Request[archivev1.DescribeWorkspaceRequest]) (*connect.Response[archivev1.WorkspaceDescription], error) {
	d, err := s.store.Describe(ctx, req.Msg.GetSlug(), req.Msg.GetWorkspaceId())
	if err != nil {
		return nil, err
	}
	return connect.NewResponse(&archivev1.WorkspaceDescription{
		Service: s.name, Entries: d.Entries, WorkspaceId: d.Workspace, Title: d.Title, PersonIds: d.People,
		Version: version.Of(), IdentityProvider: d.IdentityProvider, Access: d.Access,
		Data: d.Data, Indexing: d.Indexing, HasWebhooks: d.HasWebhooks, WebhooksDisabled: d.WebhooksDisabled,
		Webhooks: d.Webhooks, Errands: d.Errands, SendsMail: d.SendsMail, SendsPush: d.SendsPush,
	}), nil
}

// DumpWorkspace implements archivev1connect.ArchiveServiceHandler.
func (s service) DumpWorkspace(ctx context.Context, req *connect.Request[archivev1.DumpWorkspaceRequest], to *connect.ServerStream[archivev1.Part]) error {
	out, dump := &sender{send: to.Send}, s.store.Dump
	if req.Msg.GetState() {
		if caller := rpc.CallerFrom(ctx).Name; caller != admin.CallerName && caller != operatorName {
			return errs.Forbidden("caller-not-allowed", "Only the operator and administrators may move a workspace.")
		}
		dump = s.state.dump
	}
	of := Request{Workspace: req.Msg.GetWorkspaceId(), Errands: req.Msg.GetErrands()}
	err := dump(ctx, of, func() error { return to.Send(&archivev1.Part{}) }, out)
	if err == nil {
		err = out.flush()
	}
	s.administered(ctx, "workspace dumped", req.Msg.GetWorkspaceId(), err)
	return err
}

// LoadWorkspace implements archivev1connect.ArchiveServiceHandler.
func (s service) LoadWorkspace(ctx context.Context, stream *connect.BidiStream[archivev1.LoadWorkspaceRequest, archivev1.LoadWorkspaceResponse]) error {
	first, err := stream.Receive()
	if err != nil {
		return errBroken
	}
	in := &receiver{receive: func() (*archivev1.Part, error) {
		m, err := stream.Receive()
		switch {
		case err != nil:
			return nil, errBroken
		case m.GetComplete():
			return nil, io.EOF
		}
		return m.GetPart(), nil
	}}
	target := Target{Workspace: first.GetWorkspaceId(), People: first.GetPersonIds(), Identity: first.GetIdentity()}
	err = s.store.Load(ctx, target, in, func() error {
		if err := stream.Send(&archivev1.LoadWorkspaceResponse{}); err != nil {
			return errBroken
		}
		if m, err := stream.Receive(); err != nil || !m.GetCommit() {
			return errBroken
		}
		return nil
	})
	s.administered(ctx, "workspace loaded", first.GetWorkspaceId(), err)
	if err != nil {
		return err
	}
	return stream.Send(&archivev1.LoadWorkspaceResponse{})
}

// FreezeWorkspace implements archivev1connect.ArchiveServiceHandler.
func (s service) FreezeWorkspace(ctx context.Context, req *connect.Request[archivev1.FreezeWorkspaceRequest]) (*connect.Response[archivev1.FreezeWorkspaceResponse], error) {
	m, what := req.Msg, "workspace thawed"
	if m.GetFrozen() {
		what = "workspace frozen"
	}
	err := s.state.Freeze.Set(ctx, m.GetWorkspaceId(), m.GetFrozen(), m.GetDecidedAt())
	if errs.KindOf(err) != errs.KindInvalid { // its id could be any text
		s.administered(ctx, what, m.GetWorkspaceId(), err)
	}
	if err == nil && m.GetSettle() {
		err = s.state.Freeze.Settle(ctx, m.GetWorkspaceId())
	}
	if err != nil {
		return nil, err
	}
	return connect.NewResponse(&archivev1.FreezeWorkspaceResponse{}), nil
}

// errBroken does not wrap the stream's error: io.EOF would look like the end of the entries.
var errBroken = errs.New(errs.KindCanceled, "broken-off", "The caller aborted the transfer, so nothing has changed.")

func (s service) administered(ctx context.Context, what, workspace string, err error) {
	caller := rpc.CallerFrom(ctx)
	attrs := []slog.Attr{slog.String("workspace_id", workspace), slog.String("caller", caller.Name), slog.String("account", caller.Account)}
	if err != nil {
		attrs = append(attrs, slog.String("refused", errs.CodeOf(err)))
	}
	s.log.LogAttrs(ctx, slog.LevelInfo, what, attrs...)
}
