package stack

import (
	"cmp"
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	"noteworks.dev/operator/api/v1alpha1"
)

// copyPullSecrets gives the stack's namespace those of the operator's pull Secrets that it lacks, and keeps the
// copies current. They go with the last workspace there that uses them. Other Secrets are never changed.
func (e *Engine) copyPullSecrets(ctx context.Context, ws *v1alpha1.NoteWorkspace, here *secrets) error {
	if ws.Namespace == e.config.OperatorNamespace {
		return nil
	}
	for _, name := range e.config.PullSecrets {
		have, err := here.get(ctx, name)
		if err == nil && (have == nil || have.Labels[ManagedByLabel] == FieldOwner) {
			err = e.copyPullSecret(ctx, ws, name, have)
		}
		if err != nil {
			return fmt.Errorf("copy the pull Secret %s: %w", name, err)
		}
	}
	return nil
}

func (e *Engine) copyPullSecret(
	ctx context.Context, ws *v1alpha1.NoteWorkspace, name string, have *corev1.Secret,
) error {
	var source corev1.Secret
	err := e.client.Get(ctx, client.ObjectKey{Namespace: e.config.OperatorNamespace, Name: name}, &source)
	if err != nil {
		return client.IgnoreNotFound(err)
	}
	if source.Type != corev1.SecretTypeDockerConfigJson && source.Type != corev1.SecretTypeDockercfg {
		return nil
	}
	next := cmp.Or(have.DeepCopy(), &corev1.Secret{Type: source.Type, ObjectMeta: metav1.ObjectMeta{
		Namespace: ws.Namespace, Name: name, Labels: map[string]string{ManagedByLabel: FieldOwner},
	}})
	next.Data = source.Data
	if err := controllerutil.SetOwnerReference(ws, next, e.client.Scheme()); err != nil {
		return err
	}
	switch {
	case have == nil:
		return e.client.Create(ctx, next)
	case !equality.Semantic.DeepEqual(have, next):
		return e.client.Patch(ctx, next, client.MergeFromWithOptions(have, client.MergeFromWithOptimisticLock{}))
	}
	return nil
}
