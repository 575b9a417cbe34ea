package terminal

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"time"

	"github.com/google/uuid"

	"noteworks.dev/services/internal/retry"
)

// api is a client of a workspace.
type api struct {
	account
	client *http.Client
}

// newAPI finds *.localhost on this machine, as browsers do. It follows no redirect, which would turn a change into a
// request to read.
func newAPI(to account) *api {
	dialer := &net.Dialer{Timeout: 10 * time.Second}
	return &api{account: to, client: &http.Client{
		Transport: &http.Transport{
			Proxy: http.ProxyFromEnvironment, ForceAttemptHTTP2: true, ResponseHeaderTimeout: time.Minute,
			DialContext: func(ctx context.Context, network, addr string) (net.Conn, error) {
				if host, port, err := net.SplitHostPort(addr); err == nil && strings.HasSuffix(host, ".localhost") {
					addr = net.JoinHostPort("localhost", port)
				}
				return dialer.DialContext(ctx, network, addr)
			},
		},
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}}
}

// refusal is an answer of the API that is no success.
type refusal struct {
	Code, Detail string
	status       int
	wait         time.Duration // before another attempt; 0 if there is no point in one
}

func (r *refusal) Error() string {
	if r.status == http.StatusUnauthorized {
		return r.Detail + " To sign in: noteworks login URL"
	}
	return r.Detail + " (" + r.Code + ")"
}

// call sends a body as JSON, unless it is nil, and reads the answer.
func (a *api) call(ctx context.Context, method, path string, body, answer any) error {
	res, err := a.open(ctx, method, path, body)
	if err != nil {
		return err
	}
	defer func() { _ = res.Close() }() // it was only read
	if err := json.NewDecoder(res).Decode(answer); err != nil {
		return fmt.Errorf("%s does not respond like a Noteworks server: %w", a.URL, err)
	}
	return nil
}

// open returns the body of a successful answer. It tries again if the server asks for that. Every change of this
// package has a key, so it is made once.
func (a *api) open(ctx context.Context, method, path string, body any) (io.ReadCloser, error) {
	const attempts, longestWait = 4, 10 * time.Second
	key := uuid.NewString()
	for attempt := 1; ; attempt++ {
		res, err := a.send(ctx, method, path, key, body)
		var refused *refusal
		if !errors.As(err, &refused) || refused.wait == 0 || refused.wait > longestWait || attempt == attempts {
			return res, err
		}
		select {
		case <-time.After(refused.wait):
		case <-ctx.Done():
			return nil, err
		}
	}
}

func (a *api) send(ctx context.Context, method, path, key string, body any) (io.ReadCloser, error) {
	var content bytes.Buffer
	header := http.Header{"Authorization": {"Bearer " + a.Token}, "User-Agent": {"noteworks"}}
	if body != nil {
		e := json.NewEncoder(&content)
		if e.SetEscapeHTML(false); e.Encode(body) != nil {
			return nil, errors.New("the request cannot be written as JSON")
		}
		header.Set("Content-Type", "application/json")
		header.Set("Idempotency-Key", key)
	}
	req, err := http.NewRequestWithContext(ctx, method, a.URL+"/api/v1/"+path, &content)
	if err != nil {
		return nil, err
	}
	req.Header = header
	res, err := a.client.Do(req)
	if err != nil {
		return nil, fmt.Errorf("%s does not respond: %w", a.URL, errors.Unwrap(err))
	}
	if res.StatusCode < http.StatusMultipleChoices {
		return res.Body, nil
	}
	defer func() { _ = res.Body.Close() }() // it was only read
	return nil, a.refusalOf(res, path)
}

func (a *api) refusalOf(res *http.Response, path string) error {
	if to := res.Header.Get("Location"); to != "" {
		return fmt.Errorf("%s leads to %s. Sign in with that address", a.URL, strings.TrimSuffix(to, "/api/v1/"+path))
	}
	r := &refusal{status: res.StatusCode, wait: retry.After(res.Header, time.Now())}
	if err := json.NewDecoder(io.LimitReader(res.Body, 1<<20)).Decode(r); err != nil || r.Code == "" {
		return fmt.Errorf("%s responds with %s, and is probably not a Noteworks server", a.URL, res.Status)
	}
	r.Detail = cmp.Or(r.Detail, res.Status)
	return r
}
