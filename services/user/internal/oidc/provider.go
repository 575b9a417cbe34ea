package oidc

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"golang.org/x/oauth2"

	"noteworks.dev/services/user/internal/identity"
)

// discoverEvery is the age at which a provider's document is read again.
const discoverEvery = time.Hour

// provider is what a provider says about itself.
type provider struct {
	*oidc.Provider
	readAt time.Time
	// scopes and authMethods are empty if the provider does not list them.
	scopes, authMethods []string
	google              bool
}

// providers are the known providers by issuer.
type providers struct {
	mu    sync.Mutex
	known map[string]*provider
}

// provider returns the provider with this issuer. If it cannot be read again, the last document is
// still used.
func (c *Client) provider(ctx context.Context, issuer string) (*provider, error) {
	c.providers.mu.Lock()
	have := c.providers.known[issuer]
	c.providers.mu.Unlock()
	if have != nil && c.now().Sub(have.readAt).Abs() < discoverEvery {
		return have, nil
	}
	found, err := c.discover(ctx, issuer)
	switch {
	case err == nil:
		c.providers.keep(issuer, found)
		return found, nil
	case have != nil:
		return have, nil
	}
	if other, is := errors.AsType[*oidc.IssuerMismatchError](err); is {
		return nil, identity.ErrFailed.WithCause(identity.Advice{
			Said: fmt.Sprintf("The provider calls itself %.200q.", other.Discovered), Change: "Set the issuer (OIDC_ISSUER) to exactly that; for Entra, with the id of your tenant.",
		})
	}
	return nil, unavailable(err)
}

func (c *Client) discover(ctx context.Context, issuer string) (*provider, error) {
	found, err := oidc.NewProvider(oidc.ClientContext(ctx, c.http), issuer)
	if err != nil {
		return nil, err
	}
	var says struct {
		Scopes      []string `json:"scopes_supported"`
		AuthMethods []string `json:"token_endpoint_auth_methods_supported"`
		Revocation  string   `json:"revocation_endpoint"`
	}
	err = found.Claims(&says)
	google := issuer == "https://accounts.google.com" || strings.HasPrefix(says.Revocation, "https://oauth2.googleapis.com/")
	return &provider{Provider: found, readAt: c.now(), scopes: says.Scopes, authMethods: says.AuthMethods, google: google}, err
}

func (p *providers) keep(issuer string, found *provider) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.known == nil {
		p.known = map[string]*provider{}
	}
	p.known[issuer] = found
}

// client returns the OAuth client that is registered at p. fewer is as in identity.Attempt.
func (p *provider) client(at identity.Provider, callback string, fewer int) *oauth2.Config {
	endpoint := p.Endpoint()
	endpoint.AuthStyle = oauth2.AuthStyleInHeader // the default of OpenID Connect Discovery
	if len(p.authMethods) > 0 && !slices.Contains(p.authMethods, "client_secret_basic") {
		endpoint.AuthStyle = oauth2.AuthStyleInParams
	}
	scopes := at.Scopes
	if len(scopes) == 0 {
		scopes = p.usualScopes(fewer)
	}
	if !slices.Contains(scopes, oidc.ScopeOpenID) {
		scopes = append([]string{oidc.ScopeOpenID}, scopes...)
	}
	return &oauth2.Config{ClientID: at.ClientID, ClientSecret: string(at.ClientSecret), Endpoint: endpoint, RedirectURL: callback, Scopes: scopes}
}

// usualScopes does not ask Keycloak for offline_access. It issues a refresh token anyway, and for that scope one
// that outlives signing out.
func (p *provider) usualScopes(fewer int) []string {
	scopes, keycloak := []string{"email", "profile"}, strings.HasSuffix(p.Endpoint().AuthURL, "/protocol/openid-connect/auth")
	if fewer < 2 && !keycloak && (len(p.scopes) == 0 || slices.Contains(p.scopes, oidc.ScopeOfflineAccess)) {
		scopes = append(scopes, oidc.ScopeOfflineAccess)
	}
	if fewer < 1 && slices.Contains(p.scopes, "groups") {
		scopes = append(scopes, "groups")
	}
	return scopes
}

// options returns the parameters of the authorization request. Google has its own for a refresh token.
func (p *provider) options(at identity.Provider, a identity.Attempt) []oauth2.AuthCodeOption {
	all := []oauth2.AuthCodeOption{oidc.Nonce(a.Nonce), oauth2.S256ChallengeOption(a.Verifier)}
	if p.google {
		all = append(all, oauth2.AccessTypeOffline)
	}
	if p.google || at.AskConsent {
		all = append(all, oauth2.SetAuthURLParam("prompt", "consent"))
	}
	return all
}
