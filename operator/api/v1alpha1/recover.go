package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Recover asks for a recovery in place. The present notes are backed up first.
//
// +kubebuilder:validation:XValidation:rule="has(self.archive) != (has(self.empty) && self.empty)",message="set either archive, or empty: true"
// +kubebuilder:validation:XValidation:rule="self == oldSelf || self.requestID != oldSelf.requestID",message="another recovery needs another requestID"
type Recover struct {
	// Names this request, such as incident-42. Each runs only once.
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9][a-z0-9-]*$`
	RequestID string `json:"requestID"`
	// An archive in the workspace's backup storage, as in status.archives.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^([A-Za-z0-9][A-Za-z0-9._-]*/)*[A-Za-z0-9][A-Za-z0-9._-]*$`
	Archive string `json:"archive,omitempty"`
	// Starts again with only the owner, in place of an archive.
	// +optional
	Empty bool `json:"empty,omitempty"`
}

// Archives lists a workspace's folder in its backup storage.
type Archives struct {
	// The newest first.
	// +optional
	// +listType=atomic
	Items []Archive `json:"items,omitempty"`
	// Number of older archives for which the list has no room.
	// +optional
	Omitted int32 `json:"omitted,omitempty"`
	// When a workspace with this name was last deleted on purpose.
	// +optional
	DeletedAt *metav1.Time `json:"deletedAt,omitempty"`
	// Why the storage could not be listed.
	// +optional
	Error string `json:"error,omitempty"`
	// The id of this installation.
	// +optional
	Installation string `json:"installation,omitempty"`
	// Names the operator's last listing.
	// +optional
	Listing string `json:"listing,omitempty"`
}

// Archive is a backup in the storage.
type Archive struct {
	// Its name, for spec.recover.archive.
	Name string `json:"name"`
	// It has the workspace as it was at this time.
	Time metav1.Time `json:"time"`
	// The identity of its data. Archives of releases before 0.5.0 have none.
	// +optional
	DataID string `json:"dataID,omitempty"`
	// The id of the installation that wrote it, if it names one.
	// +optional
	Installation string `json:"installation,omitempty"`
	// Number of notes in it, trash included.
	Notes int64 `json:"notes"`
	// Its size.
	Bytes int64 `json:"bytes"`
	// It stays at least until then, because the next archive had under half of its notes.
	// +optional
	HeldUntil *metav1.Time `json:"heldUntil,omitempty"`
	// Why it cannot be read. Its identity and its notes are unknown then.
	// +optional
	Error string `json:"error,omitempty"`
}
