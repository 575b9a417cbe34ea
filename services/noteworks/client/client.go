// Package client calls the public API of a workspace, for the commands of noteworks.
package client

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

// Client acts as one person in one workspace.
type Client struct {
	// Attempts is how often a request is sent to a server that is busy.
	Attempts int

	url, token string
	http       *http.Client
}

// New returns a client that finds *.localhost on this machine, as browsers do. It follows no redirect, which would
// turn a change into a request to read. The token is empty for signing in.
func New(url, token string) *Client {
	const attempts = 4
	dialer := &net.Dialer{Timeout: 10 * time.Second}
	return &Client{Attempts: attempts, url: url, token: token, http: &http.Client{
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

// Close closes the idle connections.
func (c *Client) Close() { c.http.CloseIdleConnections() }

// RefusalError is a response of the API that is no success.
type RefusalError struct {
	Code, Detail string
	Status       int           `json:"-"`
	wait         time.Duration // before another attempt; 0 if there is no point in one
}

func (r *RefusalError) Error() string {
	if r.Status == http.StatusUnauthorized {
		return r.Detail + " To sign in: noteworks login URL"
	}
	return r.Detail + " (" + r.Code + ")"
}

// Call sends a body as JSON, or bytes as they are, and reads the answer, unless they are nil. The path follows
// /api/v1/.
func (c *Client) Call(ctx context.Context, method, path string, body, answer any) error {
	res, err := c.Open(ctx, method, path, body)
	if err != nil {
		return err
	}
	defer func() { _ = res.Close() }() // it was only read
	if answer == nil {
		return nil
	}
	if err := json.NewDecoder(res).Decode(answer); err != nil {
		return fmt.Errorf("%s does not respond like a Noteworks server: %w", c.url, err)
	}
	return nil
}

// Open returns the body of a successful response. It tries again if the server asks for that. Every change has a
// key, so it is made once.
func (c *Client) Open(ctx context.Context, method, path string, body any) (io.ReadCloser, error) {
	const longestWait = 10 * time.Second
	key := uuid.NewString()
	for attempt := 1; ; attempt++ {
		res, err := c.send(ctx, method, path, key, body)
		var refused *RefusalError
		if !errors.As(err, &refused) || refused.wait == 0 || refused.wait > longestWait || attempt >= c.Attempts {
			return res, err
		}
		select {
		case <-time.After(refused.wait):
		case <-ctx.Done():
			return nil, err
		}
	}
}

func (c *Client) send(ctx context.Context, method, path, key string, body any) (io.ReadCloser, error) {
	var content bytes.Buffer
	header := http.Header{"User-Agent": {"noteworks"}}
	if c.token != "" {
		header.Set("Authorization", "Bearer "+c.token)
	}
	if file, is := body.([]byte); is {
		content.Write(file)
		header.Set("Content-Type", "application/octet-stream")
	} else if body != nil {
		e := json.NewEncoder(&content)
		if e.SetEscapeHTML(false); e.Encode(body) != nil {
			return nil, errors.New("the request cannot be written as JSON")
		}
		header.Set("Content-Type", "application/json")
		header.Set("Idempotency-Key", key)
	}
	req, err := http.NewRequestWithContext(ctx, method, c.url+"/api/v1/"+path, &content)
	if err != nil {
		return nil, err
	}
	req.Header = header
	res, err := c.http.Do(req)
	if err != nil {
		return nil, fmt.Errorf("%s does not respond: %w", c.url, errors.Unwrap(err))
	}
	if res.StatusCode < http.StatusMultipleChoices {
		return res.Body, nil
	}
	defer func() { _ = res.Body.Close() }() // it was only read
	return nil, c.refusalOf(res, path)
}

func (c *Client) refusalOf(res *http.Response, path string) error {
	if to := res.Header.Get("Location"); to != "" && res.StatusCode < http.StatusBadRequest {
		return fmt.Errorf("%s leads to %s. Sign in with that address", c.url, strings.TrimSuffix(to, "/api/v1/"+path))
	}
	r := &RefusalError{Status: res.StatusCode, wait: retry.After(res.Header, time.Now())}
	if r.Status == http.StatusServiceUnavailable { // a proxy sends it too, without a code or a time
		r.Code, r.wait = "upstream-unavailable", cmp.Or(r.wait, time.Second)
	}
	_ = json.NewDecoder(io.LimitReader(res.Body, 1<<20)).Decode(r) // what is no problem document leaves the code alone
	if r.Code == "" {
		return fmt.Errorf("%s responds with %s, and is probably not a Noteworks server", c.url, res.Status)
	}
	r.Detail = cmp.Or(r.Detail, res.Status)
	return r
}
