package site

import (
	"bytes"
	"context"
	"crypto/sha256"
	"fmt"
	"slices"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/condition"
	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
)

// keyClientSecret is the key of the Secret that spec.signIn.oidc names.
const keyClientSecret = "client-secret"

// signIn returns the wanted ways to sign in, with the client's secret.
func (s Site) signIn(ctx context.Context) (*workspacev1.SignIn, error) {
	ws := s.ws
	m := &workspacev1.SignIn{SecondFactorRequired: ws.Spec.SignIn.SecondFactor == v1alpha1.SecondFactorRequired}
	switch ws.Spec.SignIn.Password {
	case v1alpha1.PasswordEnabled:
		m.Password = workspacev1.PasswordSignIn_PASSWORD_SIGN_IN_ENABLED
	case v1alpha1.PasswordDisabled:
		m.Password = workspacev1.PasswordSignIn_PASSWORD_SIGN_IN_DISABLED
	}
	with := ws.Spec.SignIn.OIDC
	if with == nil {
		return m, nil
	}
	secret, err := s.clientSecret(ctx, with.ClientSecretRef.Name)
	m.IdentityProvider = &workspacev1.IdentityProvider{
		Issuer: with.Issuer, ClientId: with.ClientID, ClientSecret: secret,
		AllowedDomains: with.AllowedDomains, TrustEmail: with.TrustEmail,
		AcceptUnverifiedEmail: with.AcceptUnverifiedEmail, Scopes: with.Scopes, AskConsent: with.AskConsent,
	}
	return m, err
}

func (s Site) clientSecret(ctx context.Context, name string) (string, error) {
	secret, err := s.secret(ctx, name)
	if err != nil {
		return "", err
	}
	if secret == nil || len(secret.Data[keyClientSecret]) == 0 {
		return "", &secretProblem{condition.ReasonSecretMissing, fmt.Sprintf(
			"there is no Secret %s with the key %s in namespace %s", name, keyClientSecret, s.ws.Namespace)}
	}
	return string(secret.Data[keyClientSecret]), nil
}

// sameSignIn compares the registered ways to sign in, which have a hash in place of the secret,
// with the wanted ones.
func sameSignIn(have, want *workspacev1.SignIn) bool {
	a, b := have.GetIdentityProvider(), want.GetIdentityProvider()
	if have.GetPassword() != want.GetPassword() || have.GetSecondFactorRequired() != want.GetSecondFactorRequired() ||
		(a == nil) != (b == nil) {
		return false
	}
	sum := sha256.Sum256([]byte(b.GetClientSecret()))
	return b == nil || a.GetIssuer() == b.GetIssuer() && a.GetClientId() == b.GetClientId() &&
		bytes.Equal(a.GetClientSecretSha256(), sum[:]) &&
		slices.Equal(a.GetAllowedDomains(), b.GetAllowedDomains()) && a.GetTrustEmail() == b.GetTrustEmail() &&
		a.GetAcceptUnverifiedEmail() == b.GetAcceptUnverifiedEmail() && slices.Equal(a.GetScopes(), b.GetScopes()) &&
		a.GetAskConsent() == b.GetAskConsent()
}
