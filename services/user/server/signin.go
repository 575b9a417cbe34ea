package server

import (
	"strings"

	"noteworks.dev/services/internal/config"
	"noteworks.dev/services/user/internal/identity"
)

// SignIn contains the ways to sign in to all workspaces.
type SignIn struct {
	// Your [identity provider](../operate/sign-in.md) for all workspaces, such as `https://login.example.org`;
	// requires `SIGNING_KEYS_SECRET`. Single binary: yes.
	Issuer string `env:"OIDC_ISSUER"`
	// The client that you registered there. Default: required with `OIDC_ISSUER`. Single binary: yes.
	ClientID     string        `env:"OIDC_CLIENT_ID"`
	ClientSecret config.Secret `env:"OIDC_CLIENT_SECRET"`
	// Domains of the e-mail addresses that may sign in, separated by commas. Default: all. Single binary: yes.
	AllowedDomains []string `env:"OIDC_ALLOWED_DOMAINS"`
	// `true` accepts addresses without the claim `email_verified`. Single binary: yes.
	TrustEmail bool `env:"OIDC_TRUST_EMAIL" envDefault:"false" should:"true or false"`
	// `true` also accepts addresses that the provider marks as not verified. Single binary: yes.
	AcceptUnverified bool `env:"OIDC_ACCEPT_UNVERIFIED_EMAIL" envDefault:"false" should:"true or false"`
	// The scopes to ask for besides `openid`, separated by commas. Default: [by what it
	// lists](../administer/providers.md#scopes). Single binary: yes.
	Scopes []string `env:"OIDC_SCOPES"`
	// `true` sends `prompt=consent`, without which some providers issue no refresh token. Single binary: yes.
	AskConsent bool `env:"OIDC_ASK_CONSENT" envDefault:"false" should:"true or false"`
	// The provider's name on the sign-in page. Default: the issuer's host. Single binary: yes.
	Name string `env:"OIDC_NAME"`
	// `Disabled` leaves only the identity provider, even for owners. Single binary: yes.
	Password string `env:"PASSWORD_SIGN_IN" envDefault:"Enabled"`
}

// Validate checks rules that the types do not express. config.Load calls it.
func (s *SignIn) Validate() error {
	var check config.Check
	const client = "the client's, as registered at the identity provider"
	check.FailIf(s.Issuer != "" && !identity.ValidIssuer(s.Issuer), "OIDC_ISSUER", "is not an issuer", "a URL such as https://login.example.org; http works for localhost only")
	check.FailIf(s.Issuer != "" && s.ClientID == "", "OIDC_CLIENT_ID", "is not set, and OIDC_ISSUER is", client)
	check.FailIf(s.Issuer != "" && s.ClientSecret == "", "OIDC_CLIENT_SECRET", "is not set, and OIDC_ISSUER is", client)
	check.FailIf(s.Issuer == "" && s.ClientID != "", "OIDC_ISSUER", "is not set, and OIDC_CLIENT_ID is", "the identity provider's URL")
	check.FailIf(!identity.ValidScopes(s.scopes()), "OIDC_SCOPES", "is not a list of scopes", "up to 20, such as email,profile,groups")
	check.FailIf(s.Password != "Enabled" && s.Password != "Disabled", "PASSWORD_SIGN_IN", "is neither Enabled nor Disabled", "Enabled or Disabled")
	check.FailIf(s.Issuer == "" && s.Password == "Disabled", "PASSWORD_SIGN_IN", "is Disabled without OIDC_ISSUER, so nobody could sign in", "Enabled, or given with an identity provider")
	return check.Err()
}

// scopes may also be separated by blanks, as OAuth writes them.
func (s *SignIn) scopes() []string { return strings.Fields(strings.Join(s.Scopes, " ")) }

// methods returns the ways to sign in to workspaces without settings of their own.
func (s *SignIn) methods() identity.Methods {
	m := identity.Methods{Password: s.Password != string(identity.Disabled)}
	if s.Issuer == "" {
		return m
	}
	m.Provider = &identity.Provider{
		Issuer: s.Issuer, ClientID: s.ClientID, ClientSecret: identity.Secret(s.ClientSecret.Reveal()), Name: s.Name, TrustEmail: s.TrustEmail,
		AcceptUnverified: s.AcceptUnverified, Scopes: s.scopes(), AskConsent: s.AskConsent,
	}
	for _, domain := range s.AllowedDomains {
		m.Provider.AllowedDomains = append(m.Provider.AllowedDomains, strings.ToLower(strings.TrimSpace(domain)))
	}
	return m
}
