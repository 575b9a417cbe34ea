// Package record remembers which data a workspace has and where it is, by namespace and slug. The status of a
// NoteWorkspace only reports this, and may be lost at any moment.
//
// A record is a ConfigMap in the operator's namespace. It outlives an object whose data is retained, and ends
// with the data, or with the namespace of a dedicated stack.
//
// Archives and moves preserve the identity of the data. restoreFrom and an empty recovery create a new one. After a
// loss, the operator does this:
//   - Without the status or the whole object, it finds the data by the record, and moves it if the spec asks for the
//     other isolation.
//   - Without the record, it looks for the data in the platform and in the namespace, records what it finds, and
//     resumes writes that an interrupted move has paused. So a new dedicated workspace waits while the platform is
//     down.
//   - Without the record, the status and the data, it creates a new workspace. The event EarlierArchives reports
//     archives in its folder.
//   - Without any record, it learns from the archives which workspaces existed; see backup.Survey.
package record

import (
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"noteworks.dev/operator/api/v1alpha1"
	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
)

// Record is what the operator knows about one slug in one namespace. Only the methods in change.go change it.
type Record struct {
	Namespace string `json:"namespace"`
	Slug      string `json:"slug"`
	// Owner is zero once a deleted object has been cleaned up.
	Owner Owner `json:"owner,omitzero"`

	// Isolation is where the data is, and Dedicated has the last settings of its own stack.
	Isolation v1alpha1.Isolation  `json:"isolation"`
	Dedicated *v1alpha1.Dedicated `json:"dedicated,omitempty"`
	// WorkspaceID is empty until the workspace has existed.
	WorkspaceID string `json:"workspaceID,omitempty"`
	// DataID is empty until services of release 0.5.0 or later have reported it.
	DataID string `json:"dataID,omitempty"`
	// Recoveries are the request ids that must not run again. Abandoned are those among them that did not succeed.
	Recoveries []string `json:"recoveries,omitempty"`
	Abandoned  []string `json:"abandoned,omitempty"`
	// RecoveredFrom are the installations from whose archives the workspace was recovered.
	RecoveredFrom []string `json:"recoveredFrom,omitempty"`
	// Requested is the id that spec.recover had at the last reconcile.
	Requested string `json:"requested,omitempty"`
	// SeenWithoutRequest means that the object has waited for its storage without spec.recover. So a request is
	// a person's decision, and not an old one from Git.
	SeenWithoutRequest bool `json:"seenWithoutRequest,omitempty"`
	// OwnerRules are those of the data that a recovery replaces. They outlast a recovery that fails.
	OwnerRules *workspacev1.OwnerRules `json:"ownerRules,omitempty"`
	// AfterRecovery is the archive that the last recovery has yet to write.
	AfterRecovery string `json:"afterRecovery,omitempty"`
	// ScheduledAt is when a schedule that somebody has set last began a backup, and NightlyAt when the default did.
	ScheduledAt time.Time `json:"scheduledAt,omitzero"`
	NightlyAt   time.Time `json:"nightlyAt,omitzero"`

	// Restore is the outcome of spec.restoreFrom so far, as a reason of the condition Restored.
	Restore      string `json:"restore,omitempty"`
	RestoredFrom string `json:"restoredFrom,omitempty"`
	// CopyID is the annotation of the copy that got this data. Occupied means that the owner is another copy,
	// which has found retained data.
	CopyID   string `json:"copyID,omitempty"`
	Occupied bool   `json:"occupied,omitempty"`
	// LastBackupDone means that BackUpAndDelete may delete the data.
	LastBackupDone bool      `json:"lastBackupDone,omitempty"`
	Move           *Move     `json:"move,omitempty"`
	Recovery       *Recovery `json:"recovery,omitempty"`

	stored *corev1.ConfigMap // nil before the first write
	ended  bool              // Save deletes it
}

// CopyAnnotation marks a NoteWorkspace that `kubectl noteworks restore` has created, with a random value. Unlike an
// object from Git, it is never meant for retained data.
const CopyAnnotation = "noteworks.dev/copy"

// Owner is a NoteWorkspace in the record's namespace.
type Owner struct {
	Name string    `json:"name"`
	UID  types.UID `json:"uid"`
}

// Move is a move that runs or has failed.
type Move struct {
	v1alpha1.Move
	Archive string `json:"archive"`
	// Usage is the workspace's size at the start.
	Usage v1alpha1.Usage `json:"usage"`
	// CopyStarted means that a pod of the Job has run.
	CopyStarted bool `json:"copyStarted,omitempty"`
}

// Recovery is a recovery that runs or has failed.
type Recovery struct {
	v1alpha1.Recover
	Step          RecoveryStep `json:"step"`
	StepStartedAt time.Time    `json:"stepStartedAt"`
	// WorkspaceID and DataID are those of the recovered workspace.
	WorkspaceID string `json:"workspaceID"`
	DataID      string `json:"dataID"`
	// Backup is the archive with the data from before, once it is complete.
	Backup      string `json:"backup,omitempty"`
	Failure     string `json:"failure,omitempty"`
	TraceParent string `json:"traceParent,omitempty"`
}

// RecoveryStep is a step of a recovery.
type RecoveryStep string

// Values of RecoveryStep, in their order. Nothing is deleted before Replacing.
const (
	Checking   RecoveryStep = "Checking"
	Pausing    RecoveryStep = "Pausing"
	BackingUp  RecoveryStep = "BackingUp"
	Replacing  RecoveryStep = "Replacing"
	Copying    RecoveryStep = "Copying"
	Cancelling RecoveryStep = "Cancelling"
	Failed     RecoveryStep = "Failed"
)

// Stage is how far a record has come:
//
//	Unrecorded → Claimed → Settled → Leaving → Switched → Settled
//
// A move that is cancelled goes from Leaving back to Settled.
type Stage int

// Values of Stage.
const (
	// Unrecorded: no object has taken the slug.
	Unrecorded Stage = iota
	// Claimed: an object has, but the workspace has never existed.
	Claimed
	// Settled: the workspace has existed, and is in one stack.
	Settled
	// Leaving: a move runs, and its source still has the data.
	Leaving
	// Switched: a move runs, and its target has the data.
	Switched
)

// Stage returns that of r.
func (r *Record) Stage() Stage {
	switch {
	case r.Moving() && r.Move.To == r.Isolation:
		return Switched
	case r.Moving():
		return Leaving
	case r.Known():
		return Settled
	case r.Exists():
		return Claimed
	}
	return Unrecorded
}

// Known reports whether the workspace has existed. From then on, absent does not mean new.
func (r *Record) Known() bool { return r.WorkspaceID != "" }

// IsDedicated reports whether the data is in a stack of its own.
func (r *Record) IsDedicated() bool { return r.Isolation == v1alpha1.IsolationDedicated }

// Moving reports whether a move runs.
func (r *Record) Moving() bool { return r.Move != nil && r.Move.IsRunning() }

// Recovering reports whether a recovery runs.
func (r *Record) Recovering() bool { return r.Recovery != nil && r.Recovery.Step != Failed }

// TraceParent returns the trace of a running recovery or move, or "".
func (r *Record) TraceParent() string {
	switch {
	case r.Recovering():
		return r.Recovery.TraceParent
	case r.Moving():
		return r.Move.TraceParent
	}
	return ""
}

// Object returns the owner as far as it is recorded, for the cleanup after it is gone.
func (r *Record) Object() *v1alpha1.NoteWorkspace {
	return &v1alpha1.NoteWorkspace{
		ObjectMeta: metav1.ObjectMeta{Namespace: r.Namespace, Name: r.Owner.Name, UID: r.Owner.UID},
		Spec:       v1alpha1.NoteWorkspaceSpec{Slug: r.Slug, Isolation: r.Isolation, Dedicated: r.Dedicated},
	}
}
