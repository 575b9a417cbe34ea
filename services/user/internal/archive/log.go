package archive

import (
	"gorm.io/gorm"

	"noteworks.dev/services/user/internal/audit"
	"noteworks.dev/services/user/internal/workspace"
)

// clearLog deletes the audit log of a new workspace, so that two logs are never merged. The database allows
// that only while the workspace has no people.
func clearLog(tx *gorm.DB) error {
	return tx.Exec("delete from audit_entries where own(workspace_id)").Error
}

// recordRestore marks where the archive's log ends. Entries from the time before the mark may be missing.
func (a Part) recordRestore(tx *gorm.DB, in workspace.Workspace) error {
	restored := audit.Entry{Action: audit.ArchiveRestored, ObjectKind: audit.Workspace, ObjectID: string(in.ID)}
	return audit.Add(tx, a.DB, restored)
}
