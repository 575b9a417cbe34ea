package oidc

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/coreos/go-oidc/v3/oidc"
	"golang.org/x/oauth2"

	"noteworks.dev/services/user/internal/identity"
)

// claims are what we read of an ID token or the user info.
type claims struct {
	Email         string `json:"email"`
	EmailVerified any    `json:"email_verified"` // some providers send a string
	Name          string `json:"name"`
	Session       string `json:"sid"`
	Groups        any    `json:"groups"` // a list, or one name
	// HostedDomain is Google's, for accounts that an organisation manages.
	HostedDomain string `json:"hd"`
	// Elsewhere names the claims that the provider only refers to, as Entra does with more than 200 groups.
	Elsewhere map[string]any `json:"_claim_names"`
	// HasGroups is Entra's other way to say that there are too many.
	HasGroups any `json:"hasgroups"`
	// hasUserInfo means that the user info was added, or that the provider has none.
	hasUserInfo bool
}

func (c claims) overage() bool { return c.Elsewhere["groups"] != nil || c.HasGroups != nil }

// groups returns nil if the claim is missing.
func (c claims) groups() []string {
	if c.Groups == nil {
		return nil
	}
	all, isList := c.Groups.([]any)
	if !isList {
		all = []any{c.Groups}
	}
	names := []string{}
	for _, one := range all {
		if name, ok := one.(string); ok {
			names = append(names, name)
		}
	}
	return names
}

func (c claims) verification() identity.Verification {
	switch c.EmailVerified {
	case nil:
		return identity.Unsaid
	case true, "true":
		return identity.Verified
	}
	return identity.Denied
}

// Finish exchanges the code for the person's account.
func (c *Client) Finish(ctx context.Context, at identity.Provider, callback, code string, a identity.Attempt) (identity.Account, error) {
	ctx, cancel := c.call(ctx)
	defer cancel()
	p, err := c.provider(ctx, at.Issuer)
	if err != nil {
		return identity.Account{}, err
	}
	token, err := p.client(at, callback, 0).Exchange(ctx, code, oauth2.VerifierOption(a.Verifier))
	if err != nil {
		return identity.Account{}, exchangeError(err)
	}
	id, err := c.verify(ctx, p, at, token)
	if err == nil && id.Nonce != a.Nonce {
		err = errors.New("the ID token is for another attempt")
	}
	var said claims
	if err == nil {
		err = id.Claims(&said)
	}
	if err == nil && (said.Email == "" || said.EmailVerified == nil || said.Groups == nil) {
		err = said.complete(ctx, p, id.Subject, token)
	}
	if err != nil {
		return identity.Account{}, identity.ErrFailed.WithCause(identity.Advice{Said: brief(err).Error(), Change: "Check the client's registration there, and the clocks."})
	}
	_, domain, _ := strings.Cut(strings.ToLower(said.Email), "@")
	return identity.Account{
		ID: identity.ID{Issuer: at.Issuer, Subject: id.Subject}, Email: said.Email, Name: said.Name, EmailVerified: said.verification(), Groups: said.groups(),
		Session: said.Session, Refresh: identity.Secret(token.RefreshToken), Expires: id.Expiry,
		Public:        p.google,
		Private:       p.google && said.HostedDomain == "" && !slices.Contains([]string{"gmail.com", "googlemail.com"}, domain),
		TooManyGroups: said.Groups == nil && said.overage(),
		AllClaims:     said.hasUserInfo && a.Fewer == 0,
	}, nil
}

func exchangeError(err error) error {
	switch refused, answered := errors.AsType[*oauth2.RetrieveError](err); {
	case answered && refused.ErrorCode == "invalid_grant": // the code was used or has expired
		return identity.ErrExpired.WithCause(identity.Advice{Said: brief(err).Error(), Change: "Try again."})
	case answered && refused.Response.StatusCode < 500:
		return identity.ErrFailed.WithCause(identity.Advice{Said: brief(err).Error(), Change: "Check the client's id and secret (OIDC_CLIENT_ID, OIDC_CLIENT_SECRET)."})
	}
	return unavailable(err)
}

// verify returns the ID token that came with token.
func (c *Client) verify(ctx context.Context, p *provider, at identity.Provider, token *oauth2.Token) (*oidc.IDToken, error) {
	raw, ok := token.Extra("id_token").(string)
	if !ok {
		return nil, errors.New("the provider issued no ID token")
	}
	id, err := p.Verifier(&oidc.Config{ClientID: at.ClientID, Now: c.now}).Verify(ctx, raw)
	switch {
	case err != nil:
		return nil, err
	case id.Subject == "":
		return nil, errors.New("the ID token has no subject")
	}
	return id, nil
}

// complete adds what the ID token lacks from the user info: providers may give the claims of a scope only there. It
// returns an error only if there is no address without it.
func (c *claims) complete(ctx context.Context, p *provider, subject string, token *oauth2.Token) error {
	more, err := userInfo(ctx, p, subject, token)
	if err != nil && c.Email == "" {
		return err
	}
	if c.Email == "" || c.EmailVerified == nil && more.Email != "" && more.EmailVerified != nil { // both from the same answer
		c.Email, c.EmailVerified = more.Email, more.EmailVerified
	}
	if c.Groups == nil {
		c.Groups = more.Groups
	}
	if more.overage() {
		c.HasGroups = true
	}
	c.hasUserInfo = err == nil
	c.Name, c.HostedDomain = cmp.Or(c.Name, more.Name), cmp.Or(c.HostedDomain, more.HostedDomain)
	return nil
}

// userInfo returns no claims if the provider has no such address.
func userInfo(ctx context.Context, p *provider, subject string, token *oauth2.Token) (said claims, err error) {
	if p.UserInfoEndpoint() == "" {
		return said, nil
	}
	info, err := p.UserInfo(ctx, oauth2.StaticTokenSource(token))
	switch {
	case err != nil:
		return said, err
	case info.Subject != subject:
		return said, errors.New("the user info is about somebody else")
	}
	if err := info.Claims(&said); err != nil {
		return claims{}, err
	}
	return said, nil
}

// groupsAfterRenewal returns nil if neither a new ID token nor the user info names them.
func (c *Client) groupsAfterRenewal(ctx context.Context, p *provider, at identity.Provider, subject string, token *oauth2.Token) []string {
	var said claims
	if id, err := c.verify(ctx, p, at, token); err == nil && id.Subject == subject && id.Claims(&said) == nil && said.Groups != nil {
		return said.groups()
	}
	said, _ = userInfo(ctx, p, subject, token) // the session goes on without
	return said.groups()
}

// Logout checks a logout token of back-channel logout.
func (c *Client) Logout(ctx context.Context, at identity.Provider, token string) (identity.Logout, error) {
	ctx, cancel := c.call(ctx)
	defer cancel()
	p, err := c.provider(ctx, at.Issuer)
	if err != nil {
		return identity.Logout{}, err
	}
	said, err := p.Verifier(&oidc.Config{ClientID: at.ClientID, Now: c.now}).VerifyLogout(ctx, token)
	if err != nil {
		return identity.Logout{}, identity.ErrLogout.WithCause(brief(err))
	}
	if said.IssuedAt.IsZero() {
		return identity.Logout{}, identity.ErrLogout
	}
	return identity.Logout{ID: identity.ID{Issuer: at.Issuer, Subject: said.Subject}, Session: said.SessionID, At: said.IssuedAt}, nil
}
