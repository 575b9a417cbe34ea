package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// GroupVersion is the version in which the objects are stored. v1alpha1 has the same schema. It stays served,
// because owner references and managedFields in existing clusters name it.
//
//nolint:gochecknoglobals // a constant, had Go constant structs
var GroupVersion = schema.GroupVersion{Group: "noteworks.dev", Version: "v1"}

// AddToScheme adds this package's types to s.
func AddToScheme(s *runtime.Scheme) error {
	s.AddKnownTypes(GroupVersion,
		&NoteWorkspace{}, &NoteWorkspaceList{}, &NoteWorkspaceBackup{}, &NoteWorkspaceBackupList{})
	metav1.AddToGroupVersion(s, GroupVersion)
	return nil
}
