package smoke

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"time"
)

const (
	requestTimeout = 15 * time.Second
	// word is in no other note of a new workspace.
	word = "marmot"
)

// A session calls the REST API at the gateway's Service, with the workspace's public host name.
type session struct{ gateway, host, token string }

func (s *session) signIn(ctx context.Context, publicURL, email, password string) error {
	public, err := url.Parse(publicURL)
	if err != nil {
		return err
	}
	s.host = public.Host
	var response struct{ AccessToken string }
	credentials := map[string]string{"email": email, "password": password}
	err = s.call(ctx, http.MethodPost, "/auth/login", credentials, &response)
	s.token = response.AccessToken
	return err
}

func (s *session) write(ctx context.Context) error {
	return s.call(ctx, http.MethodPost, "/notes", map[string]string{"title": "Test", "body": word}, &struct{}{})
}

func (s *session) search(ctx context.Context) error {
	var page struct{ Items []json.RawMessage }
	if err := s.call(ctx, http.MethodGet, "/notes?q="+word, nil, &page); err != nil {
		return err
	}
	if len(page.Items) == 0 {
		return errors.New("the note is not in the index: check NATS, and the log of the note service")
	}
	return nil
}

func (s *session) call(ctx context.Context, method, path string, body, result any) error {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	var content bytes.Buffer
	if body != nil {
		if err := json.NewEncoder(&content).Encode(body); err != nil {
			return err
		}
	}
	request, err := http.NewRequestWithContext(ctx, method, s.gateway+"/api/v1"+path, &content)
	if err != nil {
		return err
	}
	request.Host = s.host
	request.Header.Set("Content-Type", "application/json")
	if s.token != "" {
		request.Header.Set("Authorization", "Bearer "+s.token)
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return err
	}
	defer func() { _ = response.Body.Close() }()
	if response.StatusCode >= http.StatusMultipleChoices {
		problem, _ := io.ReadAll(io.LimitReader(response.Body, 1<<10))
		return fmt.Errorf("%s: %s", response.Status, problem)
	}
	return json.NewDecoder(response.Body).Decode(result)
}
