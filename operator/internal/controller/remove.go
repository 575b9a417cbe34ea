package controller

import (
	"cmp"
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/claim"
	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/operator/internal/plan"
	"noteworks.dev/operator/internal/record"
	"noteworks.dev/operator/internal/report"
	"noteworks.dev/operator/internal/workflow"
)

// ensureFinalizer makes a deletion wait for the operator if it removes data, or has to end a move. Other objects
// and their namespaces can be deleted without an operator; see cleanUpOrphans.
func (r *Reconciler) ensureFinalizer(ctx context.Context, o *observation) error {
	if o.deleted() {
		return nil
	}
	return r.setFinalizer(ctx, o.Workspace, o.Workspace.Spec.DeletionPolicy.RemovesData() || o.Record.Moving())
}

func (r *Reconciler) setFinalizer(ctx context.Context, ws *v1alpha1.NoteWorkspace, wanted bool) error {
	change, before := controllerutil.RemoveFinalizer, ws.DeepCopy()
	if wanted {
		change = controllerutil.AddFinalizer
	}
	if !change(ws, claim.Finalizer) {
		return nil
	}
	return wrap("change the finalizer", vanished(r.Client.Patch(report.Changing(ctx), ws, lockedTo(before))))
}

// finalize cleans up after a deleted object, and lets it go. It returns the time until the next attempt.
func (r *Reconciler) finalize(ctx context.Context, o *observation) (time.Duration, error) {
	ws := o.Workspace
	if !o.ownsRecord() {
		return 0, r.setFinalizer(ctx, ws, false)
	}
	waiting, err := r.remove(ctx, o)
	if err != nil {
		return 0, err
	}
	if waiting.Status == "" {
		return 0, r.setFinalizer(ctx, ws, false)
	}
	lasted := r.Now().Sub(ws.DeletionTimestamp.Time)
	if lasted >= r.Config.DeletionTimeout {
		if gaveUp, err := r.giveUp(ctx, o, waiting.Message); err != nil || gaveUp {
			return 0, err
		}
	}
	if waiting.Reason == condition.ReasonDeletionBlocked {
		waiting.Message = "the deletion is blocked: " + waiting.Message
		if ws.Spec.DeletionPolicy.RemovesData() {
			waiting.Message += "; to keep the data and finish the deletion, set spec.deletionPolicy to Retain"
		}
	}
	done := unchanged(o)
	if o.Record.LastBackupDone {
		done.backedUp = workflow.LastBackup(ws)
	}
	return jitter(backoff(lasted, stackInterval)), r.writeStatus(ctx, o, done, waiting)
}

// giveUp lets the object go, unless its data must be deleted and its namespace stays.
func (r *Reconciler) giveUp(ctx context.Context, o *observation, cause string) (bool, error) {
	ws := o.Workspace
	var namespace corev1.Namespace
	if err := r.Live.Get(ctx, client.ObjectKey{Name: ws.Namespace}, &namespace); err != nil {
		return false, wrap("read the namespace", err)
	}
	if ws.Spec.DeletionPolicy.RemovesData() && namespace.DeletionTimestamp == nil {
		return false, nil
	}
	left := fmt.Sprintf("the workspace in the platform's databases: apply a NoteWorkspace with the slug %s in a "+
		"namespace called %s to get it back, or to delete it with deletionPolicy: Delete", ws.SlugOrName(),
		ws.Namespace)
	if o.site.Dedicated {
		left = "objects of the stack: kubectl get all,pvc,configmap,secret -n " + ws.Namespace
	}
	report.Warning(ctx, condition.EventLeftBehind,
		fmt.Sprintf("Gave up after %s, because %s. Left behind: %s.", r.Config.DeletionTimeout, cause, left))
	report.Log(ctx).WarnContext(ctx, "deletion timed out", "because", cause, "left", left)
	return true, r.setFinalizer(ctx, ws, false)
}

// remove takes the next step of a deletion, and saves or deletes the record. It returns the condition Ready, or the
// zero value at the end.
func (r *Reconciler) remove(ctx context.Context, o *observation) (waiting metav1.Condition, err error) {
	// People lose access before their data.
	if err := r.router().Remove(ctx, o.Workspace, o.site.Dedicated); err != nil {
		return waiting, err
	}
	switch p := plan.Decide(o.Facts); p.Action {
	case plan.Retain, plan.Delete:
		if waiting, err = r.release(ctx, o, p.Action == plan.Retain); err != nil || waiting.Status != "" {
			return waiting, err
		}
		return waiting, r.closeRecord(ctx, o, p.Action == plan.Retain)
	case plan.BackUpLast:
		if waiting, err = r.backUpLast(ctx, o, p); err != nil {
			return waiting, err
		}
	default:
		detail := cmp.Or(r.workflow(o).Do(ctx, p.Action).Detail, "its next step follows")
		waiting = condition.False(condition.ReasonDeleting, "a move or a recovery must end first: "+detail)
	}
	return waiting, r.records().Save(ctx, o.Record)
}

func (r *Reconciler) backUpLast(ctx context.Context, o *observation, p plan.Plan) (metav1.Condition, error) {
	if p.State.IsMissing() {
		return condition.False(condition.ReasonDeletionBlocked, "there can be no last backup, because "+string(p.State)+
			"; to do without it, set spec.deletionPolicy to Delete"), nil
	}
	_, closed, err := r.register(ctx, o, p)
	if err != nil || !condition.IsTrue(closed) {
		const message = "the last backup needs the workspace's services: "
		return condition.False(condition.ReasonDeletionBlocked, message+closed.Message), err
	}
	return r.workflow(o).BackUpLast(ctx)
}

// release closes or deletes the workspace. An unfinished move has a source, too.
func (r *Reconciler) release(ctx context.Context, o *observation, keepData bool) (metav1.Condition, error) {
	if o.Record.Switched() {
		if err := r.workflow(o).ReleaseSource(ctx, keepData); err != nil {
			return condition.False(condition.ReasonDeleting, fmt.Sprint("the source of a move: ", err)), nil
		}
	}
	var err error
	switch {
	case o.site.Dedicated:
		return r.removeStack(ctx, o.Workspace, keepData)
	case !o.Reached:
		return condition.False(condition.ReasonDeletionBlocked, o.unreached.Message), nil
	case !keepData:
		err = o.site.Delete(ctx, o.Have)
	case o.Record.Known():
		err = o.site.Release(ctx, o.Have)
	default:
		err = o.site.Release(ctx, nil) // a workspace with this slug may be another object's
	}
	if err == nil {
		return metav1.Condition{}, nil
	}
	problem, err := o.site.Explain(err, o.health, r.Config.Operator)
	return condition.False(condition.ReasonDeletionBlocked, problem.Message), err
}

// removeStack needs no release in the stack's database; see stack.WorkspaceID.
func (r *Reconciler) removeStack(ctx context.Context, ws *v1alpha1.NoteWorkspace, keep bool) (metav1.Condition, error) {
	state, err := r.Stacks.Remove(ctx, ws, keep)
	switch {
	case condition.IsRefusal(err):
		return condition.False(condition.ReasonDeletionBlocked, err.Error()), nil
	case err != nil:
		return metav1.Condition{}, wrap("remove the stack", err)
	case state.Gone:
		report.Log(ctx).InfoContext(report.Changing(ctx), "stack removed", "volumes", !keep)
		return metav1.Condition{}, nil
	case !state.Changed && r.Now().Sub(ws.DeletionTimestamp.Time) >= stackInterval:
		return condition.False(condition.ReasonDeletionBlocked, state.Message), nil
	}
	return condition.False(condition.ReasonDeleting, state.Message), nil
}

// closeRecord keeps the record of retained data for the next object, and deletes any other.
func (r *Reconciler) closeRecord(ctx context.Context, o *observation, keepData bool) error {
	rec := o.Record
	if keepData {
		report.Event(ctx, condition.EventDataKept, fmt.Sprintf("The data is kept. "+
			"To get it back, apply a NoteWorkspace with the slug %s in namespace %s.", rec.Slug, rec.Namespace))
		rec.Owner = record.Owner{}
		if rec.IsLegacy() || !rec.Known() && !rec.IsDedicated() {
			return r.records().Delete(ctx, rec)
		}
		return r.records().Save(ctx, rec)
	}
	if err := o.site.DeleteOwnerSecret(ctx); err != nil {
		return err
	}
	message := "The workspace and all its data are deleted."
	if rec.IsDedicated() {
		message += workflow.ExternalData(rec.Dedicated)
	}
	report.Event(ctx, condition.EventDataDeleted, message)
	return r.records().Delete(ctx, rec)
}
