package workspace

import (
	"gorm.io/gorm"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/admission"
	"noteworks.dev/services/user/internal/change"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/tenant"
)

// ReadOwnAdmission returns the owner's rules for joining, also while the administrator's replace them.
func ReadOwnAdmission(tx *gorm.DB) (admission.Rules, error) {
	query := postgres.ThisWorkspace(tx).Select("own_admission")
	row, err := postgres.Take[struct{ OwnAdmission policyColumn }](query, ErrNotFound)
	return row.OwnAdmission.Admission, err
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
// which Lock has returned. The target of a recovery has no owner who could have chosen any, so it gets the
// archive's. The administrator's rules still win.
func (w *Workspaces) RestoreAdmission(tx *gorm.DB, was Workspace, archived admission.Rules) error {
	rules, err := checkedRules(archived, "sign_up", "email_domains")
	if err != nil {
		return errs.Invalid("invalid-archive", "The archive's rule for joining is not valid.").WithCause(err)
	}
	if was.OwnerID != "" {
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
