package server

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"connectrpc.com/connect"

	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/api/gen/workspace/v1/workspacev1connect"
	"noteworks.dev/services/internal/config"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/rpc"
	"noteworks.dev/services/telemetry"
)

// applyWorkspaces makes the same call as the operator on a cluster.
func (s *Server) applyWorkspaces(ctx context.Context) error {
	tel, err := telemetry.New(ctx, "operator", environment(nil, s.lookup), s.logs)
	if err != nil {
		return err
	}
	s.onStop("the operator's telemetry", tel.Shutdown)
	url, token := s.UserRPC()
	const timeout = 10 * time.Second // long enough for a busy laptop, because the call hashes a password
	httpClient, options := rpc.NewClient(rpc.Config{URL: url, Token: config.Secret(token), Timeout: timeout}, tel)
	s.workspaces = workspacev1connect.NewWorkspaceServiceClient(httpClient, url, options...)
	flags := map[string]string{
		"title": "--title", "policy.email_domains": "--sign-up", "policy.search_languages": "--search-languages",
		"owner.email": "--owner", "owner.name": "--owner",
	}
	s.applied = nil // a recovery has applied them before
	for _, w := range s.options.Workspaces {
		done, err := s.apply(ctx, s.workspaces, w)
		if err != nil {
			if refused := errs.As(err); flags[refused.Field] != "" && w.Slug == defaultSlug {
				return fmt.Errorf("%s: %s", flags[refused.Field], refused.Detail)
			}
			return fmt.Errorf("apply workspace %s: %w", w.Slug, err)
		}
		s.applied = append(s.applied, done)
	}
	return nil
}

// applied is what the user service says about a workspace at the start.
type applied struct {
	*workspacev1.Workspace
	owner *workspacev1.CheckedOwner
}

func (s *Server) apply(ctx context.Context, workspaces workspacev1connect.WorkspaceServiceClient, w Workspace) (applied, error) {
	r := s.secrets.Workspaces[w.Slug]
	owner := &workspacev1.Owner{Email: r.Email, Name: "Owner", InitialPassword: r.Password}
	if named := s.options.Owner; named != nil && w.Slug == defaultSlug {
		owner.Email, owner.Name = named.Address, cmp.Or(named.Name, owner.GetName())
	}
	workspace, err := workspaces.ApplyWorkspace(ctx, connect.NewRequest(&workspacev1.ApplyWorkspaceRequest{
		WorkspaceId: r.ID, Slug: w.Slug, Title: cmp.Or(r.Title, w.Title), Owner: owner,
		Policy: &workspacev1.Policy{
			SignUp: s.options.SignUp.GetSignUp(), EmailDomains: s.options.SignUp.GetEmailDomains(), SearchLanguages: s.options.SearchLanguages,
		},
		BeginsByInvitation: s.options.public() && s.recovery == nil, // a recovery keeps the archive's rule
	}))
	if err != nil {
		return applied{}, err
	}
	checked, err := workspaces.CheckOwner(ctx, connect.NewRequest(&workspacev1.CheckOwnerRequest{WorkspaceId: r.ID, Password: r.Password}))
	if err != nil {
		return applied{}, err
	}
	return applied{workspace.Msg, checked.Msg}, nil
}
