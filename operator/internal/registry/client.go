// Package registry is the operator's client for a stack's user service.
//
// It guarantees:
//   - Each call has a token that is valid for one stack only.
//   - Each call has a timeout, and is repeated with jitter while the service does not respond.
//   - Each error is a *Failure with its kind.
//   - The trace of ctx is sent along. Calls without one are polls, which the services trace only if they
//     fail or are slow.
//
// There is no circuit breaker, because the operator's work queue already waits longer after each
// error. Imports connect, the generated client, OpenTelemetry and Kubernetes' client.
package registry

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"strings"
	"time"

	"connectrpc.com/connect"
	"go.opentelemetry.io/contrib/instrumentation/net/http/otelhttp"
	"go.opentelemetry.io/otel/propagation"
	"go.opentelemetry.io/otel/trace"

	archivev1 "noteworks.dev/services/api/gen/archive/v1"
	"noteworks.dev/services/api/gen/archive/v1/archivev1connect"
	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/api/gen/workspace/v1/workspacev1connect"
)

const (
	// applyTimeout includes hashing a new owner's password, which may have to wait for others.
	applyTimeout = 5 * time.Second
	// callTimeout is for all other calls. A blocked deletion must be reported within five seconds.
	callTimeout = 3 * time.Second
	// freezeTimeout is a little longer than a service waits for its events.
	freezeTimeout = 9 * time.Second
	// healthTimeout is a little longer than the service waits for its database.
	healthTimeout = 1500 * time.Millisecond

	maxTries   = 3
	firstPause = 50 * time.Millisecond

	maxMessage = 1 << 20
)

// Stack is a stack's user service: its URL, and the audience of its tokens.
type Stack struct {
	URL      string
	Audience string
}

// Client calls the user services of all stacks.
type Client struct {
	http   *http.Client
	tokens *Tokens
}

// NewClient returns a client that sends by next. next should keep several connections to one host,
// as an http.Transport does.
func NewClient(next http.RoundTripper, tokens *Tokens, tracers trace.TracerProvider) *Client {
	return &Client{tokens: tokens, http: &http.Client{
		Transport: otelhttp.NewTransport(next,
			otelhttp.WithTracerProvider(tracers),
			otelhttp.WithPropagators(propagation.TraceContext{}),
			// Reads without a trace get no span.
			otelhttp.WithFilter(func(r *http.Request) bool { return trace.SpanContextFromContext(r.Context()).IsValid() }),
			otelhttp.WithSpanNameFormatter(func(_ string, r *http.Request) string { return strings.TrimPrefix(r.URL.Path, "/") })),
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}}
}

// Apply creates or updates the workspace.
func (c *Client) Apply(ctx context.Context, to Stack, want *workspacev1.ApplyWorkspaceRequest) (*workspacev1.Workspace, error) {
	return call(ctx, c, to, applyTimeout, service.ApplyWorkspace, want)
}

// Get returns the workspace and its usage, or a Failure of kind NotFound.
func (c *Client) Get(
	ctx context.Context, to Stack, req *workspacev1.GetWorkspaceRequest,
) (*workspacev1.Workspace, error) {
	return call(ctx, c, to, callTimeout, service.GetWorkspace, req)
}

// Restrict closes the workspace or its public links, and changes nothing else.
func (c *Client) Restrict(
	ctx context.Context, to Stack, req *workspacev1.RestrictWorkspaceRequest,
) (*workspacev1.Workspace, error) {
	return call(ctx, c, to, callTimeout, service.RestrictWorkspace, req)
}

// Release releases the workspace and keeps its data.
func (c *Client) Release(ctx context.Context, to Stack, id string) error {
	_, err := call(ctx, c, to, callTimeout, service.ReleaseWorkspace, &workspacev1.ReleaseWorkspaceRequest{WorkspaceId: id})
	return err
}

// Delete deletes the workspace and all its data.
func (c *Client) Delete(ctx context.Context, to Stack, id string) error {
	_, err := call(ctx, c, to, callTimeout, service.DeleteWorkspace, &workspacev1.DeleteWorkspaceRequest{WorkspaceId: id})
	return err
}

// Forward makes the stack's gateway forward the hosts of a workspace to target. No hosts stop that.
func (c *Client) Forward(ctx context.Context, to Stack, id string, hosts []string, target string) error {
	_, err := call(ctx, c, to, callTimeout, service.SetForward, &workspacev1.SetForwardRequest{WorkspaceId: id, Hosts: hosts, Target: target})
	return err
}

// Freeze stops or resumes a workspace's writes in the user or the note service. Of two calls, the one that was decided
// later wins.
func (c *Client) Freeze(ctx context.Context, to Stack, want *archivev1.FreezeWorkspaceRequest) error {
	_, err := call(ctx, c, to, freezeTimeout, service.FreezeWorkspace, want)
	return err
}

// Health asks whether the stack's database and NATS answer.
func (c *Client) Health(ctx context.Context, to Stack) (*workspacev1.Health, error) {
	return call(ctx, c, to, healthTimeout, service.GetHealth, &workspacev1.GetHealthRequest{})
}

// service has the procedures of one user service.
type service struct {
	workspacev1connect.WorkspaceServiceClient
	workspacev1connect.ForwardServiceClient
	workspacev1connect.HealthServiceClient
	archivev1connect.ArchiveServiceClient
}

type procedure[Req, Res any] func(service, context.Context, *connect.Request[Req]) (*connect.Response[Res], error)

// call repeats the request while the service does not respond, up to maxTries times within limit.
// All procedures are idempotent.
func call[Req, Res any](ctx context.Context, c *Client, to Stack, limit time.Duration, do procedure[Req, Res], msg *Req) (*Res, error) {
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	token, err := c.tokens.For(ctx, to.Audience)
	if err != nil {
		return nil, err
	}
	limits := connect.WithClientOptions(connect.WithReadMaxBytes(maxMessage), connect.WithSendMaxBytes(maxMessage))
	user := service{
		workspacev1connect.NewWorkspaceServiceClient(c.http, to.URL, limits),
		workspacev1connect.NewForwardServiceClient(c.http, to.URL, limits),
		workspacev1connect.NewHealthServiceClient(c.http, to.URL, limits),
		archivev1connect.NewArchiveServiceClient(c.http, to.URL, limits),
	}
	var answered *Failure // the service's own reason says more than the timeout of a later try
	for try := 1; ; try++ {
		req := connect.NewRequest(msg)
		req.Header().Set("Authorization", "Bearer "+token)
		if !trace.SpanContextFromContext(ctx).IsValid() {
			markAsPoll(req.Header())
		}
		res, err := do(user, ctx, req)
		if err == nil {
			return res.Msg, nil
		}
		failure := failureOf(err)
		if failure.Kind == NotPermitted {
			c.tokens.forget(to.Audience) // the account may have been created again
		}
		if failure.Kind != Unavailable {
			return nil, failure
		}
		if connect.IsWireError(err) && connect.CodeOf(err) == connect.CodeUnavailable {
			answered = failure
		}
		if try == maxTries || !pause(ctx, try) {
			return nil, cmp.Or(answered, failure)
		}
	}
}

// markAsPoll begins a trace that is not sampled, with the state that the services call routine.
func markAsPoll(h http.Header) {
	h.Set("Traceparent", fmt.Sprintf("00-%016x%016x-%016x-00", rand.Uint64(), rand.Uint64(), rand.Uint64())) //nolint:gosec // ids are no secrets
	h.Set("Tracestate", "noteworks=routine")
}

// pause waits before the next attempt, longer each time. It returns false if ctx ends first.
func pause(ctx context.Context, try int) bool {
	longest := firstPause << (try - 1)
	timer := time.NewTimer(longest/2 + rand.N(longest/2)) //nolint:gosec // chance, not secrecy
	defer timer.Stop()
	select {
	case <-timer.C:
		return true
	case <-ctx.Done():
		return false
	}
}

// Is reports whether err is a Failure of kind k.
func Is(err error, k Kind) bool {
	var f *Failure
	return errors.As(err, &f) && f.Kind == k
}
