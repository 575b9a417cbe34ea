package site

import (
	"context"
	"crypto/rand"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/operator/internal/report"
	"noteworks.dev/operator/internal/stack"
	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
)

// The owner's Secret belongs to the data, not to the object: a workspace that takes over retained
// data finds the valid password in it.
const (
	keyEmail, keyPassword, keyURL = "email", "password", "url"

	// labelSlug names the workspace that the password is for.
	labelSlug = "noteworks.dev/slug"

	// Secrets are not cached, so a call must not wait for the cache.
	uncached = client.DisableReadYourWritesConsistency
)

// secretProblem is a problem with a Secret that users can solve.
type secretProblem struct{ reason, message string }

func (p *secretProblem) Error() string { return p.message }

func (s Site) ownerSecretName() string { return s.ws.Name + "-owner" }

// firstOwner returns the owner with their first password. The operator generates it once and never
// changes an existing Secret.
func (s Site) firstOwner(ctx context.Context) (*workspacev1.Owner, error) {
	secret, err := s.secret(ctx, s.ownerSecretName())
	if err == nil && secret == nil {
		secret, err = s.createOwnerSecret(ctx)
	}
	if err != nil {
		return nil, err
	}
	owner, password := s.ws.Spec.Owner, string(secret.Data[keyPassword])
	if !s.owns(secret) || string(secret.Data[keyEmail]) != owner.Email || password == "" {
		return nil, &secretProblem{condition.ReasonOwnerSecretTaken, fmt.Sprintf(
			"the Secret %s has no password for %s in %s: rename or delete it, and the operator creates a new one",
			secret.Name, owner.Email, s.ws.SlugOrName())}
	}
	return &workspacev1.Owner{Email: owner.Email, Name: owner.NameOrDefault(), InitialPassword: password}, nil
}

func (s Site) createOwnerSecret(ctx context.Context) (*corev1.Secret, error) {
	secret := &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: s.ws.Namespace, Name: s.ownerSecretName(),
			Labels: map[string]string{stack.ManagedByLabel: stack.FieldOwner, labelSlug: s.ws.SlugOrName()},
		},
		Data: map[string][]byte{
			keyEmail: []byte(s.ws.Spec.Owner.Email), keyPassword: []byte(rand.Text()),
			keyURL: []byte(s.sites.URL(s.ws)),
		},
	}
	err := s.sites.Client.Create(ctx, secret, uncached)
	if condition.IsRefusal(err) {
		return nil, &secretProblem{condition.ReasonOwnerSecretRefused, err.Error()}
	}
	if err != nil {
		return nil, fmt.Errorf("create the Secret %s: %w", secret.Name, err)
	}
	return secret, nil
}

// OwnerSecret returns the name of the Secret with the owner's first password, or "".
func (s Site) OwnerSecret(ctx context.Context) (string, error) {
	secret, err := s.secret(ctx, s.ownerSecretName())
	if err != nil || !s.owns(secret) {
		return "", err
	}
	return secret.Name, nil
}

// DeleteOwnerSecret deletes that Secret, if there is one.
func (s Site) DeleteOwnerSecret(ctx context.Context) error {
	secret, err := s.secret(ctx, s.ownerSecretName())
	if err != nil || !s.owns(secret) {
		return err
	}
	err = s.sites.Client.Delete(report.Changing(ctx), secret, client.Preconditions{UID: &secret.UID}, uncached)
	if client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("delete the Secret %s: %w", secret.Name, err)
	}
	return nil
}

func (s Site) owns(secret *corev1.Secret) bool {
	return secret != nil && secret.Labels[stack.ManagedByLabel] == stack.FieldOwner &&
		secret.Labels[labelSlug] == s.ws.SlugOrName()
}

// secret returns a Secret of the workspace's namespace, or nil.
func (s Site) secret(ctx context.Context, name string) (*corev1.Secret, error) {
	var secret corev1.Secret
	err := s.sites.Client.Get(ctx, client.ObjectKey{Namespace: s.ws.Namespace, Name: name}, &secret, uncached)
	if apierrors.IsNotFound(err) {
		return nil, nil
	}
	if apierrors.IsForbidden(err) {
		return nil, &secretProblem{condition.ReasonNamespaceNotAllowed, err.Error()}
	}
	if err != nil {
		return nil, fmt.Errorf("read the Secret %s: %w", name, err)
	}
	return &secret, nil
}
