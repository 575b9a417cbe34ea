package workspace

import (
	"context"
	"errors"
	"time"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/admission"
	"noteworks.dev/services/user/internal/identity"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/tenant"
)

// Store saves workspaces.
type Store interface {
	// Workspace returns the workspace with this id, or ErrNotFound.
	Workspace(ctx context.Context, id tenant.ID) (Workspace, error)
	// Resolve returns the id of the workspace with this slug, or ErrNotFound. ResolveHost does the
	// same for additional host names.
	Resolve(ctx context.Context, slug Slug) (tenant.ID, error)
	ResolveHost(ctx context.Context, host string) (tenant.ID, error)
	// FindWorkspace returns the workspace with this claim, otherwise the one with the slug,
	// otherwise the one whose id is claim. It returns ErrNotFound if there is none.
	FindWorkspace(ctx context.Context, claim tenant.ID, slug Slug) (Workspace, error)
	// Apply locks the workspace that FindWorkspace returns and calls change. If there is none,
	// change gets a new one with only ID and Claim set. The changes and facts are saved in one
	// transaction. It returns ErrSlugTaken or ErrHostTaken if another workspace has the slug or
	// host, and ErrChanged after a conflict with a parallel change.
	Apply(ctx context.Context, claim tenant.ID, slug Slug, change func(*Workspace) (Changes, error)) (Workspace, error)
	// DeleteWorkspace deletes the claimed workspace with all its data, frees its slug and host, and
	// publishes this. If claim claims no workspace, it does nothing.
	DeleteWorkspace(ctx context.Context, claim tenant.ID) error
}

// Changes is what to save; nothing if both are nil.
type Changes struct {
	Applied *Applied
	Owner   *person.Person
}

// Usage is the workspace's usage in the note service at the time AsOf. It is unknown if AsOf is
// zero.
type Usage struct {
	Notes int32
	Bytes int64
	AsOf  time.Time
}

// Meter reads a workspace's usage from the note service.
type Meter interface {
	Usage(ctx context.Context, id tenant.ID) (Usage, error)
}

// Spec is the desired state of a workspace.
type Spec struct {
	// ID is the workspace's id, or its claim after an adoption.
	ID    tenant.ID
	Slug  string
	Title string
	// Host is an additional host name; empty for none.
	Host string
	// Administrator may adopt the workspace after a release; empty for nobody.
	Administrator string
	// Policy: the zero value has no limits. With zero rules for joining, the owner chooses them.
	Policy Policy
	// BeginsByInvitation is for a new workspace: its owner's rules are admission.Invited, not Open.
	BeginsByInvitation bool
	// SignIn is zero for the ways of all workspaces.
	SignIn identity.Settings
	// Owner is required for a workspace without an owner, otherwise ignored.
	Owner *person.Registration
}

// Workspaces contains the use cases for workspaces.
type Workspaces struct {
	store  Store
	hasher person.Hasher
	meter  Meter
	cfg    Config
}

// Config contains the clock, the generator of ids, and what holds for all workspaces.
type Config struct {
	Now   func() time.Time
	NewID func() (string, error)
	// Base is the domain above all slugs.
	Base string
	// AnyHost means that the default workspace answers at every host that no other workspace has.
	AnyHost bool
	// Methods are the ways to sign in to workspaces without settings of their own.
	Methods identity.Methods
}

// NewWorkspaces returns the use cases with this store. Without a meter, which may be nil, the usage
// is unknown.
func NewWorkspaces(store Store, hasher person.Hasher, meter Meter, cfg Config) *Workspaces {
	return &Workspaces{store: store, hasher: hasher, meter: meter, cfg: cfg}
}

// OfHost returns the workspace for a request's Host.
func (w *Workspaces) OfHost(ctx context.Context, host string) (tenant.ID, error) {
	if slug, ok := SlugOfHost(host, w.cfg.Base); ok {
		return w.store.Resolve(ctx, slug)
	}
	id, err := tenant.ID(""), error(ErrNotFound)
	if host = hostname(host); IsHostName(host) {
		id, err = w.store.ResolveHost(ctx, host)
	}
	if w.cfg.AnyHost && errors.Is(err, ErrNotFound) {
		return w.store.Resolve(ctx, DefaultSlug)
	}
	return id, err
}

// OfSlug returns the workspace with this slug.
func (w *Workspaces) OfSlug(ctx context.Context, slug string) (Workspace, error) {
	parsed, err := ParseSlug(slug)
	if err != nil {
		return Workspace{}, err
	}
	id, err := w.store.Resolve(ctx, parsed)
	if err != nil {
		return Workspace{}, err
	}
	return w.store.Workspace(ctx, id)
}

// HostOf returns a host name that leads to the workspace.
func (w *Workspaces) HostOf(in Workspace) string {
	switch {
	case in.Host != "":
		return in.Host
	case in.Slug == DefaultSlug:
		return w.cfg.Base
	}
	return string(in.Slug) + "." + w.cfg.Base
}

// Apply creates or changes the workspace. Applying the same state again changes and publishes
// nothing. A released workspace is adopted with all its data, if the claim is the same, or if the
// same administrator applies its slug with a new id.
func (w *Workspaces) Apply(ctx context.Context, spec Spec) (Workspace, error) {
	t, err := w.terms(spec)
	if err != nil {
		return Workspace{}, err
	}
	owner, err := w.newOwner(ctx, spec, t)
	if err != nil {
		return Workspace{}, err
	}
	return w.store.Apply(ctx, t.claim, t.slug, func(have *Workspace) (Changes, error) {
		if have.Version == 0 {
			have.CreatedAt, have.OwnAdmission.SignUp = w.cfg.Now(), admission.Open
			if spec.BeginsByInvitation {
				have.OwnAdmission.SignUp = admission.Invited
			}
		}
		return match(have, t, owner)
	})
}

// terms validates spec, except the owner.
func (w *Workspaces) terms(spec Spec) (t terms, err error) {
	t.claim = spec.ID
	if t.slug, err = ParseSlug(spec.Slug); err != nil {
		return t, err
	}
	if t.title, err = parseTitle(spec.Title, t.slug); err != nil {
		return t, err
	}
	if t.host, err = parseHost(spec.Host, w.cfg.Base); err != nil {
		return t, err
	}
	if t.administrator, err = parseAdministrator(spec.Administrator); err != nil {
		return t, err
	}
	t.signIn = spec.SignIn
	if err = w.checkSignIn(spec.SignIn); err != nil {
		return t, err
	}
	t.admissionFixed = !spec.Policy.Admission.Same(admission.Rules{})
	t.policy, err = spec.Policy.checked()
	return t, err
}

func match(have *Workspace, t terms, owner *person.Person) (Changes, error) {
	if err := have.accepts(t); err != nil {
		return Changes{}, err
	}
	var c Changes
	if have.apply(t) {
		c.Applied = have.applied()
	}
	if have.OwnerID != "" {
		return c, nil
	}
	if owner == nil || owner.Workspace != have.ID { // created or deleted between the first read and the lock
		return Changes{}, ErrChanged
	}
	c.Owner = owner
	have.OwnerID = owner.ID
	have.Members++
	return c, nil
}

// newOwner returns the owner for a workspace without one. It runs before the transaction, because
// hashing the password is slow.
func (w *Workspaces) newOwner(ctx context.Context, spec Spec, t terms) (*person.Person, error) {
	have, err := w.store.FindWorkspace(ctx, t.claim, t.slug)
	switch {
	case errors.Is(err, ErrNotFound):
		have.ID = spec.ID
	case err != nil:
		return nil, err
	default:
		if err := have.accepts(t); err != nil {
			return nil, err
		}
	}
	if have.OwnerID != "" {
		return nil, nil
	}
	if spec.Owner == nil {
		return nil, errs.Invalid("owner-missing", "The workspace has no owner yet, so the request must contain one.").WithField("owner")
	}
	checked, err := spec.Owner.Check()
	if err != nil {
		return nil, inOwner(err)
	}
	p, err := checked.Person(ctx, have.ID, person.Owner, w.hasher, w.cfg.Now())
	return &p, err
}

// inOwner adds the prefix "owner." to the field of an error.
func inOwner(err error) error {
	e := errs.As(err)
	return e.WithField("owner." + e.Field)
}

// Get returns the workspace with this id.
func (w *Workspaces) Get(ctx context.Context, id tenant.ID) (Workspace, error) {
	return w.store.Workspace(ctx, id)
}

// Find returns the workspace that this id claims, or whose id it is.
func (w *Workspaces) Find(ctx context.Context, claim tenant.ID) (Workspace, error) {
	return w.store.FindWorkspace(ctx, claim, noSlug)
}

// Usage returns the workspace's usage. If the note service does not respond, the usage is
// unknown, which is no error.
func (w *Workspaces) Usage(ctx context.Context, id tenant.ID) (Usage, error) {
	if w.meter == nil {
		return Usage{}, nil
	}
	used, err := w.meter.Usage(ctx, id)
	if err != nil {
		return Usage{}, ctx.Err()
	}
	return used, nil
}

// Release closes the claimed workspace and keeps its data until it is applied again. If claim no
// longer claims a workspace, or it is already released, nothing changes.
func (w *Workspaces) Release(ctx context.Context, claim tenant.ID) error {
	_, err := w.store.Apply(ctx, claim, noSlug, func(have *Workspace) (c Changes, err error) {
		if have.Version > 0 && have.Claim == claim && have.release(w.cfg.Now()) {
			c.Applied = have.applied()
		}
		return c, nil
	})
	return err
}

// Delete deletes the claimed workspace with its people. If claim no longer claims a workspace,
// nothing changes.
func (w *Workspaces) Delete(ctx context.Context, claim tenant.ID) error {
	return w.store.DeleteWorkspace(ctx, claim)
}
