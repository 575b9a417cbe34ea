// Package site acts on a workspace in one stack, which is the platform or its own: it reads, registers, freezes
// and deletes it there. All calls can be repeated.
package site

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/registry"
	"noteworks.dev/operator/internal/report"
	"noteworks.dev/operator/internal/stack"
	"noteworks.dev/operator/internal/transfer"
	archivev1 "noteworks.dev/services/api/gen/archive/v1"
	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
)

// Sites knows the stacks.
type Sites struct {
	Registry *registry.Client
	// Client reads and writes Secrets.
	Client client.Client
	// Platform and PlatformNotes are the shared stack's services.
	Platform, PlatformNotes registry.Stack
	// URL returns a workspace's public address.
	URL func(*v1alpha1.NoteWorkspace) string
	// SignUpCeiling limits the owner's choice in workspaces without spec.access.
	SignUpCeiling v1alpha1.SignUp
}

// Site is a workspace in one stack.
type Site struct {
	Dedicated  bool
	User, Note registry.Stack

	sites Sites
	ws    *v1alpha1.NoteWorkspace
}

// In returns ws in the stack for this isolation.
func (s Sites) In(ws *v1alpha1.NoteWorkspace, isolation v1alpha1.Isolation) Site {
	if isolation != v1alpha1.IsolationDedicated {
		return Site{sites: s, ws: ws, User: s.Platform, Note: s.PlatformNotes}
	}
	return Site{
		sites: s, ws: ws, Dedicated: true,
		User: registry.Stack{URL: stack.UserRPC(ws), Audience: stack.Audience(ws)},
		Note: registry.Stack{URL: stack.NoteRPC(ws), Audience: stack.NoteAudience(ws)},
	}
}

// Other returns the workspace in the other stack.
func (s Site) Other() Site {
	if s.Dedicated {
		return s.sites.In(s.ws, v1alpha1.IsolationShared)
	}
	return s.sites.In(s.ws, v1alpha1.IsolationDedicated)
}

// Claim is the id under which the operator applies the workspace.
func (s Site) Claim() string {
	if s.Dedicated {
		return stack.WorkspaceID(s.ws)
	}
	return string(s.ws.UID)
}

// Task returns a task with this stack's services and the workspace's backup storage.
func (s Site) Task(kind transfer.Kind, id, archive string) transfer.Task {
	return transfer.Task{
		Kind: kind, ID: id, Archive: archive, Bucket: s.ws.Spec.Backup.BucketOrNil(),
		Workspace: s.ws, User: s.User, Note: s.Note,
	}
}

// Get returns the namespace's workspace with the slug, or nil.
func (s Site) Get(ctx context.Context) (*workspacev1.Workspace, error) {
	have, err := s.sites.Registry.Get(ctx, s.User, &workspacev1.GetWorkspaceRequest{
		WorkspaceId: s.Claim(), Slug: s.ws.SlugOrName(), Administrator: s.ws.Namespace,
	})
	if registry.Is(err, registry.NotFound) {
		return nil, nil
	}
	return have, err
}

// Access says whether people can enter, or what they see instead.
type Access int

// Values of Access.
const (
	Open Access = iota
	Suspended
	Moving
	Unavailable
)

// Options are what Apply sends besides the spec. Without ID or Identity, it cannot create a workspace.
type Options struct {
	Access Access
	// ID is the id that the workspace must have. An absent one is created with it, without people or an identity.
	ID string
	// Identity is for data that has none. A workspace without an owner gets that, too.
	Identity *workspacev1.DataIdentity
	// OwnerRules are for a workspace that is created with ID.
	OwnerRules *workspacev1.OwnerRules
}

// Apply registers the spec, unless have matches it. The caller must own the workspace's record, because Apply
// takes the workspace over from any earlier object.
func (s Site) Apply(ctx context.Context, have *workspacev1.Workspace, o Options) (*workspacev1.Workspace, error) {
	want, err := s.desired(ctx, have.GetPolicy(), o)
	if err != nil {
		return nil, err
	}
	want.OwnerRules = o.OwnerRules
	if o.Identity == nil && fits(have, want) {
		return have, nil
	}
	ctx = report.Changing(ctx)
	if o.Identity != nil && have.GetOwnerId() == "" {
		if want.Owner, err = s.firstOwner(ctx); err != nil {
			return nil, err
		}
	}
	got, err := s.sites.Registry.Apply(ctx, s.User, want)
	if err != nil {
		return nil, err
	}
	report.Log(ctx).InfoContext(ctx, "workspace applied", "id", got.GetWorkspaceId(), "version", got.GetVersion())
	return got, nil
}

// Restrict applies the spec's closing fields, and nothing else.
func (s Site) Restrict(ctx context.Context) error {
	lacking := s.ws.Spec // the copy keeps only what is not in effect
	if len(lacking.ClosingFields()) == 0 {
		return nil
	}
	have, err := s.Get(ctx)
	if have == nil {
		return err
	}
	lacking.Suspended = lacking.Suspended && !have.GetPolicy().GetSuspended()
	if have.GetPolicy().GetPublicLinksForbidden() {
		lacking.PublicLinks = ""
	}
	if len(lacking.ClosingFields()) == 0 {
		return nil
	}
	_, err = s.sites.Registry.Restrict(report.Changing(ctx), s.User, &workspacev1.RestrictWorkspaceRequest{
		WorkspaceId: cmp.Or(have.GetClaim(), s.Claim()),
		Suspend:     lacking.Suspended, ForbidPublicLinks: lacking.ForbidsPublicLinks(),
	})
	return err
}

// MarkUnavailable closes the workspace. In place of an absent one, it puts an empty one with the old id, which
// keeps the address, and leads to any notes that are left.
func (s Site) MarkUnavailable(
	ctx context.Context, have *workspacev1.Workspace, oldID string,
) (*workspacev1.Workspace, error) {
	return s.Apply(ctx, have, Options{Access: Unavailable, ID: cmp.Or(have.GetWorkspaceId(), oldID)})
}

// Freeze stops the writes of the workspace with this id. Each service waits for the events that the other has
// published, and may publish some itself, so each is asked twice. Of Freeze and Thaw, the later decision wins.
func (s Site) Freeze(ctx context.Context, id string, decided time.Time) error {
	req := &archivev1.FreezeWorkspaceRequest{
		WorkspaceId: id, DecidedAt: decided.UnixMicro(), Frozen: true, Settle: true,
	}
	return s.setFrozen(ctx, req, s.Note, s.User, s.Note, s.User)
}

// Thaw resumes the writes, in each service that responds.
func (s Site) Thaw(ctx context.Context, id string, decided time.Time) error {
	req := &archivev1.FreezeWorkspaceRequest{WorkspaceId: id, DecidedAt: decided.UnixMicro()}
	return cmp.Or(s.setFrozen(ctx, req, s.Note), s.setFrozen(ctx, req, s.User))
}

// Settle is Thaw, and waits for a backlog of events.
func (s Site) Settle(ctx context.Context, id string, decided time.Time) error {
	req := &archivev1.FreezeWorkspaceRequest{WorkspaceId: id, DecidedAt: decided.UnixMicro(), Settle: true}
	return s.setFrozen(ctx, req, s.Note, s.User)
}

func (s Site) setFrozen(ctx context.Context, req *archivev1.FreezeWorkspaceRequest, in ...registry.Stack) error {
	for _, service := range in {
		if err := s.sites.Registry.Freeze(report.Changing(ctx), service, req); err != nil {
			return fmt.Errorf("%s: %w", service.URL, err)
		}
	}
	return nil
}

// Release closes have and keeps its data. If have is nil, it closes only what this object has applied.
func (s Site) Release(ctx context.Context, have *workspacev1.Workspace) error {
	return s.sites.Registry.Release(report.Changing(ctx), s.User, cmp.Or(have.GetClaim(), s.Claim()))
}

// Delete is Release, but deletes the data.
func (s Site) Delete(ctx context.Context, have *workspacev1.Workspace) error {
	return s.sites.Registry.Delete(report.Changing(ctx), s.User, cmp.Or(have.GetClaim(), s.Claim()))
}
