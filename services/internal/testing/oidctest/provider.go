// Package oidctest runs an OpenID Connect provider for a test, on the loopback interface. The protocol is
// that of zitadel/oidc; this package holds its one client and whoever signs in next.
package oidctest

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"sync"
	"testing"
	"time"

	"github.com/go-jose/go-jose/v4"
	"github.com/go-jose/go-jose/v4/jwt"
	"github.com/zitadel/oidc/v3/pkg/op"
)

// The credentials of the one client.
const (
	ClientID     = "noteworks"
	ClientSecret = "the client's secret: +/%" //nolint:gosec // of a server that lives for one test
)

// Provider is an identity provider with one client.
type Provider struct {
	*httptest.Server
	t testing.TB

	mu sync.Mutex
	// Sites are the addresses of workspaces to which it sends browsers back.
	Sites []string
	// Account is who signs in next, or who cancels.
	Account   Account
	Cancelled bool
	// Profile is the product that it answers like, and Request the last authorization request.
	Profile Profile
	Request url.Values
	// Gone are the subjects that may not go on.
	Gone     []string
	requests map[string]*request // by id, code and refresh token
	key      key
	// ClockAhead extends ID tokens for services whose clock a test has moved. Set it before the first sign-in.
	ClockAhead time.Duration
	// NoRefresh makes it issue no refresh tokens.
	NoRefresh bool
	// Asked counts the refresh tokens that it received.
	Asked int
	// fault answers in place of the provider.
	fault http.HandlerFunc
}

// Account is a person at the provider. Verified is true, false or nil for unsaid.
type Account struct {
	Subject, Email, Name, Session string
	Verified                      any
	Groups                        []string
	HostedDomain                  string
}

type key struct {
	id string
	*ecdsa.PrivateKey
}

func newKey(t testing.TB) key {
	t.Helper()
	private, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	return key{rand.Text(), private}
}

func (k key) ID() string                                  { return k.id }
func (k key) SignatureAlgorithm() jose.SignatureAlgorithm { return jose.ES256 }
func (k key) Key() any                                    { return k.PrivateKey }

type publicKey struct{ key }

func (k publicKey) Algorithm() jose.SignatureAlgorithm { return jose.ES256 }
func (k publicKey) Use() string                        { return "sig" }
func (k publicKey) Key() any                           { return k.Public() }

// Start starts a provider, which ends with t.
func Start(t testing.TB) *Provider {
	t.Helper()
	p := &Provider{t: t, requests: map[string]*request{}, key: newKey(t)}
	routes := http.NewServeMux()
	p.Server = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		p.mu.Lock()
		fault := p.fault
		p.mu.Unlock()
		if fault != nil {
			fault(w, r)
			return
		}
		routes.ServeHTTP(w, r)
	}))
	t.Cleanup(p.Close)
	set := &op.Config{CodeMethodS256: true, GrantTypeRefreshToken: true, AuthorizationResponseIssParameterSupported: true}
	product, err := op.NewProvider(set, storage{Provider: p}, op.StaticIssuer(p.URL), op.WithAllowInsecure())
	if err != nil {
		t.Fatal(err)
	}
	routes.Handle("/", p.profiled(product))
	routes.HandleFunc("/login", p.login)
	return p
}

// Set calls change, which may use the fields while requests are answered.
func (p *Provider) Set(change func()) {
	p.mu.Lock()
	defer p.mu.Unlock()
	change()
}

// BreakDown makes p close every connection without an answer.
func (p *Provider) BreakDown() {
	p.Set(func() { p.fault = func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) } })
}

// Hang makes p answer no request.
func (p *Provider) Hang() {
	p.Set(func() {
		p.fault = func(_ http.ResponseWriter, r *http.Request) {
			_, _ = io.Copy(io.Discard, r.Body) // only then the server notices that the client has left
			<-r.Context().Done()
		}
	})
}

// Recover makes p answer again.
func (p *Provider) Recover() { p.Set(func() { p.fault = nil }) }

// ChangeKey replaces the key that signs tokens.
func (p *Provider) ChangeKey() {
	next := newKey(p.t)
	p.Set(func() { p.key = next })
}

// login is the provider's page, where Account signs in at once.
func (p *Provider) login(w http.ResponseWriter, r *http.Request) {
	p.mu.Lock()
	defer p.mu.Unlock()
	id := r.FormValue("id")
	asked := p.requests[id]
	if p.Cancelled {
		http.Redirect(w, r, asked.RedirectURI+"?"+url.Values{"error": {"access_denied"}, "error_description": {"The person is not assigned."}, "state": {asked.State}}.Encode(), http.StatusFound)
		return
	}
	asked.account = &p.Account
	http.Redirect(w, r, "/authorize/callback?id="+id, http.StatusFound)
}

// LogoutToken returns a signed token of back-channel logout.
func (p *Provider) LogoutToken(claims map[string]any) string {
	p.t.Helper()
	p.mu.Lock()
	defer p.mu.Unlock()
	signer, err := jose.NewSigner(jose.SigningKey{Algorithm: jose.ES256, Key: jose.JSONWebKey{Key: p.key.PrivateKey, KeyID: p.key.id}},
		(&jose.SignerOptions{}).WithType("logout+jwt"))
	if err != nil {
		p.t.Fatal(err)
	}
	all := map[string]any{
		"iss": p.URL, "aud": ClientID, "iat": time.Now().Unix(), "exp": time.Now().Add(time.Minute).Unix(), "jti": rand.Text(),
		"events": map[string]any{"http://schemas.openid.net/event/backchannel-logout": map[string]any{}},
	}
	for name, value := range claims {
		if all[name] = value; value == nil {
			delete(all, name)
		}
	}
	token, err := jwt.Signed(signer).Claims(all).Serialize()
	if err != nil {
		p.t.Fatal(err)
	}
	return token
}
