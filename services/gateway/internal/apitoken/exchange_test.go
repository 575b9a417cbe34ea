package apitoken_test

import (
	"context"
	"net/netip"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect"
	"google.golang.org/protobuf/types/known/durationpb"

	userv1 "noteworks.dev/services/api/gen/user/v1"
	"noteworks.dev/services/api/gen/user/v1/userv1connect"
	"noteworks.dev/services/gateway/internal/apitoken"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/secret"
)

// issuer counts its calls, and knows only the workspace "here".
type issuer struct {
	userv1connect.TokenServiceClient
	calls atomic.Int64
}

func (i *issuer) ExchangeToken(_ context.Context, req *connect.Request[userv1.ExchangeTokenRequest]) (*connect.Response[userv1.AccessToken], error) {
	i.calls.Add(1)
	if req.Msg.GetWorkspaceId() != "here" {
		return nil, errs.Unauthenticated("invalid-token", "wrong")
	}
	hour := durationpb.New(time.Hour)
	return connect.NewResponse(&userv1.AccessToken{AccessToken: "access", ExpiresIn: hour, ApiTokenExpiresIn: hour}), nil
}

// The issuer responds at once, so that some requests arrive just as its response is stored.
func TestConcurrentRequestsCauseOneExchange(t *testing.T) {
	t.Parallel()
	const tokens = 5000
	for workspace, want := range map[string]string{"here": "access", "there": ""} {
		i := &issuer{}
		x := apitoken.NewExchange(i, func() time.Time { return time.Unix(1e9, 0) })
		for range tokens {
			token := secret.New(secret.APIToken)
			var all sync.WaitGroup
			for range 8 {
				all.Go(func() {
					if got, err := x.Access(t.Context(), workspace, netip.Addr{}, token); got != want || (err == nil) != (want != "") {
						t.Errorf("%s: %q, %v", workspace, got, err)
					}
				})
			}
			all.Wait()
		}
		if n := i.calls.Load(); n != tokens {
			t.Errorf("%s: %d exchanges for %d tokens", workspace, n, tokens)
		}
	}
}
