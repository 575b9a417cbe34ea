package workspace

import (
	"context"
	"database/sql"
	"slices"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/admission"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/postgres"
)

const maxDomains = 50

// ErrAdmissionFixed means that the administrator says who can join.
var ErrAdmissionFixed = errs.Conflict("sign-up-fixed",
	"The installation sets who can join: by --sign-up, the chart's values or the NoteWorkspace. It can only be changed there.")

var errAboveCeiling = errs.Conflict("sign-up-fixed",
	"The installation allows only a stricter rule. Its administrator can set this one in the NoteWorkspace.")

// ChooseAdmission sets who can join, unless the administrator does. In a local workspace, "anybody" means
// the people at this machine, so that choice ends when others can reach it.
func (w *Workspaces) ChooseAdmission(ctx context.Context, by person.Actor, rules admission.Rules) (Workspace, error) {
	if err := by.Require(person.ManageSettings); err != nil {
		return Workspace{}, err
	}
	rules, err := checkedRules(rules, "signUp", "emailDomains")
	if err != nil {
		return Workspace{}, err
	}
	return w.update(ctx, by.Workspace, noSlug, "", func(have *Workspace) (*person.Person, error) {
		chosen := rules
		if rules.AdmitsAnybody() && w.IsLocal(*have) {
			chosen.SignUp, have.WasOpen = admission.Unchosen, true
		}
		switch {
		case have.Version == 0:
			return nil, ErrNotFound
		case have.AdmissionFixed:
			return nil, ErrAdmissionFixed
		case !chosen.AtMost(have.Policy.SignUpCeiling).Same(chosen):
			return nil, errAboveCeiling
		case have.OwnAdmission.Same(chosen):
			return nil, nil
		}
		have.OwnAdmission, have.Policy.Admission = chosen, chosen
		have.Version++
		return nil, nil
	})
}

// IsLocal reports whether, by the configuration, only this machine reaches the workspace.
func (w *Workspaces) IsLocal(in Workspace) bool { return w.Local && in.Host == "" }

// Admission returns the rules for joining that are in effect.
func (w *Workspaces) Admission(in Workspace) admission.Rules {
	return in.Policy.Admission.Resolve(w.IsLocal(in))
}

// ReadAdmission is Admission for the workspace of tx. local is as in Workspaces.
func ReadAdmission(tx *gorm.DB, local bool) (admission.Rules, error) {
	row, err := postgres.Take[struct {
		Policy         policyColumn
		AdmissionFixed bool
		Host           sql.NullString
	}](postgres.ThisWorkspace(tx).Joins("join slugs on slugs.workspace_id = workspaces.id").
		Select("policy, admission_fixed, host"), ErrNotFound)
	return row.Policy.admission(row.AdmissionFixed).Resolve(local && !row.Host.Valid), err
}

// admission returns the stored rules for joining. Those of the administrator are always a choice.
func (p policyColumn) admission(fixed bool) admission.Rules {
	if fixed && p.Admission.SignUp == admission.Unchosen {
		return admission.Rules{SignUp: admission.Open}
	}
	return p.Admission
}

// WasClosed reports whether sign-up was open, and has closed without anybody's choice: by an upgrade, or
// because the workspace is no longer local.
func (w *Workspaces) WasClosed(in Workspace) bool {
	return in.WasOpen && in.Policy.Admission.SignUp == admission.Unchosen && !w.IsLocal(in)
}

// IsOpenToStrangers reports whether people on other machines can sign up with a password and any address.
func (w *Workspaces) IsOpenToStrangers(in Workspace) bool {
	return w.Admission(in).AdmitsAnybody() && !w.IsLocal(in) && w.Methods.With(in.SignIn).Password
}

// checkedRules returns r with sorted, unique domains in ASCII. Its error names one of the two fields.
func checkedRules(r admission.Rules, signUpField, domainsField string) (admission.Rules, error) {
	if !r.SignUp.Valid() {
		return r, invalidPolicy(signUpField, "%.100q is not a valid value.", r.SignUp)
	}
	if len(r.EmailDomains) > maxDomains {
		return r, invalidPolicy(domainsField, "There are %d domains, but at most %d are allowed.", len(r.EmailDomains), maxDomains)
	}
	var domains []string
	for _, d := range r.EmailDomains {
		ascii := person.ASCIIDomain(d)
		if !domain(ascii) {
			return r, invalidPolicy(domainsField, "%.100q is not a domain in lower case, such as example.org.", d)
		}
		domains = append(domains, ascii)
	}
	slices.Sort(domains)
	r.EmailDomains = slices.Compact(domains)
	return r, nil
}
