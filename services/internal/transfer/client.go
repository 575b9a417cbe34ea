package transfer

import (
	"context"
	"errors"
	"io"
	"net/http"
	"time"

	"connectrpc.com/connect"
	"go.opentelemetry.io/otel/propagation"

	archivev1 "noteworks.dev/services/api/gen/archive/v1"
	"noteworks.dev/services/api/gen/archive/v1/archivev1connect"
)

// Client calls the service at one address.
type Client struct {
	calls archivev1connect.ArchiveServiceClient
}

// NewClient returns a client for the internal port at url. Its errors are those of connect.
func NewClient(url, token string) Client {
	var protocols http.Protocols
	protocols.SetHTTP2(true)
	protocols.SetUnencryptedHTTP2(true) // LoadWorkspace talks in both directions
	client := &http.Client{
		// A message in one frame costs the service a third less.
		Transport:     &http.Transport{Protocols: &protocols, Proxy: http.ProxyFromEnvironment, HTTP2: &http.HTTP2Config{MaxReadFrameSize: 2 * pieceSize}},
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
	return NewClientThrough(client, url, connect.WithInterceptors(bearer("Bearer "+token)))
}

// NewClientThrough is NewClient for the arguments that rpc.NewClient returns. Its errors are those of errs.
func NewClientThrough(client connect.HTTPClient, url string, options ...connect.ClientOption) Client {
	options = append(options, connect.WithAcceptCompression("gzip", nil, nil)) // it would cost more than everything else
	return Client{archivev1connect.NewArchiveServiceClient(client, url, options...)}
}

// bearer is the value of the header Authorization. Streams also continue the trace of their context.
type bearer string

// WrapUnary implements connect.Interceptor.
func (b bearer) WrapUnary(next connect.UnaryFunc) connect.UnaryFunc {
	return func(ctx context.Context, req connect.AnyRequest) (connect.AnyResponse, error) {
		req.Header().Set("Authorization", string(b))
		return next(ctx, req)
	}
}

// WrapStreamingClient implements connect.Interceptor.
func (b bearer) WrapStreamingClient(next connect.StreamingClientFunc) connect.StreamingClientFunc {
	return func(ctx context.Context, spec connect.Spec) connect.StreamingClientConn {
		conn := next(ctx, spec)
		conn.RequestHeader().Set("Authorization", string(b))
		propagation.TraceContext{}.Inject(ctx, propagation.HeaderCarrier(conn.RequestHeader()))
		return conn
	}
}

// WrapStreamingHandler implements connect.Interceptor.
func (bearer) WrapStreamingHandler(next connect.StreamingHandlerFunc) connect.StreamingHandlerFunc {
	return next
}

// Describe returns the name of the service, and what it says about a workspace; see Store.Describe.
func (c Client) Describe(ctx context.Context, slug, workspace string) (service string, d Description, err error) {
	const timeout = 15 * time.Second // longer than the service's own
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	req := &archivev1.DescribeWorkspaceRequest{Slug: slug, WorkspaceId: workspace}
	res, err := c.calls.DescribeWorkspace(ctx, connect.NewRequest(req))
	if err != nil {
		return "", d, err
	}
	m := res.Msg
	return m.GetService(), Description{
		Entries: m.GetEntries(), Workspace: m.GetWorkspaceId(), Title: m.GetTitle(), People: m.GetPersonIds(),
		Version: m.GetVersion(), IdentityProvider: m.GetIdentityProvider(), Data: m.GetData(), Access: m.GetAccess(),
		Indexing: m.GetIndexing(), HasWebhooks: m.GetHasWebhooks(), WebhooksDisabled: m.GetWebhooksDisabled(),
		Webhooks: m.GetWebhooks(), Errands: m.GetErrands(), SendsMail: m.GetSendsMail(), SendsPush: m.GetSendsPush(),
	}, nil
}

// Dump is a running DumpWorkspace. Its end is that of its context.
type Dump struct {
	receiver
	stream *connect.ServerStreamForClient[archivev1.Part]
}

// Dump returns when later changes are no longer included.
func (c Client) Dump(ctx context.Context, workspace string) (*Dump, error) {
	return c.dump(ctx, &archivev1.DumpWorkspaceRequest{WorkspaceId: workspace})
}

// DumpTo is Store.Dump of the service.
func (c Client) DumpTo(ctx context.Context, of Request, begun func() error, to Writer) error {
	ctx, cancel := context.WithCancel(ctx) // ends the stream
	defer cancel()
	from, err := c.dump(ctx, &archivev1.DumpWorkspaceRequest{WorkspaceId: of.Workspace, Errands: of.Errands})
	if err != nil {
		return err
	}
	if err := begun(); err != nil {
		return err
	}
	return from.CopyTo(to)
}

// DumpState is Dump for the State of a frozen workspace.
func (c Client) DumpState(ctx context.Context, workspace string) (*Dump, error) {
	return c.dump(ctx, &archivev1.DumpWorkspaceRequest{WorkspaceId: workspace, State: true})
}

func (c Client) dump(ctx context.Context, m *archivev1.DumpWorkspaceRequest) (*Dump, error) {
	stream, err := c.calls.DumpWorkspace(ctx, connect.NewRequest(m))
	if err != nil {
		return nil, err
	}
	d := &Dump{stream: stream}
	d.receive = func() (*archivev1.Part, error) {
		if !stream.Receive() {
			if stream.Err() != nil {
				return nil, stream.Err()
			}
			return nil, io.EOF
		}
		return stream.Msg(), nil
	}
	if err := d.more(); err != nil && !errors.Is(err, io.EOF) {
		return nil, err
	}
	return d, nil
}

// Modified returns when the content of the present entry was changed last, or zero.
func (d *Dump) Modified() time.Time {
	if d.changed == nil {
		return time.Time{}
	}
	return d.changed.AsTime()
}

// CopyTo copies all entries.
func (d *Dump) CopyTo(to Writer) error {
	return Each(d, func(name string, content io.Reader) error {
		entry, err := to.Create(name, d.Modified())
		if err != nil {
			return err
		}
		_, err = io.Copy(entry, content)
		return err
	})
}

// Load is a running LoadWorkspace. It is a Writer. Without Commit, nothing changes in the service. Close
// it in any case: the service waits for more otherwise.
type Load struct {
	sender
	cancel context.CancelFunc
	first  *archivev1.LoadWorkspaceRequest // until it is sent
	stream *connect.BidiStreamForClient[archivev1.LoadWorkspaceRequest, archivev1.LoadWorkspaceResponse]
}

// Load begins to fill a workspace.
func (c Client) Load(ctx context.Context, target Target) *Load {
	ctx, cancel := context.WithCancel(ctx)
	l := &Load{cancel: cancel, stream: c.calls.LoadWorkspace(ctx), first: &archivev1.LoadWorkspaceRequest{
		WorkspaceId: target.Workspace, PersonIds: target.People, Identity: target.Identity,
	}}
	l.send = func(p *archivev1.Part) error { return l.say(&archivev1.LoadWorkspaceRequest{Part: p}) }
	return l
}

// say returns the service's own error if it has ended the call.
func (l *Load) say(m *archivev1.LoadWorkspaceRequest) error {
	if first := l.first; first != nil {
		l.first = nil
		if err := l.say(first); err != nil {
			return err
		}
	}
	err := l.stream.Send(m)
	if errors.Is(err, io.EOF) {
		if _, ended := l.stream.Receive(); ended != nil {
			return ended
		}
	}
	return err
}

// Complete returns when the service has written everything, and is ready to commit.
func (l *Load) Complete() error {
	if err := l.flush(); err != nil {
		return err
	}
	return l.ask(&archivev1.LoadWorkspaceRequest{Complete: true})
}

// Commit returns when the workspace is filled.
func (l *Load) Commit() error { return l.ask(&archivev1.LoadWorkspaceRequest{Commit: true}) }

// Close ends the call.
func (l *Load) Close() {
	l.cancel()
	_, _ = l.stream.CloseRequest(), l.stream.CloseResponse() // what they could say is known
}

func (l *Load) ask(m *archivev1.LoadWorkspaceRequest) error {
	if err := l.say(m); err != nil {
		return err
	}
	_, err := l.stream.Receive()
	return err
}

// IsNotEmpty reports whether a service refused to fill a workspace because it has data.
func IsNotEmpty(err error) bool { return connect.CodeOf(err) == connect.CodeFailedPrecondition }

// IsBusy reports whether a service asks to try again.
func IsBusy(err error) bool {
	return connect.CodeOf(err) == connect.CodeUnavailable && connect.IsWireError(err)
}
