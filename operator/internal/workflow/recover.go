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

// recovery returns the recorded recovery.
func (w Workflow) recovery() procedure[record.RecoveryStep] {
	r := w.Record.Recovery
	return procedure[record.RecoveryStep]{
		steps: []step[record.RecoveryStep]{
			{record.Checking, Workflow.checkArchive, "checking the archive; nothing has changed yet"},
			{record.Pausing, Workflow.closePresent, "closing the workspace"},
			{record.BackingUp, Workflow.backUpPresent, "backing up the present notes"},
			{record.Replacing, Workflow.replacePresent, "emptying the workspace"},
			{record.Copying, Workflow.finishRecovery, "loading and comparing"},
		},
		undo: step[record.RecoveryStep]{record.Cancelling, Workflow.undoRecovery, "ending the recovery"},
		at:   r.Step, since: r.StepStartedAt, advance: w.Record.AdvanceRecovery, fail: w.Record.FailRecovery,
	}
}

func (w Workflow) beginRecovery(ctx context.Context) {
	w.Record.Identify(cmp.Or(w.Record.WorkspaceID, uuid.NewString()), "")
	w.Record.BeginRecovery(&record.Recovery{
		Recover: *w.Workspace.Spec.Recover, WorkspaceID: uuid.NewString(), DataID: uuid.NewString(),
		TraceParent: report.TraceParent(ctx),
	}, w.Now)
}

func (w Workflow) continueRecovery(ctx context.Context) Progress {
	if !w.Reached {
		return w.recovery().waiting(errors.New("the user service does not respond"), w.Now)
	}
	return w.recovery().run(ctx, w)
}

func (w Workflow) recoveryTarget() target {
	r := w.Record.Recovery
	to := target{site: w.Site, workspaceID: r.WorkspaceID, dataID: r.DataID}
	if !r.Empty { // without earlier rules, those of the archive hold
		to.rules = cmp.Or(w.Record.OwnerRules, &workspacev1.OwnerRules{SignUp: "open"})
	}
	return to
}

// checkArchive also chooses the identity: the archive's, or a new one.
func (w Workflow) checkArchive(ctx context.Context) error {
	r := w.Record.Recovery
	switch {
	case w.Have == nil:
		return errors.New("the user service has not accepted the workspace's address yet")
	case w.Have.GetNoteData() == nil:
		return errNoteService
	case w.ReadOnly && w.hasNotes():
		return failure("the present notes cannot be saved first: " + transfer.ReadOnlyMessage)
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
	w.Record.RecoverAs(cmp.Or(id, r.DataID))
	return nil
}

var errNoteService = errors.New("the note service does not respond")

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
	w.Record.KeepOwnerRules(w.Have.GetOwnerRules())
	if !w.hasNotes() {
		return nil // replacePresent checks again
	}
	archive := transfer.KeptArchiveName(w.Workspace, r.StepStartedAt, retention.BeforeRecovery)
	task := w.Site.Task(transfer.Backup, fmt.Sprintf("save-%s-%x", r.WorkspaceID, r.StepStartedAt.Unix()), archive)
	task.Urgent = true
	task.Salvage = plan.Compare(w.Have, "").IsMissing()
	if _, err := w.run(ctx, task); err != nil {
		return err
	}
	w.Record.SavePresent(archive)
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
		case w.hasNotes() && (r.Backup == "" || !frozen): // a database has come back meanwhile
			w.Record.AdvanceRecovery(record.Pausing, w.Now)
			return errRepeat
		}
		if err := w.Site.Delete(ctx, w.Have); err != nil {
			return err
		}
		w.Record.Identify(uuid.NewString(), "") // a deleted id is never used again, not even after a failure
	}
	return w.recoveryTarget().create(ctx, site.Unavailable, r.StepStartedAt)
}

func (w Workflow) fillRecovered(ctx context.Context) (state transfer.State, err error) {
	r, to := w.Record.Recovery, w.recoveryTarget()
	task := w.copyTask(to, r.Archive)
	task.Recoveries = append(task.Recoveries, r.RequestID)
	switch {
	case !r.Empty:
		state, err = w.run(ctx, task)
	case w.Have.GetWorkspaceId() == r.WorkspaceID:
		identity := &workspacev1.DataIdentity{Id: r.DataID, Recoveries: task.Recoveries}
		_, err = w.Site.Apply(ctx, w.Have, site.Options{Access: site.Unavailable, Identity: identity})
	}
	if err != nil {
		return state, err
	}
	return state, to.verify(ctx)
}

// finishRecovery loads and records the new data. The next reconcile opens and thaws it.
func (w Workflow) finishRecovery(ctx context.Context) error {
	state, err := w.fillRecovered(ctx)
	if err != nil {
		return err
	}
	r := w.Record.Recovery
	message := "The workspace has the data of " + r.Archive + ". People sign in with their passwords from then."
	if r.Empty {
		message = "The workspace starts again with only its owner."
	}
	if r.Backup != "" {
		message += " The archive " + r.Backup + " has the notes from before."
	}
	report.Event(ctx, condition.ReasonRecovered, state.Result.WithReport(message, w.Workspace))
	if w.Restoring() {
		w.Record.EndRestore(condition.ReasonNotRestored, "")
	}
	w.Record.NoteOrigin(state.Result.Workspace.Installation)
	w.Record.FinishRecovery(transfer.KeptArchiveName(w.Workspace, w.Now, retention.AfterRecovery))
	return nil
}

// backUpRecovered makes the recovered notes the newest in the storage, while people work. It deletes no archive.
func (w Workflow) backUpRecovered(ctx context.Context) Progress {
	task := w.Site.Task(transfer.Backup, "after-"+w.Record.WorkspaceID, w.Record.AfterRecovery)
	task.DataID = w.Record.DataID
	state, err := w.run(ctx, task)
	switch {
	case state.Blocked || state.Failed:
		report.Warning(ctx, condition.ReasonBackupFailed, "The recovered notes have no archive yet: "+state.Message)
	case err != nil:
		return Progress{Detail: err.Error()}
	}
	w.Record.EndAfterRecovery()
	return Progress{Advanced: true}
}

// undoRecovery discards an unfinished copy. The workspace then has its old data, or none.
func (w Workflow) undoRecovery(ctx context.Context) error {
	to := w.recoveryTarget()
	if err := w.Tasks.Cancel(ctx, to.checkID(), to.copyID()); err != nil {
		return err
	}
	if err := to.discard(ctx); err != nil {
		return err
	}
	w.Record.EndRecovery(w.Now)
	return nil
}

// Recovered returns that condition, or the zero value if there is no recovery to report.
func Recovered(f plan.Facts, progress Progress) metav1.Condition {
	r, request := f.Record.Recovery, f.Workspace.Spec.Recover
	switch {
	case f.Record.Recovering():
		message := Workflow{Facts: f}.recovery().describe(r.Failure)
		const giveUp = "remove spec.recover"
		return progress.condition(condition.ReasonRecovering, message, condition.ReasonRecoveryStalled, giveUp)
	case f.RecoveryFailed():
		return condition.False(condition.ReasonRecoveryFailed, "the recovery "+r.RequestID+" has failed: "+r.Failure)
	case request == nil || !f.Record.Known():
		return metav1.Condition{}
	case slices.Contains(f.Record.Abandoned, request.RequestID):
		return condition.True(condition.ReasonNotRecovered,
			"the request "+request.RequestID+" has ended earlier without success, and does not run again")
	case f.Recovered():
		return condition.True(condition.ReasonRecovered, "the request "+request.RequestID+" is done")
	}
	return condition.False(condition.ReasonRecovering, "the request "+request.RequestID+" waits for the workspace")
}
