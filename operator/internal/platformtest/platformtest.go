// Package platformtest replaces a stack's services, which the operator may not import. It implements
// workspace.proto in memory. The end-to-end suite uses the real service.
//
// Callers need a token that the API server issued for this audience to a service account called
// operator or noteworks-operator.
//
// Test-only. Imports testing, connect and the generated code.
package platformtest

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect"
	"google.golang.org/genproto/googleapis/rpc/errdetails"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/timestamppb"
	authenticationv1 "k8s.io/api/authentication/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"noteworks.dev/services/api/gen/archive/v1/archivev1connect"
	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/api/gen/workspace/v1/workspacev1connect"
)

// Platform is a user service.
type Platform struct {
	workspacev1connect.UnimplementedWorkspaceServiceHandler
	workspacev1connect.UnimplementedForwardServiceHandler
	archivev1connect.UnimplementedArchiveServiceHandler

	// URL is the service's URL.
	URL string
	// Down makes every call fail as without a database.
	Down atomic.Bool
	// NotesDown makes only the note service fail.
	NotesDown atomic.Bool
	// Refuses, if set, is the error of every call.
	Refuses atomic.Pointer[connect.Error]

	api       client.Client
	audiences []string

	mu          sync.Mutex
	rows        map[string]*Row   // by their ids
	notes       map[string]*notes // the database notes, by workspace
	forwards    map[string]*workspacev1.SetForwardRequest
	known       map[string]bool // valid tokens
	calls       []string
	owners      int
	traceparent string
	poll        http.Header
}

// Row is a workspace in the user service.
type Row struct {
	*workspacev1.Workspace
	Administrator, Email, Password string

	decidedAt int64
}

// Start serves until the test ends. api checks the tokens.
func Start(t testing.TB, api client.Client, audiences ...string) *Platform {
	t.Helper()
	p := &Platform{api: api, audiences: audiences, rows: map[string]*Row{}, known: map[string]bool{}, forwards: map[string]*workspacev1.SetForwardRequest{}}
	p.notes = map[string]*notes{}
	mux := http.NewServeMux()
	admit := connect.WithInterceptors(connect.UnaryInterceptorFunc(p.admit))
	mux.Handle(workspacev1connect.NewWorkspaceServiceHandler(p, admit))
	mux.Handle(workspacev1connect.NewForwardServiceHandler(p, admit))
	mux.Handle(archivev1connect.NewArchiveServiceHandler(p, admit))
	server := httptest.NewServer(mux)
	t.Cleanup(server.Close)
	p.URL = server.URL
	return p
}

func (p *Platform) admit(next connect.UnaryFunc) connect.UnaryFunc {
	return func(ctx context.Context, req connect.AnyRequest) (connect.AnyResponse, error) {
		if p.Down.Load() {
			return nil, connect.NewError(connect.CodeUnavailable, errors.New("the database cannot be reached"))
		}
		if err := p.Refuses.Load(); err != nil {
			return nil, err
		}
		token := strings.TrimPrefix(req.Header().Get("Authorization"), "Bearer ")
		p.mu.Lock()
		_, name, _ := strings.Cut(req.Spec().Procedure[1:], "/")
		p.calls = append(p.calls, name)
		known := p.known[token]
		p.mu.Unlock()
		if !known {
			review := &authenticationv1.TokenReview{Spec: authenticationv1.TokenReviewSpec{Token: token, Audiences: p.audiences}}
			if err := p.api.Create(ctx, review); err != nil || !review.Status.Authenticated || !operator(review.Status.User.Username) {
				return nil, Refusal(connect.CodeUnauthenticated, "caller-unknown", "", "The caller is unknown.")
			}
			p.mu.Lock()
			p.known[token] = true
			p.mu.Unlock()
		}
		return next(ctx, req)
	}
}

func operator(user string) bool {
	return strings.HasSuffix(user, ":operator") || strings.HasSuffix(user, ":noteworks-operator")
}

// Refusal returns an error in the services' format.
func Refusal(code connect.Code, reason, field, detail string) *connect.Error {
	err := connect.NewError(code, errors.New(detail))
	info := &errdetails.ErrorInfo{Domain: "noteworks.dev", Reason: reason, Metadata: map[string]string{}}
	if field != "" {
		info.Metadata["field"] = field
	}
	d, failed := connect.NewErrorDetail(info)
	if failed != nil {
		panic(failed)
	}
	err.AddDetail(d)
	return err
}

// find returns the row for an id. The caller must hold the lock.
func (p *Platform) find(id string) *Row {
	for _, r := range p.rows {
		if r.GetClaim() == id {
			return r
		}
	}
	return nil
}

// ApplyWorkspace implements WorkspaceService.
func (p *Platform) ApplyWorkspace(_ context.Context, req *connect.Request[workspacev1.ApplyWorkspaceRequest]) (*connect.Response[workspacev1.Workspace], error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.traceparent = req.Header().Get("Traceparent")
	m := req.Msg
	if m.GetTitle() == "refused" {
		return nil, Refusal(connect.CodeInvalidArgument, "invalid-title", "title", "The title is not valid.")
	}
	r := p.find(m.GetWorkspaceId())
	for _, other := range p.rows {
		if other == r {
			continue
		}
		if other.GetSlug() == m.GetSlug() {
			if r != nil || !other.adoptableBy(m) {
				return nil, Refusal(connect.CodeFailedPrecondition, "slug-taken", "slug", "Another workspace has this slug.")
			}
			r = other
			continue
		}
		if m.GetHost() != "" && other.GetHost() == m.GetHost() {
			return nil, Refusal(connect.CodeFailedPrecondition, "host-taken", "host", "Another workspace has this host.")
		}
	}
	if r != nil && m.GetNewId() != "" && r.GetWorkspaceId() != m.GetNewId() {
		return nil, Refusal(connect.CodeFailedPrecondition, "workspace-exists", "slug", "The stack has another workspace with this slug.")
	}
	if r == nil {
		r = p.create(m)
	}
	before := proto.CloneOf(r.Workspace)
	r.Claim = m.GetWorkspaceId()
	p.identify(r, m.GetIdentity())
	r.Slug, r.Title, r.Host, r.Policy, r.ReleasedAt, r.Administrator = m.GetSlug(), m.GetTitle(), m.GetHost(), m.GetPolicy(), nil, m.GetAdministrator()
	r.SignIn = registered(m.GetSignIn())
	r.SignUpFixed = new(r.Policy.GetSignUp() != workspacev1.SignUp_SIGN_UP_UNSPECIFIED || len(r.Policy.GetEmailDomains()) > 0)
	if r.GetOwnerId() == "" && m.GetOwner() != nil {
		r.OwnerId, r.Email, r.Password = "owner", m.GetOwner().GetEmail(), m.GetOwner().GetInitialPassword()
		r.OwnerEmail, r.OwnerName = r.Email, m.GetOwner().GetName()
		r.Usage.Members = 1
		p.owners++
	}
	if !proto.Equal(before, r.Workspace) {
		r.Version++
	}
	return connect.NewResponse(p.messageOf(r)), nil
}

func (p *Platform) create(m *workspacev1.ApplyWorkspaceRequest) *Row {
	r := &Row{Workspace: &workspacev1.Workspace{
		WorkspaceId: cmp.Or(m.GetNewId(), m.GetWorkspaceId()), CreatedAt: timestamppb.Now(),
		Usage: &workspacev1.Usage{AsOf: timestamppb.Now()}, UserData: &workspacev1.DataState{},
		OwnerRules: m.GetOwnerRules(),
	}}
	p.rows[r.GetWorkspaceId()] = r
	return r
}

func (r *Row) adoptableBy(m *workspacev1.ApplyWorkspaceRequest) bool {
	return r.Administrator == m.GetAdministrator() && (r.GetReleasedAt() != nil || m.GetTakeOver())
}

// registered returns the ways to sign in with a hash in place of the client's secret.
func registered(asked *workspacev1.SignIn) *workspacev1.SignIn {
	m, ok := proto.Clone(asked).(*workspacev1.SignIn)
	if p := m.GetIdentityProvider(); ok && p != nil {
		sum := sha256.Sum256([]byte(p.GetClientSecret()))
		p.ClientSecret, p.ClientSecretSha256 = "", sum[:]
	}
	return m
}

// GetWorkspace implements WorkspaceService.
func (p *Platform) GetWorkspace(_ context.Context, req *connect.Request[workspacev1.GetWorkspaceRequest]) (*connect.Response[workspacev1.Workspace], error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.poll = req.Header().Clone()
	for _, r := range p.rows {
		bySlug := r.GetSlug() == req.Msg.GetSlug() && r.Administrator == req.Msg.GetAdministrator()
		if bySlug || r.GetClaim() == req.Msg.GetWorkspaceId() {
			return connect.NewResponse(p.messageOf(r)), nil
		}
	}
	return nil, Refusal(connect.CodeNotFound, "workspace-not-found", "", "There is no such workspace.")
}

// RestrictWorkspace implements WorkspaceService.
func (p *Platform) RestrictWorkspace(
	_ context.Context, req *connect.Request[workspacev1.RestrictWorkspaceRequest],
) (*connect.Response[workspacev1.Workspace], error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	r := p.find(req.Msg.GetWorkspaceId())
	if r == nil {
		return nil, Refusal(connect.CodeNotFound, "workspace-not-found", "", "There is no such workspace.")
	}
	r.Policy.Suspended = r.Policy.GetSuspended() || req.Msg.GetSuspend()
	r.Policy.PublicLinksForbidden = r.Policy.GetPublicLinksForbidden() || req.Msg.GetForbidPublicLinks()
	r.Version++
	return connect.NewResponse(p.messageOf(r)), nil
}

// ReleaseWorkspace implements WorkspaceService.
func (p *Platform) ReleaseWorkspace(
	_ context.Context, req *connect.Request[workspacev1.ReleaseWorkspaceRequest],
) (*connect.Response[workspacev1.ReleaseWorkspaceResponse], error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if r := p.find(req.Msg.GetWorkspaceId()); r != nil {
		r.ReleasedAt = timestamppb.New(time.Now())
	}
	return connect.NewResponse(&workspacev1.ReleaseWorkspaceResponse{}), nil
}

// DeleteWorkspace implements WorkspaceService.
func (p *Platform) DeleteWorkspace(
	_ context.Context, req *connect.Request[workspacev1.DeleteWorkspaceRequest],
) (*connect.Response[workspacev1.DeleteWorkspaceResponse], error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if r := p.find(req.Msg.GetWorkspaceId()); r != nil {
		delete(p.rows, r.GetWorkspaceId())
		delete(p.notes, r.GetWorkspaceId())
	}
	return connect.NewResponse(&workspacev1.DeleteWorkspaceResponse{}), nil
}

// SetForward implements ForwardService.
func (p *Platform) SetForward(_ context.Context, req *connect.Request[workspacev1.SetForwardRequest]) (*connect.Response[workspacev1.SetForwardResponse], error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, r := range p.rows {
		inUse := r.GetReleasedAt() == nil && !r.GetPolicy().GetMoving()
		if hosts := req.Msg.GetHosts(); inUse && len(hosts) > 0 && strings.HasPrefix(hosts[0], r.GetSlug()+".") {
			return nil, Refusal(connect.CodeFailedPrecondition, "host-taken", "host", "Another workspace has it.")
		}
	}
	p.forwards[req.Msg.GetWorkspaceId()] = req.Msg
	return connect.NewResponse(&workspacev1.SetForwardResponse{}), nil
}

// Forwards returns the target of each forwarded host.
func (p *Platform) Forwards() map[string]string {
	p.mu.Lock()
	defer p.mu.Unlock()
	targets := map[string]string{}
	for _, f := range p.forwards {
		for _, host := range f.GetHosts() {
			targets[host] = f.GetTarget()
		}
	}
	return targets
}

// Rows calls look with all workspaces by id. The test may change them.
func (p *Platform) Rows(look func(rows map[string]*Row)) {
	p.mu.Lock()
	defer p.mu.Unlock()
	look(p.rows)
}

// Calls returns the names of the procedures called since the last call of Calls.
func (p *Platform) Calls() []string {
	p.mu.Lock()
	defer p.mu.Unlock()
	calls := p.calls
	p.calls = nil
	return calls
}

// Owners returns how many owners were created.
func (p *Platform) Owners() int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.owners
}

// Poll returns the header of the last GetWorkspace.
func (p *Platform) Poll() http.Header {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.poll
}

// Traceparent returns the header of the last ApplyWorkspace.
func (p *Platform) Traceparent() string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.traceparent
}
