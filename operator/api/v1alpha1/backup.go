package v1alpha1

import (
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// NoteWorkspaceBackup backs up a workspace once, now.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=nwb,categories={noteworks}
// +kubebuilder:printcolumn:name="Workspace",type=string,JSONPath=`.spec.workspace`
// +kubebuilder:printcolumn:name="State",type=string,JSONPath=`.status.conditions[?(@.type=="Complete")].reason`
// +kubebuilder:printcolumn:name="Notes",type=integer,JSONPath=`.status.notes`
// +kubebuilder:printcolumn:name="Bytes",type=integer,JSONPath=`.status.bytes`
// +kubebuilder:printcolumn:name="Archive",type=string,JSONPath=`.status.archive`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
type NoteWorkspaceBackup struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// What to back up.
	Spec NoteWorkspaceBackupSpec `json:"spec"`
	// The result. Only the operator writes it.
	// +optional
	Status NoteWorkspaceBackupStatus `json:"status,omitzero"`
}

// NoteWorkspaceBackupList is a list of NoteWorkspaceBackups.
//
// +kubebuilder:object:root=true
type NoteWorkspaceBackupList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []NoteWorkspaceBackup `json:"items"`
}

// NoteWorkspaceBackupSpec says what to back up.
//
// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="a backup cannot be changed: create another one"
type NoteWorkspaceBackupSpec struct {
	// The name of a NoteWorkspace in this namespace. Its spec.backup says where the archive goes.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Workspace string `json:"workspace"`
}

// NoteWorkspaceBackupStatus is the result of a backup.
type NoteWorkspaceBackupStatus struct {
	// Complete is true when the archive has been written and read again.
	// +optional
	// +listType=map
	// +listMapKey=type
	Conditions []metav1.Condition `json:"conditions,omitempty"`
	// The archive's name, for spec.restoreFrom.archive of a NoteWorkspace.
	// +optional
	Archive string `json:"archive,omitempty"`
	// The archive's size.
	// +optional
	Bytes int64 `json:"bytes,omitempty"`
	// Number of notes in it, trash included.
	// +optional
	Notes int64 `json:"notes,omitempty"`
	// The archive has the workspace as it was at this time.
	// +optional
	Time *metav1.Time `json:"time,omitempty"`
}

// ConditionComplete is the condition of a NoteWorkspaceBackup.
const ConditionComplete = "Complete"

// Reasons of ConditionComplete.
const (
	BackupComplete = "Complete"
	BackupFailed   = "Failed"
	BackupRunning  = "Running"
	// BackupBlocked: somebody has to solve what the message says.
	BackupBlocked = "Blocked"
)

// Complete reports whether there is an archive.
func (b *NoteWorkspaceBackup) Complete() bool {
	return meta.IsStatusConditionTrue(b.Status.Conditions, ConditionComplete)
}

// Failed reports whether there will never be an archive.
func (b *NoteWorkspaceBackup) Failed() bool {
	c := meta.FindStatusCondition(b.Status.Conditions, ConditionComplete)
	return c != nil && c.Reason == BackupFailed
}

// Backup says when and where a workspace is backed up.
type Backup struct {
	// In UTC, as in a crontab: "0 3 * * *", or @daily. The first one starts at once. Empty: no backups.
	// +kubebuilder:validation:MaxLength=100
	// +kubebuilder:validation:Pattern=`^$|^(@(hourly|daily|weekly|monthly)|[0-9*]\S*( \S+){4})$`
	Schedule string `json:"schedule"`
	// How many archives are kept. Default: 7.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=1000
	Keep *int32 `json:"keep,omitempty"`
	// Your bucket. Default: where the platform keeps backups.
	// +optional
	Bucket *Bucket `json:"bucket,omitempty"`
}

// KeepOrDefault returns how many archives are kept, also without a schedule.
func (b *Backup) KeepOrDefault() int32 {
	const byDefault = 7
	if b == nil || b.Keep == nil {
		return byDefault
	}
	return *b.Keep
}

// BucketOrNil returns the workspace's own bucket; nil if the platform keeps its backups.
func (b *Backup) BucketOrNil() *Bucket {
	if b == nil {
		return nil
	}
	return b.Bucket
}

// Bucket is a bucket of an S3-compatible storage.
type Bucket struct {
	// Such as s3://backups/notes?region=eu-central-1.
	// +kubebuilder:validation:MaxLength=500
	// +kubebuilder:validation:Pattern=`^s3://[a-z0-9][a-z0-9.-]+(/[^?#\s]*)?(\?[^#\s]*)?$`
	URL string `json:"url"`
	// With the keys AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.
	SecretRef SecretReference `json:"secretRef"`
}

// RestoreFrom names the archive that fills a new workspace.
type RestoreFrom struct {
	// Such as status.backup.archive of the workspace that it comes from.
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^([A-Za-z0-9][A-Za-z0-9._-]*/)*[A-Za-z0-9][A-Za-z0-9._-]*$`
	Archive string `json:"archive"`
	// The bucket that has it. Default: where the platform keeps backups of this namespace.
	// +optional
	Bucket *Bucket `json:"bucket,omitempty"`
}

// LastBackup is the newest archive of a workspace.
type LastBackup struct {
	// Its name, for spec.restoreFrom.archive.
	// +optional
	Archive string `json:"archive,omitempty"`
	// Its size.
	// +optional
	Bytes int64 `json:"bytes,omitempty"`
	// It has the workspace as it was at this time.
	// +optional
	Time *metav1.Time `json:"time,omitempty"`
	// When the schedule began a backup last.
	// +optional
	ScheduledAt *metav1.Time `json:"scheduledAt,omitempty"`
}
