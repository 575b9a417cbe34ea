// Package tenant finds the workspace of a host. It asks the user service and caches the answers.
//
// It promises:
//   - A cached answer is returned immediately, also while the user service is down.
//   - After a change is announced, older answers are no longer returned.
//   - Memory is bounded, whatever hosts are requested.
//   - Requests for many unknown hosts reach the user service only a few at a time.
package tenant

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"

	"connectrpc.com/connect"
	"golang.org/x/sync/singleflight"

	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/api/gen/workspace/v1/workspacev1connect"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/httpserver"
)

// Workspace is a workspace as the gateway needs it.
type Workspace struct {
	ID    string `json:"id"`
	Slug  string `json:"slug"`
	Title string `json:"title"`
	// Host and PublicURL are the arguments of site.Origin.
	Host      string `json:"host"`
	PublicURL string `json:"publicUrl"`
	// Suspended workspaces reject all requests.
	Suspended bool `json:"suspended"`
	// Moving means that it is suspended here because it runs in another stack.
	Moving bool `json:"moving"`
	// Unavailable means that it is suspended because its data is missing or being recovered.
	Unavailable bool `json:"unavailable"`
	// DataID is the identity of its data; empty without the operator.
	DataID string `json:"dataId"`
	// RequestsPerMinute is the request limit; 0 means none.
	RequestsPerMinute int `json:"requestsPerMinute"`
	// APITokensForbidden means that API tokens are not accepted.
	APITokensForbidden bool `json:"apiTokensForbidden"`
	// Forward is the gateway of another stack in which the workspace runs. The other fields are then
	// empty.
	Forward *url.URL `json:"-"`
}

const (
	knownFor = 30 * time.Second
	// closedFor is for a workspace that is moving or unavailable. No event announces its forward, or that
	// its database is back.
	closedFor  = time.Second
	unknownFor = 5 * time.Second
	maxKnown   = 10_000
	maxUnknown = 1_000
	// maxLookups run at once. The others wait for up to half of the timeout.
	maxLookups = 16
	maxAnswer  = 64 << 10
)

// ErrUnknown returns errs.NotFound "workspace-not-found".
func ErrUnknown() *errs.Error {
	return errs.NotFound("workspace-not-found", "There is no workspace at this address.")
}

// ErrSuspended returns errs.Unavailable "workspace-suspended", "workspace-moving" or "workspace-unavailable".
func (w Workspace) ErrSuspended() *errs.Error {
	if w.Unavailable {
		return httpserver.ErrDataMissing()
	}
	if w.Moving {
		return errs.Unavailable("workspace-moving", "This workspace is moving. Please try again in a moment.").WithRetryAfter(time.Second)
	}
	return errs.Unavailable("workspace-suspended",
		"This workspace is suspended. Its data is kept. Ask its administrator why it is suspended and for how long.").
		WithRetryAfter(time.Minute)
}

func (w Workspace) cachedFor() time.Duration {
	if w.Moving || w.Unavailable {
		return closedFor
	}
	return knownFor
}

// Directory finds workspaces by host. Its methods are safe for concurrent use.
type Directory struct {
	// Forwards, if set before the first use, finds hosts whose workspace runs in another stack.
	Forwards workspacev1connect.ForwardServiceClient

	url     string
	client  *http.Client
	timeout time.Duration
	now     func() time.Time
	flight  singleflight.Group
	places  chan struct{}

	mu      sync.Mutex
	known   map[string]entry
	unknown map[string]time.Time // host → expiry
	asking  map[*question]struct{}
	closed  bool
	renewal sync.WaitGroup
}

type entry struct {
	workspace Workspace
	until     time.Time
}

// question is a running request, with the workspaces that changed since it began.
type question struct{ changed []change }

// change has the arguments of Changed.
type change struct {
	id    string
	names []string
}

// affects reports whether host may lead to another answer than w now.
func (c change) affects(host string, w Workspace) bool {
	label, _, _ := strings.Cut(host, ".")
	return w.ID == c.id || slices.Contains(c.names, host) || slices.Contains(c.names, label)
}

// New returns a directory that asks the user service at base through transport. timeout limits a lookup.
func New(base string, transport http.RoundTripper, timeout time.Duration, now func() time.Time) *Directory {
	return &Directory{
		url:     strings.TrimSuffix(base, "/") + "/api/v1/workspace",
		client:  &http.Client{Transport: transport},
		timeout: timeout,
		now:     now,
		places:  make(chan struct{}, maxLookups),
		known:   make(map[string]entry),
		unknown: make(map[string]time.Time),
		asking:  make(map[*question]struct{}),
	}
}

// Find returns the workspace for host, the value of a Host header. It returns ErrUnknown, or
// errs.Unavailable if the host is not cached and the user service is down.
func (d *Directory) Find(ctx context.Context, host string) (Workspace, error) {
	name, ok := hostName(host)
	if !ok {
		return Workspace{}, ErrUnknown()
	}
	w, answer, err := d.look(ctx, name)
	if answer == nil {
		return w, err
	}
	select {
	case r := <-answer:
		w, _ = r.Val.(Workspace)
		return w, r.Err
	case <-ctx.Done():
		return Workspace{}, ctx.Err()
	}
}

// CachedID returns the id of the workspace at host, or the address of its own stack, or "" if neither is cached.
func (d *Directory) CachedID(host string) string {
	name, _ := hostName(host)
	d.mu.Lock()
	defer d.mu.Unlock()
	w := d.known[name].workspace
	if w.Forward != nil {
		return w.Forward.Host
	}
	return w.ID
}

// Changed drops cached answers for a workspace, and for hosts that it may have taken: those with one of
// its names, which are its slug and its own host, and those without a workspace. It also makes running requests
// discard their answers about them.
func (d *Directory) Changed(id string, names ...string) {
	c := change{id, names}
	d.mu.Lock()
	defer d.mu.Unlock()
	for name, e := range d.known {
		if c.affects(name, e.workspace) {
			delete(d.known, name)
		}
	}
	clear(d.unknown)
	for q := range d.asking {
		q.changed = append(q.changed, c)
	}
}

// Close waits for running requests.
func (d *Directory) Close() {
	d.mu.Lock()
	d.closed = true
	d.mu.Unlock()
	d.renewal.Wait()
	d.client.CloseIdleConnections()
}

// hostName returns host in lower case without its port, and whether it can be a workspace's host.
func hostName(host string) (string, bool) {
	if name, _, err := net.SplitHostPort(host); err == nil {
		host = name
	}
	host = strings.ToLower(strings.TrimSuffix(host, "."))
	if host == "" || len(host) > 253 || strings.HasSuffix(host, ".") {
		return "", false
	}
	for _, c := range []byte(host) {
		if (c < 'a' || c > 'z') && (c < '0' || c > '9') && c != '-' && c != '.' && c != ':' {
			return "", false
		}
	}
	return host, true
}

// look returns what is cached for name, or else a channel for the answer. A stale entry is renewed in
// the background, and remains valid if that fails.
func (d *Directory) look(ctx context.Context, name string) (Workspace, <-chan singleflight.Result, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	now := d.now()
	if e, ok := d.known[name]; ok {
		if !now.Before(e.until) && !d.closed {
			d.known[name] = entry{e.workspace, now.Add(time.Second)} // one request at a time, not one for each caller
			answer := d.lookup(ctx, name)
			d.renewal.Go(func() { <-answer })
		}
		return e.workspace, nil, nil
	}
	if until, ok := d.unknown[name]; ok && now.Before(until) {
		return Workspace{}, nil, ErrUnknown()
	}
	return Workspace{}, d.lookup(ctx, name), nil
}

// lookup starts or joins the request for name. The caller holds d.mu, so no request has ended since it read the cache.
func (d *Directory) lookup(ctx context.Context, name string) <-chan singleflight.Result {
	return d.flight.DoChan(name, func() (any, error) {
		return d.askAndKeep(context.WithoutCancel(ctx), name) // shared: a caller that leaves must not end it
	})
}

func (d *Directory) askAndKeep(ctx context.Context, name string) (Workspace, error) {
	ctx, cancel := context.WithTimeout(ctx, d.timeout)
	defer cancel()
	select {
	case d.places <- struct{}{}:
		defer func() { <-d.places }()
	case <-time.After(d.timeout / 2):
		return Workspace{}, ErrUnavailable(errors.New("too many lookups at once"))
	}
	for {
		q := d.begin()
		w, err := d.ask(ctx, name)
		if w.Suspended || errs.KindOf(err) == errs.KindNotFound { // a released workspace is suspended, too
			w, err = d.forwardOr(ctx, name, w, err)
		}
		if d.keep(name, q, w, err) {
			return w, err
		}
	}
}

func (d *Directory) begin() *question {
	d.mu.Lock()
	defer d.mu.Unlock()
	q := &question{}
	d.asking[q] = struct{}{}
	return q
}

// keep caches the answer to q. It returns false if the workspace changed meanwhile: the answer may
// be outdated, and callers that arrived after the change may be waiting for it.
func (d *Directory) keep(name string, q *question, w Workspace, err error) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	delete(d.asking, q)
	switch {
	case err == nil && slices.ContainsFunc(q.changed, func(c change) bool { return c.affects(name, w) }),
		errs.KindOf(err) == errs.KindNotFound && len(q.changed) > 0:
		return false
	case err == nil:
		delete(d.unknown, name)
		makeRoom(d.known, maxKnown)
		d.known[name] = entry{w, d.now().Add(w.cachedFor())}
	case errs.KindOf(err) == errs.KindNotFound && d.known[name].workspace.DataID != "":
		lost := d.known[name].workspace // the event of a deletion drops the entry
		lost.Suspended, lost.Unavailable = true, true
		d.known[name] = entry{lost, d.now().Add(closedFor)}
	case errs.KindOf(err) == errs.KindNotFound:
		delete(d.known, name)
		makeRoom(d.unknown, maxUnknown)
		d.unknown[name] = d.now().Add(unknownFor)
	}
	d.flight.Forget(name) // callers that arrive after the next change must not get this answer
	return true
}

// makeRoom drops an arbitrary entry if the map is full.
func makeRoom[V any](m map[string]V, limit int) {
	for name := range m {
		if len(m) < limit {
			return
		}
		delete(m, name)
	}
}

func (d *Directory) ask(ctx context.Context, name string) (Workspace, error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, d.url, nil)
	if err != nil {
		return Workspace{}, fmt.Errorf("workspace request: %w", err)
	}
	req.Host = name
	if strings.Contains(name, ":") {
		req.Host = "[" + name + "]"
	}
	res, err := d.client.Do(req)
	if err != nil {
		return Workspace{}, ErrUnavailable(err)
	}
	defer func() { _ = res.Body.Close() }() // read completely, or not needed
	switch {
	case res.StatusCode == http.StatusNotFound:
		return Workspace{}, ErrUnknown()
	case res.StatusCode != http.StatusOK:
		return Workspace{}, ErrUnavailable(fmt.Errorf("the user service returned %s", res.Status))
	}
	var w Workspace
	if err := json.NewDecoder(io.LimitReader(res.Body, maxAnswer)).Decode(&w); err != nil {
		return Workspace{}, ErrUnavailable(fmt.Errorf("the user service's workspace: %w", err))
	}
	if w.ID == "" {
		return Workspace{}, ErrUnavailable(errors.New("the user service's workspace has no id"))
	}
	return w, nil
}

// forwardOr returns the forward for name if there is one, and otherwise local and its error.
func (d *Directory) forwardOr(ctx context.Context, name string, local Workspace, localErr error) (Workspace, error) {
	if d.Forwards == nil {
		return local, localErr
	}
	found, err := d.Forwards.FindForward(ctx, connect.NewRequest(&workspacev1.FindForwardRequest{Host: name}))
	switch {
	case err != nil:
		return Workspace{}, ErrUnavailable(err)
	case found.Msg.GetTarget() == "":
		return local, localErr
	}
	target, err := url.Parse(found.Msg.GetTarget())
	if err != nil {
		return Workspace{}, ErrUnavailable(err)
	}
	return Workspace{Forward: target}, nil
}

// ErrUnavailable returns errs.Unavailable "upstream-unavailable".
func ErrUnavailable(cause error) error {
	return errs.Unavailable("upstream-unavailable", "Part of the service is unavailable. Please try again.").
		WithCause(cause).WithRetryAfter(time.Second)
}
