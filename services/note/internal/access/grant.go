package access

import (
	"cmp"
	"context"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// Grant is the role in a note that one person gave a principal. The owner has none.
type Grant struct {
	WorkspaceID note.WorkspaceID `gorm:"primaryKey"`
	NoteID      note.ID          `gorm:"primaryKey"`
	PrincipalID string           `gorm:"primaryKey"`
	IsGroup     bool
	Role        note.Role
	GrantedBy   note.PersonID
	GrantedAt   time.Time // of the first role
}

// Tables returns the tables of this package.
func Tables() []string { return []string{"grants", "places", "scope_roles", "memberships", "groups"} }

// GivenTo returns a batch of the notes in which a person has a grant of their own, and with owned, of the tops
// of their trees.
func GivenTo(tx *gorm.DB, who note.PersonID, owned bool) ([]note.ID, error) {
	return postgres.Rows(tx, postgres.Value[note.ID],
		`select note_id from grants where own(workspace_id) and principal_id = $1
			union all select note_id from tops_of($1, true) top where $2 limit $3`, who, owned, postgres.Batch)
}

// Created returns the statements that put a new note at its place. The author of a restricted one is its editor.
func Created(in note.WorkspaceID, n *note.Note, at Place) []postgres.Statement {
	all := []postgres.Statement{postgres.NewStatement(`
with place as (insert into places (workspace_id, note_id, scope_id, parent_id, position, restricted, draft)
	values ($1, $2, $4, $5, $6, $7, $8))
insert into scope_roles (workspace_id, scope_id, principal_id, is_group, role) select $1, $2, $3, false, 4 where $2 = $4`,
		in, n.ID, n.Owner, at.Scope, postgres.NullID(at.Parent), at.Position, at.Restricted, at.Draft)}
	if !at.Restricted || n.CreatedBy == n.Owner {
		return all
	}
	return append(all, postgres.NewStatement(`
with given as (insert into grants (workspace_id, note_id, principal_id, is_group, role, granted_by, granted_at) values ($1, $2, $3, false, 3, $3, $4))
insert into scope_roles (workspace_id, scope_id, principal_id, is_group, role) values ($1, $2, $3, false, 3)`, in, n.ID, n.CreatedBy, n.CreatedAt))
}

// Restored derives all roles of a workspace whose notes, places and grants were loaded from an archive. Each note
// begins as a scope of its own, which is all there is to do for those without parent and children.
func Restored(tx *gorm.DB, in note.WorkspaceID, now time.Time) error {
	_, err := postgres.Exec(tx, `
with place as (
	insert into places (workspace_id, note_id, scope_id) select workspace_id, id, id from notes where own(workspace_id)
	on conflict do nothing
)
insert into scope_roles select workspace_id, id, owner_id, false, 4 from notes where own(workspace_id)
union all select workspace_id, note_id, principal_id, is_group, role from grants where own(workspace_id)`)
	if err != nil {
		return err
	}
	tops, err := postgres.Rows(tx, postgres.Value[note.ID], `select parent_id from places where own(workspace_id)
except select note_id from places where own(workspace_id) and parent_id is not null except select null`)
	if err != nil {
		return err
	}
	var nested int64
	if err := tx.Model(&placeRow{}).Where("parent_id is not null or restricted").Count(&nested).Error; err != nil {
		return err
	}
	for _, top := range tops {
		owners, _, err := postgres.Row(tx, postgres.Value[int], `
select count(distinct (select owner_id from notes where own(workspace_id) and id = note_id))
from (`+walk("$1", down)+`) p`, top)
		if err != nil || owners != 1 {
			return cmp.Or(err, errNoTrees())
		}
		b, err := ReadBranch(tx, note.Actor{Workspace: in}, Path{{ID: top}}, now)
		if err != nil || b.Levels() > note.MaxDepth {
			return cmp.Or(err, errNoTrees())
		}
		if err := b.Lock(); err != nil {
			return err
		}
		if err := b.derive(); err != nil {
			return err
		}
		nested -= int64(len(b.Places) - 1)
	}
	if nested != 0 {
		return errNoTrees()
	}
	return nil
}

func errNoTrees() error {
	return errs.Invalid("invalid-archive", "The places of the archive's notes do not make trees with one owner and at most %d levels.", note.MaxDepth)
}

// ForgetGroup is the job that deletes the grants of a deleted group. They give nobody a role any more.
type ForgetGroup struct {
	Group note.GroupID `json:"group"`
}

// Kind implements job.Job.
func (ForgetGroup) Kind() string { return "forget-group" }

// Queue implements job.Job.
func (ForgetGroup) Queue() string { return postgres.SlowQueue }

// ForgetGroup runs the job.
func (n Notes) ForgetGroup(ctx context.Context, in note.WorkspaceID, j ForgetGroup) error {
	for _, table := range []string{"grants", "scope_roles"} { // in this order, or the roles could be derived again
		if err := n.DB.DeleteInBatches(ctx, in, table, "principal_id = ?", j.Group); err != nil {
			return err
		}
	}
	return nil
}
