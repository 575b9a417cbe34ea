package workspace

import (
	"context"
	"database/sql"
	"database/sql/driver"

	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"
	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/tenant"
)

// policyColumn is a policy in a jsonb column, in the events' format, whose meaning never changes.
type policyColumn Policy

// Value implements driver.Valuer.
func (p policyColumn) Value() (driver.Value, error) {
	text, err := protojson.Marshal(PolicyMessage(Policy(p)))
	return string(text), err
}

// Scan implements sql.Scanner.
func (p *policyColumn) Scan(from any) error {
	var m workspacev1.Policy
	err := scanMessage(from, &m)
	*p = policyColumn(ParsePolicy(&m))
	return err
}

// scanMessage reads a jsonb column. It ignores fields that a newer version of the service has added.
func scanMessage(from any, into proto.Message) error {
	var text sql.NullString
	if err := text.Scan(from); err != nil {
		return err
	}
	return protojson.UnmarshalOptions{DiscardUnknown: true}.Unmarshal([]byte(text.String), into)
}

// LockPolicy returns the workspace's policy, and locks it until the transaction ends. So transactions
// that add members or admit people run one after the other. Take it before any lock on people's rows.
func LockPolicy(tx *gorm.DB) (Policy, error) {
	return ReadPolicy(tx.Clauses(clause.Locking{Strength: "NO KEY UPDATE"})) // weak enough to allow new rows that refer to this one
}

// ReadPolicy returns the policy of the transaction's workspace.
func ReadPolicy(tx *gorm.DB) (Policy, error) {
	row, err := postgres.Take[struct{ Policy policyColumn }](postgres.ThisWorkspace(tx).Select("policy"), ErrNotFound)
	return Policy(row.Policy), err
}

// MemberLimit counts the active people, if the policy limits them.
func (p Policy) MemberLimit(tx *gorm.DB) (person.MemberLimit, error) {
	if p.Limits.Members == 0 {
		return person.MemberLimit{}, nil
	}
	active, err := postgres.Count(tx.Model(&person.Person{}).Where("active"))
	return person.MemberLimit{Max: p.Limits.Members, Active: int32(active)}, err
}

// IsSilent reports whether a workspace must send no e-mail and push: it is suspended for another reason than
// a move, released or deleted.
func IsSilent(ctx context.Context, db *postgres.DB, in tenant.ID) (bool, error) {
	type state struct {
		Policy   policyColumn
		Released bool
	}
	found, err := postgres.List[state](ctx, db, in, func(tx *gorm.DB) *gorm.DB {
		return postgres.ThisWorkspace(tx).Select("policy, released_at is not null as released")
	})
	if err != nil || len(found) == 0 {
		return true, err
	}
	return found[0].Released || found[0].Policy.Suspended && !found[0].Policy.Moving, nil
}

// Title returns the name of a workspace.
func (w *Workspaces) Title(ctx context.Context, in tenant.ID) (string, error) {
	row, err := postgres.Get(ctx, w.DB, in, func(tx *gorm.DB) (struct{ Title string }, error) {
		return postgres.Take[struct{ Title string }](postgres.ThisWorkspace(tx).Select("title"), ErrNotFound)
	})
	return row.Title, err
}
