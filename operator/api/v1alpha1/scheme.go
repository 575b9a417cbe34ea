package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// GroupVersion is the version in which the objects are stored, and which the operator uses. GroupVersionV1 has the same
// schema, and is the one for people.
//
//nolint:gochecknoglobals // constants, had Go constant structs
var (
	GroupVersion   = schema.GroupVersion{Group: "noteworks.dev", Version: "v1alpha1"}
	GroupVersionV1 = schema.GroupVersion{Group: "noteworks.dev", Version: "v1"}
)

// AddToScheme adds this package's types to s.
func AddToScheme(s *runtime.Scheme) error {
	AddToSchemeAs(s, GroupVersion)
	return nil
}

// AddToSchemeAs adds them as one of the two versions.
func AddToSchemeAs(s *runtime.Scheme, version schema.GroupVersion) {
	s.AddKnownTypes(version, &NoteWorkspace{}, &NoteWorkspaceList{}, &NoteWorkspaceBackup{}, &NoteWorkspaceBackupList{})
	metav1.AddToGroupVersion(s, version)
}
