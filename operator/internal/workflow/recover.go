package workflow

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/google/uuid"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/operator/internal/plan"
	"noteworks.dev/operator/internal/record"
	"noteworks.dev/operator/internal/report"
	"noteworks.dev/operator/internal/site"
	"noteworks.dev/operator/internal/transfer"
	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/noteworks/retention"
)

// recoveryStep is a step of a recovery, with its words for the condition Recovered.
type recoveryStep struct {
	name    record.RecoveryStep
	run     func(Workflow, context.Context) error
	message string
}

// recoverySteps returns the steps of a recovery that succeeds, in their order.
func recoverySteps() []recoveryStep {
	return []recoveryStep{
		{record.Checking, Workflow.checkArchive, "checking the archive; nothing has changed yet"},
		{record.Pausing, Workflow.closePresent, "closing the workspace"},
		{record.BackingUp, Workflow.backUpPresent, "backing up the present notes"},
		{record.Replacing, Workflow.replacePresent, "emptying the workspace"},
		{record.Copying, Workflow.fillRecovered, "loading and comparing"},
	}
}

// recoveryIndex returns the position of a running recovery in recoverySteps, or -1 while it is being cancelled.
func recoveryIndex(r *record.Recovery) int {
	return slices.IndexFunc(recoverySteps(), func(s recoveryStep) bool { return s.name == r.Step })
}

// errNotBackedUp means that a database has come back during the recovery.
var errNotBackedUp = errors.New("the workspace has notes that are not backed up")

func (w Workflow) beginRecovery(ctx context.Context) Progress {
	w.Record.WorkspaceID = cmp.Or(w.Record.WorkspaceID, uuid.NewString())
	w.Record.Recovery = &record.Recovery{
		Recover: *w.Workspace.Spec.Recover, WorkspaceID: uuid.NewString(), DataID: uuid.NewString(),
		TraceParent: report.TraceParent(ctx),
	}
	return w.recoveryTo(record.Checking)
}

func (w Workflow) continueRecovery(ctx context.Context) Progress {
	r, steps := w.Record.Recovery, recoverySteps()
	i := recoveryIndex(r)
	if !w.Reached {
		return Progress{Detail: "the user service does not respond"}
	}
	if i < 0 {
		return w.cancelRecovery(ctx)
	}
	err := steps[i].run(w, ctx)
	f, failed := errors.AsType[failure](err)
	switch {
	case failed:
		r.Failure = string(f)
		return w.recoveryTo(record.Cancelling)
	case errors.Is(err, errNotBackedUp):
		return w.recoveryTo(record.Pausing)
	case err != nil:
		return Progress{Detail: err.Error()}
	case i+1 < len(steps):
		return w.recoveryTo(steps[i+1].name)
	}
	return w.finishRecovery(ctx)
}

func (w Workflow) recoveryTo(step record.RecoveryStep) Progress {
	r := w.Record.Recovery
	r.Step = step
	r.StepStartedAt = w.after(r.StepStartedAt)
	return Progress{Advanced: true}
}

func (w Workflow) recoveryTarget() target {
	return target{w.Site, w.Record.Recovery.WorkspaceID, w.Record.Recovery.DataID}
}

// checkArchive also chooses the identity: the archive's, or a new one.
func (w Workflow) checkArchive(ctx context.Context) error {
	r := w.Record.Recovery
	switch {
	case w.Have == nil:
		return errors.New("the user service has not accepted the workspace's address yet")
	case w.Have.GetNoteData() == nil:
		return errNoteService
	case r.Empty:
		return nil
	}
	state, err := w.run(ctx, w.checkTask(w.recoveryTarget(), r.Archive, 1))
	if err != nil {
		return err
	}
	id := state.Result.Workspace.DataID
	if retention.SameData(id, w.Record.DataID) {
		id = w.Record.DataID
	}
	r.DataID = cmp.Or(id, r.DataID)
	return nil
}

var errNoteService = errors.New("the note service does not respond, or the stack is older than release 0.5.0")

func (w Workflow) closePresent(ctx context.Context) error {
	have, err := w.Site.MarkUnavailable(ctx, w.Have, w.Record.WorkspaceID)
	if err != nil {
		return failIfRefused(err)
	}
	return w.pause(ctx, have.GetWorkspaceId(), w.Record.Recovery.StepStartedAt)
}

// hasNotes reports whether the note service has any data at the workspace's address. Replayed events alone give it
// only the welcome note.
func (w Workflow) hasNotes() bool {
	return w.Have.GetNoteData().GetIdentity() != nil || w.Have.GetUsage().GetNotes() > 1
}

func (w Workflow) backUpPresent(ctx context.Context) error {
	r := w.Record.Recovery
	if !w.hasNotes() {
		return nil // replacePresent checks again
	}
	archive := transfer.KeptArchiveName(w.Workspace, r.StepStartedAt, "before-recovery")
	task := w.Site.Task(transfer.Backup, fmt.Sprintf("save-%s-%x", r.WorkspaceID, r.StepStartedAt.Unix()), archive)
	task.Urgent = true
	task.Salvage = plan.Compare(w.Have, "").IsMissing()
	if _, err := w.run(ctx, task); err != nil {
		return err
	}
	r.Backup = archive
	return nil
}

// replacePresent is the one step that deletes data.
func (w Workflow) replacePresent(ctx context.Context) error {
	r := w.Record.Recovery
	if w.Have != nil && w.Have.GetWorkspaceId() != r.WorkspaceID {
		frozen := w.Have.GetUserData().GetFrozen() && w.Have.GetNoteData().GetFrozen()
		switch {
		case w.Have.GetNoteData() == nil:
			return errNoteService
		case w.hasNotes() && (r.Backup == "" || !frozen):
			return errNotBackedUp
		}
		if err := w.Site.Delete(ctx, w.Have); err != nil {
			return err
		}
		w.Record.WorkspaceID = uuid.NewString() // a deleted id is never used again, not even after a failure
	}
	return w.recoveryTarget().create(ctx, site.Unavailable, r.StepStartedAt)
}

func (w Workflow) fillRecovered(ctx context.Context) (err error) {
	r, to := w.Record.Recovery, w.recoveryTarget()
	task := w.copyTask(to, r.Archive)
	task.Recoveries = append(task.Recoveries, r.RequestID)
	switch {
	case !r.Empty:
		_, err = w.run(ctx, task)
	case w.Have.GetWorkspaceId() == r.WorkspaceID:
		identity := &workspacev1.DataIdentity{Id: r.DataID, Recoveries: task.Recoveries}
		_, err = w.Site.Apply(ctx, w.Have, site.Options{Access: site.Unavailable, Identity: identity})
	}
	if err != nil {
		return err
	}
	return to.verify(ctx)
}

// finishRecovery records the new data. The next reconcile opens and thaws it.
func (w Workflow) finishRecovery(ctx context.Context) Progress {
	rec, r := w.Record, w.Record.Recovery
	message := "The workspace has the data of " + r.Archive + ". People sign in with their passwords from then."
	if r.Empty {
		message = "The workspace starts again with only its owner."
	}
	if r.Backup != "" {
		message += " The archive " + r.Backup + " has the notes from before."
	}
	report.Event(ctx, condition.ReasonRecovered, message)
	if w.Restoring() {
		rec.Restore = condition.ReasonNotRestored
	}
	rec.WorkspaceID, rec.DataID = r.WorkspaceID, r.DataID
	rec.AddRecoveries(r.RequestID)
	rec.Recovery = nil
	return Progress{Advanced: true}
}

// cancelRecovery discards an unfinished copy. The workspace then has its old data, or none.
func (w Workflow) cancelRecovery(ctx context.Context) Progress {
	to := w.recoveryTarget()
	if err := w.Tasks.Cancel(ctx, to.checkID(), to.copyID()); err != nil {
		return Progress{Detail: err.Error()}
	}
	if err := to.discard(ctx); err != nil {
		return Progress{Detail: err.Error()}
	}
	if w.Record.Recovery.Failure != "" {
		return w.recoveryTo(record.Failed)
	}
	w.Record.Recovery = nil
	return Progress{Advanced: true}
}

// Recovered returns that condition, or the zero value if there is no recovery to report.
func Recovered(f plan.Facts, detail string) metav1.Condition {
	r, request := f.Record.Recovery, f.Workspace.Spec.Recover
	switch {
	case f.Record.Recovering() && recoveryIndex(r) < 0:
		return condition.False(condition.ReasonRecovering, joined("ending the recovery", joined(r.Failure, detail)))
	case f.Record.Recovering():
		i, steps := recoveryIndex(r), recoverySteps()
		message := fmt.Sprintf("step %d of %d: %s", i+1, len(steps), steps[i].message)
		return condition.False(condition.ReasonRecovering, joined(message, detail))
	case f.RecoveryFailed():
		return condition.False(condition.ReasonRecoveryFailed, "the recovery "+r.RequestID+" has failed: "+r.Failure)
	case request == nil || !f.Record.Known():
		return metav1.Condition{}
	case f.Recovered():
		return condition.True(condition.ReasonRecovered, "the request "+request.RequestID+" is done")
	}
	return condition.False(condition.ReasonRecovering, "the request "+request.RequestID+" waits for the workspace")
}
