// Package workspace manages workspaces, the tenants: applying, reading and deleting them, and
// finding one by its host name.
package workspace

import (
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/admission"
	"noteworks.dev/services/user/internal/change"
	"noteworks.dev/services/user/internal/identity"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/tenant"
)

const (
	maxSlug  = 63  // a DNS label
	maxTitle = 100 // characters
	// maxAdministrator is in bytes, enough for two Kubernetes names.
	maxAdministrator = 512
	// DefaultSlug is the workspace for a host name without a slug.
	DefaultSlug Slug = "default"
	// noSlug matches no workspace.
	noSlug Slug = ""
)

// Slug is the first label of the workspace's host name.
type Slug string

// Workspace is a tenant.
type Workspace struct {
	ID tenant.ID
	// Claim is the id that its administrator uses. It differs from ID if the workspace was adopted
	// after a release.
	Claim tenant.ID
	Slug  Slug
	// Host is an additional host name; empty for none.
	Host    string
	Title   string
	Version int32
	// Administrator identifies who may administer the workspace; empty for nobody.
	Administrator string
	Policy        Policy
	// OwnAdmission are the owner's rules for joining. Policy has the same ones, up to its ceiling,
	// unless the administrator has set others: then AdmissionFixed is true. Neither is resolved.
	OwnAdmission   admission.Rules
	AdmissionFixed bool
	// WasOpen means that admission.Unchosen has once meant open.
	WasOpen   bool
	SignIn    identity.Settings
	CreatedAt time.Time
	// ReleasedAt is when the administrator released the workspace; zero if it is in use.
	ReleasedAt time.Time
	// OwnerID is empty while there is no owner. Members is the number of active people.
	OwnerID person.ID
	Members int32
	// OwnerEmail and OwnerName are those of the present owner.
	OwnerEmail, OwnerName string
	// Data is the identity of its data, and whether it is frozen.
	Data *workspacev1.DataState
}

// Errors that callers distinguish.
var (
	ErrNotFound  = errs.NotFound("workspace-not-found", "This workspace does not exist.")
	ErrSlugTaken = errs.Conflict("slug-taken", "Another workspace has this slug.").WithField("slug")
	ErrHostTaken = errs.Conflict("host-taken", "Another workspace has this host.").WithField("host")
	// ErrChanged means that the workspace was created, adopted or deleted at the same time.
	ErrChanged = errs.Conflict("workspace-changed", "The workspace was changed at the same time. Please try again.")

	// errNotReleased tells an administrator that the slug belongs to another workspace of theirs.
	// Its code is that of ErrSlugTaken, which other administrators get.
	errNotReleased = errs.Conflict("slug-taken", "Another workspace of yours has this slug. Release it first to use it again.").WithField("slug")
	errExists      = errs.Conflict("workspace-exists", "The stack has another workspace with this slug, or its retained data.").WithField("slug")
	errAdopted     = errs.Conflict("workspace-adopted", "This workspace was adopted and now has another id.").WithField("workspace_id")
)

// ParseSlug checks a slug: a DNS label in lower case that is not reserved for the platform.
func ParseSlug(s string) (Slug, error) {
	if !label(s) {
		return "", errs.Invalid("invalid-slug", "A slug is 1 to %d lower-case letters, digits and inner hyphens.", maxSlug).WithField("slug")
	}
	if reserved(s) {
		return "", errs.Invalid("slug-reserved", "%q is reserved.", s).WithField("slug")
	}
	return Slug(s), nil
}

func label(s string) bool {
	if s == "" || len(s) > maxSlug || s[0] == '-' || s[len(s)-1] == '-' {
		return false
	}
	for _, c := range []byte(s) {
		if (c < 'a' || c > 'z') && (c < '0' || c > '9') && c != '-' {
			return false
		}
	}
	return true
}

// reserved reports whether a slug looks like a part of the platform. Labels with xn-- are
// international names, which can imitate others.
func reserved(s string) bool {
	switch s {
	case "www", "api", "admin", "app", "auth", "login", "static", "assets", "cdn", "mail", "smtp", "ftp", "ns", "ns1", "ns2",
		"live", "status", "health", "metrics", "internal", "localhost", "noteworks", "operator", "root", "support", "system":
		return true
	}
	return strings.HasPrefix(s, "xn--")
}

// parseTitle trims s. An empty title becomes the slug.
func parseTitle(s string, slug Slug) (string, error) {
	s = strings.TrimSpace(s)
	switch {
	case s == "":
		return string(slug), nil
	case utf8.RuneCountInString(s) > maxTitle, !utf8.ValidString(s), strings.ContainsFunc(s, notInTitle):
		return "", errs.Invalid("invalid-title", "A title must be one line of at most %d characters.", maxTitle).WithField("title")
	}
	return s, nil
}

func notInTitle(r rune) bool {
	return unicode.In(r, unicode.Cc, unicode.Cf, unicode.Cs, unicode.Zl, unicode.Zp)
}

// parseAdministrator accepts any single line of text.
func parseAdministrator(s string) (string, error) {
	if len(s) > maxAdministrator || !utf8.ValidString(s) || strings.ContainsFunc(s, notInTitle) {
		return "", errs.Invalid("invalid-administrator", "An administrator must be one line of at most %d bytes.", maxAdministrator).WithField("administrator")
	}
	return s, nil
}

// desired is the validated desired state of a workspace.
type desired struct {
	claim         tenant.ID
	slug          Slug
	title         string
	host          string
	administrator string
	takeOver      bool
	policy        Policy
	// admissionFixed is false if the owner's rules for joining replace those of policy.
	admissionFixed bool
	signIn         identity.Settings
	// identity is nil unless the workspace gets one now.
	identity *workspacev1.DataIdentity
}

// accepts returns an error if d must not change w. It may if its id claims w, or if the same
// administrator has released w or takes it over.
func (w *Workspace) accepts(d desired) error {
	switch {
	case w.Claim == d.claim:
		return nil
	case w.Slug != d.slug: // d uses the id from before the adoption
		return errAdopted
	case d.administrator == "" || d.administrator != w.Administrator:
		return ErrSlugTaken
	case !w.Released() && !d.takeOver:
		return errNotReleased
	}
	return nil
}

// apply changes w to the desired state. Without a difference the version stays.
func (w *Workspace) apply(d desired) {
	if !d.admissionFixed {
		d.policy.Admission = w.OwnAdmission.AtMost(d.policy.SignUpCeiling)
	}
	was := *w
	w.Claim, w.Slug, w.Title, w.Host, w.Administrator, w.Policy = d.claim, d.slug, d.title, d.host, d.administrator, d.policy
	w.SignIn, w.AdmissionFixed, w.ReleasedAt = d.signIn, d.admissionFixed, time.Time{}
	if d.identity != nil && w.Data.GetIdentity() == nil {
		w.Data = &workspacev1.DataState{Identity: d.identity, Frozen: w.Data.GetFrozen()}
	}
	if w.Version == 0 || len(w.differences(was)) > 0 {
		w.Version++
	}
}

// Released reports whether the administrator released the workspace.
func (w *Workspace) Released() bool { return !w.ReleasedAt.IsZero() }

// Suspended reports whether the workspace is closed.
func (w *Workspace) Suspended() bool { return w.Policy.Suspended || w.Released() }

// applied returns the event about a new version of w. It has the complete state, in which a released
// workspace is suspended.
func (w *Workspace) applied(was Workspace) change.WorkspaceApplied {
	policy := w.Policy
	policy.Suspended = w.Suspended()
	return change.WorkspaceApplied{Settings: w.differences(was), State: &workspacev1.WorkspaceApplied{
		WorkspaceId: string(w.ID), Slug: string(w.Slug), Title: w.Title, Version: w.Version, Host: w.Host, Policy: PolicyMessage(policy),
	}}
}
