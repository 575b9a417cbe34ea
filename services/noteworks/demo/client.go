package demo

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strings"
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
	req, err := http.NewRequestWithContext(ctx, method, c.url+"/api/v1/"+path, &content)
	if err != nil {
		return err
	}
	req.Header.Set("Content-Type", "application/json")
	req.Header.Set("User-Agent", "noteworks demo")
	if c.AccessToken != "" {
		req.Header.Set("Authorization", "Bearer "+c.AccessToken)
	}
	res, err := http.DefaultClient.Do(req)
	if err != nil {
		return err
	}
	defer func() { _ = res.Body.Close() }() // it was only read
	if res.StatusCode >= http.StatusMultipleChoices {
		var problem struct{ Detail string }
		_ = json.NewDecoder(res.Body).Decode(&problem) // without one, the status has to do
		if res.StatusCode < http.StatusInternalServerError {
			return fmt.Errorf("%w with %s: %s", errRefused, res.Status, problem.Detail)
		}
		return fmt.Errorf("%s: %s", res.Status, problem.Detail)
	}
	if response == nil {
		return nil
	}
	return json.NewDecoder(res.Body).Decode(response)
}
