// Package plan decides where a workspace is and what happens to it next. Its functions are pure: the controller
// observes before, and acts afterwards.
package plan

import (
	"slices"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/operator/internal/record"
	"noteworks.dev/operator/internal/stack"
	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
)

// Facts are what a reconcile has observed.
type Facts struct {
	Workspace *v1alpha1.NoteWorkspace
	Record    *record.Record
	// Unclaimed means that the object may take the record, and has not tried yet. Unprepared means that this
	// reconcile has not applied the finalizer and the stack yet. Nothing below is known before that.
	Unclaimed, Unprepared bool
	// Rehearsal overrides a pause, because it must stop the mail of every stack.
	Rehearsal bool
	// Serving means that people can use a dedicated stack, although it is not as the spec wants it.
	Serving bool
	// MayHaveArchives means that the backup storage may know a workspace that the record does not.
	MayHaveArchives bool
	// Archives is the folder of such a workspace, once this reconcile has a successful listing.
	Archives *v1alpha1.Archives
	// Reached means that the user service at the recorded place has responded. Have is its workspace, or nil.
	Reached bool
	Have    *workspacev1.Workspace
}

// Plan is what one pass of a reconcile does, in the order of its fields.
type Plan struct {
	Claim bool
	// Prepare is nil once it is done.
	Prepare *Preparation

	State    State
	Register Registration
	// Thaw means that the workspace is frozen, and no move or recovery needs that.
	Thaw   bool
	Action Action
	// Backups means that the schedule may begin one.
	Backups bool
}

// Preparation is what must be in place before the data is observed.
type Preparation struct {
	// Finalizer makes a deletion wait for the operator, because it removes data or has to end a move.
	Finalizer bool
	// ApplyStack is for a dedicated stack. Without RunStack, it has no pods.
	ApplyStack, RunStack bool
}

// Registration is what the user service gets. The zero value leaves it as it is.
type Registration string

// Values of Registration.
const (
	// Create makes new data, with an owner and an identity.
	Create Registration = "create"
	// Identify gives existing data its identity.
	Identify Registration = "identify"
	// Open and Suspend apply the spec to existing data, which adopts it.
	Open    Registration = "open"
	Suspend Registration = "suspend"
	// MarkUnavailable keeps the address, and lets nobody in.
	MarkUnavailable Registration = "mark unavailable"
)

// Action is the next piece of work on the data. The zero value is none.
type Action string

// Values of Action.
const (
	FindArchives Action = "look for earlier archives"

	Restore     Action = "restore"
	SkipRestore Action = "skip the restore"

	BeginMove    Action = "begin a move"
	ContinueMove Action = "continue the move"
	CancelMove   Action = "cancel the move"

	BeginRecovery    Action = "begin a recovery"
	ContinueRecovery Action = "continue the recovery"
	CancelRecovery   Action = "cancel the recovery"
	BackUpRecovered  Action = "back up the recovered data"

	BackUpLast Action = "write the last backup"
	Retain     Action = "retain the data"
	Delete     Action = "delete the data"
)

// Decide returns the plan for these facts.
func Decide(f Facts) Plan {
	switch {
	case f.Unclaimed:
		return Plan{Claim: true}
	case f.Unprepared:
		return Plan{Prepare: f.preparation()}
	}
	p := Plan{State: f.state()}
	if f.deleted() {
		p.Action = f.deletion(p.State)
		if p.Action == BackUpLast && f.Reached && !p.State.IsMissing() {
			p.Register = Suspend
		}
		return p
	}
	p.Register = f.registration(p.State)
	p.Action = f.action(p.State)
	p.Thaw = f.Frozen() && p.State == Present && !f.pausedByMove() && !f.closedByRecovery()
	hasData := p.State == Present || p.State == Unreachable && f.Serving && f.Record.Known()
	p.Backups = hasData && !f.Closed() && !f.pausedByMove() && !f.closedByRecovery() && p.Action != BackUpRecovered
	return p
}

// preparation starts a suspended stack while there is work on its data. A paused one is not stopped.
func (f Facts) preparation() *Preparation {
	spec, rec := &f.Workspace.Spec, f.Record
	awaitsLastBackup := f.NeedsLastBackup() && rec.Known()
	recovers := f.isRequested() || rec.Recovering() || rec.AfterRecovery != ""
	isStopped := stack.IsStopped(condition.Of(f.Workspace, v1alpha1.ConditionStackReady).Reason)
	return &Preparation{
		Finalizer:  spec.DeletionPolicy.RemovesData() || rec.Moving(),
		ApplyStack: rec.IsDedicated() && (!f.deleted() || awaitsLastBackup),
		RunStack:   !spec.Suspended || rec.Moving() || recovers || awaitsLastBackup || f.Paused() && !isStopped,
	}
}

func (f Facts) state() State {
	request, existed := f.Workspace.Spec.Recover, FolderOf(f.Archives, "").ShowsEarlierData()
	switch {
	case !f.Reached:
		return Unreachable
	case f.Have != nil || f.Record.Known(), request != nil && f.Record.SeenWithoutRequest:
		return Compare(f.Have, f.Record.DataID)
	case request != nil && (!request.Empty || existed || len(f.Record.Recoveries) > 0):
		return Unrecorded
	case existed:
		return Archived
	case f.Archives == nil && f.MayHaveArchives:
		return Unlisted
	}
	return New
}

func (f Facts) registration(state State) Registration {
	switch {
	case state == Unreachable, state == Unlisted, state == Unrecorded, f.closedByRecovery():
		return ""
	case state == New:
		return Create
	case state == Unidentified:
		return Identify
	case state.IsMissing(), state == Unconfirmed && f.Have.GetPolicy().GetUnavailable():
		return MarkUnavailable
	case f.Closed():
		return Suspend
	}
	return Open
}

func (f Facts) action(state State) Action {
	spec, rec := &f.Workspace.Spec, f.Record
	switch {
	case state == Unlisted:
		return FindArchives
	case rec.Recovering():
		return f.recovery()
	case rec.Stage() == record.Leaving:
		return f.moveBeforeSwitch(state)
	case f.wantsRecovery(state) && (state.IsMissing() || state == Present && !rec.Moving()):
		return BeginRecovery
	case state != Present:
		return "" // in particular, the source of a move stays
	case rec.Moving():
		return ContinueMove
	case rec.AfterRecovery != "":
		return BackUpRecovered
	case f.Occupied():
		return ""
	case f.Restoring() && f.inUse():
		return SkipRestore
	case f.Restoring():
		return Restore
	case spec.Isolation != rec.Isolation && !spec.Suspended && !f.MoveFailed() && !f.Paused():
		return BeginMove
	}
	return ""
}

func (f Facts) recovery() Action {
	request, running := f.Workspace.Spec.Recover, f.Record.Recovery
	if running.Step != record.Cancelling && (f.deleted() || request == nil || *request != running.Recover) {
		return CancelRecovery
	}
	return ContinueRecovery
}

func (f Facts) moveBeforeSwitch(state State) Action {
	spec, rec := &f.Workspace.Spec, f.Record
	otherTarget := spec.Isolation != rec.Move.To ||
		!rec.IsDedicated() && spec.Dedicated.Database() != rec.Dedicated.Database()
	unwanted := otherTarget || spec.Suspended || f.deleted() || f.wantsRecovery(state)
	if rec.Move.Step != v1alpha1.MoveCancelling && (unwanted || state.IsMissing()) {
		return CancelMove
	}
	return ContinueMove
}

// deletion first ends a move or a recovery, if it can. Otherwise they stay in the record, for the next object.
func (f Facts) deletion(state State) Action {
	policy, rec := f.Workspace.Spec.DeletionPolicy, f.Record
	switch {
	case rec.Recovering() && f.Reached:
		return f.recovery()
	case rec.Stage() == record.Leaving:
		return f.moveBeforeSwitch(state)
	case rec.Moving() && state == Present:
		return ContinueMove
	case f.Occupied(): // its policy is not about this data
		return Retain
	case f.NeedsLastBackup() && (rec.Known() || f.Have != nil):
		return BackUpLast
	case policy.RemovesData():
		return Delete
	}
	return Retain
}

// wantsRecovery ignores the first request of an unrecorded workspace: it came with the object.
func (f Facts) wantsRecovery(state State) bool {
	if state == Unrecorded && len(f.Record.Recoveries) == 0 {
		return false
	}
	return f.isRequested()
}

func (f Facts) isRequested() bool {
	return f.Workspace.Spec.Recover != nil && !f.Recovered() && !f.RecoveryFailed()
}

// NeedsLastBackup reports whether a deletion waits for a backup.
func (f Facts) NeedsLastBackup() bool {
	policy := f.Workspace.Spec.DeletionPolicy
	return f.deleted() && policy == v1alpha1.DeletionBackUpAndDelete && !f.Record.LastBackupDone
}

// Recovered reports whether the record or the data has the request in spec.recover, so that it does not run again.
func (f Facts) Recovered() bool {
	done := slices.Concat(f.Record.Recoveries, f.Have.GetUserData().GetIdentity().GetRecoveries())
	request := f.Workspace.Spec.Recover
	return request != nil && slices.Contains(done, request.RequestID)
}

// RecoveryFailed reports whether the request in spec.recover has failed. It is not repeated, because people may
// have worked on since.
func (f Facts) RecoveryFailed() bool {
	request, last := f.Workspace.Spec.Recover, f.Record.Recovery
	return request != nil && last != nil && last.Step == record.Failed && last.RequestID == request.RequestID
}

// MoveFailed reports whether a move has failed with the present spec. It is not repeated, because each attempt
// may pause the writes.
func (f Facts) MoveFailed() bool {
	m := f.Record.Move
	return m != nil && !m.IsRunning() && m.FailedGeneration == f.Workspace.Generation
}

// Restoring reports whether the workspace still waits for the archive in spec.restoreFrom.
func (f Facts) Restoring() bool {
	outcome := f.Record.Restore
	return f.Workspace.Spec.RestoreFrom != nil && outcome != condition.ReasonRestored &&
		outcome != condition.ReasonNotRestored
}

// Closed reports whether nobody may enter, although the data is there.
func (f Facts) Closed() bool {
	return f.Workspace.Spec.Suspended || f.Occupied() || f.Restoring() && !f.inUse()
}

// Occupied reports whether the name of a copy has retained data, so that its archive cannot be restored.
func (f Facts) Occupied() bool {
	wasOpened := f.Record.CopyID != "" && f.Restoring() && f.inUse() // an earlier copy, without its archive
	return f.Workspace.Spec.RestoreFrom != nil && f.Record.Occupied || wasOpened
}

// Paused reports whether the operator leaves the objects of a dedicated stack as they are.
func (f Facts) Paused() bool { return f.Workspace.IsPaused() && f.Record.IsDedicated() && !f.Rehearsal }

// Frozen reports whether a database refuses the workspace's writes.
func (f Facts) Frozen() bool {
	return f.Have.GetUserData().GetFrozen() || f.Have.GetNoteData().GetFrozen()
}

// inUse reports whether the workspace is open, and has more than its owner and the welcome note.
func (f Facts) inUse() bool {
	used := f.Have.GetUsage()
	return !f.Have.GetPolicy().GetSuspended() && (used.GetMembers() > 1 || used.GetNotes() > 1)
}

func (f Facts) deleted() bool { return f.Workspace.DeletionTimestamp != nil }

func (f Facts) pausedByMove() bool {
	return f.Record.Moving() && f.Record.Move.PausedAt != nil && f.Record.Move.Step != v1alpha1.MoveCleaningUp
}

func (f Facts) closedByRecovery() bool {
	return f.Record.Recovering() && f.Record.Recovery.Step != record.Checking
}
