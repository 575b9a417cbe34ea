package workspace

import (
	"crypto/sha256"

	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/user/internal/identity"
)

// SignInMessage converts s to its message, with a hash in place of the client's secret.
func SignInMessage(s identity.Settings) *workspacev1.SignIn {
	m := &workspacev1.SignIn{SecondFactorRequired: s.SecondFactor}
	switch s.Password {
	case identity.Inherited:
	case identity.Enabled:
		m.Password = workspacev1.PasswordSignIn_PASSWORD_SIGN_IN_ENABLED
	case identity.Disabled:
		m.Password = workspacev1.PasswordSignIn_PASSWORD_SIGN_IN_DISABLED
	}
	if p := s.Provider; p != nil {
		sum := sha256.Sum256([]byte(p.ClientSecret))
		m.IdentityProvider = &workspacev1.IdentityProvider{
			Issuer: p.Issuer, ClientId: p.ClientID, ClientSecretSha256: sum[:], AllowedDomains: p.AllowedDomains, TrustEmail: p.TrustEmail,
			AcceptUnverifiedEmail: p.AcceptUnverified, Scopes: p.Scopes, AskConsent: p.AskConsent,
		}
	}
	return m
}

// ParseSignIn converts m without checking it. An unknown value of password, from a newer version,
// disables passwords.
func ParseSignIn(m *workspacev1.SignIn) identity.Settings {
	s := identity.Settings{SecondFactor: m.GetSecondFactorRequired()}
	switch m.GetPassword() {
	case workspacev1.PasswordSignIn_PASSWORD_SIGN_IN_UNSPECIFIED:
	case workspacev1.PasswordSignIn_PASSWORD_SIGN_IN_ENABLED:
		s.Password = identity.Enabled
	default:
		s.Password = identity.Disabled
	}
	if p := m.GetIdentityProvider(); p != nil {
		s.Provider = &identity.Provider{
			Issuer: p.GetIssuer(), ClientID: p.GetClientId(), ClientSecret: identity.Secret(p.GetClientSecret()),
			AllowedDomains: p.GetAllowedDomains(), TrustEmail: p.GetTrustEmail(),
			AcceptUnverified: p.GetAcceptUnverifiedEmail(), Scopes: p.GetScopes(), AskConsent: p.GetAskConsent(),
		}
	}
	return s
}
