package workspace

import (
	"context"

	"gorm.io/gorm"

	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/user/internal/admission"
	"noteworks.dev/services/user/internal/change"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/tenant"
)

// ReadStrictestAdmission returns the stricter of the owner's rules for joining and those in effect. An owner
// has no reason to choose any while the administrator's replace them.
func ReadStrictestAdmission(tx *gorm.DB) (admission.Rules, error) {
	query := postgres.ThisWorkspace(tx).Select("own_admission, policy")
	row, err := postgres.Take[struct{ OwnAdmission, Policy policyColumn }](query, ErrNotFound)
	return row.OwnAdmission.Admission.Stricter(row.Policy.Admission), err
}

// Restrictions are the owner's rules other than those for joining.
type Restrictions struct{ SecondFactor, AppsForbidden bool }

// ReadRestrictions returns those of the workspace of tx.
func ReadRestrictions(tx *gorm.DB) (Restrictions, error) {
	return postgres.Take[Restrictions](postgres.ThisWorkspace(tx).Select("second_factor, apps_forbidden"), ErrNotFound)
}

// AddTo adds the restrictions to the workspace of tx. It lifts none.
func (r Restrictions) AddTo(tx *gorm.DB) error {
	return postgres.ThisWorkspace(tx).Where("own(id)").Updates(map[string]any{
		"second_factor":  gorm.Expr("second_factor or ?", r.SecondFactor),
		"apps_forbidden": gorm.Expr("apps_forbidden or ?", r.AppsForbidden),
	}).Error
}

// OwnerRules returns what the owner has chosen, or nil without an owner.
func (w *Workspaces) OwnerRules(ctx context.Context, of Workspace) (*workspacev1.OwnerRules, error) {
	if of.OwnerID == "" {
		return nil, nil //nolint:nilnil // nobody has chosen
	}
	r, err := postgres.Get(ctx, w.DB, of.ID, ReadRestrictions)
	return &workspacev1.OwnerRules{
		SignUp: of.OwnAdmission.StoredName(), EmailDomains: of.OwnAdmission.EmailDomains,
		SecondFactor: r.SecondFactor, AppsForbidden: r.AppsForbidden,
	}, err
}

// firstAdmission returns the owner's rules for joining in a new workspace.
func (spec Spec) firstAdmission() (admission.Rules, error) {
	switch {
	case spec.OwnerRules != nil && spec.NewID == "":
		const detail = "Only the target of a recovery takes the owner's rules."
		return admission.Rules{}, errs.Invalid("invalid-policy", detail).WithField("owner_rules")
	case spec.OwnerRules != nil:
		rules := admission.FromStored(spec.OwnerRules.GetSignUp(), spec.OwnerRules.GetEmailDomains())
		return checkedRules(rules, "owner_rules.sign_up", "owner_rules.email_domains")
	case spec.BeginsByInvitation:
		return admission.Rules{SignUp: admission.Invited}, nil
	}
	return admission.Rules{SignUp: admission.Unchosen}, nil
}

// inheritRestrictions gives the target of a recovery those of the workspace that it replaces.
func (w *Workspaces) inheritRestrictions(ctx context.Context, spec Spec) error {
	if spec.OwnerRules == nil {
		return nil
	}
	r := Restrictions{spec.OwnerRules.GetSecondFactor(), spec.OwnerRules.GetAppsForbidden()}
	return w.DB.In(pg.DespiteFreeze(ctx), spec.NewID, r.AddTo)
}

// Lock returns the workspace of tx. Until tx ends, its settings do not change and nobody joins.
func (w *Workspaces) Lock(tx *gorm.DB, id tenant.ID) (Workspace, error) {
	if err := lockSettings(tx, id); err != nil {
		return Workspace{}, err
	}
	if _, err := LockPolicy(tx); err != nil {
		return Workspace{}, err
	}
	return w.read(tx, id)
}

// RestoreAdmission sets the owner's rules for joining to the stricter of an archive's and those of was,
// which Lock has returned, or to the archive's if nobody has chosen. The administrator's rules still win.
func (w *Workspaces) RestoreAdmission(tx *gorm.DB, was Workspace, archived admission.Rules) error {
	rules, err := checkedRules(archived, "sign_up", "email_domains")
	if err != nil {
		return errs.Invalid("invalid-archive", "The archive's rule for joining is not valid.").WithCause(err)
	}
	if was.OwnAdmission.SignUp != admission.Unchosen {
		rules = rules.Stricter(was.OwnAdmission)
	}
	if rules.Same(was.OwnAdmission) {
		return nil
	}
	is := was
	is.OwnAdmission = rules
	if !is.AdmissionFixed {
		is.Policy.Admission = rules.AtMost(is.Policy.SignUpCeiling)
	}
	is.Version++
	if err := w.save(tx, is); err != nil {
		return err
	}
	return change.Publish(tx, w.DB, is.ID, is.applied(was))
}
