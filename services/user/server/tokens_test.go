package server_test

import (
	"fmt"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"connectrpc.com/connect"
	"github.com/golang-jwt/jwt/v5"

	userv1 "noteworks.dev/services/api/gen/user/v1"
	"noteworks.dev/services/api/gen/user/v1/userv1connect"
	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/internal/auth"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/rpc"
	"noteworks.dev/services/internal/secret"
	"noteworks.dev/services/telemetry"
	"noteworks.dev/services/user/server"
)

// apiToken is an API token as its person sees it.
type apiToken struct {
	ID, Name, Scope, Token string
	CreatedAt, ExpiresAt   time.Time
	UsedAt                 *time.Time
}

func tokenDraft(name, scope string, days int) map[string]any {
	return map[string]any{"name": name, "scope": scope, "expiresInDays": days}
}

func (b *browser) createToken(scope string) apiToken {
	b.w.t.Helper()
	var made apiToken
	b.post("/api/v1/me/tokens", tokenDraft("Backup", scope, 30)).Want(http.StatusCreated).Decode(&made)
	return made
}

func (b *browser) tokens() []apiToken {
	b.w.t.Helper()
	var list struct{ Items []apiToken }
	b.get("/api/v1/me/tokens").Want(http.StatusOK).Decode(&list)
	return list.Items
}

func (b *browser) endToken(id string) answer {
	b.w.t.Helper()
	return b.do(http.MethodDelete, "/api/v1/me/tokens/"+id, nil)
}

// exchange does what a gateway does with an API token in a workspace.
func (w *world) exchange(in, token, from string) (*userv1.AccessToken, error) {
	w.t.Helper()
	client, options := rpc.NewClient(rpc.Config{URL: "http://" + w.server.RPCAddr(), Timeout: timeout}, telemetry.Discard())
	w.t.Cleanup(client.CloseIdleConnections)
	res, err := userv1connect.NewTokenServiceClient(client, "http://"+w.server.RPCAddr(), options...).
		ExchangeToken(w.t.Context(), connect.NewRequest(&userv1.ExchangeTokenRequest{WorkspaceId: in, ApiToken: token, ClientAddress: from}))
	if err != nil {
		return nil, err
	}
	return res.Msg, nil
}

func (w *world) mustExchange(in, token string) string {
	w.t.Helper()
	access, err := w.exchange(in, token, "203.0.113.9")
	if err != nil {
		w.t.Fatal(err)
	}
	return access.GetAccessToken()
}

func (w *world) requireRefused(in, token, code string) {
	w.t.Helper()
	if _, err := w.exchange(in, token, "203.0.113.9"); errs.CodeOf(err) != code {
		w.t.Errorf("the exchange returns %v, want %s", err, code)
	}
}

func TestAnAPITokenIsShownOnceAndActsForItsPerson(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.signUp("Ann")
	here := ann.place().ID
	if all := ann.tokens(); len(all) != 0 {
		t.Fatalf("a new person has %+v", all)
	}
	made := ann.createToken("write")
	if !secret.Valid("nwt_", made.Token) || made.ExpiresAt.Sub(made.CreatedAt) != 30*24*time.Hour {
		t.Errorf("made %+v", made)
	}
	all := ann.tokens()
	if len(all) != 1 || all[0].ID != made.ID || all[0].Name != "Backup" || all[0].Scope != "write" || all[0].Token != "" || all[0].UsedAt != nil {
		t.Errorf("the list has %+v", all)
	}
	var found int
	if err := w.db.Superuser.QueryRow(t.Context(), "select count(*) from api_tokens t where t::text like '%' || $1 || '%'", made.Token[4:]).Scan(&found); err != nil || found != 0 {
		t.Errorf("the secret itself is stored: %d, %v", found, err)
	}

	program := w.browser(w.slug)
	program.token = w.mustExchange(here, made.Token)
	var me user
	program.get("/api/v1/me").Want(http.StatusOK).Decode(&me)
	if me.ID != ann.user.ID {
		t.Errorf("the token acts for %+v", me)
	}
	var claims auth.Claims
	if _, _, err := jwt.NewParser().ParseUnverified(program.token, &claims); err != nil || claims.Scope != "write" || claims.SessionID != made.ID {
		t.Errorf("the access token says %+v, %v", claims, err)
	}
	if all = ann.tokens(); all[0].UsedAt == nil {
		t.Error("the use is not in the list")
	}
	if sessions := ann.sessions(); len(sessions) != 1 {
		t.Errorf("the token is in the list of sessions: %+v", sessions)
	}
	w.logs.RequireNoErrors(t)
	if strings.Contains(w.logs.String(), made.Token[4:]) {
		t.Error("the log has the secret")
	}
}

func TestADraftOfATokenIsChecked(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.signUp("Ann")
	for code, draft := range map[string]map[string]any{
		"name-missing":   tokenDraft(" ", "read", 1),
		"name-too-long":  tokenDraft(strings.Repeat("x", 101), "read", 1),
		"invalid-name":   tokenDraft("a\nb", "read", 1),
		"invalid-scope":  tokenDraft("x", "root", 1),
		"invalid-expiry": tokenDraft("x", "read", 366),
		"invalid-json":   {"name": "x", "scope": "read", "expiresInDays": "1"},
		"unknown-field":  {"name": "x", "scope": "read", "expiresInDays": 1, "token": "nwt_x"},
	} {
		ann.post("/api/v1/me/tokens", draft).Problem(http.StatusBadRequest, code)
	}
	for _, draft := range []map[string]any{tokenDraft("x", "read", 0), tokenDraft("x", "read", -1), {"name": "x", "scope": "read"}} {
		ann.post("/api/v1/me/tokens", draft).Problem(http.StatusBadRequest, "invalid-expiry")
	}
	ann.post("/api/v1/me/tokens", tokenDraft("x", "admin", 1)).Problem(http.StatusForbidden, "owner-only")
	if all := ann.tokens(); len(all) != 0 {
		t.Errorf("made %+v", all)
	}
	w.owner(w.slug).post("/api/v1/me/tokens", tokenDraft("x", "admin", 365)).Want(http.StatusCreated)
}

func TestNobodyHasMoreThanFiftyTokens(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ann := w.signUp("Ann")
	var all sync.WaitGroup
	create := func() answer { return ann.post("/api/v1/me/tokens", tokenDraft("x", "read", 1)) }
	for range 60 {
		all.Go(func() { untilServed(create) })
	}
	all.Wait()
	if n := len(ann.tokens()); n != 50 {
		t.Fatalf("%d tokens", n)
	}
	ann.post("/api/v1/me/tokens", tokenDraft("x", "read", 1)).Problem(http.StatusConflict, "too-many-tokens")
	w.clock.Move(25 * time.Hour) // all have expired
	ann.refresh().Want(http.StatusOK)
	ann.createToken("read")
	if n := len(ann.tokens()); n != 1 {
		t.Errorf("%d tokens are left", n)
	}
}

func TestAnEndedTokenIsRefusedAndAnnounced(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.signUp("Ann"), w.signUp("Bob")
	here := ann.place().ID
	made, kept := ann.createToken("read"), ann.createToken("read")
	for _, id := range []string{newID(t), "1", strings.ToUpper(made.ID)} {
		ann.endToken(id).Problem(http.StatusNotFound, "not-found")
	}
	bob.endToken(made.ID).Problem(http.StatusNotFound, "not-found")
	ann.do(http.MethodDelete, "/api/v1/me/sessions/"+made.ID, nil).Problem(http.StatusNotFound, "not-found")
	program := w.browser(w.slug)
	program.token = w.mustExchange(here, made.Token)

	events := w.since(func() { ann.endToken(made.ID).Want(http.StatusNoContent) })
	requireTypes(t, events, "user.v1.SessionsRevoked")
	if ids := fmt.Sprint(events[0].Data["sessionIds"]); ids != "["+made.ID+"]" {
		t.Errorf("announced %v", events[0].Data)
	}
	program.get("/api/v1/me").Problem(http.StatusUnauthorized, "session-ended")
	w.requireRefused(here, made.Token, "invalid-token")
	w.mustExchange(here, kept.Token)
}

func TestWhatEndsAPersonsTokens(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	owner, ann, bob := w.owner(w.slug), w.signUp("Ann"), w.signUp("Bob")
	here := ann.place().ID
	anns, bobs := ann.createToken("read").Token, bob.createToken("read").Token

	ann.patch("/api/v1/me", map[string]string{"currentPassword": password, "newPassword": "another owl of minerva"}).Want(http.StatusOK)
	ann.do(http.MethodDelete, "/api/v1/me/sessions", nil).Want(http.StatusNoContent)
	w.mustExchange(here, anns)

	owner.post("/api/v1/users/"+ann.user.ID+"/deactivate", nil).Want(http.StatusNoContent)
	w.requireRefused(here, anns, "invalid-token")
	owner.post("/api/v1/users/"+ann.user.ID+"/reactivate", nil).Want(http.StatusNoContent)
	w.requireRefused(here, anns, "invalid-token")

	w.mustExchange(here, bobs)
	owner.do(http.MethodDelete, "/api/v1/users/"+bob.user.ID, nil).Want(http.StatusNoContent)
	w.requireRefused(here, bobs, "invalid-token")
}

func TestATokenExpiresWithItsAccessTokens(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ann := w.signUp("Ann")
	here, made := ann.place().ID, ann.createToken("read")
	w.clock.Move(30*24*time.Hour - time.Minute)
	access, err := w.exchange(here, made.Token, "")
	if err != nil || access.GetExpiresIn().AsDuration() > time.Minute || access.GetApiTokenExpiresIn().AsDuration() > time.Minute {
		t.Errorf("a minute before the end: %v, %v", access, err)
	}
	w.clock.Move(time.Minute)
	w.requireRefused(here, made.Token, "token-expired")
}

func TestATokenIsValidInItsWorkspaceOnly(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	other := w.apply(newSlug()).GetWorkspaceId()
	ann := w.signUp("Ann")
	here, made := ann.place().ID, ann.createToken("read")
	w.requireRefused(other, made.Token, "invalid-token")
	w.requireRefused(newID(t), made.Token, "invalid-token")
	w.requireRefused("x", made.Token, "invalid-workspace-id")
	for _, token := range []string{"", "nwt_", made.Token + "A", secret.New("nwt_"), "' or true --", ann.token} {
		w.requireRefused(here, token, "invalid-token")
	}
}

func TestAWorkspaceForbidsTokens(t *testing.T) {
	t.Parallel()
	w, slug := newWorkspace(t), newSlug()
	acme := w.applyWith(slug, &workspacev1.Policy{})
	ann := w.browser(slug)
	ann.register("Ann").Want(http.StatusCreated)
	here, made := ann.place().ID, ann.createToken("read")
	acme.Policy.ApiTokensForbidden = true
	w.mustApply(acme)
	w.requireRefused(here, made.Token, "api-tokens-forbidden")
	ann.post("/api/v1/me/tokens", tokenDraft("x", "read", 1)).Problem(http.StatusForbidden, "api-tokens-forbidden")
	ann.endToken(ann.createdBefore(made)).Want(http.StatusNoContent)
}

// createdBefore returns the id of a token that is still in the list.
func (b *browser) createdBefore(made apiToken) string {
	b.w.t.Helper()
	if all := b.tokens(); len(all) != 1 || all[0].ID != made.ID {
		b.w.t.Fatalf("the list has %+v", all)
	}
	return made.ID
}

func TestGuessingTokensIsLimitedByAddress(t *testing.T) {
	t.Parallel()
	w := startWorld(t, func(c *server.Config) { c.AddressPerMinute, c.AddressBurst = 1, 3 })
	ann := w.signUp("Ann")
	here, made := ann.place().ID, ann.createToken("read")
	for i := range 3 {
		if _, err := w.exchange(here, secret.New("nwt_"), fmt.Sprintf("2001:db8::%d", i)); errs.CodeOf(err) != "invalid-token" {
			t.Fatalf("guess %d: %v", i, err)
		}
	}
	if _, err := w.exchange(here, made.Token, "2001:db8::9"); errs.CodeOf(err) != "rate-limited" || errs.As(err).RetryAfter <= 0 {
		t.Errorf("after too many guesses: %v", err)
	}
	w.mustExchange(here, made.Token)
}
