package demo

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"

	"noteworks.dev/services/internal/retry"
)

type object = map[string]any

var errRefused = errors.New("refused")

// client is a person who has signed in.
type client struct {
	url         string
	AccessToken string
	User        struct{ ID, Name string }
}

// signIn takes "login" or "register".
func signIn(ctx context.Context, url, how string, credentials any) (*client, error) {
	c := &client{url: url}
	return c, c.call(ctx, http.MethodPost, "auth/"+how, credentials, c)
}

func (c *client) mention() string {
	name := strings.NewReplacer("[", "", "]", "", `\`, "", `"`, "").Replace(c.User.Name)
	return "[@" + name + "](/people/" + c.User.ID + ")"
}

// call sends a body and reads the response, unless they are nil.
func (c *client) call(ctx context.Context, method, path string, body, response any) error {
	var content bytes.Buffer
	if body != nil {
		if err := json.NewEncoder(&content).Encode(body); err != nil {
			return err
		}
	}
	res, err := c.sendWithRetries(ctx, method, path, content.Bytes())
	if err != nil {
		return err
	}
	defer func() { _ = res.Body.Close() }() // it was only read
	if res.StatusCode >= http.StatusMultipleChoices {
		var problem struct{ Detail string }
		_ = json.NewDecoder(res.Body).Decode(&problem) // without one, the status has to do
		detail := strings.TrimSuffix(problem.Detail, ".")
		if res.StatusCode < http.StatusInternalServerError {
			return fmt.Errorf("%w with %s: %s", errRefused, res.Status, detail)
		}
		return fmt.Errorf("%s: %s", res.Status, detail)
	}
	if response == nil {
		return nil
	}
	return json.NewDecoder(res.Body).Decode(response)
}

// sendWithRetries repeats a request that gets 503, as it can while a slow machine starts the services.
func (c *client) sendWithRetries(ctx context.Context, method, path string, body []byte) (*http.Response, error) {
	const tries, longestWait = 10, 5 * time.Second
	for try := 1; ; try++ {
		res, err := c.send(ctx, method, path, body)
		if err != nil {
			return nil, err
		}
		wait := cmp.Or(retry.After(res.Header, time.Now()), time.Second)
		if res.StatusCode != http.StatusServiceUnavailable || try == tries || wait > longestWait {
			return res, nil
		}
		_ = res.Body.Close() // it is not needed
		select {
		case <-time.After(wait):
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
}

func (c *client) send(ctx context.Context, method, path string, body []byte) (*http.Response, error) {
	req, err := http.NewRequestWithContext(ctx, method, c.url+"/api/v1/"+path, bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	req.Header.Set("Content-Type", "application/json")
	req.Header.Set("User-Agent", "noteworks demo")
	if c.AccessToken != "" {
		req.Header.Set("Authorization", "Bearer "+c.AccessToken)
	}
	return http.DefaultClient.Do(req)
}
