package record

import (
	"cmp"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/operator/internal/transfer"
	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
)

// Take makes ws the owner.
func (r *Record) Take(ws *v1alpha1.NoteWorkspace) {
	r.Owner = Owner{Name: ws.Name, UID: ws.UID}
	r.LastBackupDone = condition.Of(ws, v1alpha1.ConditionBackedUp).Reason == condition.ReasonLastBackup &&
		ws.DeletionTimestamp != nil

	copyID := ws.Annotations[CopyAnnotation]
	isNewCopy := copyID != "" && copyID != r.CopyID && ws.Status.WorkspaceID == ""
	isUnfilled := r.Restore == condition.ReasonRestoreFailed || r.CopyID != "" && r.Restore == ""
	r.Occupied = isNewCopy && r.Known() && !isUnfilled
	if !r.Occupied {
		r.CopyID = copyID
	}
}

// Release ends the ownership. The record of retained data stays for the next object, and any other ends.
func (r *Record) Release(keepData bool) {
	r.Owner = Owner{}
	r.ended = !keepData || r.IsLegacy() || !r.Known() && !r.IsDedicated()
}

// Locate sets the place of a workspace that is not known yet.
func (r *Record) Locate(isolation v1alpha1.Isolation) { r.Isolation = isolation }

// UseStack remembers the settings of the dedicated stack.
func (r *Record) UseStack(settings *v1alpha1.Dedicated) { r.Dedicated = settings }

// FillFromStatus is for an upgrade from a release before 0.5.0, and for a record that was deleted. The identity is
// not taken over: the databases report it.
func (r *Record) FillFromStatus(ws *v1alpha1.NoteWorkspace) {
	r.Isolation, r.WorkspaceID = ws.RunsIn(), ws.Status.WorkspaceID
	if from := ws.Spec.RestoreFrom; from != nil {
		r.EndRestore(condition.Of(ws, v1alpha1.ConditionRestored).Reason, from.Archive)
	}
	if ws.Spec.Recover != nil && condition.Settled(ws, v1alpha1.ConditionRecovered) {
		r.Recoveries = with(r.Recoveries, ws.Spec.Recover.RequestID)
	}
	if m := ws.Status.Move; m != nil {
		usage := cmp.Or(ws.Status.Usage, &v1alpha1.Usage{})
		r.Move = &Move{Move: *m, Archive: transfer.ArchiveName(ws, m.StartedAt.Time), Usage: *usage}
	}
}

// Identify remembers the workspace that a stack has. It never replaces an identity.
func (r *Record) Identify(workspaceID, dataID string, recoveries ...string) {
	r.WorkspaceID, r.DataID = workspaceID, cmp.Or(r.DataID, dataID)
	r.Recoveries = with(r.Recoveries, recoveries...)
}

// AwaitStorage remembers that a workspace without data waits for a listing of its folder.
func (r *Record) AwaitStorage() { r.SeenWithoutRequest = r.Requested == "" }

// ScheduleBackup remembers when the schedule last began a backup.
func (r *Record) ScheduleBackup(at time.Time, nightly bool) {
	if nightly {
		r.NightlyAt = at
	} else {
		r.ScheduledAt = at
	}
}

// EndLastBackup allows BackUpAndDelete to delete the data.
func (r *Record) EndLastBackup() { r.LastBackupDone = true }

// EndRestore remembers the outcome of spec.restoreFrom, which is a reason of the condition Restored.
func (r *Record) EndRestore(outcome, archive string) { r.Restore, r.RestoredFrom = outcome, archive }

// AdvanceMove records a step. The next reconcile runs it.
func (r *Record) AdvanceMove(step v1alpha1.MoveStep, now time.Time) {
	m := r.Move
	m.Step, m.StepStartedAt = step, metav1.NewMicroTime(After(m.StepStartedAt.Time, now))
	switch step {
	case v1alpha1.MovePausing:
		m.PausedAt = new(metav1.NewTime(now).Rfc3339Copy())
	case v1alpha1.MoveSwitching:
		r.Isolation, r.WorkspaceID = m.To, m.WorkspaceID
	}
}

// BeginMove records a move at its first step.
func (r *Record) BeginMove(m *Move, now time.Time) {
	r.Move = m
	r.AdvanceMove(v1alpha1.MovePreparing, now)
}

// StartCopy remembers that a pod of the move's Job has run.
func (r *Record) StartCopy() { r.Move.CopyStarted = true }

// FailMove remembers why a move cannot succeed with this generation of the spec.
func (r *Record) FailMove(why string, generation int64) {
	r.Move.Failure, r.Move.FailedGeneration = why, generation
}

// EndMove forgets the move.
func (r *Record) EndMove() { r.Move = nil }

// SeeRequest takes spec.recover, which may be nil. A request that has left the spec never runs later, however far
// it has come.
func (r *Record) SeeRequest(request *v1alpha1.Recover) {
	id := cmp.Or(request, &v1alpha1.Recover{}).RequestID
	if r.Requested != "" && r.Requested != id {
		r.Abandon(r.Requested)
	}
	r.Requested = id
}

// Abandon keeps a request from running, unless it is done already.
func (r *Record) Abandon(id string) {
	if !slices.Contains(r.Recoveries, id) {
		r.Recoveries, r.Abandoned = with(r.Recoveries, id), with(r.Abandoned, id)
	}
}

// BeginRecovery records a recovery at its first step.
func (r *Record) BeginRecovery(recovery *Recovery, now time.Time) {
	r.Recovery = recovery
	r.AdvanceRecovery(Checking, now)
}

// AdvanceRecovery records a step. The next reconcile runs it.
func (r *Record) AdvanceRecovery(step RecoveryStep, now time.Time) {
	r.Recovery.Step, r.Recovery.StepStartedAt = step, After(r.Recovery.StepStartedAt, now)
}

// RecoverAs chooses the identity of the recovered data.
func (r *Record) RecoverAs(dataID string) { r.Recovery.DataID = dataID }

// KeepOwnerRules remembers the rules of the data from before the recovery, unless they are nil.
func (r *Record) KeepOwnerRules(rules *workspacev1.OwnerRules) {
	r.OwnerRules = cmp.Or(rules, r.OwnerRules)
}

// SavePresent names the archive with the data from before the recovery.
func (r *Record) SavePresent(archive string) { r.Recovery.Backup = archive }

// FailRecovery remembers why the recovery is being undone.
func (r *Record) FailRecovery(why string) { r.Recovery.Failure = why }

// EndRecovery ends one that was undone. A failure stays, for the status.
func (r *Record) EndRecovery(now time.Time) {
	r.Abandon(r.Recovery.RequestID)
	r.AdvanceRecovery(Failed, now)
	if r.Recovery.Failure == "" {
		r.Recovery = nil
	}
}

// FinishRecovery makes the recovered data that of the workspace, and orders this archive of it.
func (r *Record) FinishRecovery(archive string) {
	r.DataID, r.AfterRecovery = r.Recovery.DataID, archive
	r.Identify(r.Recovery.WorkspaceID, r.DataID, r.Recovery.RequestID)
	r.Recovery, r.OwnerRules = nil, nil
	r.Occupied = false
}

// NoteOrigin remembers that the workspace was recovered from an archive of this installation, unless that is empty.
func (r *Record) NoteOrigin(installation string) {
	if installation != "" {
		r.RecoveredFrom = with(r.RecoveredFrom, installation)
	}
}

// EndAfterRecovery forgets that order.
func (r *Record) EndAfterRecovery() { r.AfterRecovery = "" }

// After returns the start of the step after one that began at last. These times order the calls that freeze and thaw.
func After(last, now time.Time) time.Time {
	if now = now.Truncate(time.Microsecond); now.After(last) {
		return now.UTC()
	}
	return last.Add(time.Microsecond)
}

func with(all []string, ids ...string) []string {
	for _, id := range ids {
		if !slices.Contains(all, id) {
			all = append(all, id)
		}
	}
	return all
}
