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

// markTimeout is how long after its start a deletion still waits for the Job that notes it in the backup storage.
const markTimeout = 2 * time.Minute

// setFinalizer patches a copy, because the response has no defaults.
func (r *Reconciler) setFinalizer(ctx context.Context, ws *v1alpha1.NoteWorkspace, wanted bool) error {
	change, next := controllerutil.RemoveFinalizer, ws.DeepCopy()
	if wanted {
		change = controllerutil.AddFinalizer
	}
	if !change(next, claim.Finalizer) {
		return nil
	}
	err := r.Client.Patch(report.Changing(ctx), next, lockedTo(ws))
	ws.ObjectMeta = next.ObjectMeta
	return wrap("change the finalizer", vanished(err))
}

// finalize lets a deleted object go, or reports what it is waiting for. It returns the time until the next attempt.
func (r *Reconciler) finalize(ctx context.Context, o *observation, waiting metav1.Condition) (time.Duration, error) {
	ws := o.Workspace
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

// remove takes the next step of a deletion. At its end, done.waiting is zero.
func (r *Reconciler) remove(ctx context.Context, o *observation, p plan.Plan, done *outcome) (again bool, err error) {
	if !o.ownsRecord {
		return false, nil
	}
	// People lose access before their data.
	if err := r.removeRoute(ctx, o, o.site.Dedicated); err != nil {
		return false, err
	}
	switch p.Action {
	case plan.Retain, plan.Delete:
		done.waiting, err = r.release(ctx, o, p.Action == plan.Retain)
		if err == nil && done.waiting.Status == "" {
			done.waiting, err = r.closeRecord(ctx, o, p.Action == plan.Retain)
		}
	case plan.BackUpLast:
		if again, err = r.register(ctx, o, p, done); !again && err == nil {
			done.waiting, err = r.backUpLast(ctx, o, p.State, done.registered)
		}
	default:
		detail := cmp.Or(r.workflow(o).Do(ctx, p.Action).Detail, "its next step follows")
		done.waiting = condition.False(condition.ReasonDeleting, "a move or a recovery must end first: "+detail)
	}
	return again, err
}

func (r *Reconciler) backUpLast(
	ctx context.Context, o *observation, state plan.State, closed metav1.Condition,
) (metav1.Condition, error) {
	const needs = "the last backup needs the workspace's services: "
	switch starting := o.site.Dedicated && !o.Reached && !o.applied.Ready && o.applied.Reason != ""; {
	case state.IsMissing():
		return condition.False(condition.ReasonDeletionBlocked, "there can be no last backup, because "+string(state)+
			"; to do without it, set spec.deletionPolicy to Delete"), nil
	case starting && !condition.IsStalled(o.applied.Reason):
		return condition.False(condition.ReasonDeleting, needs+o.applied.Message), nil
	case starting:
		return condition.False(condition.ReasonDeletionBlocked, needs+o.applied.Message), nil
	case !condition.IsTrue(closed):
		return condition.False(condition.ReasonDeletionBlocked, needs+closed.Message), nil
	}
	return r.workflow(o).BackUpLast(ctx)
}

// release closes or deletes the workspace. An unfinished move has a source, too.
func (r *Reconciler) release(ctx context.Context, o *observation, keepData bool) (metav1.Condition, error) {
	if o.Record.Stage() == record.Switched {
		if err := r.workflow(o).ReleaseSource(ctx, keepData); err != nil {
			return condition.False(condition.ReasonDeleting, fmt.Sprint("the source of a move: ", err)), nil
		}
	}
	var err error
	switch {
	case o.site.Dedicated:
		return r.removeStack(ctx, o, keepData)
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
func (r *Reconciler) removeStack(ctx context.Context, o *observation, keep bool) (metav1.Condition, error) {
	ws := o.Workspace
	state, err := r.Stacks.Remove(ctx, ws, keep)
	switch {
	case condition.IsRefusal(err) && o.isRefused() && keep: // the garbage collector removes the pods
		return metav1.Condition{}, nil
	case condition.IsRefusal(err) && o.isRefused():
		return condition.False(condition.ReasonDeletionBlocked, o.refusal.Message), nil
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

// closeRecord ends a deletion whose data is closed or deleted. It returns the condition Ready while it waits.
func (r *Reconciler) closeRecord(ctx context.Context, o *observation, keep bool) (waiting metav1.Condition, err error) {
	rec := o.Record
	if keep {
		report.Event(ctx, condition.EventDataKept, fmt.Sprintf("The data is kept. "+
			"To get it back, apply a NoteWorkspace with the slug %s in namespace %s.", rec.Slug, rec.Namespace))
		rec.Release(true)
		return waiting, nil
	}
	if rec.Known() {
		waiting, err = r.workflow(o).MarkDeleted(ctx)
	}
	if err != nil || waiting.Status != "" && r.Now().Sub(o.Workspace.DeletionTimestamp.Time) < markTimeout {
		return waiting, err
	}
	if err := o.site.DeleteOwnerSecret(ctx); err != nil && !o.isRefused() {
		return waiting, err
	}
	message := "The workspace and all its data are deleted."
	if rec.IsDedicated() {
		message += workflow.ExternalData(rec.Dedicated)
	}
	report.Event(ctx, condition.EventDataDeleted, message)
	rec.Release(false)
	return metav1.Condition{}, nil
}
