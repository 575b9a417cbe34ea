package workspace

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"noteworks.dev/services/internal/dataid"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/user/internal/change"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/tenant"
)

// row has the columns that the administrator sets. Other packages keep their settings beside them.
type row struct {
	postgres.WorkspaceRow
	ID             tenant.ID
	Title          string
	Version        int32
	Administrator  string
	Policy         policyColumn `gorm:"type:jsonb"`
	OwnAdmission   policyColumn `gorm:"type:jsonb"`
	AdmissionFixed bool
	WasOpen        bool
	CreatedAt      time.Time
	ReleasedAt     sql.NullTime
}

// address leads to a workspace. It is the one row that can be read from outside the workspace.
type address struct {
	WorkspaceID tenant.ID `gorm:"primaryKey"`
	Slug        Slug
	// Claim is NULL unless it differs from the id.
	Claim, Host sql.NullString
}

// TableName implements gorm's interface.
func (address) TableName() string { return "slugs" }

// resolve returns the workspace whose address meets a condition, or ErrNotFound.
func (w *Workspaces) resolve(ctx context.Context, condition string, value any) (id tenant.ID, err error) {
	err = w.DB.Tx(ctx, func(tx *gorm.DB) error {
		found, err := postgres.Take[address](pg.AcrossWorkspaces(tx).Where(condition, value), ErrNotFound)
		id = found.WorkspaceID
		return err
	})
	return id, err
}

// find returns the workspace that homeOf names, or ErrNotFound.
func (w *Workspaces) find(ctx context.Context, claim tenant.ID, slug Slug) (Workspace, error) {
	home, err := w.home(ctx, claim, slug, "")
	if err != nil {
		return Workspace{}, err
	}
	return w.Get(ctx, home)
}

func (w *Workspaces) home(ctx context.Context, claim tenant.ID, slug Slug, newID tenant.ID) (home tenant.ID, err error) {
	err = w.DB.Tx(ctx, func(tx *gorm.DB) error {
		home, err = homeOf(tx, claim, slug, newID)
		return err
	})
	return home, err
}

// homeOf returns the workspace that claim refers to, else the one with the slug, else newID if there is
// one, else claim itself, which is then the id of an existing or a new workspace.
func homeOf(tx *gorm.DB, claim tenant.ID, slug Slug, newID tenant.ID) (tenant.ID, error) {
	claimedFirst := clause.OrderBy{Expression: gorm.Expr("coalesce(claim, workspace_id) <> ?", claim)}
	candidates := pg.AcrossWorkspaces(tx).Where("coalesce(claim, workspace_id) = ? or slug = ?", claim, slug)
	found, err := postgres.Take[address](candidates.Order(claimedFirst), nil)
	return cmp.Or(found.WorkspaceID, newID, claim), err
}

// locked runs fn with the workspace that homeOf names, and locks it meanwhile, also before its row
// exists; it then has only ID and Claim. The workspace to lock is known only after a read, and may
// change before the lock. So locked reads again under the lock, and repeats if it has changed.
func (w *Workspaces) locked(ctx context.Context, claim tenant.ID, slug Slug, newID tenant.ID, fn func(*gorm.DB, Workspace) error) error {
	const attempts = 3
	errMoved := errors.New("the claim or the slug has moved")
	for range attempts {
		home, err := w.home(ctx, claim, slug, newID)
		if err != nil {
			return err
		}
		err = w.DB.In(ctx, home, func(tx *gorm.DB) error {
			if err := lockSettings(tx, home); err != nil {
				return err
			}
			if now, err := homeOf(tx, claim, slug, newID); err != nil || now != home {
				return cmp.Or(err, errMoved)
			}
			have, err := w.read(tx, home)
			if errors.Is(err, ErrNotFound) {
				return fn(tx, Workspace{ID: home, Claim: claim})
			} else if err != nil {
				return err
			}
			return fn(tx, have)
		})
		if !errors.Is(err, errMoved) {
			return err
		}
	}
	return ErrChanged
}

// lockSettings makes other changes of a workspace wait for tx. Take it before the lock on its row.
func lockSettings(tx *gorm.DB, id tenant.ID) error {
	return tx.Exec("select pg_advisory_xact_lock(hashtextextended(?, 0))", "workspace:"+string(id)).Error
}

// update lets do change a locked workspace. It saves a new version, and the first owner if do returns
// one. It takes the place of change.Do, which needs a workspace that exists.
func (w *Workspaces) update(
	ctx context.Context, claim tenant.ID, slug Slug, newID tenant.ID, do func(*Workspace) (owner *person.Person, err error),
) (have Workspace, err error) {
	err = w.locked(ctx, claim, slug, newID, func(tx *gorm.DB, was Workspace) error {
		have = was
		owner, err := do(&have)
		var events []change.Event
		if err == nil && have.Version != was.Version {
			events, err = append(events, have.applied(was)), w.save(tx, have)
		}
		if err == nil && owner != nil {
			events, err = append(events, change.Joined{Person: *owner}), person.Add(tx, *owner)
		}
		if err != nil {
			return err
		}
		return change.Publish(tx, w.DB, have.ID, events...)
	})
	return have, err
}

func (w *Workspaces) read(tx *gorm.DB, id tenant.ID) (Workspace, error) {
	r, err := postgres.Take[struct {
		Row     row     `gorm:"embedded"`
		Address address `gorm:"embedded"`
		OwnerID person.ID
		Members int32

		OwnerEmail, OwnerName string
	}](postgres.ThisWorkspace(tx).Joins("join slugs on slugs.workspace_id = workspaces.id").
		Joins("left join people owner on own(owner.workspace_id) and owner.role = 'owner'").Select(`
		workspaces.*, slugs.*, owner.id as owner_id, owner.email as owner_email, owner.name as owner_name,
		(select count(*) from people where own(workspace_id) and active) as members`), ErrNotFound)
	if err != nil {
		return Workspace{}, err
	}
	found := Workspace{
		ID: id, Claim: cmp.Or(tenant.ID(r.Address.Claim.String), id), Slug: r.Address.Slug, Host: r.Address.Host.String, Title: r.Row.Title, Version: r.Row.Version,
		Administrator: r.Row.Administrator, Policy: Policy(r.Row.Policy), OwnAdmission: r.Row.OwnAdmission.Admission,
		CreatedAt: r.Row.CreatedAt, ReleasedAt: r.Row.ReleasedAt.Time, OwnerID: r.OwnerID, Members: r.Members,
		OwnerEmail: r.OwnerEmail, OwnerName: r.OwnerName, WasOpen: r.Row.WasOpen,
	}
	found.Policy.Admission = r.Row.Policy.admission(r.Row.AdmissionFixed)
	chosen := found.OwnAdmission.AtMost(found.Policy.SignUpCeiling)
	// An earlier release writes only the policy, and only for the administrator.
	found.AdmissionFixed = r.Row.AdmissionFixed || !chosen.Same(found.Policy.Admission)
	if found.Data, err = dataid.Read(tx, string(id)); err != nil {
		return Workspace{}, err
	}
	found.SignIn, err = ReadSignIn(tx, w.DB, id)
	return found, err
}

func (w *Workspaces) save(tx *gorm.DB, is Workspace) error {
	upsert := clause.OnConflict{UpdateAll: true}
	err := tx.Clauses(upsert).Create(&row{
		ID: is.ID, Title: is.Title, Version: is.Version, Administrator: is.Administrator, CreatedAt: is.CreatedAt, ReleasedAt: postgres.NullTime(is.ReleasedAt),
		Policy: policyColumn(is.Policy), OwnAdmission: policyColumn{Admission: is.OwnAdmission}, AdmissionFixed: is.AdmissionFixed,
		WasOpen: is.WasOpen,
	}).Error
	if err != nil {
		return err
	}
	err = tx.Clauses(upsert).Create(&address{
		WorkspaceID: is.ID, Slug: is.Slug,
		Claim: sql.NullString{String: string(is.Claim), Valid: is.Claim != is.ID}, Host: sql.NullString{String: is.Host, Valid: is.Host != ""},
	}).Error
	switch {
	case pg.IsUniqueViolation(err, "slugs_pkey"):
		return ErrSlugTaken.WithCause(err)
	case pg.IsUniqueViolation(err, "slugs_host"):
		return ErrHostTaken.WithCause(err)
	case pg.IsUniqueViolation(err, "slugs_claim"):
		return ErrChanged.WithCause(err)
	case err != nil:
		return err
	}
	if err := dataid.Add(tx, string(is.ID), is.Data.GetIdentity()); err != nil {
		return err
	}
	return putSignIn(tx, w.DB, is.ID, is.SignIn)
}
