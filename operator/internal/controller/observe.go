package controller

import (
	"context"
	"time"

	"github.com/google/uuid"
	"go.opentelemetry.io/otel/trace"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/registry"
	"noteworks.dev/operator/internal/stack"
)

// work is the state of one reconcile: the workspace at its start, and the result of each step.
type work struct {
	ws    *v1alpha1.NoteWorkspace // as read, plus the finalizer
	began time.Time

	taken                     string // the reason if another workspace has its slug or host
	stack, registered, routed verdict
	restored, backedUp        verdict
	moved                     verdict                      // only while the workspace is not where its spec says
	found                     v1alpha1.NoteWorkspaceStatus // the new status without its conditions

	health, platform health // of its own stack, and of the platform
	// hasRun means that its dedicated stack has been ready with the present spec.
	hasRun bool

	// again means that the next reconcile follows at once.
	again bool

	parent *work // whose trace this belongs to; see other
	tracer trace.Tracer
	span   trace.Span
	// unanswered is the error of reading the workspace from the user service.
	unanswered error
}

// observe reads the workspace. It returns nil if the object is gone, or is kept only by others.
func (r *Reconciler) observe(ctx context.Context, key types.NamespacedName) (*work, error) {
	ws := &v1alpha1.NoteWorkspace{}
	if err := r.Client.Get(ctx, key, ws); err != nil {
		return nil, wrap("observe "+key.String(), client.IgnoreNotFound(err))
	}
	if ws.DeletionTimestamp != nil && !controllerutil.ContainsFinalizer(ws, Finalizer) {
		return nil, nil //nolint:nilnil // cleanupOrphan checks what is left
	}
	w := &work{ws: ws, began: r.Now(), tracer: r.Tracer, found: *ws.Status.DeepCopy()}
	w.found.Isolation = ws.RunsIn()
	w.stack = w.before(v1alpha1.ConditionStackReady)
	w.registered = w.before(v1alpha1.ConditionRegistered)
	if ws.Spec.RestoreFrom != nil {
		w.restored = w.before(v1alpha1.ConditionRestored)
	}
	w.routed = w.before(v1alpha1.ConditionRouted)
	w.backedUp = w.before(v1alpha1.ConditionBackedUp)
	return w, nil
}

// addFinalizer keeps the object until its data is deleted.
func (r *Reconciler) addFinalizer(ctx context.Context, w *work) error {
	if controllerutil.ContainsFinalizer(w.ws, Finalizer) {
		return nil
	}
	held := w.ws.DeepCopy()
	controllerutil.AddFinalizer(held, Finalizer)
	if err := r.Client.Patch(w.changing(ctx), held, lockedTo(w.ws)); err != nil {
		return wrap("add the finalizer", vanished(err))
	}
	w.ws = held
	return nil
}

// lockedTo returns a patch of the changes to from. The API server rejects it if the object has
// changed since it was read.
func lockedTo(from client.Object) client.Patch {
	return client.MergeFromWithOptions(from, client.MergeFromWithOptimisticLock{})
}

func (w *work) deleted() bool   { return w.ws.DeletionTimestamp != nil }
func (w *work) dedicated() bool { return w.ws.RunsIn() == v1alpha1.IsolationDedicated }

// id is the workspace's id in the user service. A dedicated stack's database belongs to one slug in
// one namespace, so its id comes from these two: the next workspace with the slug finds the data,
// even if nothing released it.
func (w *work) id() string {
	if w.dedicated() {
		return uuid.NewSHA1(uuid.NameSpaceDNS, []byte(stack.Name(w.ws)+"."+w.ws.Namespace+".noteworks.dev")).String()
	}
	return string(w.ws.UID)
}

// at returns the user service that the workspace belongs to.
func (r *Reconciler) at(w *work) registry.Stack {
	return r.StackOf(w.ws).User
}

// verdict is the result of one step, as its condition reports it.
type verdict struct {
	status  metav1.ConditionStatus
	reason  string
	message string
	// the generation of the spec that was checked
	generation int64
}

func (v verdict) is() bool { return v.status == metav1.ConditionTrue }

func (w *work) yes(reason, message string) verdict {
	return verdict{metav1.ConditionTrue, reason, message, w.ws.Generation}
}

func (w *work) no(reason, message string) verdict {
	return verdict{metav1.ConditionFalse, reason, message, w.ws.Generation}
}

func (w *work) unknown(reason, message string) verdict {
	return verdict{metav1.ConditionUnknown, reason, message, w.ws.Generation}
}

// before returns the result of the last reconcile.
func (w *work) before(condition string) verdict {
	c := meta.FindStatusCondition(w.ws.Status.Conditions, condition)
	if c == nil {
		return verdict{}
	}
	return verdict{c.Status, c.Reason, c.Message, c.ObservedGeneration}
}

// since returns how long the condition has had its status; 0 if it is new.
func (w *work) since(condition string, now time.Time) time.Duration {
	c := meta.FindStatusCondition(w.ws.Status.Conditions, condition)
	if c == nil {
		return 0
	}
	return now.Sub(c.LastTransitionTime.Time)
}
