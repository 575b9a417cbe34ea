package server

import (
	"context"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"connectrpc.com/connect"
	"google.golang.org/protobuf/types/known/durationpb"

	userv1 "noteworks.dev/services/api/gen/user/v1"
	"noteworks.dev/services/api/gen/user/v1/userv1connect"
	"noteworks.dev/services/internal/auth"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/rpc"
	"noteworks.dev/services/internal/secret"
	"noteworks.dev/services/internal/testing/servicetest"
)

// tokens simulates the user service's exchange of API tokens.
type tokens struct {
	w *world

	mu    sync.Mutex
	known map[string]auth.Claims
	away  bool
	asked []*userv1.ExchangeTokenRequest
}

func startTokens(w *world) *tokens {
	w.t.Helper()
	x := &tokens{w: w, known: map[string]auth.Claims{}}
	callers, err := rpc.NewStaticCallers("nobody=0123456789abcdef")
	if err != nil {
		w.t.Fatal(err)
	}
	s := rpc.NewServer(callers, w.tel)
	s.Mount(userv1connect.NewTokenServiceHandler(x, s.Options()...))
	s.AllowAnyone(userv1connect.TokenServiceExchangeTokenProcedure)
	w.user.handle(userv1connect.TokenServiceExchangeTokenProcedure, s.ServeHTTP)
	return x
}

// give returns an API token of p, whose session is the token's id.
func (x *tokens) give(p person, scope string) string {
	x.mu.Lock()
	defer x.mu.Unlock()
	token := secret.New(secret.APIToken)
	c := auth.NewClaims(p.id, p.workspace, p.session, time.Now())
	c.Scope = scope
	x.known[token] = c
	return token
}

func (x *tokens) set(change func()) {
	x.mu.Lock()
	defer x.mu.Unlock()
	change()
}

func (x *tokens) count() int {
	x.mu.Lock()
	defer x.mu.Unlock()
	return len(x.asked)
}

func (x *tokens) ExchangeToken(_ context.Context, req *connect.Request[userv1.ExchangeTokenRequest]) (*connect.Response[userv1.AccessToken], error) {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.asked = append(x.asked, req.Msg)
	c, ok := x.known[req.Msg.GetApiToken()]
	switch {
	case x.away:
		return nil, errs.Unavailable("database-unavailable", "")
	case !ok || c.WorkspaceID != req.Msg.GetWorkspaceId():
		return nil, errs.Unauthenticated("invalid-token", "wrong")
	}
	return connect.NewResponse(&userv1.AccessToken{
		AccessToken: x.w.sign(c), ExpiresIn: durationpb.New(auth.Lifetime), ApiTokenExpiresIn: durationpb.New(time.Hour),
	}), nil
}

// requireAnswer sends a request with an API token.
func (w *world) requireAnswer(target, token string, status int, code string) {
	w.t.Helper()
	method, path, _ := strings.Cut(target, " ")
	if a := w.call(method, path, bearer(token), nil); a.status != status || a.code != code {
		w.t.Errorf("%s: %d %s, want %d %s", target, a.status, a.body, status, code)
	}
}

func TestAnAPITokenIsExchangedOnceForManyRequests(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	x, ann := startTokens(w), w.person(here)
	token := x.give(ann, "write")
	var all sync.WaitGroup
	for range 20 {
		all.Go(func() { w.requireAnswer("POST /api/v1/notes", token, 200, "") })
	}
	all.Wait()
	sent := strings.TrimPrefix(w.note.last(t).header.Get("Authorization"), "Bearer ")
	if who, err := auth.NewVerifier(w.gateway.keys, time.Now).Verify(t.Context(), sent); err != nil || who.PersonID != ann.id {
		t.Errorf("the service got %q: %+v, %v", sent, who, err)
	}
	if n := x.count(); n != 1 || x.asked[0].GetClientAddress() != "127.0.0.1" {
		t.Errorf("%d exchanges: %v", n, x.asked)
	}
}

func TestAWrongAPITokenIsRefused(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	x, zoe := startTokens(w), w.person(there)
	for _, token := range []string{"nwt_", "nwt_hello", x.give(zoe, "read") + "A"} {
		w.requireAnswer("GET /api/v1/notes", token, 401, "invalid-token")
	}
	if n := x.count(); n != 0 {
		t.Errorf("%d exchanges for what cannot be a token", n)
	}
	for _, token := range []string{secret.New("nwt_"), x.give(zoe, "read")} {
		for range 10 {
			w.requireAnswer("GET /api/v1/notes", token, 401, "invalid-token")
		}
	}
	if n := x.count(); n != 2 {
		t.Errorf("%d exchanges for two wrong tokens", n)
	}
	if a := w.call(http.MethodGet, "/api/v1/notes", http.Header{"Authorization": {"Bearer " + x.give(zoe, "read"), "Bearer " + zoe.token}}, nil); a.status != 401 {
		t.Errorf("two tokens: %d %s", a.status, a.body)
	}
}

func TestWithoutTheUserServiceOnlyTokensInUseAreAccepted(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	x, ann := startTokens(w), w.person(here)
	used, other := x.give(ann, "read"), x.give(ann, "read")
	w.requireAnswer("GET /api/v1/notes", used, 200, "")
	x.set(func() { x.away = true })
	w.requireAnswer("GET /api/v1/notes", used, 200, "")
	w.requireAnswer("GET /api/v1/notes", other, 503, "database-unavailable")
	x.set(func() { x.away = false })
	servicetest.Eventually(t, "the other token to work", func() bool { return w.call(http.MethodGet, "/api/v1/notes", bearer(other), nil).status == 200 })
}

func TestAnEndedAPITokenIsRefusedAndLosesItsSocket(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	x := startTokens(w)
	ended, deactivated, kept := w.person(here), w.person(here), w.person(here)
	var sockets []*browser
	all := []string{x.give(ended, "read"), x.give(deactivated, "read"), x.give(kept, "read")}
	for _, token := range all {
		w.requireAnswer("GET /api/v1/notes", token, 200, "")
		b := w.live(person{token: token}, "")
		b.is("ready")
		sockets = append(sockets, b)
	}
	w.facts.publish(here, kept.id, &userv1.SessionsRevoked{UserId: kept.id, KeepSessionId: kept.id, Reason: "password-changed"})
	w.facts.publish(here, ended.id, &userv1.SessionsRevoked{UserId: ended.id, SessionIds: []string{ended.session}, Reason: "token-ended"})
	w.facts.publish(here, deactivated.id, &userv1.UserDeactivated{UserId: deactivated.id, ActorId: "owner"})
	for i, b := range sockets[:2] {
		if f := b.is("error"); f.Code != "session-ended" {
			t.Errorf("%+v", f)
		}
		w.requireAnswer("GET /api/v1/notes", all[i], 401, "invalid-token")
	}
	w.requireAnswer("GET /api/v1/notes", all[2], 200, "")
	w.facts.publish(here, kept.id, &userv1.UserRenamed{UserId: kept.id, Name: "Ann", Version: 2})
	sockets[2].is("event")
}

func TestAWorkspaceForbidsAPITokens(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	x, ann := startTokens(w), w.person(here)
	token := x.give(ann, "admin")
	program, page := w.live(person{token: token}, ""), w.live(ann, "")
	program.is("ready")
	page.is("ready")
	w.apply(policy{APITokensForbidden: true})
	if f := program.is("error"); f.Code != "api-tokens-forbidden" {
		t.Errorf("%+v", f)
	}
	w.requireAnswer("GET /api/v1/notes", token, 403, "api-tokens-forbidden")
	if f := w.live(person{token: token}, "").is("error"); f.Code != "api-tokens-forbidden" {
		t.Errorf("%+v", f)
	}
	w.requireAnswer("GET /api/v1/notes", ann.token, 200, "")
	w.apply(policy{})
	servicetest.Eventually(t, "tokens to work again", func() bool { return w.call(http.MethodGet, "/api/v1/notes", bearer(token), nil).status == 200 })
}

func TestTheScopeLimitsAnAPIToken(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	x, ann := startTokens(w), w.person(here)
	read, admin := x.give(ann, "read"), x.give(ann, "admin")
	w.requireAnswer("POST /api/v1/notes", read, 403, "insufficient-scope")
	w.requireAnswer("POST /api/v1/me/tokens", admin, 403, "session-required")
	w.requireAnswer("POST /api/v1/users/1/deactivate", admin, 200, "")
	if n := w.note.count(); n != 0 {
		t.Errorf("%d refused requests reached the service", n)
	}
	for token, want := range map[string]string{read: "error", admin: "presence"} {
		b, err := w.dialLive(bearer(token)) // without an auth frame
		if err != nil {
			t.Fatal(err)
		}
		b.is("ready")
		b.views("0190bbbb-0000-7000-8000-000000000001")
		if f := b.is(want); want == "error" && f.Code != "insufficient-scope" {
			t.Errorf("%+v", f)
		}
	}
	if _, err := w.dialLive(bearer(secret.New("nwt_"))); err == nil || !strings.Contains(err.Error(), "401") {
		t.Errorf("a socket for an unknown token: %v", err)
	}
}
