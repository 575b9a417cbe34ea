package workspace

import (
	"context"
	"errors"
	"time"

	"gorm.io/gorm"

	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/user/internal/admission"
	"noteworks.dev/services/user/internal/identity"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/tenant"
)

// Usage is the workspace's usage in the note service at the time AsOf. It is unknown if AsOf is
// zero.
type Usage struct {
	Notes int32
	Bytes int64
	AsOf  time.Time
	Data  *workspacev1.DataState
}

// Notes is the note service.
type Notes interface {
	Usage(ctx context.Context, id tenant.ID) (Usage, error)
	Identify(ctx context.Context, id tenant.ID, identity *workspacev1.DataIdentity) error
	// Bypass returns why row-level security does not apply there; nil also if the service is down.
	Bypass(ctx context.Context) *pg.Bypass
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
	// TakeOver lets the administrator adopt it without a release.
	TakeOver bool
	// Policy: the zero value has no limits. With zero rules for joining, the owner chooses them.
	Policy Policy
	// BeginsByInvitation is for a new workspace: its owner's rules are admission.Invited, not Unchosen.
	BeginsByInvitation bool
	// SignIn is zero for the ways of all workspaces.
	SignIn identity.Settings
	// Owner is required for a workspace without an owner, otherwise ignored.
	Owner *person.Registration
	// NewID makes it the target of a move: it gets this id, adopts nothing, and needs no owner.
	NewID tenant.ID
	// OwnerRules, with NewID, are those of the workspace that a recovery replaces; may be nil.
	OwnerRules *workspacev1.OwnerRules
	// Identity is stored in both databases, unless it is nil or the workspace has one.
	Identity *workspacev1.DataIdentity
}

// Workspaces has the use cases for workspaces.
type Workspaces struct {
	DB     *postgres.DB
	Hasher person.Hasher
	// Notes is nil without a note service. Then the usage is unknown.
	Notes Notes
	// Base is the domain above all slugs.
	Base string
	// AnyHost means that the default workspace answers at every host that no other workspace has.
	AnyHost bool
	// Local means that only this machine reaches the workspaces that have no host of their own.
	Local bool
	// Methods are the ways to sign in to workspaces without settings of their own.
	Methods identity.Methods
}

// OfHost returns the workspace for a request's Host.
func (w *Workspaces) OfHost(ctx context.Context, host string) (tenant.ID, error) {
	if slug, ok := SlugOfHost(host, w.Base); ok {
		return w.resolve(ctx, "slug = ?", slug)
	}
	id, err := tenant.ID(""), error(ErrNotFound)
	if host = hostname(host); IsHostName(host) {
		id, err = w.resolve(ctx, "host = ?", host)
	}
	if w.AnyHost && errors.Is(err, ErrNotFound) {
		return w.resolve(ctx, "slug = ?", DefaultSlug)
	}
	return id, err
}

// OfSlug returns the workspace with this slug.
func (w *Workspaces) OfSlug(ctx context.Context, slug string) (Workspace, error) {
	parsed, err := ParseSlug(slug)
	if err != nil {
		return Workspace{}, err
	}
	id, err := w.resolve(ctx, "slug = ?", parsed)
	if err != nil {
		return Workspace{}, err
	}
	return w.Get(ctx, id)
}

// FindFor is Find, and then looks for the administrator's own workspace with this slug. Both may be empty.
func (w *Workspaces) FindFor(ctx context.Context, id tenant.ID, administrator, slug string) (Workspace, error) {
	if _, err := parseAdministrator(administrator); err != nil {
		return Workspace{}, err
	}
	if _, err := ParseSlug(slug); err != nil && slug != "" {
		return Workspace{}, err
	}
	found, err := w.Find(ctx, id)
	if !errors.Is(err, ErrNotFound) || administrator == "" {
		return found, err
	}
	found, err = w.OfSlug(ctx, slug)
	if err == nil && found.Administrator != administrator {
		return Workspace{}, ErrNotFound
	}
	return found, err
}

// HostOf returns a host name that leads to the workspace.
func (w *Workspaces) HostOf(in Workspace) string {
	switch {
	case in.Host != "":
		return in.Host
	case in.Slug == DefaultSlug:
		return w.Base
	}
	return string(in.Slug) + "." + w.Base
}

// Apply creates or changes the workspace. Applying the same state again changes and publishes
// nothing. A released workspace is adopted with all its data, if the claim is the same, or if the
// same administrator applies its slug with a new id.
func (w *Workspaces) Apply(ctx context.Context, spec Spec) (Workspace, error) {
	d, err := w.validate(spec)
	if err != nil {
		return Workspace{}, err
	}
	first, err := spec.firstAdmission()
	if err != nil {
		return Workspace{}, err
	}
	release, err := w.requireIsolation(ctx, d)
	if err != nil {
		return Workspace{}, err
	}
	defer release()
	owner, err := w.newOwner(ctx, spec, d)
	if err != nil {
		return Workspace{}, err
	}
	if d.identity, err = w.identifyNotes(ctx, spec, d); err != nil {
		return Workspace{}, err
	}
	apply := func(have *Workspace) (*person.Person, error) {
		if spec.NewID != "" && have.ID != spec.NewID {
			return nil, errExists
		}
		if have.Version == 0 {
			have.CreatedAt, have.OwnAdmission, have.WasOpen = w.DB.Now(), first, w.Local && d.host == ""
		}
		if err := have.accepts(d); err != nil {
			return nil, err
		}
		if have.apply(d); have.OwnerID != "" || spec.NewID != "" {
			return nil, nil
		}
		if owner == nil || owner.Workspace != have.ID { // created or deleted between the first read and the lock
			return nil, ErrChanged
		}
		have.OwnerID, have.Members = owner.ID, have.Members+1
		have.OwnerEmail, have.OwnerName = string(owner.Email), string(owner.Name)
		return owner, nil
	}
	applied, err := w.update(pg.DespiteFreeze(ctx), d.claim, d.slug, spec.NewID, apply)
	if err != nil {
		return Workspace{}, err
	}
	return applied, w.inheritRestrictions(ctx, spec)
}

// identifyNotes stores a new identity in the note service, and returns it. That comes first, because an
// identity that only the user service has means that the notes are lost.
func (w *Workspaces) identifyNotes(ctx context.Context, spec Spec, d desired) (*workspacev1.DataIdentity, error) {
	if spec.Identity == nil || spec.NewID != "" || w.Notes == nil {
		return nil, nil
	}
	have, err := w.find(ctx, d.claim, d.slug)
	switch {
	case errors.Is(err, ErrNotFound):
		have.ID = spec.ID
	case err != nil:
		return nil, err
	case have.Data.GetIdentity() != nil:
		return nil, nil
	}
	return spec.Identity, w.Notes.Identify(ctx, have.ID, spec.Identity)
}

// validate checks spec, except the owner.
func (w *Workspaces) validate(spec Spec) (d desired, err error) {
	d.claim, d.takeOver = spec.ID, spec.TakeOver
	if d.slug, err = ParseSlug(spec.Slug); err != nil {
		return d, err
	}
	if d.title, err = parseTitle(spec.Title, d.slug); err != nil {
		return d, err
	}
	if d.host, err = parseHost(spec.Host, w.Base); err != nil {
		return d, err
	}
	if d.administrator, err = parseAdministrator(spec.Administrator); err != nil {
		return d, err
	}
	d.signIn = spec.SignIn
	if err = w.checkSignIn(spec.SignIn); err != nil {
		return d, err
	}
	d.admissionFixed = spec.Policy.SignUpCeiling == "" && !spec.Policy.Admission.Same(admission.Rules{})
	d.policy, err = spec.Policy.checked()
	return d, err
}

// newOwner returns the owner for a workspace without one. It runs before the transaction, because
// hashing the password is slow.
func (w *Workspaces) newOwner(ctx context.Context, spec Spec, d desired) (*person.Person, error) {
	if spec.NewID != "" {
		return nil, nil
	}
	have, err := w.find(ctx, d.claim, d.slug)
	switch {
	case errors.Is(err, ErrNotFound):
		have.ID = spec.ID
	case err != nil:
		return nil, err
	default:
		if err := have.accepts(d); err != nil {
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
	p, err := checked.Person(ctx, have.ID, person.Owner, w.Hasher, w.DB.Now())
	return &p, err
}

// inOwner adds the prefix "owner." to the field of an error.
func inOwner(err error) error {
	e := errs.As(err)
	return e.WithField("owner." + e.Field)
}

// Get returns the workspace with this id.
func (w *Workspaces) Get(ctx context.Context, id tenant.ID) (Workspace, error) {
	return postgres.Get(ctx, w.DB, id, func(tx *gorm.DB) (Workspace, error) { return w.read(tx, id) })
}

// Find returns the workspace that this id claims, or whose id it is.
func (w *Workspaces) Find(ctx context.Context, claim tenant.ID) (Workspace, error) {
	return w.find(ctx, claim, noSlug)
}

// Usage returns the workspace's usage. If the note service does not respond, the usage is
// unknown, which is no error.
func (w *Workspaces) Usage(ctx context.Context, id tenant.ID) (Usage, error) {
	if w.Notes == nil {
		return Usage{}, nil
	}
	used, err := w.Notes.Usage(ctx, id)
	if err != nil {
		return Usage{}, ctx.Err()
	}
	return used, nil
}

// Restrict suspends the claimed workspace, or forbids its public links. It opens nothing.
func (w *Workspaces) Restrict(ctx context.Context, claim tenant.ID, suspend, forbidLinks bool) (Workspace, error) {
	return w.update(pg.DespiteFreeze(ctx), claim, noSlug, "", func(have *Workspace) (*person.Person, error) {
		if have.Version == 0 || have.Claim != claim {
			return nil, ErrNotFound
		}
		was := *have
		have.Policy.Suspended = was.Policy.Suspended || suspend
		have.Policy.PublicLinksForbidden = was.Policy.PublicLinksForbidden || forbidLinks
		if len(have.differences(was)) > 0 {
			have.Version++
		}
		return nil, nil
	})
}

// Release closes the claimed workspace and keeps its data until it is applied again. If claim no
// longer claims a workspace, or it is already released, nothing changes.
func (w *Workspaces) Release(ctx context.Context, claim tenant.ID) error {
	_, err := w.update(pg.DespiteFreeze(ctx), claim, noSlug, "", func(have *Workspace) (*person.Person, error) {
		if have.Version > 0 && have.Claim == claim && !have.Released() {
			have.ReleasedAt, have.Version = w.DB.Now(), have.Version+1
		}
		return nil, nil
	})
	return err
}

// Delete deletes the claimed workspace with its people. If claim no longer claims a workspace,
// nothing changes.
func (w *Workspaces) Delete(ctx context.Context, claim tenant.ID) error {
	return w.locked(pg.DespiteFreeze(ctx), claim, noSlug, "", func(tx *gorm.DB, have Workspace) error {
		if have.Version == 0 || have.Claim != claim {
			return nil
		}
		last, err := event.New(string(have.ID), string(have.ID), &workspacev1.WorkspaceDeleted{WorkspaceId: string(have.ID)})
		if err != nil {
			return err
		}
		if err := tx.Delete(&row{ID: have.ID}).Error; err != nil {
			return err
		}
		return w.DB.Outbox.Forget(tx, last) // which deletes the workspace's earlier events
	})
}
