// Package smoke is `helm test` of the chart noteworks-platform. It creates a workspace, signs in through
// the gateway, writes a note, finds it, and deletes the workspace. That needs the operator, all services,
// PostgreSQL and NATS. Imports the operator's API and controller-runtime's client.
package smoke

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/rand"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/config"

	"noteworks.dev/operator/api/v1alpha1"
)

// stepTimeout leaves time for a failed step and the deletion within Helm's five minutes.
const stepTimeout = 2 * time.Minute

type test struct {
	api       client.Client
	workspace *v1alpha1.NoteWorkspace
	owner     session
	out       io.Writer
}

// Run tests with a new workspace TEST_WORKSPACE in TEST_NAMESPACE, through the gateway at TEST_GATEWAY_URL.
// It prints each step to out, and never changes a workspace that exists already.
func Run(ctx context.Context, getenv func(string) string, out io.Writer) error {
	api, err := connect()
	if err != nil {
		return fmt.Errorf("the cluster: %w", err)
	}
	t := &test{api: api, out: out, owner: session{gateway: getenv("TEST_GATEWAY_URL")}}
	t.workspace = &v1alpha1.NoteWorkspace{
		ObjectMeta: metav1.ObjectMeta{Namespace: getenv("TEST_NAMESPACE"), Name: getenv("TEST_WORKSPACE")},
		Spec: v1alpha1.NoteWorkspaceSpec{
			Slug:           "helm-test-" + rand.String(8),
			Owner:          v1alpha1.Owner{Email: "owner@helm-test.example"},
			Access:         v1alpha1.Access{SignUp: v1alpha1.SignUpClosed},
			SignIn:         v1alpha1.SignIn{Password: v1alpha1.PasswordEnabled},
			Backup:         &v1alpha1.Backup{}, // none, since it would outlive the workspace
			DeletionPolicy: v1alpha1.DeletionDelete,
		},
	}
	if err := t.step(ctx, "create a workspace", t.create); err != nil {
		return err
	}
	err = t.use(ctx)
	return errors.Join(err, t.step(context.WithoutCancel(ctx), "delete the workspace", t.delete))
}

func connect() (client.Client, error) {
	cluster, err := config.GetConfig()
	if err != nil {
		return nil, err
	}
	cluster.Timeout = requestTimeout
	scheme := runtime.NewScheme()
	if err := errors.Join(corev1.AddToScheme(scheme), v1alpha1.AddToScheme(scheme)); err != nil {
		return nil, err
	}
	return client.New(cluster, client.Options{Scheme: scheme})
}

func (t *test) use(ctx context.Context) error {
	if err := t.step(ctx, "wait until it is ready", t.checkReady); err != nil {
		return err
	}
	if err := t.step(ctx, "sign in as its owner", t.signIn); err != nil {
		return err
	}
	if err := t.step(ctx, "write a note", t.owner.write); err != nil {
		return err
	}
	return t.step(ctx, "find it by the search", t.owner.search)
}

// step repeats try until it succeeds, because a new installation may still be starting.
func (t *test) step(ctx context.Context, name string, try func(context.Context) error) error {
	var last error
	err := wait.PollUntilContextTimeout(ctx, time.Second, stepTimeout, true, func(context.Context) (bool, error) {
		last = try(ctx) // the step's deadline would hide the cause
		return last == nil, nil
	})
	if err != nil {
		return fmt.Errorf("%s: %w", name, last)
	}
	_, err = fmt.Fprintln(t.out, "ok:", name)
	return err
}

func (t *test) create(ctx context.Context) error {
	err := t.api.Create(ctx, t.workspace)
	if apierrors.IsAlreadyExists(err) {
		return fmt.Errorf("%w: delete it if an interrupted test has left it", err)
	}
	return err
}

func (t *test) checkReady(ctx context.Context) error {
	if err := t.api.Get(ctx, client.ObjectKeyFromObject(t.workspace), t.workspace); err != nil {
		return err
	}
	ready := meta.FindStatusCondition(t.workspace.Status.Conditions, v1alpha1.ConditionReady)
	switch {
	case ready == nil:
		return errors.New("it has no status: check the operator's pod")
	case ready.Status != metav1.ConditionTrue:
		return fmt.Errorf("%s: %s", ready.Reason, ready.Message)
	}
	return nil
}

func (t *test) signIn(ctx context.Context) error {
	var secret corev1.Secret
	key := client.ObjectKey{Namespace: t.workspace.Namespace, Name: t.workspace.Status.OwnerSecret}
	if err := t.api.Get(ctx, key, &secret); err != nil {
		return err
	}
	return t.owner.signIn(ctx, t.workspace.Status.URL, t.workspace.Spec.Owner.Email, string(secret.Data["password"]))
}

// delete succeeds when the object is gone, and so its data.
func (t *test) delete(ctx context.Context) error {
	if err := t.api.Delete(ctx, t.workspace); err != nil {
		return client.IgnoreNotFound(err)
	}
	return fmt.Errorf("it is still there: see kubectl describe nw %s", t.workspace.Name)
}
