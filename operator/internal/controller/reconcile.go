package controller

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"sync"
	"time"

	"go.opentelemetry.io/otel/trace"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/tools/events"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/registry"
	"noteworks.dev/operator/internal/stack"
)

// Finalizer keeps a deleted object until its data is deleted, too.
const Finalizer = "noteworks.dev/data"

// soon is the pause before a reconcile that has work to do at once.
const soon = 100 * time.Millisecond

// stackInterval is the longest time between two checks of a dedicated stack, and so the longest
// time that a manual change lasts.
const stackInterval = 30 * time.Second

// Stacks creates and removes the stacks of dedicated workspaces. *stack.Engine implements it.
type Stacks interface {
	Apply(ctx context.Context, ws *v1alpha1.NoteWorkspace) (stack.State, error)
	Remove(ctx context.Context, ws *v1alpha1.NoteWorkspace, keepData bool) (stack.State, error)
	Exists(ctx context.Context, ws *v1alpha1.NoteWorkspace) (bool, error)
}

// Config are the platform's settings for all workspaces.
type Config struct {
	// Platform is the shared stack's user service. PlatformNamespace and PlatformRelease name its
	// Helm release.
	Platform registry.Stack
	// PlatformNotes is its note service.
	PlatformNotes     registry.Stack
	PlatformNamespace string
	PlatformRelease   string
	// Operator is the operator's service account as namespace/name, for messages.
	Operator string
	// Namespace is the operator's own, which has its records.
	Namespace string

	// BaseDomain is the domain above all slugs. Scheme and Port are those of public URLs; Port 0 is
	// the scheme's default.
	BaseDomain string
	Scheme     string
	Port       int
	Route      RouteConfig

	// Backups is false if the cluster has no NoteWorkspaceBackup.
	Backups bool
	// UsageInterval is the time between two reconciles of a workspace without changes.
	UsageInterval time.Duration
	// DeletionTimeout is how long the blocked deletion of an object with a finalizer waits before it
	// leaves the data behind. With DeletionPolicy Delete this applies only if the namespace is being
	// deleted.
	DeletionTimeout time.Duration
}

// Reconciler reconciles NoteWorkspaces. All exported fields are required.
type Reconciler struct {
	// Client may read from a cache if the cache shows the client's own writes, as with ClientOf.
	Client client.Client
	// Live reads from the API server.
	Live      client.Reader
	Registry  *registry.Client
	Stacks    Stacks
	Transfers Transfers
	Events    events.EventRecorder
	Tracer    trace.Tracer
	Log       *slog.Logger
	Config    Config
	Now       func() time.Time

	recorded sync.Map // the UIDs of workspaces that have a record, by their names
	platform platformCheck
}

// Reconcile reconciles one NoteWorkspace and schedules the next reconcile. If the operator stops in
// the middle, or somebody changes or deletes the object meanwhile, that is no error: the next one
// continues.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	result, err := r.reconcile(ctx, req)
	switch {
	case errors.Is(ctx.Err(), context.Canceled):
		return ctrl.Result{}, nil
	case apierrors.IsConflict(err), errors.Is(err, errVanished):
		return ctrl.Result{RequeueAfter: soon}, nil
	}
	return result, err
}

var errVanished = errors.New("the object was deleted after it was read")

// vanished returns errVanished if a patch did not find its object, and otherwise err.
func vanished(err error) error {
	if apierrors.IsNotFound(err) {
		return errVanished
	}
	return err
}

func (r *Reconciler) reconcile(ctx context.Context, req ctrl.Request) (result ctrl.Result, err error) {
	w, err := r.observe(ctx, req.NamespacedName)
	if err != nil {
		return ctrl.Result{}, err
	}
	if w == nil {
		return r.cleanupOrphan(ctx, req.NamespacedName)
	}
	defer func() { w.endTrace(err, r.Now()) }()
	if w.deleted() {
		if w.health, err = r.platformHealth(ctx, time.Second); err != nil { // somebody is waiting for the answer
			return ctrl.Result{}, err
		}
		return r.remove(ctx, w)
	}
	for _, step := range []func(context.Context, *work) error{
		r.ensureFinalizer, r.claim, r.stack, r.checkHealth, r.register, r.restore, r.move, r.route, r.backup, r.status,
	} {
		if err := step(ctx, w); err != nil {
			return ctrl.Result{}, err
		}
	}
	return ctrl.Result{RequeueAfter: r.requeueAfter(w)}, nil
}

// requeueAfter returns the time until the next reconcile. The longer a problem lasts, the longer it
// is.
func (r *Reconciler) requeueAfter(w *work) time.Duration {
	switch m := w.found.Move; {
	case w.again:
		return soon
	case m.IsRunning() && m.Step != v1alpha1.MovePreparing:
		return time.Second // people may be waiting to write
	}
	longest := r.Config.UsageInterval
	if w.dedicated() {
		longest = min(longest, stackInterval)
	}
	if w.ready().is() || w.ws.Spec.Suspended && w.registered.is() {
		return jitter(longest)
	}
	return jitter(backoff(w.since(v1alpha1.ConditionReady, r.Now()), longest))
}

// backoff returns the delay before the next attempt after failing for this long.
func backoff(failing, longest time.Duration) time.Duration {
	return max(time.Second, min(failing/4, longest))
}

// jitter changes d by up to a tenth, so that workspaces do not stay synchronised.
func jitter(d time.Duration) time.Duration {
	return d - d/10 + rand.N(d/5+1) //nolint:gosec // chance, not secrecy
}

func wrap(doing string, err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("%s: %w", doing, err)
}
