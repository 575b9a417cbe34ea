package backup

import (
	"gorm.io/gorm"

	"noteworks.dev/services/internal/freeze"
	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/internal/pgcopy"
	"noteworks.dev/services/note/internal/directory"
	"noteworks.dev/services/note/internal/index"
	"noteworks.dev/services/note/internal/webhook"
)

// Moved returns what a move copies besides the archive, in the order in which it is loaded.
func Moved() []pgcopy.Table {
	return []pgcopy.Table{
		pgcopy.Table{Name: "webhooks", Order: "id", Encrypted: "encrypted"}.Whole(),
		pgcopy.Table{Name: "webhook_deliveries", Order: "webhook_id, id"}.Whole(),
		pgcopy.Table{Name: "idempotency_keys", Order: `person_id, key collate "C"`}.Whole(),
		pgcopy.Table{
			Name: "notes", Columns: []string{"id", "kept_until"}, Where: "kept_until is not null", Order: "id",
		}.Updating("id"),
		pgcopy.Table{Name: "note_mentions", Order: "note_id, id"}.Whole(), // notifications quote them
		pgcopy.Table{
			Name: "notifications", Columns: []string{"person_id", "id", "told", "version", "mention_id"},
			Where: "not told or version is not null or mention_id is not null", Order: "person_id, id",
		}.Updating("person_id", "id"),
		pgcopy.Table{Name: "followed_changes", Order: "note_id, person_id"}.Whole(),
		pgcopy.Jobs(webhook.Send{}.Kind()),
	}
}

// Holds is for job.Runner.Hold. The target of a move builds its search index before it opens, and the source
// stays frozen while it is deleted.
func Holds(tx *gorm.DB, j job.Job) (bool, error) {
	if _, indexes := j.(index.Reindex); indexes {
		return false, nil
	}
	if frozen, err := freeze.Is(tx); err != nil || !frozen {
		return false, err
	}
	w, err := directory.ThisWorkspace(tx)
	return !w.Deleted, err
}
