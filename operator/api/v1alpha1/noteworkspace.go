package v1alpha1

import (
	"cmp"

	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// NoteWorkspace is a team's workspace for notes.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=nw,categories={noteworks}
// +kubebuilder:printcolumn:name="Ready",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].status`
// +kubebuilder:printcolumn:name="Reason",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].reason`
// +kubebuilder:printcolumn:name="Isolation",type=string,JSONPath=`.status.isolation`
// +kubebuilder:printcolumn:name="Members",type=integer,JSONPath=`.status.usage.members`
// +kubebuilder:printcolumn:name="Notes",type=integer,JSONPath=`.status.usage.notes`
// +kubebuilder:printcolumn:name="URL",type=string,JSONPath=`.status.url`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
// +kubebuilder:validation:XValidation:fieldPath=".spec.slug",rule="(has(self.spec.slug) ? self.spec.slug : self.metadata.name) == (has(oldSelf.spec.slug) ? oldSelf.spec.slug : self.metadata.name)",message="slug is immutable: create another NoteWorkspace instead"
// +kubebuilder:validation:XValidation:fieldPath=".spec.isolation",rule="self.spec.isolation == oldSelf.spec.isolation || has(oldSelf.status) && has(oldSelf.status.isolation) && has(oldSelf.status.workspaceID)",message="isolation can be changed once an operator of version 0.4.0 or later has registered the workspace"
// +kubebuilder:validation:XValidation:fieldPath=".spec.dedicated",rule="self.spec.isolation == 'Dedicated' || has(self.spec.dedicated) || !has(oldSelf.spec.dedicated) || !has(oldSelf.status) || !has(oldSelf.status.isolation) || oldSelf.status.isolation == 'Shared'",message="keep dedicated until the workspace has moved: its stack needs these settings until then"
// +kubebuilder:validation:XValidation:fieldPath=".spec.dedicated",rule="!has(oldSelf.status) || !has(oldSelf.status.workspaceID) || !has(oldSelf.status.isolation) || oldSelf.status.isolation != 'Dedicated' || (!has(self.spec.dedicated) ? 0 : has(self.spec.dedicated.postgres) ? 1 : has(self.spec.dedicated.profile) && self.spec.dedicated.profile == 'ha' ? 2 : 0) == (!has(oldSelf.spec.dedicated) ? 0 : has(oldSelf.spec.dedicated.postgres) ? 1 : has(oldSelf.spec.dedicated.profile) && oldSelf.spec.dedicated.profile == 'ha' ? 2 : 0)",message="a change into or out of the profile ha, or adding or removing postgres, would replace the database by an empty one: move the workspace to isolation: Shared, make the change, and move it back"
// +kubebuilder:validation:XValidation:rule="self.metadata.name.size() <= 63",message="the name of a NoteWorkspace has at most 63 characters"
// +kubebuilder:validation:XValidation:fieldPath=".spec.slug",rule="(has(self.spec.slug) ? self.spec.slug : self.metadata.name).matches('^[a-z0-9]([a-z0-9-]*[a-z0-9])?$')",message="a slug consists of lower-case letters, digits and inner hyphens, such as sales-emea; without spec.slug, the name is the slug"
// +kubebuilder:validation:XValidation:fieldPath=".spec.slug",rule="!((has(self.spec.slug) ? self.spec.slug : self.metadata.name) in ['www','api','admin','app','auth','login','static','assets','cdn','mail','smtp','ftp','ns','ns1','ns2','live','status','health','metrics','internal','localhost','noteworks','operator','root','support','system'] || (has(self.spec.slug) ? self.spec.slug : self.metadata.name).startsWith('xn--'))",message="this slug is reserved for the platform: set another spec.slug"
type NoteWorkspace struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// The desired state.
	Spec NoteWorkspaceSpec `json:"spec"`
	// The observed state. Only the operator writes it.
	// +optional
	// +kubebuilder:default={"observedGeneration":-1}
	Status NoteWorkspaceStatus `json:"status,omitzero"`
}

// NoteWorkspaceList is a list of NoteWorkspaces.
//
// +kubebuilder:object:root=true
type NoteWorkspaceList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []NoteWorkspace `json:"items"`
}

// NoteWorkspaceSpec is the desired state of a workspace.
//
// +kubebuilder:validation:XValidation:rule="!has(self.restoreFrom) || has(oldSelf.restoreFrom)",message="restoreFrom fills only a new workspace: create another NoteWorkspace with it"
type NoteWorkspaceSpec struct {
	// The first label of the address, <slug>.<base domain>. Default: the object's name. Cannot be
	// changed.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Slug string `json:"slug,omitempty"`

	// The workspace's name in the app. Default: the slug.
	// +optional
	// +kubebuilder:validation:MaxLength=100
	// +kubebuilder:validation:XValidation:rule="!self.matches('[[:cntrl:]]')",message="the title must be one line"
	Title string `json:"title,omitempty"`

	// The first owner. Only read while the workspace has no owner.
	Owner Owner `json:"owner"`

	// Shared: in the platform's stack. Dedicated: with its own services, NATS and PostgreSQL.
	// A change moves it.
	// +optional
	// +kubebuilder:default=Shared
	Isolation Isolation `json:"isolation,omitempty"`

	// An additional host name, such as notes.example.org. You create its DNS record.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule="self.matches('^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?([.][a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?)+$')",message="the host must be a complete domain name in lower case, such as notes.example.org"
	Host string `json:"host,omitempty"`

	// The rules for joining the workspace.
	// +optional
	Access Access `json:"access,omitzero"`

	// How people sign in. Default: as on the platform.
	// +optional
	SignIn SignIn `json:"signIn,omitzero"`

	// An unset limit is unlimited. Lowering one removes nothing.
	// +optional
	Limits Limits `json:"limits,omitzero"`

	// Forbidden: no API tokens. Default: Allowed.
	// +optional
	APITokens APITokens `json:"apiTokens,omitempty"`

	// Forbidden: no public links. Default: Allowed.
	// +optional
	PublicLinks PublicLinks `json:"publicLinks,omitempty"`

	// Allowed: e-mails and push messages may quote notes.
	// +optional
	NotificationText NotificationText `json:"notificationText,omitempty"`

	// The languages whose word forms the search finds. Default: en and de.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=3
	// +kubebuilder:validation:items:Enum=da;de;en;es;fi;fr;it;nl;"no";pt;ru;sv
	SearchLanguages []string `json:"searchLanguages,omitempty"`

	// How long deleted notes and old versions are kept.
	// +optional
	Retention Retention `json:"retention,omitzero"`

	// Backups on a schedule. Default: the operator's, which is nightly.
	// +optional
	Backup *Backup `json:"backup,omitempty"`

	// Fills the new workspace from a backup.
	// +optional
	RestoreFrom *RestoreFrom `json:"restoreFrom,omitempty"`

	// Replaces the workspace's data by that of an archive, once for each requestID.
	// +optional
	Recover *Recover `json:"recover,omitempty"`

	// Retain, the default: the next one with this slug here gets the data. Delete: it is removed.
	// BackUpAndDelete: it is removed after a last backup.
	// +optional
	DeletionPolicy DeletionPolicy `json:"deletionPolicy,omitempty"`

	// Closes the workspace and keeps its data. A dedicated stack runs no pods.
	// +optional
	Suspended bool `json:"suspended,omitempty"`

	// Settings of a dedicated stack. They have no effect with isolation: Shared.
	// +optional
	Dedicated *Dedicated `json:"dedicated,omitempty"`
}

// ForbidsPublicLinks reports whether publicLinks is Forbidden.
func (s *NoteWorkspaceSpec) ForbidsPublicLinks() bool { return s.PublicLinks == PublicLinksForbidden }

// ClosingFields names the fields that are set to keep people out. They apply even if the others cannot.
func (s *NoteWorkspaceSpec) ClosingFields() (names []string) {
	if s.Suspended {
		names = append(names, "spec.suspended")
	}
	if s.ForbidsPublicLinks() {
		names = append(names, "spec.publicLinks")
	}
	return names
}

// Isolation says whether a workspace shares its stack with others.
// +kubebuilder:validation:Enum=Shared;Dedicated
type Isolation string

// Values of Isolation.
const (
	IsolationShared    Isolation = "Shared"
	IsolationDedicated Isolation = "Dedicated"
)

// DeletionPolicy says what happens to the data when the object is deleted.
// +kubebuilder:validation:Enum=Retain;Delete;BackUpAndDelete
type DeletionPolicy string

// Values of DeletionPolicy.
const (
	DeletionRetain          DeletionPolicy = "Retain"
	DeletionDelete          DeletionPolicy = "Delete"
	DeletionBackUpAndDelete DeletionPolicy = "BackUpAndDelete"
)

// RemovesData reports whether the data goes with the object.
func (p DeletionPolicy) RemovesData() bool {
	return p == DeletionDelete || p == DeletionBackUpAndDelete
}

// Owner is the first owner of a workspace. The operator stores a generated password in the Secret
// <name>-owner, with the keys email, password and url.
type Owner struct {
	// The e-mail address to sign in with.
	// +kubebuilder:validation:MinLength=3
	// +kubebuilder:validation:MaxLength=254
	// +kubebuilder:validation:XValidation:rule="self.matches('^[^@[:space:]]+@[^@[:space:]]+$')",message="must be an e-mail address such as ann@example.org"
	Email string `json:"email"`
	// The name that other people see. Default: Owner.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=100
	// +kubebuilder:validation:XValidation:rule="!self.matches('[[:cntrl:]]')",message="the name must be one line"
	Name string `json:"name,omitempty"`
}

// Access says who can join.
type Access struct {
	// Open: anybody. Invite: invited people. Closed: nobody. Unset: the owner chooses; at first Invite.
	// +optional
	SignUp SignUp `json:"signUp,omitempty"`
	// Verified addresses at these domains need no invitation. A subdomain is another domain.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=50
	EmailDomains []EmailDomain `json:"emailDomains,omitempty"`
}

// SignUp says who can join.
// +kubebuilder:validation:Enum=Open;Invite;Closed
type SignUp string

// Values of SignUp.
const (
	SignUpOpen   SignUp = "Open"
	SignUpInvite SignUp = "Invite"
	SignUpClosed SignUp = "Closed"
)

// APITokens says whether people can create and use API tokens.
// +kubebuilder:validation:Enum=Allowed;Forbidden
type APITokens string

// Values of APITokens.
const (
	APITokensAllowed   APITokens = "Allowed"
	APITokensForbidden APITokens = "Forbidden"
)

// PublicLinks says whether people without an account can read a note by a link.
// +kubebuilder:validation:Enum=Allowed;Forbidden
type PublicLinks string

// Values of PublicLinks.
const (
	PublicLinksAllowed   PublicLinks = "Allowed"
	PublicLinksForbidden PublicLinks = "Forbidden"
)

// NotificationText says whether messages outside the workspace may quote notes and comments.
// +kubebuilder:validation:Enum=Allowed;Forbidden
type NotificationText string

// Values of NotificationText.
const (
	NotificationTextAllowed   NotificationText = "Allowed"
	NotificationTextForbidden NotificationText = "Forbidden"
)

// EmailDomain is the part of an e-mail address after the @.
// +kubebuilder:validation:MaxLength=253
// +kubebuilder:validation:XValidation:rule="self.matches('^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?([.][a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?)*$')",message="must be a domain in lower case, such as example.org, without the @"
type EmailDomain string

// SignIn says how people sign in.
type SignIn struct {
	// Disabled: only the identity provider, also for the owner.
	// +optional
	Password PasswordSignIn `json:"password,omitempty"`
	// Your identity provider (OpenID Connect).
	// +optional
	OIDC *OIDC `json:"oidc,omitempty"`
	// Required: a password is not enough. Default: the workspace chooses.
	// +optional
	SecondFactor SecondFactor `json:"secondFactor,omitempty"`
}

// SecondFactor says whether people who sign in with a password also need a passkey or a code.
// +kubebuilder:validation:Enum=Optional;Required
type SecondFactor string

// Values of SecondFactor.
const (
	SecondFactorOptional SecondFactor = "Optional"
	SecondFactorRequired SecondFactor = "Required"
)

// PasswordSignIn says whether people can sign in with a password.
// +kubebuilder:validation:Enum=Enabled;Disabled
type PasswordSignIn string

// Values of PasswordSignIn.
const (
	PasswordEnabled  PasswordSignIn = "Enabled"
	PasswordDisabled PasswordSignIn = "Disabled"
)

// OIDC is an identity provider, and the client that you registered there.
type OIDC struct {
	// The provider's URL, such as https://login.example.org.
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^https://[^?#\s]+$`
	Issuer string `json:"issuer"`
	// The client's id.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	ClientID string `json:"clientID"`
	// With the key client-secret.
	ClientSecretRef SecretReference `json:"clientSecretRef"`
	// Domains whose addresses may sign in. Default: all.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=50
	AllowedDomains []string `json:"allowedDomains,omitempty"`
	// Accept addresses that come without email_verified.
	// +optional
	TrustEmail bool `json:"trustEmail,omitempty"`
	// Also accept addresses with email_verified false.
	// +optional
	AcceptUnverifiedEmail bool `json:"acceptUnverifiedEmail,omitempty"`
	// Scopes to ask for besides openid. Default: email, profile, and offline_access and groups if the provider lists them.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=20
	// +kubebuilder:validation:items:MaxLength=253
	// +kubebuilder:validation:items:Pattern=`^[!#-\[\]-~]+$`
	Scopes []string `json:"scopes,omitempty"`
	// Send prompt=consent, without which some providers issue no refresh token.
	// +optional
	AskConsent bool `json:"askConsent,omitempty"`
}

// Limits are the limits of a workspace.
//
// +kubebuilder:validation:XValidation:rule="!has(self.bytes) || (isQuantity(string(self.bytes)) && quantity(string(self.bytes)).isInteger() && quantity(string(self.bytes)).asInteger() > 0)",message="bytes must be a positive whole number below 8Ei, such as 5Gi"
type Limits struct {
	// Number of active people.
	// +optional
	// +kubebuilder:validation:Minimum=1
	Members *int32 `json:"members,omitempty"`
	// Number of notes outside the trash.
	// +optional
	// +kubebuilder:validation:Minimum=1
	Notes *int32 `json:"notes,omitempty"`
	// Size of all notes and files, such as 5Gi. The trash counts; earlier versions do not.
	// +optional
	// +kubebuilder:validation:XIntOrString
	// +kubebuilder:validation:MaxLength=32
	Bytes *resource.Quantity `json:"bytes,omitempty"`
	// Number of requests per minute.
	// +optional
	// +kubebuilder:validation:Minimum=1
	RequestsPerMinute *int32 `json:"requestsPerMinute,omitempty"`
}

// Retention says how long deleted notes and old versions are kept.
type Retention struct {
	// Days that a note stays in the trash. Default: the platform's setting.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=3650
	TrashDays *int32 `json:"trashDays,omitempty"`
	// Days that earlier versions of a note are kept. Default: as long as the note.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=3650
	RevisionDays *int32 `json:"revisionDays,omitempty"`
}

// SlugOrName is the first label of the workspace's address.
func (w *NoteWorkspace) SlugOrName() string {
	return cmp.Or(w.Spec.Slug, w.Name)
}

// NameOrDefault returns the owner's name. The default is not stored, so that a spec contains only
// what users wrote.
func (o Owner) NameOrDefault() string {
	return cmp.Or(o.Name, "Owner")
}
