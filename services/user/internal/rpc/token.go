package rpc

import (
	"context"
	"net/netip"
	"time"

	"connectrpc.com/connect"
	"google.golang.org/protobuf/types/known/durationpb"

	userv1 "noteworks.dev/services/api/gen/user/v1"
	"noteworks.dev/services/api/gen/user/v1/userv1connect"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/rpc"
	"noteworks.dev/services/user/internal/apitoken"
	"noteworks.dev/services/user/internal/ratelimit"
)

// MountTokens adds the exchange of API tokens to s. attempts limits it by client address.
func MountTokens(s *rpc.Server, tokens apitoken.Tokens, attempts *ratelimit.Shared) {
	s.Mount(userv1connect.NewTokenServiceHandler(&tokenService{tokens: tokens, attempts: attempts}, s.Options()...))
	s.AllowAnyone(userv1connect.TokenServiceExchangeTokenProcedure)
}

type tokenService struct {
	tokens   apitoken.Tokens
	attempts *ratelimit.Shared
}

func (s *tokenService) ExchangeToken(ctx context.Context, req *connect.Request[userv1.ExchangeTokenRequest]) (*connect.Response[userv1.AccessToken], error) {
	if req.Msg.GetApiToken() == "" {
		return nil, apitoken.ErrInvalid
	}
	in, err := tenantID(req.Msg.GetWorkspaceId())
	if err != nil {
		return nil, err
	}
	client, err := netip.ParseAddr(req.Msg.GetClientAddress())
	if err != nil && req.Msg.GetClientAddress() != "" { // all clients without an address share one limit
		return nil, errs.Invalid("invalid-client-address", "client_address should be an IP address.").WithField("client_address")
	}
	wait, err := s.attempts.Take(ctx, ratelimit.Network(client))
	if err != nil {
		return nil, err
	}
	if wait > 0 {
		return nil, errs.RateLimited("rate-limited", "Too many API tokens from this address. Please wait a moment.").WithRetryAfter(max(wait, time.Second))
	}
	access, left, err := s.tokens.Exchange(ctx, in, req.Msg.GetApiToken(), req.Msg.GetClientAddress())
	if err != nil {
		return nil, err
	}
	return connect.NewResponse(&userv1.AccessToken{
		AccessToken: access.Token, ExpiresIn: durationpb.New(access.Expires), ApiTokenExpiresIn: durationpb.New(left),
	}), nil
}
