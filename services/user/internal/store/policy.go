package store

import (
	"database/sql/driver"
	"fmt"

	"google.golang.org/protobuf/encoding/protojson"
	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/user/internal/tenant"
	"noteworks.dev/services/user/internal/wire"
	"noteworks.dev/services/user/internal/workspace"
)

// policyColumn is a policy in a jsonb column, in the events' format, whose meaning never changes.
type policyColumn workspace.Policy

// Value implements driver.Valuer.
func (p policyColumn) Value() (driver.Value, error) {
	text, err := protojson.Marshal(wire.Policy(workspace.Policy(p)))
	return string(text), err
}

// Scan implements sql.Scanner. It ignores fields that a newer version of the service has added.
func (p *policyColumn) Scan(from any) error {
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
	*p = policyColumn(wire.ParsePolicy(&m))
	return nil
}

// lockPolicy returns the workspace's policy, and locks it until the transaction ends. So
// transactions that add members or admit people run one after the other. Take it before any lock on
// people's rows: the deletion of a workspace locks in the same order, which avoids deadlocks.
func lockPolicy(tx *gorm.DB, in tenant.ID) (workspace.Policy, error) {
	return readPolicy(tx.Clauses(clause.Locking{Strength: "NO KEY UPDATE"}), in) // weak enough to allow new rows that refer to this one
}

func readPolicy(tx *gorm.DB, in tenant.ID) (workspace.Policy, error) {
	var row struct{ Policy policyColumn }
	err := one(tx.Table("workspaces").Select("policy").Where("id = ?", string(in)), &row, workspace.ErrNotFound)
	return workspace.Policy(row.Policy), err
}
