package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// NoteWorkspaceStatus is the observed state of a workspace.
type NoteWorkspaceStatus struct {
	// The generation of the spec that the conditions describe; -1 before the operator has seen it.
	// +optional
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`
	// Ready, and the conditions it depends on: StackReady, Registered, Restored, Routed. BackedUp.
	// +optional
	// +listType=map
	// +listMapKey=type
	Conditions []metav1.Condition `json:"conditions,omitempty"`
	// The workspace's URL.
	// +optional
	URL string `json:"url,omitempty"`
	// Where the workspace runs now.
	// +optional
	Isolation Isolation `json:"isolation,omitempty"`
	// The move to the isolation of the spec.
	// +optional
	Move *Move `json:"move,omitempty"`
	// The id in tokens, events and tables.
	// +optional
	WorkspaceID string `json:"workspaceID,omitempty"`
	// The identity of its data. It stays the same in a move.
	// +optional
	DataID string `json:"dataID,omitempty"`
	// The installations from whose archives it was recovered.
	// +optional
	// +listType=set
	RecoveredFrom []string `json:"recoveredFrom,omitempty"`
	// The e-mail address of the present owner.
	// +optional
	OwnerEmail string `json:"ownerEmail,omitempty"`
	// The Secret with the owner's first password.
	// +optional
	OwnerSecret string `json:"ownerSecret,omitempty"`
	// The version of the dedicated stack.
	// +optional
	StackVersion string `json:"stackVersion,omitempty"`
	// What the workspace uses of its limits.
	// +optional
	Usage *Usage `json:"usage,omitempty"`
	// Whether a stranger can join, by the spec, the operator's default or the owner's choice.
	// +optional
	SignUp SignUp `json:"signUp,omitempty"`
	// When it is backed up, by the spec or the operator's default.
	// +optional
	BackupSchedule string `json:"backupSchedule,omitempty"`
	// Its archives are on a volume of this cluster, and would be lost with it.
	// +optional
	BackupsInCluster bool `json:"backupsInCluster,omitempty"`
	// The installation is a rehearsal: it writes no backups, and sends no mail, push messages or webhooks.
	// +optional
	Rehearsal bool `json:"rehearsal,omitempty"`
	// The newest backup.
	// +optional
	Backup *LastBackup `json:"backup,omitempty"`
	// The archives in its backup storage.
	// +optional
	Archives *Archives `json:"archives,omitempty"`
	// The trace id of the last reconcile that changed something.
	// +optional
	LastTraceID string `json:"lastTraceID,omitempty"`
}

// Usage is what a workspace uses of its limits.
type Usage struct {
	// Number of active people.
	Members int32 `json:"members"`
	// Number of notes outside the trash.
	Notes int32 `json:"notes"`
	// Size of all notes and files, in bytes.
	Bytes int64 `json:"bytes"`
}

// Condition types. All of them exist from the first reconcile on, except for Restored, which needs
// spec.restoreFrom, Recovered, which needs spec.recover, BackedUp, which needs spec.backup, and the last three.
const (
	ConditionReady      = "Ready"
	ConditionStackReady = "StackReady"
	ConditionRegistered = "Registered"
	ConditionRestored   = "Restored"
	ConditionRecovered  = "Recovered"
	ConditionRouted     = "Routed"
	ConditionBackedUp   = "BackedUp"
	// ConditionDegraded is present only while it is true: the workspace works, but not all of it.
	ConditionDegraded = "Degraded"
	// Paused exists only while PausedAnnotation is in effect.
	ConditionPaused = "Paused"
	// Reconciling and Stalled tell tools such as Flux and Helm whether to wait for Ready or to give up.
	// Each exists only while it is true.
	ConditionReconciling = "Reconciling"
	ConditionStalled     = "Stalled"
)
