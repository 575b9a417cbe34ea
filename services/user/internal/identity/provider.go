// Package identity defines signing in with a company's identity provider (OpenID Connect): whom the
// provider's answer admits, and how long a session lasts without a new one. It contains the rules,
// and knows neither HTTP nor SQL. Imports the standard library, errs and the package of people.
package identity

import (
	"context"
	"log/slog"
	"net/url"
	"slices"
	"strings"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/person"
)

// Secret is a client's secret or a refresh token. It is hidden in logs.
type Secret string

// String hides the secret.
func (Secret) String() string { return "(hidden)" }

// LogValue hides the secret from slog.
func (Secret) LogValue() slog.Value { return slog.StringValue("(hidden)") }

// Provider is an identity provider and the client that is registered there.
type Provider struct {
	Issuer, ClientID string
	ClientSecret     Secret
	// Name is the provider's name on the sign-in page. Default: see DisplayName.
	Name string
	// AllowedDomains are the domains of the addresses that may sign in; empty means all.
	AllowedDomains []string
	// TrustEmail accepts addresses of which the provider does not say whether they are verified.
	TrustEmail bool
	// AcceptUnverified also accepts those of which it says that they are not.
	AcceptUnverified bool
	// Scopes are asked for besides openid. Without any, they follow from what the provider lists.
	Scopes []string
	// AskConsent sends prompt=consent, without which some providers issue no refresh token.
	AskConsent bool
}

// Methods are the ways to sign in to a workspace.
type Methods struct {
	Password bool
	Provider *Provider // nil if there is none
}

// Settings are a workspace's own ways to sign in. The zero value changes nothing.
type Settings struct {
	Password PasswordSignIn
	Provider *Provider
	// SecondFactor means that a password is not enough.
	SecondFactor bool
}

// PasswordSignIn says whether people can sign in with a password.
type PasswordSignIn string

// Inherited: as for all workspaces.
const (
	Inherited PasswordSignIn = ""
	Enabled   PasswordSignIn = "Enabled"
	Disabled  PasswordSignIn = "Disabled"
)

// With returns m changed by a workspace's own settings.
func (m Methods) With(own Settings) Methods {
	if own.Password != Inherited {
		m.Password = own.Password == Enabled
	}
	if own.Provider != nil {
		m.Provider = own.Provider
	}
	return m
}

// Same reports whether both settings are equal.
func (s Settings) Same(as Settings) bool {
	if s.SecondFactor != as.SecondFactor {
		return false
	}
	if s.Password != as.Password || s.Provider == nil || as.Provider == nil {
		return s.Password == as.Password && s.Provider == as.Provider
	}
	a, b := *s.Provider, *as.Provider
	return a.Issuer == b.Issuer && a.ClientID == b.ClientID && a.ClientSecret == b.ClientSecret && a.TrustEmail == b.TrustEmail &&
		slices.Equal(a.AllowedDomains, b.AllowedDomains) && a.AcceptUnverified == b.AcceptUnverified && slices.Equal(a.Scopes, b.Scopes) && a.AskConsent == b.AskConsent
}

// ValidScopes reports whether all are names of scopes (RFC 6749, 3.3), and not too many.
func ValidScopes(scopes []string) bool {
	odd := func(r rune) bool { return r <= ' ' || r > '~' || r == '"' || r == '\\' }
	return len(scopes) <= 20 && !slices.ContainsFunc(scopes, func(s string) bool { return s == "" || len(s) > 253 || strings.ContainsFunc(s, odd) })
}

// ValidIssuer reports whether s can identify a provider: an https URL without a query. For
// development, it can be an http URL of this machine.
func ValidIssuer(s string) bool {
	u, err := url.Parse(s)
	if err != nil || u.Host == "" || u.User != nil || u.RawQuery != "" || u.Fragment != "" {
		return false
	}
	local := u.Hostname() == "localhost" || u.Hostname() == "127.0.0.1" || u.Hostname() == "::1"
	return u.Scheme == "https" || u.Scheme == "http" && local
}

// DisplayName returns the name for the sign-in page: Name, or the issuer's host name.
func (p Provider) DisplayName() string {
	if u, err := url.Parse(p.Issuer); err == nil && p.Name == "" {
		return u.Hostname()
	}
	return p.Name
}

// Errors of a workspace's methods.
var (
	ErrNoPasswords = errs.Forbidden("password-sign-in-disabled", "Passwords are disabled in this workspace. Please sign in with your identity provider.")
	ErrNoProvider  = errs.NotFound("no-identity-provider", "This workspace has no identity provider.")
)

// RequirePassword returns ErrNoPasswords if people cannot sign in with a password.
func (m Methods) RequirePassword() error {
	if !m.Password {
		return ErrNoPasswords
	}
	return nil
}

// RequireProvider returns the provider, or ErrNoProvider.
func (m Methods) RequireProvider() (Provider, error) {
	if m.Provider == nil {
		return Provider{}, ErrNoProvider
	}
	return *m.Provider, nil
}

// Reasons to refuse an account.
var (
	ErrEmailNotVerified = errs.Forbidden("email-not-verified", "Your identity provider does not confirm your e-mail address. Please ask its administrator.")
	ErrDomain           = errs.Forbidden("domain-not-allowed", "People with an e-mail address at this domain cannot sign in here.")
)

// Admit returns the account's verified address, or the reason to refuse the account.
func (p Provider) Admit(a Account) (person.Email, error) {
	email, err := person.ParseEmail(a.Email)
	switch {
	case err != nil:
		return "", ErrEmailNotVerified.WithCause(Advice{"The claim email is missing or no address.", "Have the provider send it, and give the person an address there."})
	case a.EmailVerified == Denied && !p.AcceptUnverified:
		return "", ErrEmailNotVerified.WithCause(Advice{"The claim email_verified is false.",
			"Have the provider verify or trust addresses. If people cannot choose theirs there, set acceptUnverifiedEmail (OIDC_ACCEPT_UNVERIFIED_EMAIL)."})
	case a.EmailVerified == Unsaid && !p.TrustEmail && !p.AcceptUnverified:
		return "", ErrEmailNotVerified.WithCause(Advice{"The claim email_verified is missing.",
			"If people cannot choose their address at the provider, set trustEmail (OIDC_TRUST_EMAIL)."})
	}
	switch _, domain, _ := strings.Cut(string(email), "@"); {
	case len(p.AllowedDomains) == 0:
	case !slices.Contains(p.AllowedDomains, domain):
		return "", ErrDomain.WithCause(Advice{"The address is at " + domain + ".", "To let such people in, add it to allowedDomains (OIDC_ALLOWED_DOMAINS)."})
	case a.Private:
		return "", ErrDomain.WithCause(Advice{"It is a private Google account with an address at " + domain + ".", "Sign in with the organisation's account."})
	}
	return email, nil
}

// Client speaks to identity providers. Its errors are those of this package.
type Client interface {
	// Begin returns the provider's address for signing in. The provider sends the browser back to
	// callback. It completes a with its secrets.
	Begin(ctx context.Context, at Provider, callback string, a Attempt) (string, Attempt, error)
	// Finish exchanges the code that the provider gave for the attempt.
	Finish(ctx context.Context, at Provider, callback, code string, a Attempt) (Account, error)
	// Renew replaces a refresh token. It returns ErrWithdrawn if the provider refuses the token. groups
	// are as in Account.
	Renew(ctx context.Context, at Provider, g Grant) (next Secret, groups []string, err error)
	// Logout checks a logout token.
	Logout(ctx context.Context, at Provider, token string) (Logout, error)
}
