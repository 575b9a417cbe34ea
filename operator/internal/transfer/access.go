package transfer

import (
	"context"
	"fmt"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
)

// tokenLife is longer than any backup takes.
const tokenLife = 12 * time.Hour

// bucketKeys are the keys of a bucket's Secret, as the storage's clients know them.
func bucketKeys() []string { return []string{"AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY"} }

// grant creates the Secret that the Job's pod waits for. It goes with the Job.
func (j *Jobs) grant(ctx context.Context, t Task, job *batchv1.Job) error {
	secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: job.Namespace, Name: job.Name}}
	err := j.Client.Get(ctx, client.ObjectKeyFromObject(secret), secret)
	if !apierrors.IsNotFound(err) {
		return err
	}
	if secret.Data, err = j.credentials(ctx, t); err != nil {
		return err
	}
	audiences := map[string]string{"user": t.User.Audience, "note": t.Note.Audience}
	if t.ToUser.URL != "" {
		audiences["to-user"], audiences["to-note"] = t.ToUser.Audience, t.ToNote.Audience
	}
	if !t.Kind.needsStack() {
		clear(audiences)
	}
	for name, audience := range audiences {
		token, err := j.Tokens.New(ctx, audience, tokenLife)
		if err != nil {
			return err
		}
		secret.Data[name] = []byte(token.Token)
	}
	secret.Labels = map[string]string{label: job.Labels[label]}
	if err := controllerutil.SetOwnerReference(job, secret, j.Client.Scheme()); err != nil {
		return err
	}
	return client.IgnoreAlreadyExists(j.Client.Create(ctx, secret))
}

// credentials returns those for the task's own bucket.
func (j *Jobs) credentials(ctx context.Context, t Task) (map[string][]byte, error) {
	found := map[string][]byte{}
	if t.Bucket == nil {
		return found, nil
	}
	var secret corev1.Secret
	err := j.Client.Get(ctx, client.ObjectKey{Namespace: t.Workspace.Namespace, Name: t.Bucket.SecretRef.Name}, &secret)
	if apierrors.IsForbidden(err) {
		return nil, problem(err.Error())
	}
	if client.IgnoreNotFound(err) != nil {
		return nil, err
	}
	for _, key := range bucketKeys() {
		if found[key] = secret.Data[key]; len(found[key]) == 0 {
			return nil, problem(fmt.Sprintf("the Secret %s in namespace %s has no %s for the bucket: create it", t.Bucket.SecretRef.Name, t.Workspace.Namespace, key))
		}
	}
	return found, nil
}
