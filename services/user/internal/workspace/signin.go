package workspace

import (
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/identity"
)

// ErrNoSecret means that the service has nothing to encrypt a client's secret with.
var ErrNoSecret = errs.Invalid("invalid-policy",
	"The user service cannot store the client's secret: its setting SIGNING_KEYS_SECRET is missing.").WithField("sign_in.identity_provider")

// checkSignIn returns an error for settings with which nobody could sign in.
func (w *Workspaces) checkSignIn(own identity.Settings) error {
	if own.Password == identity.Disabled && w.Methods.With(own).Provider == nil {
		return invalidSignIn("password", "Without an identity provider, passwords cannot be disabled.")
	}
	p := own.Provider
	switch {
	case p == nil:
		return nil
	case !identity.ValidIssuer(p.Issuer):
		return invalidSignIn("identity_provider.issuer", "%.200q is not an issuer such as https://login.example.org.", p.Issuer)
	case p.ClientID == "" || p.ClientSecret == "":
		return invalidSignIn("identity_provider", "The client's id or secret is missing.")
	case !identity.ValidScopes(p.Scopes):
		return invalidSignIn("identity_provider.scopes", "Give at most 20 scopes, each without blanks.")
	case len(p.AllowedDomains) > maxDomains:
		return invalidSignIn("identity_provider.allowed_domains", "There are %d domains, but at most %d are allowed.", len(p.AllowedDomains), maxDomains)
	}
	for _, d := range p.AllowedDomains {
		if !domain(d) {
			return invalidSignIn("identity_provider.allowed_domains", "%.100q is not a domain in lower case, such as example.org.", d)
		}
	}
	return nil
}

func invalidSignIn(field, format string, a ...any) error {
	return errs.Invalid("invalid-policy", format, a...).WithField("sign_in." + field)
}
