package controller

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"time"

	corev1 "k8s.io/api/core/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	"noteworks.dev/operator/internal/registry"
)

// blocked is the error of a deletion that must wait. left describes what stays behind if the
// deletion times out.
type blocked struct {
	reason string
	by     string
	left   string
}

func (b *blocked) Error() string { return b.by }

// remove releases the workspace's data and objects, then removes the finalizer.
func (r *Reconciler) remove(ctx context.Context, w *work) (ctrl.Result, error) {
	err := r.release(ctx, w)
	var held *blocked
	if errors.As(err, &held) {
		return r.wait(ctx, w, held)
	}
	if err != nil {
		return ctrl.Result{}, err
	}
	if w.ws.Spec.DeletionPolicy.RemovesData() {
		r.event(w, corev1.EventTypeNormal, EventDataDeleted, "The workspace and all its data are deleted."+r.external(w))
	} else {
		r.dataKept(w)
	}
	return ctrl.Result{}, r.finish(ctx, w)
}

func (r *Reconciler) dataKept(w *work) {
	r.event(w, corev1.EventTypeNormal, EventDataKept, fmt.Sprintf(
		"The data is kept. To get it back, apply a NoteWorkspace with the slug %s in namespace %s.", w.ws.SlugOrName(), w.ws.Namespace))
}

// finish forgets the workspace and lets its object go.
func (r *Reconciler) finish(ctx context.Context, w *work) error {
	if err := r.forget(ctx, client.ObjectKeyFromObject(w.ws)); err != nil {
		return err
	}
	return r.removeFinalizer(ctx, w)
}

// release removes the route first, so that people lose access before their data. It returns
// *blocked if the deletion must wait.
func (r *Reconciler) release(ctx context.Context, w *work) error {
	if err := r.endMove(ctx, w); err != nil {
		return err
	}
	if err := r.removeRoute(ctx, w); err != nil {
		return err
	}
	if err := r.backUpLast(ctx, w); err != nil {
		return err
	}
	forGood := w.ws.Spec.DeletionPolicy.RemovesData()
	var err error
	if w.dedicated() {
		err = r.removeStack(ctx, w, forGood)
	} else {
		err = r.releaseRows(ctx, w, forGood)
	}
	if err != nil || !forGood {
		return err
	}
	secret, err := r.ownerSecret(ctx, w)
	if err != nil || secret == nil || !ours(w, secret) {
		return err
	}
	return r.deleteSecret(w.changing(ctx), secret)
}

// releaseRows makes the platform's user service keep or delete the workspace's data.
func (r *Reconciler) releaseRows(ctx context.Context, w *work, forGood bool) error {
	do, verb := r.Registry.Release, "release"
	if forGood {
		do, verb = r.Registry.Delete, "delete"
	}
	err := w.health.userServiceDown()
	if err == nil {
		err = do(w.changing(ctx), r.at(w), w.id())
	}
	var f *registry.Failure
	if !errors.As(err, &f) {
		return wrap(verb, err)
	}
	if err := r.unregistered(w, err); err != nil {
		return err
	}
	return &blocked{
		reason: ReasonDeletionBlocked,
		by:     w.registered.message,
		left: fmt.Sprintf("the workspace %s in the platform's databases, with its people and notes: "+
			"apply a NoteWorkspace with the slug %s in a namespace called %s to get it back, or to delete it with deletionPolicy: Delete", w.id(), w.ws.SlugOrName(), w.ws.Namespace),
	}
}

// removeStack removes the stack, with or without its volumes. Its database needs no release,
// because the id depends only on the slug and namespace (work.id).
func (r *Reconciler) removeStack(ctx context.Context, w *work, forGood bool) error {
	state, err := r.Stacks.Remove(ctx, w.ws, !forGood)
	held := &blocked{reason: ReasonDeleting, by: state.Message, left: fmt.Sprintf(
		"objects of the stack in namespace %s: kubectl get all,pvc,configmap,secret -n %s", w.ws.Namespace, w.ws.Namespace)}
	if refusal(err) {
		held.reason, held.by = ReasonDeletionBlocked, err.Error()
		return held
	}
	if err != nil {
		return wrap("remove the stack", err)
	}
	if state.Changed {
		ctx = w.changing(ctx)
		r.Log.InfoContext(ctx, "stack removed", logged(w), slog.Bool("volumes", forGood))
	}
	if state.Gone {
		return nil
	}
	if !state.Changed && r.deleting(w) >= stackInterval {
		held.reason = ReasonDeletionBlocked // after this time it counts as blocked
	}
	w.stack = w.no(state.Reason, state.Message)
	return held
}

// external returns a note about data that the operator does not delete.
func (r *Reconciler) external(w *work) string {
	d := w.ws.Spec.Dedicated
	if !w.dedicated() || d == nil || d.Postgres == nil && d.NATS == nil {
		return ""
	}
	return " Delete the data in your own PostgreSQL or NATS yourself."
}

// wait reports what blocks the deletion. After DeletionTimeout it gives up and lets the object go,
// unless the data must be deleted.
func (r *Reconciler) wait(ctx context.Context, w *work, held *blocked) (ctrl.Result, error) {
	ending, err := r.namespaceEnds(ctx, w)
	if err != nil {
		return ctrl.Result{}, err
	}
	mustDelete := w.ws.Spec.DeletionPolicy.RemovesData() && !ending
	if !mustDelete && r.deleting(w) >= r.Config.DeletionTimeout {
		r.event(w, corev1.EventTypeWarning, EventLeftBehind, fmt.Sprintf("Gave up after %s, because %s. Left behind: %s.", r.Config.DeletionTimeout, held.by, held.left))
		r.Log.WarnContext(ctx, "deletion timed out", logged(w), slog.String("because", held.by), slog.String("left", held.left))
		return ctrl.Result{}, r.finish(ctx, w)
	}
	message := held.by
	if held.reason == ReasonDeletionBlocked {
		message = "the deletion is blocked: " + held.by
		if mustDelete {
			message += "; to keep the data and finish the deletion, set spec.deletionPolicy to Retain"
		}
	}
	pause := jitter(backoff(r.deleting(w), stackInterval))
	return ctrl.Result{RequeueAfter: pause}, r.writeStatus(ctx, w, w.no(held.reason, message))
}

// namespaceEnds reports whether the object's namespace is being deleted. It asks only if the answer
// matters.
func (r *Reconciler) namespaceEnds(ctx context.Context, w *work) (bool, error) {
	if !w.ws.Spec.DeletionPolicy.RemovesData() || r.deleting(w) < r.Config.DeletionTimeout {
		return false, nil // the answer does not matter
	}
	var namespace corev1.Namespace
	err := r.Client.Get(ctx, client.ObjectKey{Name: w.ws.Namespace}, &namespace, byName)
	return namespace.DeletionTimestamp != nil, wrap("read the namespace", err)
}

func (r *Reconciler) deleting(w *work) time.Duration { return r.Now().Sub(w.ws.DeletionTimestamp.Time) }

// removeFinalizer lets Kubernetes delete the object.
func (r *Reconciler) removeFinalizer(ctx context.Context, w *work) error {
	free := w.ws.DeepCopy()
	controllerutil.RemoveFinalizer(free, Finalizer)
	err := r.Client.Patch(w.changing(ctx), free, lockedTo(w.ws))
	w.ws = free
	return wrap("remove the finalizer", client.IgnoreNotFound(err))
}
