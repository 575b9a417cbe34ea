// Package rpc implements the user service's internal API: the administration of workspaces, and the
// directory of people for other services. Imports connect, the generated code, internal packages
// and the domain packages.
package rpc

import (
	"cmp"
	"context"
	"time"

	"connectrpc.com/connect"
	"github.com/google/uuid"
	"google.golang.org/protobuf/types/known/timestamppb"

	userv1 "noteworks.dev/services/api/gen/user/v1"
	"noteworks.dev/services/api/gen/user/v1/userv1connect"
	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/api/gen/workspace/v1/workspacev1connect"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/rpc"
	"noteworks.dev/services/telemetry"
	"noteworks.dev/services/user/internal/account"
	"noteworks.dev/services/user/internal/group"
	"noteworks.dev/services/user/internal/link"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/session"
	"noteworks.dev/services/user/internal/tenant"
	"noteworks.dev/services/user/internal/workspace"
)

// Callers of the procedures.
const (
	Operator = "operator"
	Note     = "note"
)

// Mount adds the procedures to s, with the callers that may use them.
func Mount(
	s *rpc.Server, workspaces *workspace.Workspaces, sessions *session.Sessions, people account.Accounts, groups group.Groups, links link.Links, tel *telemetry.Telemetry,
) {
	s.Mount(workspacev1connect.NewWorkspaceServiceHandler(&workspaceService{workspaces: workspaces, sessions: sessions, tel: tel}, s.Options()...))
	directory := &directoryService{people: people, sessions: sessions, groups: groups, links: links}
	s.Mount(userv1connect.NewDirectoryServiceHandler(directory, s.Options()...))
	s.Allow(Operator,
		workspacev1connect.WorkspaceServiceApplyWorkspaceProcedure,
		workspacev1connect.WorkspaceServiceGetWorkspaceProcedure,
		workspacev1connect.WorkspaceServiceCheckOwnerProcedure,
		workspacev1connect.WorkspaceServiceRestrictWorkspaceProcedure,
		workspacev1connect.WorkspaceServiceReleaseWorkspaceProcedure,
		workspacev1connect.WorkspaceServiceDeleteWorkspaceProcedure,
	)
	s.Allow(Note,
		userv1connect.DirectoryServiceFindPersonByEmailProcedure,
		userv1connect.DirectoryServiceGetPersonProcedure,
		userv1connect.DirectoryServiceGetGroupProcedure,
		userv1connect.DirectoryServiceListPublishersProcedure,
	)
}

type workspaceService struct {
	workspaces *workspace.Workspaces
	sessions   *session.Sessions
	tel        *telemetry.Telemetry
}

func (s *workspaceService) ApplyWorkspace(
	ctx context.Context, req *connect.Request[workspacev1.ApplyWorkspaceRequest],
) (*connect.Response[workspacev1.Workspace], error) {
	spec, err := specOf(req.Msg)
	if err != nil {
		return nil, err
	}
	applied, err := s.workspaces.Apply(ctx, spec)
	if err != nil {
		return nil, err
	}
	s.tel.Log.InfoContext(ctx, "workspace applied", telemetry.WorkspaceID(applied.ID))
	return s.measured(ctx, applied)
}

func specOf(m *workspacev1.ApplyWorkspaceRequest) (workspace.Spec, error) {
	id, err := tenantID(m.GetWorkspaceId())
	spec := workspace.Spec{
		ID: id, Slug: m.GetSlug(), Title: m.GetTitle(), Host: m.GetHost(), Administrator: m.GetAdministrator(), Policy: workspace.ParseDesiredPolicy(m.GetPolicy()),
		SignIn: workspace.ParseSignIn(m.GetSignIn()), BeginsByInvitation: m.GetBeginsByInvitation(), TakeOver: m.GetTakeOver(),
		Identity: m.GetIdentity(), OwnerRules: m.GetOwnerRules(),
	}
	if m.GetNewId() != "" && err == nil {
		spec.NewID, err = tenantID(m.GetNewId())
	}
	if o := m.GetOwner(); o != nil {
		spec.Owner = &person.Registration{
			Email: o.GetEmail(), Name: o.GetName(), Password: o.GetInitialPassword(), PasswordField: "initial_password",
		}
	}
	return spec, err
}

func (s *workspaceService) GetWorkspace(
	ctx context.Context, req *connect.Request[workspacev1.GetWorkspaceRequest],
) (*connect.Response[workspacev1.Workspace], error) {
	id, err := tenantID(req.Msg.GetWorkspaceId())
	if err != nil {
		return nil, err
	}
	found, err := s.workspaces.FindFor(ctx, id, req.Msg.GetAdministrator(), req.Msg.GetSlug())
	if err != nil {
		return nil, err
	}
	return s.measured(ctx, found)
}

func (s *workspaceService) CheckOwner(
	ctx context.Context, req *connect.Request[workspacev1.CheckOwnerRequest],
) (*connect.Response[workspacev1.CheckedOwner], error) {
	id, err := tenantID(req.Msg.GetWorkspaceId())
	if err != nil {
		return nil, err
	}
	found, err := s.workspaces.Find(ctx, id)
	if err != nil {
		return nil, err
	}
	methods, err := s.sessions.Methods(ctx, found.ID)
	if err != nil {
		return nil, err
	}
	owner, works, err := s.sessions.PasswordWorks(ctx, found.ID, found.OwnerID, req.Msg.GetPassword())
	if err != nil {
		return nil, err
	}
	return connect.NewResponse(&workspacev1.CheckedOwner{
		Email: string(owner.Email), PasswordWorks: works && methods.Password, PasswordSignIn: methods.Password,
	}), nil
}

// measured returns w with its usage and its owner's rules.
func (s *workspaceService) measured(ctx context.Context, w workspace.Workspace) (*connect.Response[workspacev1.Workspace], error) {
	used, err := s.workspaces.Usage(ctx, w.ID)
	if err != nil {
		return nil, err
	}
	wasClosed := s.workspaces.WasClosed(w)
	w.Policy.Admission = s.workspaces.Admission(w)
	message := messageOf(w, used)
	message.SignUpWasOpen = wasClosed
	if message.OwnerRules, err = s.workspaces.OwnerRules(ctx, w); err != nil {
		return nil, err
	}
	return connect.NewResponse(message), nil
}

func (s *workspaceService) RestrictWorkspace(
	ctx context.Context, req *connect.Request[workspacev1.RestrictWorkspaceRequest],
) (*connect.Response[workspacev1.Workspace], error) {
	id, err := tenantID(req.Msg.GetWorkspaceId())
	if err != nil {
		return nil, err
	}
	restricted, err := s.workspaces.Restrict(ctx, id, req.Msg.GetSuspend(), req.Msg.GetForbidPublicLinks())
	if err != nil {
		return nil, err
	}
	s.tel.Log.InfoContext(ctx, "workspace restricted", telemetry.WorkspaceID(restricted.ID))
	return s.measured(ctx, restricted)
}

func (s *workspaceService) ReleaseWorkspace(
	ctx context.Context, req *connect.Request[workspacev1.ReleaseWorkspaceRequest],
) (*connect.Response[workspacev1.ReleaseWorkspaceResponse], error) {
	id, err := tenantID(req.Msg.GetWorkspaceId())
	if err != nil {
		return nil, err
	}
	if err := s.workspaces.Release(ctx, id); err != nil {
		return nil, err
	}
	s.tel.Log.InfoContext(ctx, "workspace released", telemetry.WorkspaceID(id))
	return connect.NewResponse(&workspacev1.ReleaseWorkspaceResponse{}), nil
}

func (s *workspaceService) DeleteWorkspace(
	ctx context.Context, req *connect.Request[workspacev1.DeleteWorkspaceRequest],
) (*connect.Response[workspacev1.DeleteWorkspaceResponse], error) {
	id, err := tenantID(req.Msg.GetWorkspaceId())
	if err != nil {
		return nil, err
	}
	if err := s.workspaces.Delete(ctx, id); err != nil {
		return nil, err
	}
	s.tel.Log.InfoContext(ctx, "workspace deleted", telemetry.WorkspaceID(id))
	return connect.NewResponse(&workspacev1.DeleteWorkspaceResponse{}), nil
}

func messageOf(w workspace.Workspace, used workspace.Usage) *workspacev1.Workspace {
	return &workspacev1.Workspace{
		WorkspaceId: string(w.ID), Slug: string(w.Slug), Title: w.Title, OwnerId: string(w.OwnerID), Version: w.Version,
		CreatedAt: timestamppb.New(w.CreatedAt), Host: w.Host, Policy: workspace.PolicyMessage(w.Policy), ReleasedAt: stamp(w.ReleasedAt),
		SignIn: workspace.SignInMessage(w.SignIn), SignUpFixed: &w.AdmissionFixed, KnowsSignUpCeiling: true,
		OwnerEmail: w.OwnerEmail, OwnerName: w.OwnerName,
		// Only earlier releases respond without UserData.
		Claim: string(w.Claim), UserData: cmp.Or(w.Data, &workspacev1.DataState{}), NoteData: used.Data,
		Usage: &workspacev1.Usage{Members: w.Members, Notes: used.Notes, Bytes: used.Bytes, AsOf: stamp(used.AsOf)},
	}
}

func stamp(t time.Time) *timestamppb.Timestamp {
	if t.IsZero() {
		return nil
	}
	return timestamppb.New(t)
}

type directoryService struct {
	sessions *session.Sessions
	people   account.Accounts
	groups   group.Groups
	links    link.Links
}

func (s *directoryService) FindPersonByEmail(
	ctx context.Context, req *connect.Request[userv1.FindPersonByEmailRequest],
) (*connect.Response[userv1.Person], error) {
	in, err := tenantID(req.Msg.GetWorkspaceId())
	if err != nil {
		return nil, err
	}
	return personOf(s.people.Find(ctx, in, req.Msg.GetEmail()))
}

func (s *directoryService) GetPerson(
	ctx context.Context, req *connect.Request[userv1.GetPersonRequest],
) (*connect.Response[userv1.Person], error) {
	in, err := tenantID(req.Msg.GetWorkspaceId())
	if err != nil {
		return nil, err
	}
	if !canonical(req.Msg.GetUserId()) {
		return nil, person.ErrNotFound
	}
	id := person.ID(req.Msg.GetUserId())
	res, err := personOf(s.people.Get(ctx, in, id))
	if err != nil {
		return nil, err
	}
	res.Msg.Paused, err = s.sessions.Paused(ctx, in, id)
	return res, err
}

func personOf(p person.Person, err error) (*connect.Response[userv1.Person], error) {
	if err != nil {
		return nil, err
	}
	return connect.NewResponse(&userv1.Person{UserId: string(p.ID), Name: string(p.Name), Active: p.Active, Guest: p.Guest, Version: p.Version}), nil
}

func (s *directoryService) GetGroup(ctx context.Context, req *connect.Request[userv1.GetGroupRequest]) (*connect.Response[userv1.Group], error) {
	in, err := tenantID(req.Msg.GetWorkspaceId())
	if err != nil {
		return nil, err
	}
	if !canonical(req.Msg.GetGroupId()) {
		return nil, group.ErrNotFound
	}
	found, people, err := s.groups.Get(ctx, in, group.ID(req.Msg.GetGroupId()))
	if err != nil {
		return nil, err
	}
	members := make([]string, len(people))
	for i, m := range people {
		members[i] = string(m.ID)
	}
	return connect.NewResponse(&userv1.Group{GroupId: string(found.ID), Name: string(found.Name), MemberIds: members, Version: found.Version}), nil
}

func tenantID(s string) (tenant.ID, error) {
	if !canonical(s) {
		return "", errs.Invalid("invalid-workspace-id", "workspace_id should be a UUID in lower case with hyphens.").WithField("workspace_id")
	}
	return tenant.ID(s), nil
}

func canonical(s string) bool {
	id, err := uuid.Parse(s)
	return err == nil && id.String() == s && id != uuid.Nil
}
