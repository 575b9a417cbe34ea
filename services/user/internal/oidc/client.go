// Package oidc speaks OpenID Connect to identity providers; its Client is an identity.Client.
//
// It guarantees:
//   - Each call ends within a few seconds, whatever the provider does.
//   - Requests go to https addresses only; to http only at the host of one provider, for
//     development.
//   - Providers are asked for their addresses once an hour, and for new keys when they use them.
//
// Imports go-oidc, oauth2, OpenTelemetry, telemetry and the package identity.
package oidc

import (
	"context"
	"errors"
	"net/http"
	"net/url"
	"slices"
	"time"

	"golang.org/x/oauth2"

	"noteworks.dev/services/telemetry"
	"noteworks.dev/services/user/internal/identity"
)

// timeout of a call with all its requests. It leaves time within the 8 s that the web app waits for
// a new access token.
const timeout = 4 * time.Second

// Client is safe for concurrent use.
type Client struct {
	http      *http.Client
	now       func() time.Time
	providers providers
}

// New returns a client. If the issuer plain has an http address, requests to its host need no TLS.
func New(plain string, now func() time.Time, tel *telemetry.Telemetry) *Client {
	host := ""
	if u, err := url.Parse(plain); err == nil && u.Scheme == "http" {
		host = u.Host
	}
	return &Client{now: now, http: &http.Client{
		Transport:     guard{next: traced(newTransport(), tel), plain: host},
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
		Timeout:       timeout,
	}}
}

// Close closes idle connections.
func (c *Client) Close() { c.http.CloseIdleConnections() }

// Begin returns the address at which the person signs in.
func (c *Client) Begin(ctx context.Context, at identity.Provider, callback string, a identity.Attempt) (string, identity.Attempt, error) {
	ctx, cancel := c.call(ctx)
	defer cancel()
	p, err := c.provider(ctx, at.Issuer)
	if err != nil {
		return "", identity.Attempt{}, err
	}
	a.State, a.Nonce, a.Verifier = oauth2.GenerateVerifier(), oauth2.GenerateVerifier(), oauth2.GenerateVerifier()
	if a.Test {
		a.State = identity.TestState + a.State
	}
	return p.client(at, callback, a.Fewer).AuthCodeURL(a.State, p.options(at, a)...), a, nil
}

// Renew replaces a refresh token. Providers refuse it for people who were deactivated.
func (c *Client) Renew(ctx context.Context, at identity.Provider, g identity.Grant) (identity.Secret, []string, error) {
	ctx, cancel := c.call(ctx)
	defer cancel()
	p, err := c.provider(ctx, at.Issuer)
	if err != nil {
		return "", nil, err
	}
	fresh, err := p.client(at, "", 0).TokenSource(ctx, &oauth2.Token{RefreshToken: string(g.Refresh)}).Token()
	if withdrawn(err) {
		return "", nil, errors.Join(identity.ErrWithdrawn, brief(err))
	}
	if err != nil {
		return "", nil, unavailable(err)
	}
	return identity.Secret(fresh.RefreshToken), c.groupsAfterRenewal(ctx, p, at, g.ID.Subject, fresh), nil
}

// call returns ctx with the timeout of a call, and with the client for the libraries.
func (c *Client) call(ctx context.Context) (context.Context, context.CancelFunc) {
	return context.WithTimeout(context.WithValue(ctx, oauth2.HTTPClient, c.http), timeout)
}

// withdrawn reports whether the provider definitely refused a refresh token. Dex says invalid_request, and Entra
// interaction_required.
func withdrawn(err error) bool {
	refused, answered := errors.AsType[*oauth2.RetrieveError](err)
	return answered && (refused.ErrorCode == "invalid_grant" ||
		refused.Response.StatusCode == http.StatusBadRequest && slices.Contains([]string{"invalid_request", "interaction_required"}, refused.ErrorCode))
}

func unavailable(err error) error {
	return identity.ErrUnavailable.WithCause(identity.Advice{Said: brief(err).Error(), Change: "Check the issuer (OIDC_ISSUER), and that the user service can reach and trust it."})
}

// brief shortens err, which may contain the provider's whole response.
func brief(err error) error {
	const most = 300
	text := err.Error()
	return errors.New(text[:min(len(text), most)])
}
