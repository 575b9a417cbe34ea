// Package apitoken lets programs use the API with API tokens. It exchanges each for a short-lived
// access token at the user service, and decides what its scope allows.
//
// It promises:
//   - A request costs no call to the user service, except one for each token every few minutes.
//   - Mistyped tokens and those that were just refused cause no call either.
//   - While the user service is down, tokens in use remain valid as long as sessions do.
//
// Imports the generated client and internal packages.
package apitoken

import (
	"context"
	"net/netip"
	"strings"
	"time"

	"connectrpc.com/connect"
	"golang.org/x/sync/singleflight"

	userv1 "noteworks.dev/services/api/gen/user/v1"
	"noteworks.dev/services/api/gen/user/v1/userv1connect"
	"noteworks.dev/services/internal/auth"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/secret"
)

const (
	// renewBefore is how long before its expiry an access token is replaced.
	renewBefore = 30 * time.Second
	// renewPause is the interval between attempts to replace one that is still valid.
	renewPause = 5 * time.Second
	// refusedFor is how long a refusal is repeated without a call. It limits programs that go on with
	// an ended token.
	refusedFor = 10 * time.Second
)

// Exchange returns access tokens for API tokens. Its methods are safe for concurrent use.
type Exchange struct {
	issuer  userv1connect.TokenServiceClient
	now     func() time.Time
	flight  singleflight.Group
	granted *auth.Cache[grant]
	refused *auth.Cache[error]
}

// grant is the access token for an API token, which ends at ends.
type grant struct {
	access                 string
	renewAt, expires, ends time.Time
}

// NewExchange returns an exchange that asks issuer.
func NewExchange(issuer userv1connect.TokenServiceClient, now func() time.Time) *Exchange {
	return &Exchange{issuer: issuer, now: now, granted: auth.NewCache[grant](), refused: auth.NewCache[error]()}
}

// Is reports whether token is meant to be an API token.
func Is(token string) bool { return strings.HasPrefix(token, secret.APIToken) }

// IsOfApp reports whether token is meant to be one that an app got by OAuth. Access takes those too.
func IsOfApp(token string) bool { return strings.HasPrefix(token, secret.AppToken) }

// Access returns the access token for an API token that a client at the address from uses in
// workspace. It returns errs.Unauthenticated "invalid-token" or "token-expired", and
// errs.Unavailable if the user service is needed and down.
func (x *Exchange) Access(ctx context.Context, workspace string, from netip.Addr, token string) (string, error) {
	if !secret.Valid(secret.APIToken, token) && !secret.Valid(secret.AppToken, token) {
		return "", errs.Unauthenticated("invalid-token", "The API token is incomplete or mistyped.")
	}
	key, now := workspace+" "+token, x.now()
	if err, ok := x.refused.Get(key, now); ok {
		return "", err
	}
	have, known := x.granted.Get(key, now)
	switch {
	case known && !now.Before(have.ends):
		return "", errs.Unauthenticated("token-expired", "The API token has expired. Create a new one in the settings.")
	case known && now.Before(have.renewAt):
		return have.access, nil
	case known && now.Before(have.expires):
		x.keep(key, have, now.Add(renewPause)) // other requests use this one meanwhile
	}
	request := &userv1.ExchangeTokenRequest{WorkspaceId: workspace, ApiToken: token}
	if from.IsValid() {
		request.ClientAddress = from.String()
	}
	got, err := x.shared(ctx, key, have, request)
	if err != nil && known && !final(err) {
		return have.access, nil // the verifier knows how long it is accepted during an outage
	}
	return got.access, err
}

// final reports whether err is the user service's decision about the token.
func final(err error) bool {
	kind := errs.KindOf(err)
	return kind == errs.KindUnauthenticated || kind == errs.KindForbidden
}

// shared asks once for all requests that wait for the same token. have is what the caller found in the cache.
func (x *Exchange) shared(ctx context.Context, key string, have grant, request *userv1.ExchangeTokenRequest) (grant, error) {
	answer := x.flight.DoChan(key, func() (any, error) {
		// Another exchange may have ended since the caller read the cache.
		if err, ok := x.refused.Get(key, x.now()); ok {
			return grant{}, err
		}
		if got, ok := x.granted.Get(key, x.now()); ok && got.expires.After(have.expires) {
			return got, nil
		}
		return x.ask(context.WithoutCancel(ctx), key, request) // a caller that leaves must not end it; the client has its own timeout
	})
	select {
	case r := <-answer:
		got, _ := r.Val.(grant)
		return got, r.Err
	case <-ctx.Done():
		return grant{}, ctx.Err()
	}
}

func (x *Exchange) ask(ctx context.Context, key string, request *userv1.ExchangeTokenRequest) (grant, error) {
	res, err := x.issuer.ExchangeToken(ctx, connect.NewRequest(request))
	now := x.now()
	if err != nil {
		if final(err) {
			x.refused.Put(key, err, now, now.Add(refusedFor))
		}
		return grant{}, err
	}
	got := grant{
		access: res.Msg.GetAccessToken(), expires: now.Add(res.Msg.GetExpiresIn().AsDuration()), ends: now.Add(res.Msg.GetApiTokenExpiresIn().AsDuration()),
	}
	x.keep(key, got, got.expires.Add(-renewBefore))
	return got, nil
}

// keep stores g for as long as an access token can be accepted, which is longer during an outage.
func (x *Exchange) keep(key string, g grant, renewAt time.Time) {
	g.renewAt = renewAt
	x.granted.Put(key, g, x.now(), g.expires.Add(auth.OutageGrace))
}
