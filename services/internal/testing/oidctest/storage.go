package oidctest

import (
	"context"
	"crypto/rand"
	"errors"
	"slices"
	"time"

	"github.com/go-jose/go-jose/v4"
	"github.com/zitadel/oidc/v3/pkg/oidc"
	"github.com/zitadel/oidc/v3/pkg/op"
)

// storage is what the library asks of a provider. Its embedded interface is for the methods that no test
// needs.
type storage struct {
	op.Storage
	*Provider
}

// request is a sign-in at the provider.
type request struct {
	*oidc.AuthRequest
	id      string
	account *Account
}

func (r *request) GetID() string             { return r.id }
func (r *request) GetACR() string            { return "" }
func (r *request) GetAMR() []string          { return nil }
func (r *request) GetAudience() []string     { return []string{r.ClientID} }
func (r *request) GetAuthTime() time.Time    { return time.Now() }
func (r *request) GetClientID() string       { return r.ClientID }
func (r *request) GetNonce() string          { return r.Nonce }
func (r *request) GetScopes() []string       { return r.Scopes }
func (r *request) GetSubject() string        { return r.account.Subject }
func (r *request) Done() bool                { return r.account != nil }
func (r *request) SetCurrentScopes([]string) {}
func (r *request) GetCodeChallenge() *oidc.CodeChallenge {
	return &oidc.CodeChallenge{Challenge: r.CodeChallenge, Method: r.CodeChallengeMethod}
}

var errUnknown = errors.New("unknown")

func (p storage) find(id string) (*request, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if found := p.requests[id]; found != nil {
		return found, nil
	}
	return nil, errUnknown
}

func (p storage) CreateAuthRequest(_ context.Context, asked *oidc.AuthRequest, _ string) (op.AuthRequest, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	r := &request{AuthRequest: asked, id: rand.Text()}
	p.requests[r.id] = r
	return r, nil
}

func (p storage) AuthRequestByID(_ context.Context, id string) (op.AuthRequest, error) {
	return p.find(id)
}

func (p storage) AuthRequestByCode(_ context.Context, code string) (op.AuthRequest, error) {
	return p.find(code)
}

func (p storage) SaveAuthCode(_ context.Context, id, code string) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.requests[code] = p.requests[id]
	return nil
}

// DeleteAuthRequest also forgets the code.
func (p storage) DeleteAuthRequest(_ context.Context, id string) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	done := p.requests[id]
	for name, r := range p.requests {
		if r == done {
			delete(p.requests, name)
		}
	}
	return nil
}

func (p storage) CreateAccessToken(context.Context, op.TokenRequest) (string, time.Time, error) {
	return rand.Text(), time.Now().Add(time.Minute), nil
}

// CreateAccessAndRefreshTokens replaces the refresh token, which then works no more.
func (p storage) CreateAccessAndRefreshTokens(_ context.Context, of op.TokenRequest, used string) (string, string, time.Time, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	delete(p.requests, used)
	asked, ours := of.(*request)
	if !ours {
		return "", "", time.Time{}, errUnknown
	}
	next, r := rand.Text(), *asked
	p.requests[next] = &r
	return rand.Text(), next, time.Now().Add(time.Minute), nil
}

func (p storage) TokenRequestByRefreshToken(_ context.Context, token string) (op.RefreshTokenRequest, error) {
	r, err := p.find(token)
	p.mu.Lock()
	defer p.mu.Unlock()
	p.Asked++
	if err != nil || slices.Contains(p.Gone, r.account.Subject) {
		return nil, errUnknown
	}
	return r, nil
}

func (p storage) SigningKey(context.Context) (op.SigningKey, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.key, nil
}

func (p storage) SignatureAlgorithms(context.Context) ([]jose.SignatureAlgorithm, error) {
	return []jose.SignatureAlgorithm{jose.ES256}, nil
}

func (p storage) KeySet(context.Context) ([]op.Key, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return []op.Key{publicKey{p.key}}, nil
}

func (p storage) GetClientByClientID(_ context.Context, id string) (op.Client, error) {
	if id != ClientID {
		return nil, errUnknown
	}
	return client{p: p.Provider}, nil
}

func (p storage) AuthorizeClientIDSecret(_ context.Context, id, secret string) error {
	if id != ClientID || secret != ClientSecret {
		return errUnknown
	}
	return nil
}

// SetUserinfoFromScopes fills the ID token.
func (p storage) SetUserinfoFromScopes(_ context.Context, into *oidc.UserInfo, subject, _ string, _ []string) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	into.Subject = subject
	into.AppendClaims("sid", p.Account.Session)
	p.fill(into, p.Profile.IDToken, "groups")
	return nil
}

// fill adds the claims that the profile names, or the usual ones.
func (p storage) fill(into *oidc.UserInfo, names []string, usual ...string) {
	if names == nil {
		names = usual
	}
	for name, value := range p.claims(names) {
		into.AppendClaims(name, value)
	}
}

func (p storage) SetUserinfoFromToken(_ context.Context, into *oidc.UserInfo, _, subject, _ string) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	into.Subject = subject
	p.fill(into, p.Profile.UserInfo, "email", "email_verified")
	return nil
}

func (p storage) Health(context.Context) error { return nil }

// client is Noteworks, as registered at the provider.
type client struct {
	op.Client
	p *Provider
}

func (client) GetID() string { return ClientID }
func (c client) RedirectURIs() (all []string) {
	c.p.mu.Lock()
	defer c.p.mu.Unlock()
	for _, site := range c.p.Sites {
		all = append(all, site+"/api/v1/auth/oidc/callback")
	}
	return all
}
func (client) ApplicationType() op.ApplicationType  { return op.ApplicationTypeWeb }
func (client) AuthMethod() oidc.AuthMethod          { return oidc.AuthMethodBasic }
func (client) ResponseTypes() []oidc.ResponseType   { return []oidc.ResponseType{oidc.ResponseTypeCode} }
func (client) LoginURL(id string) string            { return "/login?id=" + id }
func (client) AccessTokenType() op.AccessTokenType  { return op.AccessTokenTypeBearer }
func (client) DevMode() bool                        { return true }
func (client) IsScopeAllowed(string) bool           { return false }
func (client) IDTokenUserinfoClaimsAssertion() bool { return false }
func (client) ClockSkew() time.Duration             { return 0 }
func (client) RestrictAdditionalIdTokenScopes() func([]string) []string {
	return func(scopes []string) []string { return scopes }
}

func (client) RestrictAdditionalAccessTokenScopes() func([]string) []string {
	return func(scopes []string) []string { return scopes }
}

func (c client) GrantTypes() []oidc.GrantType {
	c.p.mu.Lock()
	defer c.p.mu.Unlock()
	if c.p.NoRefresh {
		return []oidc.GrantType{oidc.GrantTypeCode}
	}
	return []oidc.GrantType{oidc.GrantTypeCode, oidc.GrantTypeRefreshToken}
}

func (c client) IDTokenLifetime() time.Duration { return time.Hour + c.p.ClockAhead }
