package workflow

import (
	"context"
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/operator/internal/plan"
	"noteworks.dev/operator/internal/report"
	"noteworks.dev/operator/internal/transfer"
)

// Restore fills a new workspace from spec.restoreFrom, and returns the condition Restored. The workspace keeps the
// identity that it got at its creation.
func (w Workflow) Restore(ctx context.Context) (metav1.Condition, error) {
	from := w.Workspace.Spec.RestoreFrom
	task := w.Site.Task(transfer.Restore, "restore-"+string(w.Workspace.UID), from.Archive)
	task.Bucket = from.Bucket
	state, err := w.Tasks.Run(ctx, task)
	hadData := state.Result.CreatedAt.IsZero()
	switch {
	case err != nil:
		return metav1.Condition{}, fmt.Errorf("restore: %w", err)
	case state.Blocked:
		return condition.False(condition.ReasonRestoreFailed, state.Message), nil
	case state.Failed:
		w.Record.EndRestore(condition.ReasonRestoreFailed, "")
		return condition.False(condition.ReasonRestoreFailed, state.Message), nil
	case !state.Done:
		return condition.False(condition.ReasonRestoring, from.Archive+" is being restored: "+state.Message), nil
	case hadData && (w.Record.Restore == condition.ReasonRestoreFailed || w.Record.CopyID != ""):
		w.Record.EndRestore(condition.ReasonRestoreFailed, "")
		return condition.False(condition.ReasonRestoreFailed, "the workspace has other data than "+from.Archive+
			": remove spec.restoreFrom to open it as it is, or delete it and create it again"), nil
	case hadData:
		return w.SkipRestore(ctx), nil
	}
	if err := w.Site.DeleteOwnerSecret(ctx); err != nil { // its password is of no use any more
		return metav1.Condition{}, err
	}
	w.Record.EndRestore(condition.ReasonRestored, from.Archive)
	message := "People sign in with their passwords from " + from.Archive + "."
	report.Event(ctx, condition.ReasonRestored, state.Result.WithReport(message, w.Workspace))
	return Restored(w.Facts), nil
}

// SkipRestore is Restore for a workspace that has data already.
func (w Workflow) SkipRestore(ctx context.Context) metav1.Condition {
	w.Record.EndRestore(condition.ReasonNotRestored, "")
	report.Warning(ctx, condition.ReasonNotRestored,
		w.Workspace.Spec.RestoreFrom.Archive+" was not restored, because the workspace had data already.")
	return Restored(w.Facts)
}

// Restored returns that condition while no restore runs, or the zero value without spec.restoreFrom.
func Restored(f plan.Facts) metav1.Condition {
	switch from := f.Workspace.Spec.RestoreFrom; {
	case from == nil:
		return metav1.Condition{}
	case f.Occupied():
		return condition.False(condition.ReasonRestoreFailed, "this name has retained data, which stays closed: "+
			"delete this object, which keeps that data, and restore under another name")
	case f.Restoring():
		const message = "the archive is restored as soon as the workspace is registered"
		return condition.False(condition.ReasonWaitingForRegistration, message)
	case f.Record.Restore == condition.ReasonRestored && f.Record.RestoredFrom == from.Archive:
		return condition.True(condition.ReasonRestored, "everything of "+from.Archive+" is there, with equal hashes")
	}
	return condition.True(condition.ReasonNotRestored, "the workspace had data already, which is kept")
}
