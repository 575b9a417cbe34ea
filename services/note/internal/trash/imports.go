package trash

import (
	"context"

	"gorm.io/gorm"

	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// Imports has the actor's notes whose ids are UUIDs of version 8, and that an import cannot simply write
// again. An importer derives such ids from names.
type Imports struct {
	// Deleted are deleted for good, so their ids stay taken.
	Deleted []string
	// Trashed are in the trash.
	Trashed []string
	// BelowTrashed come back only with their parent.
	BelowTrashed []Child
}

// Child is a note with its parent.
type Child struct{ ID, ParentID string }

// DeletedImports returns them.
func (t Trash) DeletedImports(ctx context.Context, actor note.Actor) (Imports, error) {
	return postgres.Get(ctx, t.DB, actor.Workspace, func(tx *gorm.DB) (all Imports, err error) {
		all.Trashed, err = postgres.Rows(tx, postgres.Value[string], `-- SELECT notes
select n.id from notes n
where own(n.workspace_id) and n.trashed_at is not null and n.created_by = $1 and substr(n.id::text, 15, 1) = '8'
	and `+access.Sees("n.id", "$1")+` and ($2::uuid is null or `+access.Within("n.id", "$2::uuid")+`)
order by n.id`, actor.Person, postgres.NullID(actor.Restrictions.Below))
		if err != nil || actor.Restrictions.Below != "" { // deleted notes may have been outside
			return all, err
		}
		deleted := tx.Table("deleted_notes").Where("created_by = ? and substr(id::text, 15, 1) = '8'", actor.Person)
		all.Deleted, err = postgres.Pluck[string](deleted.Order("id"), "id")
		if err != nil {
			return all, err
		}
		all.BelowTrashed, err = postgres.Rows(tx, func(s postgres.Scanner) (c Child, err error) {
			err = s.Scan(&c.ID, &c.ParentID)
			return c, err
		}, `-- SELECT notes
select n.id, p.parent_id from notes n
join places p on own(p.workspace_id) and p.note_id = n.id
join notes parent on own(parent.workspace_id) and parent.id = p.parent_id and parent.trashed_at is not null
where own(n.workspace_id) and n.trashed_at is not null and n.created_by = $1 and substr(n.id::text, 15, 1) = '8'
	and `+access.Sees("parent.id", "$1")+` order by n.id`, actor.Person)
		return all, err
	})
}
