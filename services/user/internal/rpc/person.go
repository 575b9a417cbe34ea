package rpc

import (
	"cmp"
	"context"

	"connectrpc.com/connect"
	"google.golang.org/protobuf/types/known/timestamppb"

	adminv1 "noteworks.dev/services/api/gen/admin/v1"
	"noteworks.dev/services/api/gen/admin/v1/adminv1connect"
	"noteworks.dev/services/internal/admin"
	"noteworks.dev/services/internal/rpc"
	"noteworks.dev/services/telemetry"
	"noteworks.dev/services/user/internal/account"
	"noteworks.dev/services/user/internal/audit"
	"noteworks.dev/services/user/internal/factor"
	"noteworks.dev/services/user/internal/mail"
	"noteworks.dev/services/user/internal/session"
	"noteworks.dev/services/user/internal/workspace"
)

// MountPeople adds the procedures of the on-call commands about people. publicURL may be empty.
func MountPeople(
	s *rpc.Server, workspaces *workspace.Workspaces, sessions *session.Sessions, people account.Accounts, factors factor.Factors, publicURL string, tel *telemetry.Telemetry,
) {
	options := append(s.Options(), connect.WithInterceptors(admin.Logged(tel)))
	s.Mount(adminv1connect.NewPersonServiceHandler(personService{workspaces, sessions, people, factors, publicURL}, options...))
	admin.Allow(s, adminv1connect.PersonServiceAllowPasswordResetProcedure, adminv1connect.PersonServiceMakeOwnerProcedure)
}

type personService struct {
	workspaces *workspace.Workspaces
	sessions   *session.Sessions
	people     account.Accounts
	factors    factor.Factors
	publicURL  string
}

// byCommand names a command and its caller in the audit log.
func byCommand(ctx context.Context, name string) context.Context {
	caller := rpc.CallerFrom(ctx)
	return audit.From(ctx, audit.Origin{Agent: "noteworks " + name + " (" + cmp.Or(caller.Account, caller.Name) + ")"})
}

func (s personService) MakeOwner(ctx context.Context, req *connect.Request[adminv1.MakeOwnerRequest]) (*connect.Response[adminv1.MadeOwner], error) {
	w, err := s.workspaces.OfSlug(ctx, req.Msg.GetWorkspace())
	if err != nil {
		return nil, err
	}
	p, err := s.people.MakeOwner(byCommand(ctx, "make-owner"), w.ID, req.Msg.GetEmail())
	if err != nil {
		return nil, err
	}
	return connect.NewResponse(&adminv1.MadeOwner{UserId: string(p.ID), Name: string(p.Name)}), nil
}

func (s personService) AllowPasswordReset(
	ctx context.Context, req *connect.Request[adminv1.AllowPasswordResetRequest],
) (*connect.Response[adminv1.PasswordResetLink], error) {
	w, err := s.workspaces.OfSlug(ctx, req.Msg.GetWorkspace())
	if err != nil {
		return nil, err
	}
	p, code, err := s.sessions.AllowResetOf(byCommand(ctx, "reset-password"), w.ID, req.Msg.GetEmail())
	if err != nil {
		return nil, err
	}
	removed := 0
	if req.Msg.GetRemoveSecondFactor() {
		if removed, err = s.factors.RemoveAll(byCommand(ctx, "reset-password"), p); err != nil {
			return nil, err
		}
	}
	return connect.NewResponse(&adminv1.PasswordResetLink{
		FactorsRemoved: int32(removed),
		PublicUrl:      s.publicURL, Host: s.workspaces.HostOf(w), Path: mail.ResetPath(p.ID, code), ExpiresAt: timestamppb.New(p.Reset.Until),
	}), nil
}
