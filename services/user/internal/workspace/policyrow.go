package workspace

import (
	"database/sql/driver"
	"fmt"

	"google.golang.org/protobuf/encoding/protojson"
	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/postgres"
)

// PolicyColumn is a policy in a jsonb column, in the events' format, whose meaning never changes.
type PolicyColumn Policy

// Value implements driver.Valuer.
func (p PolicyColumn) Value() (driver.Value, error) {
	text, err := protojson.Marshal(PolicyMessage(Policy(p)))
	return string(text), err
}

// Scan implements sql.Scanner. It ignores fields that a newer version of the service has added.
func (p *PolicyColumn) Scan(from any) error {
	var text []byte
	switch from := from.(type) {
	case []byte:
		text = from
	case string:
		text = []byte(from)
	default:
		return fmt.Errorf("a policy cannot be read from %T", from)
	}
	var m workspacev1.Policy
	if err := (protojson.UnmarshalOptions{DiscardUnknown: true}).Unmarshal(text, &m); err != nil {
		return fmt.Errorf("policy: %w", err)
	}
	*p = PolicyColumn(ParsePolicy(&m))
	return nil
}

// LockPolicy returns the workspace's policy, and locks it until the transaction ends. So transactions
// that add members or admit people run one after the other. Take it before any lock on people's rows.
func LockPolicy(tx *gorm.DB) (Policy, error) {
	return ReadPolicy(tx.Clauses(clause.Locking{Strength: "NO KEY UPDATE"})) // weak enough to allow new rows that refer to this one
}

// ReadPolicy returns the policy of the transaction's workspace.
func ReadPolicy(tx *gorm.DB) (Policy, error) {
	row, err := postgres.Take[struct{ Policy PolicyColumn }](tx.Table("workspaces").Select("policy"), ErrNotFound)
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
