package access

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// treeTimeout is how long a change waits for the one before it in the same tree, which may move 10,000 notes.
const treeTimeout = 3 * time.Second

// LockTrees locks the trees of notes by the places of their tops, and returns the path of each note. Until tx ends,
// nobody else adds, moves, shares or trashes a note there. It returns errs.NotFound unless the actor has a role in
// all of the notes: who has none neither locks a tree nor waits for it.
func LockTrees(tx *gorm.DB, actor note.Actor, ids ...note.ID) ([]Path, error) {
	var locked []string
	for {
		paths, tops := make([]Path, len(ids)), make([]string, len(ids))
		for i, id := range ids {
			var err error
			if paths[i], err = readPlaces(tx, walk("$1 and "+Sees("$1", "$2"), up), id, actor.Person); err != nil || len(paths[i]) == 0 {
				return nil, cmp.Or(err, note.ErrNotFound())
			}
			tops[i] = string(paths[i].Top())
		}
		if slices.Equal(tops, locked) { // otherwise they are not locked yet, or a note has moved meanwhile
			return paths, nil
		}
		err := postgres.ExecWaiting(tx, treeTimeout, "-- LOCK places\nselect from places where note_id = any($1::uuid[]) order by note_id for update", tops)
		if err != nil {
			return nil, fmt.Errorf("lock the tree of note %s: %w", ids[0], err)
		}
		locked = tops
	}
}

// Branch is a note with all notes below it, also hidden and trashed ones. Their tree and their rows are locked.
type Branch struct {
	tx  *gorm.DB
	in  note.WorkspaceID
	now time.Time
	// Places has parents before their children.
	Places []Place
	Owner  note.PersonID
}

// LockBranch locks the rows of a branch, whose tree is locked. So no edit in it is checked or addressed by roles
// that are about to change.
func LockBranch(tx *gorm.DB, in note.WorkspaceID, id note.ID, now time.Time) (b *Branch, err error) {
	b = &Branch{tx: tx, in: in, now: now}
	if b.Places, err = readPlaces(tx, walk("$1", down), id); err != nil {
		return nil, err
	}
	b.Owner, _, err = postgres.Row(tx, postgres.Value[note.PersonID], `-- LOCK notes
select min(n.owner_id::text) from unnest($1::uuid[]) i (id), lateral (select owner_id from notes where id = i.id for update) n`, b.IDs())
	if err != nil {
		return nil, fmt.Errorf("lock note %s: %w", id, err)
	}
	return b, nil
}

// First returns the place of the note above all others.
func (b *Branch) First() *Place { return &b.Places[0] }

// IDs returns the ids of all notes.
func (b *Branch) IDs() []string { return IDs(b.Places) }

// Levels returns how deep the branch is.
func (b *Branch) Levels() int { return b.Places[len(b.Places)-1].Steps + 1 }

// Grant saves a grant in the first note. With note.RoleNone, it deletes the principal's.
func (b *Branch) Grant(principal string, isGroup bool, as note.Role, by note.PersonID) (err error) {
	g := Grant{WorkspaceID: b.in, NoteID: b.First().ID, PrincipalID: principal, IsGroup: isGroup, Role: as, GrantedBy: by, GrantedAt: b.now}
	if as == note.RoleNone {
		err = b.tx.Delete(&g).Error
	} else {
		err = b.tx.Clauses(clause.OnConflict{
			Columns:   []clause.Column{{Name: "workspace_id"}, {Name: "note_id"}, {Name: "principal_id"}},
			DoUpdates: clause.AssignmentColumns([]string{"role", "granted_by"}),
		}).Create(&g).Error
	}
	if err != nil {
		return fmt.Errorf("save a grant in note %s: %w", g.NoteID, err)
	}
	return b.derive()
}

// Put gives the first note another parent, position or restriction, and all notes an owner. A new owner's grants
// in them end, and the previous one keeps no role.
func (b *Branch) Put(at Place, owner note.PersonID) error {
	_, err := postgres.Exec(b.tx, `update places set parent_id = $2, position = $3, restricted = $4 where note_id = $1`,
		at.ID, postgres.NullID(at.Parent), at.Position, at.Restricted)
	if err == nil && owner != b.Owner {
		_, err = postgres.Exec(b.tx, `
with g as (delete from grants where principal_id = $2 and note_id = any($1::uuid[]))
update notes set owner_id = $2, created_by = coalesce(created_by, owner_id) where id = any($1::uuid[])`, b.IDs(), owner)
	}
	if err != nil {
		return fmt.Errorf("place note %s: %w", at.ID, err)
	}
	*b.First(), b.Owner = at, owner
	return b.derive()
}

// Give gives a whole tree another owner. The previous one gets an editor's grant wherever roles begin anew.
func (b *Branch) Give(to note.PersonID) error {
	_, err := postgres.Exec(b.tx, `insert into grants (workspace_id, note_id, principal_id, is_group, role, granted_by, granted_at)
select $1, id, $3, false, $4, $3, $5 from unnest($2::uuid[]) id`,
		b.in, IDs(slices.DeleteFunc(slices.Clone(b.Places), func(p Place) bool { return p.Parent != "" && !p.Restricted })), b.Owner, int16(note.RoleEditor), b.now)
	if err != nil {
		return fmt.Errorf("keep the owner of note %s as an editor: %w", b.First().ID, err)
	}
	return b.Put(*b.First(), to)
}

// Delete deletes the places and grants of notes that are deleted.
func (b *Branch) Delete() error {
	_, err := postgres.Exec(b.tx, `
with g as (delete from grants where note_id = any($1::uuid[])), p as (delete from places where note_id = any($1::uuid[]))
delete from scope_roles where scope_id = any($1::uuid[])`, b.IDs())
	return err
}

// Holders returns all principals with a role in one of the notes, without their roles.
func (b *Branch) Holders() (Holders, error) {
	return postgres.Rows(b.tx, scanHolder, `select distinct h.principal_id, h.is_group, h.revision, 0
from unnest($1::uuid[]) i (id), lateral (`+holdersIn("i.id")+` offset 0) h`, b.scopes())
}

// scopes returns the scopes that the notes are in.
func (b *Branch) scopes() []string {
	all := make([]string, len(b.Places))
	for i, p := range b.Places {
		all[i] = string(p.Scope)
	}
	slices.Sort(all)
	return slices.Compact(all)
}
