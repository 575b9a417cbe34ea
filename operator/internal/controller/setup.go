package controller

import (
	"context"
	"errors"
	"log/slog"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/backup"
	"noteworks.dev/operator/internal/health"
	"noteworks.dev/operator/internal/route"
	"noteworks.dev/operator/internal/stack"
)

// passTimeout is longer than the timeouts of all calls of one reconcile together.
const passTimeout = 2 * time.Minute

// Cache returns the settings of the manager's cache: all workspaces, the operator's routes of the
// kind routeKind, and the objects of stacks.
func Cache(routeKind string, resync time.Duration) cache.Options {
	ofStack, err := labels.Parse(stack.Label) // with any value
	if err != nil {
		panic(err) // the label is a constant
	}
	light := cache.TransformStripManagedFields()
	of := map[client.Object]cache.ByObject{
		&v1alpha1.NoteWorkspace{}: {Transform: light},
		// Only read, not watched.
		&corev1.Pod{}: {Label: ofStack, Transform: light}, &corev1.PersistentVolumeClaim{}: {Label: ofStack, Transform: light},
	}
	if routeKind != route.None {
		ours := labels.SelectorFromSet(labels.Set{stack.ManagedByLabel: stack.FieldOwner})
		of[route.Empty(routeKind)] = cache.ByObject{Label: ours, Transform: light}
	}
	for _, kind := range stack.Kinds() {
		of[kind] = cache.ByObject{Label: ofStack} // with managedFields, which record the applied fields
	}
	return cache.Options{SyncPeriod: &resync, ByObject: of}
}

// Uncached returns the kinds that are read by name and never listed.
func Uncached() []client.Object { return []client.Object{&corev1.Secret{}, &corev1.Namespace{}} }

// ClientOf returns a client that reads from mgr's cache. It waits until the cache shows its own
// writes, so that a reconcile never sees the state before the last one.
func ClientOf(mgr ctrl.Manager) (client.Client, error) {
	ownWrites := true
	return client.New(mgr.GetConfig(), client.Options{
		Scheme: mgr.GetScheme(), Mapper: mgr.GetRESTMapper(), HTTPClient: mgr.GetHTTPClient(),
		Cache: &client.CacheOptions{Reader: mgr.GetCache(), DisableFor: Uncached(), EnableReadYourWritesConsistency: &ownWrites},
	})
}

// Setup makes mgr run r when a workspace or one of its objects changes. workers is the number of
// parallel reconciles.
func (r *Reconciler) Setup(mgr ctrl.Manager, workers int) error {
	const firstRetry, lastRetry = 50 * time.Millisecond, 30 * time.Second
	statusLost := predicate.NewPredicateFuncs(func(o client.Object) bool {
		ws, is := o.(*v1alpha1.NoteWorkspace)
		return is && len(ws.Status.Conditions) == 0
	})
	changed := predicate.Or(statusLost,
		predicate.GenerationChangedPredicate{}, predicate.LabelChangedPredicate{},
		predicate.AnnotationChangedPredicate{})
	severalInOneProcess := true
	b := ctrl.NewControllerManagedBy(mgr).Named("noteworkspace").
		For(&v1alpha1.NoteWorkspace{}, builder.WithPredicates(changed)).
		WatchesRawSource(source.Func(r.watchPlatform)).
		WithOptions(controller.Options{
			SkipNameValidation:      &severalInOneProcess,
			MaxConcurrentReconciles: workers,
			ReconciliationTimeout:   passTimeout,
			RateLimiter:             workqueue.NewTypedItemExponentialFailureRateLimiter[reconcile.Request](firstRetry, lastRetry),
		})
	for _, kind := range stack.Kinds() {
		b = b.Owns(kind)
	}
	if r.Config.Backups {
		b = b.Watches(&v1alpha1.NoteWorkspaceBackup{}, handler.EnqueueRequestsFromMapFunc(backup.WorkspaceOf))
	}
	if r.Config.Route.Kind != route.None {
		b = b.Watches(route.Empty(r.Config.Route.Kind), handler.EnqueueRequestsFromMapFunc(route.WorkspaceOf))
	}
	return wrap("set up the controller", errors.Join(b.Complete(r), mgr.Add(manager.RunnableFunc(r.sweep))))
}

// watchPlatform queues all workspaces when the platform's health has changed.
func (r *Reconciler) watchPlatform(
	ctx context.Context, queue workqueue.TypedRateLimitingInterface[reconcile.Request],
) error {
	go func() {
		var last health.Health
		for tick := time.Tick(health.Interval / 2); ; {
			now, err := r.platformHealth(ctx, health.Interval)
			var all v1alpha1.NoteWorkspaceList
			if err == nil && !now.Equal(last) {
				err = r.Client.List(ctx, &all, client.UnsafeDisableDeepCopy, client.DisableReadYourWritesConsistency)
			}
			for i := range all.Items {
				queue.Add(reconcile.Request{NamespacedName: client.ObjectKeyFromObject(&all.Items[i])})
			}
			if err == nil {
				last = now
			} else if ctx.Err() == nil {
				r.Log.WarnContext(ctx, "cannot check the platform", slog.Any("error", err))
			}
			select {
			case <-tick:
			case <-ctx.Done():
				return
			}
		}
	}()
	return nil
}
