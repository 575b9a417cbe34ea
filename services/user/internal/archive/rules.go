package archive

import (
	"encoding/json"
	"fmt"
	"io"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/transfer"
	"noteworks.dev/services/user/internal/admission"
	"noteworks.dev/services/user/internal/workspace"
)

// rules are what the owner has chosen in the app. For joining, a stricter rule of the administrator counts.
type rules struct {
	SignUp        string   `json:"sign_up"`
	EmailDomains  []string `json:"email_domains"`
	SecondFactor  bool     `json:"second_factor"`
	AppsForbidden bool     `json:"apps_forbidden"`
}

// unknownRules stand in for those of an archive that has none.
func unknownRules() rules { return rules{SignUp: string(admission.Invited)} }

func readRules(tx *gorm.DB) (rules, error) {
	own, err := workspace.ReadStrictestAdmission(tx)
	if err != nil {
		return rules{}, err
	}
	row, err := workspace.ReadRestrictions(tx)
	return rules{
		SignUp: own.StoredName(), EmailDomains: append([]string{}, own.EmailDomains...),
		SecondFactor: row.SecondFactor, AppsForbidden: row.AppsForbidden,
	}, err
}

func dumpRules(tx *gorm.DB, to transfer.Writer) error {
	r, err := readRules(tx)
	if err != nil {
		return fmt.Errorf("read the rules: %w", err)
	}
	w, err := to.Create(transfer.RulesEntry, time.Time{})
	if err != nil {
		return err
	}
	return json.NewEncoder(w).Encode(r)
}

// decodeRules rejects unknown fields, because a rule that is ignored would open the workspace.
func decodeRules(from io.Reader) (r rules, err error) {
	const maxBytes = 64 << 10
	text := json.NewDecoder(io.LimitReader(from, maxBytes))
	text.DisallowUnknownFields()
	if err := text.Decode(&r); err != nil {
		return r, errs.Invalid("invalid-archive", "%s is damaged, or has a rule of a newer Noteworks.",
			transfer.RulesEntry).WithCause(err)
	}
	return r, nil
}

// restoreRules applies the stricter of each archived rule and the target's.
func (a Part) restoreRules(tx *gorm.DB, in workspace.Workspace, archived rules) error {
	restrictions := workspace.Restrictions{SecondFactor: archived.SecondFactor, AppsForbidden: archived.AppsForbidden}
	if err := restrictions.AddTo(tx); err != nil {
		return fmt.Errorf("write the rules: %w", err)
	}
	return a.Workspaces.RestoreAdmission(tx, in, admission.FromStored(archived.SignUp, archived.EmailDomains))
}
