package pg

import (
	"fmt"

	"gorm.io/gorm"
)

// setWorkspace applies until the transaction ends. It also makes PostgreSQL use one generic plan
// for each statement. Otherwise PostgreSQL plans statements with short arrays each time, which
// costs more than running them.
const setWorkspace = "select set_config('noteworks.workspace_id', $1, true), " + genericPlans

const genericPlans = "set_config('plan_cache_mode', 'force_generic_plan', true)"

// SwitchWorkspace sets the workspace for the rest of a transaction of Tx. Only the inbox needs it,
// because it handles events of several workspaces in one transaction. Use InWorkspace elsewhere.
// The transaction also writes to a frozen workspace.
func SwitchWorkspace(tx *gorm.DB, workspaceID string) error {
	if err := checkWorkspace(workspaceID); err != nil {
		return err
	}
	_, err := tx.Statement.ConnPool.ExecContext(tx.Statement.Context, setWorkspace+", "+despiteFreeze, workspaceID)
	if err != nil {
		return fmt.Errorf("switch workspace: %w", err)
	}
	return nil
}
