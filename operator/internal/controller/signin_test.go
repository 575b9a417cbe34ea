package controller_test

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/operator/internal/platformtest"
	"noteworks.dev/operator/internal/route"
	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
)

func TestTheIdentityProviderIsRegisteredWithItsSecret(t *testing.T) {
	t.Parallel()
	w := startWorld(t, route.None)
	ws := w.apply("acme", func(ws *v1alpha1.NoteWorkspace) {
		ws.Spec.SignIn = v1alpha1.SignIn{Password: v1alpha1.PasswordDisabled, SecondFactor: v1alpha1.SecondFactorRequired, OIDC: &v1alpha1.OIDC{
			Issuer: "https://login.example.org", ClientID: "noteworks", ClientSecretRef: v1alpha1.SecretReference{Name: "login"}, AllowedDomains: []string{"example.org"},
		}}
	})
	w.reconcile(ws)
	why := w.notReady(ws, condition.ReasonSecretMissing)
	if !strings.Contains(why.Message, "login") || !strings.Contains(why.Message, "client-secret") {
		t.Errorf("the condition says %s", why.Message)
	}

	secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: w.namespace, Name: "login"}, Data: map[string][]byte{"client-secret": []byte("one")}}
	w.must(w.Client.Create(t.Context(), secret))
	w.reconcile(ws)
	w.ready(ws)
	version := int32(0)
	w.platform.Rows(func(rows map[string]*platformtest.Row) {
		r := rows[string(ws.UID)]
		version = r.GetVersion()
		p := r.GetSignIn().GetIdentityProvider()
		if !r.GetSignIn().GetSecondFactorRequired() || r.GetSignIn().GetPassword() != workspacev1.PasswordSignIn_PASSWORD_SIGN_IN_DISABLED || p.GetIssuer() != "https://login.example.org" || p.GetClientId() != "noteworks" {
			t.Errorf("registered %v", r.GetSignIn())
		}
	})
	w.reconcile(ws)
	secret.Data["client-secret"] = []byte("two")
	w.must(w.Client.Update(t.Context(), secret))
	w.reconcile(ws)
	w.platform.Rows(func(rows map[string]*platformtest.Row) {
		if now := rows[string(ws.UID)].GetVersion(); now != version+1 {
			t.Errorf("version %d became %d; want one more, for the new secret", version, now)
		}
	})
}
