//go:build e2e

package e2e

import (
	"context"
	"crypto/rand"
	"fmt"
	"reflect"
	"testing"

	"github.com/jackc/pgx/v5"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

func TestAnUpgradeKeepsSecretsAndSessionsAndAppliesANewPassword(t *testing.T) {
	s := sharedStack(t)
	ann, bob := s.person(t, "Ann"), s.person(t, "Bob")
	password := rand.Text()
	patch := fmt.Sprintf(`{"stringData":{"password":%q}}`, password)
	_, err := s.kube.CoreV1().Secrets(s.namespace).Patch(t.Context(), s.name("postgres"), types.StrategicMergePatchType, []byte(patch), metav1.PatchOptions{})
	must(t, err)
	s.keepsSecrets(t, func() {
		must(t, s.upgrade("--wait", "--set", "global.imageTag="+nextTag(), "--set", "user.podAnnotations.story="+rand.Text(), "--set", "note.podAnnotations.story="+rand.Text()))
	})
	if _, err := ann.Create(t.Context(), "Still here", ""); err != nil {
		t.Errorf("a token from before the upgrade: %v", err)
	}
	must(t, ann.Refresh(t.Context()))
	s.requireLive(t, ann, bob)
	s.requireSuperuser(t, password)
}

// requireSuperuser requires that PostgreSQL's superuser gets in with this password and not without. A
// forwarded port connects from inside the pod, which the official image would trust.
func (s *stack) requireSuperuser(t *testing.T, password string) {
	t.Helper()
	for tried, admitted := range map[string]bool{password: true, "wrong": false} {
		conn, err := pgx.Connect(t.Context(), fmt.Sprintf("postgres://postgres:%s@%s/postgres?sslmode=disable", tried, s.service(t, "postgres", "postgres")))
		if err == nil {
			must(t, conn.Close(t.Context()))
		}
		if (err == nil) != admitted {
			t.Errorf("the password should be accepted: %v; the server says %v", admitted, err)
		}
	}
}

// keepsSecrets requires that change leaves all Secrets as they are.
func (s *stack) keepsSecrets(t *testing.T, change func()) {
	t.Helper()
	before, err := s.secrets(t.Context())
	must(t, err)
	change()
	after, err := s.secrets(t.Context())
	must(t, err)
	if len(before) == 0 || !reflect.DeepEqual(before, after) {
		t.Errorf("of %d Secrets, one has changed", len(before)) // without the value, which must not be logged
	}
}

// secrets returns the stack's Secrets without Helm's own, and without the kind of database, which is no password.
func (s *stack) secrets(ctx context.Context) (map[string]map[string][]byte, error) {
	list, err := s.kube.CoreV1().Secrets(s.namespace).List(ctx, metav1.ListOptions{})
	if err != nil {
		return nil, err
	}
	all := map[string]map[string][]byte{}
	for _, one := range list.Items {
		if one.Type != corev1.SecretType("helm.sh/release.v1") && one.Name != s.name("database") {
			all[one.Name] = one.Data
		}
	}
	return all, nil
}
