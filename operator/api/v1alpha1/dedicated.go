package v1alpha1

import (
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
)

// Dedicated are the settings of a dedicated stack.
//
// +kubebuilder:validation:XValidation:rule="!has(self.postgres) || !has(self.postgres.secretRef) || !has(self.storage) || !has(self.storage.postgres)",message="storage.postgres is for the stack's own PostgreSQL: remove it, or postgres.secretRef"
// +kubebuilder:validation:XValidation:rule="!has(self.nats) || !has(self.storage) || !has(self.storage.nats)",message="storage.nats is for the stack's own NATS: remove it, or nats"
type Dedicated struct {
	// dev: one small pod of each. small, the default: two of each service. ha: three of each, on
	// three nodes.
	// +optional
	Profile Profile `json:"profile,omitempty"`
	// CPU and memory for each pod of a service. Default: the profile's.
	// +optional
	Resources ServiceResources `json:"resources,omitzero"`
	// Sizes of the volumes. They can grow if the storage class supports it.
	// +optional
	Storage Storage `json:"storage,omitzero"`
	// Your own PostgreSQL instead of one in the stack.
	// +optional
	Postgres *ExternalPostgres `json:"postgres,omitempty"`
	// Your own NATS with JetStream instead of one in the stack.
	// +optional
	NATS *ExternalNATS `json:"nats,omitempty"`
}

// Profile is the size of a stack.
// +kubebuilder:validation:Enum=dev;small;ha
type Profile string

// Values of Profile.
const (
	ProfileDev   Profile = "dev"
	ProfileSmall Profile = "small"
	ProfileHA    Profile = "ha"
)

// ServiceResources are the CPU and memory of each service's pods.
type ServiceResources struct {
	// The service for people and workspaces.
	// +optional
	User *Resources `json:"user,omitempty"`
	// The service for notes.
	// +optional
	Note *Resources `json:"note,omitempty"`
	// The public service, to which browsers connect.
	// +optional
	Gateway *Resources `json:"gateway,omitempty"`
}

// Resources are the requests and limits of a container.
type Resources struct {
	// Reserved: cpu, memory.
	// +optional
	// +kubebuilder:validation:MaxProperties=2
	// +kubebuilder:validation:XValidation:rule="self.all(r, r in ['cpu', 'memory'] && isQuantity(string(self[r])) && quantity(string(self[r])).isGreaterThan(quantity('0')) && quantity(string(self[r])).isLessThan(quantity('1P')))",message="must be positive quantities of cpu and memory, such as 500m and 512Mi"
	Requests corev1.ResourceList `json:"requests,omitempty"`
	// Maximum: cpu, memory.
	// +optional
	// +kubebuilder:validation:MaxProperties=2
	// +kubebuilder:validation:XValidation:rule="self.all(r, r in ['cpu', 'memory'] && isQuantity(string(self[r])) && quantity(string(self[r])).isGreaterThan(quantity('0')) && quantity(string(self[r])).isLessThan(quantity('1P')))",message="must be positive quantities of cpu and memory, such as 500m and 512Mi"
	Limits corev1.ResourceList `json:"limits,omitempty"`
}

// Storage are the sizes of the volumes.
//
// +kubebuilder:validation:XValidation:rule="!has(self.postgres) || (isQuantity(string(self.postgres)) && quantity(string(self.postgres)).isInteger() && quantity(string(self.postgres)).asInteger() > 0)",message="postgres must be a positive whole number of bytes below 8Ei, such as 20Gi"
// +kubebuilder:validation:XValidation:rule="!has(self.nats) || (isQuantity(string(self.nats)) && quantity(string(self.nats)).isInteger() && quantity(string(self.nats)).asInteger() > 0)",message="nats must be a positive whole number of bytes below 8Ei, such as 10Gi"
// +kubebuilder:validation:XValidation:rule="!has(self.postgres) || !has(oldSelf.postgres) || quantity(string(self.postgres)).compareTo(quantity(string(oldSelf.postgres))) >= 0",message="postgres cannot shrink: a volume only grows"
// +kubebuilder:validation:XValidation:rule="!has(self.nats) || !has(oldSelf.nats) || quantity(string(self.nats)).compareTo(quantity(string(oldSelf.nats))) >= 0",message="nats cannot shrink: a volume only grows"
// +kubebuilder:validation:XValidation:rule="has(self.className) == has(oldSelf.className) && (!has(self.className) || self.className == oldSelf.className)",message="className cannot be changed: a volume keeps its storage class"
type Storage struct {
	// The storage class of all volumes. Default: the cluster's default class.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	ClassName *string `json:"className,omitempty"`
	// The size of PostgreSQL's volume, such as 20Gi.
	// +optional
	// +kubebuilder:validation:XIntOrString
	// +kubebuilder:validation:MaxLength=32
	Postgres *resource.Quantity `json:"postgres,omitempty"`
	// The size of NATS's volume, such as 10Gi.
	// +optional
	// +kubebuilder:validation:XIntOrString
	// +kubebuilder:validation:MaxLength=32
	NATS *resource.Quantity `json:"nats,omitempty"`
}

// SecretReference names a Secret in the object's namespace.
type SecretReference struct {
	// A Secret in this namespace.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`
}

// ExternalPostgres is your own PostgreSQL server.
type ExternalPostgres struct {
	// The keys user-url and note-url; for the tables' owners user-migrate-url and note-migrate-url.
	SecretRef SecretReference `json:"secretRef"`
}

// ExternalNATS is your own NATS server.
type ExternalNATS struct {
	// The server's URL, such as nats://nats.infra:4222.
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule="self.matches('^(nats|tls)://[^/@[:space:]]+$')",message="must be a URL such as nats://nats.infra:4222, without a password"
	URL string `json:"url"`
	// With passwords in the keys user, note and gateway, or other credentials: see docs/operate/nats.md.
	SecretRef SecretReference `json:"secretRef"`
}

// Database names the kind of server that has the stack's data. A stack with another kind would start empty.
func (d *Dedicated) Database() string {
	switch {
	case d != nil && d.Postgres != nil:
		return "your own PostgreSQL (spec.dedicated.postgres)"
	case d != nil && d.Profile == ProfileHA:
		return "CloudNativePG (profile ha)"
	}
	return "a single PostgreSQL (profile dev or small)"
}

// PausedAnnotation, with any value but "false", keeps the operator from changing the objects of a dedicated stack.
const PausedAnnotation = "noteworks.dev/paused"

// IsPaused reports whether w has that annotation. A deletion ends the pause, because its last backup needs the pods.
func (w *NoteWorkspace) IsPaused() bool {
	value, has := w.Annotations[PausedAnnotation]
	return has && !strings.EqualFold(value, "false") && w.DeletionTimestamp == nil
}
