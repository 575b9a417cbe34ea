package access

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// treeTimeout is how long a change waits for the one before it in the same tree, which may move 10,000 notes.
const treeTimeout = 3 * time.Second

// LockTrees locks the trees of notes by the places of their tops, and returns the path of each note. Until tx ends,
// nobody else adds, moves, shares or trashes a note there. It returns errs.NotFound unless the actor has a role in
// all of the notes: who has none neither locks a tree nor waits for it.
func LockTrees(tx *gorm.DB, actor note.Actor, ids ...note.ID) ([]Path, error) {
	locked, err := lockTops(tx, actor, ids)
	for err == nil {
		paths, moved := make([]Path, len(ids)), false
		for i, id := range ids {
			if paths[i], err = readPlaces(tx, walk("$1 and "+Sees("$1", "$2"), up), id, actor.Person); err != nil || len(paths[i]) == 0 {
				return nil, cmp.Or(err, note.ErrNotFound())
			}
			moved = moved || !slices.Contains(locked, paths[i].Top())
		}
		if !moved {
			return paths, nil
		}
		locked, err = lockTops(tx, actor, ids)
	}
	return nil, fmt.Errorf("lock the tree of note %s: %w", ids[0], err)
}

// lockTops locks the tops above notes if the actor sees all of these, and returns them. A note may move to another
// tree while it waits.
func lockTops(tx *gorm.DB, actor note.Actor, ids []note.ID) (tops []note.ID, err error) {
	err = postgres.Waiting(tx, treeTimeout, func() (err error) {
		tops, err = postgres.Rows(tx, postgres.Value[note.ID], `-- LOCK places
select note_id from places where own(workspace_id) and note_id = any((
	select array_agg(above.note_id) from unnest($1::uuid[]) i (id), lateral (`+walk("i.id and "+Sees("i.id", "$2"), up)+`) above
	where above.parent_id is null having count(*) = cardinality($1::uuid[])
)::uuid[]) order by note_id for update`, postgres.IDs(ids), actor.Person)
		return err
	})
	return tops, err
}

// Branch is a note with all notes below it, also hidden and trashed ones. Their tree is locked, so it reads their
// grants and roles only once.
type Branch struct {
	tx    *gorm.DB
	actor note.Actor
	now   time.Time
	// Places has parents before their children.
	Places []Place
	Owner  note.PersonID

	above   note.ID           // the scope of the first note's parent
	roles   map[note.ID]Roles // by scope, also of the one above
	granted map[note.ID]Roles // by note; nil until it is needed
}

// ReadBranch returns the branch at the first note of a path, whose tree is locked. Call Lock next.
func ReadBranch(tx *gorm.DB, actor note.Actor, path Path, now time.Time) (b *Branch, err error) {
	b = &Branch{tx: tx, actor: actor, now: now}
	if len(path) > 1 {
		b.above = path[1].Scope
	}
	b.Places, err = readPlaces(tx, walk("$1", down), path[0].ID)
	return b, err
}

// Lock locks the rows of the notes. So no edit in them is checked or addressed by roles that are about to change.
func (b *Branch) Lock() (err error) {
	b.Owner, _, err = postgres.Row(b.tx, postgres.Value[note.PersonID], `-- LOCK notes
select min(n.owner_id::text) from unnest($1::uuid[]) i (id),
	lateral (select owner_id from notes where own(workspace_id) and id = i.id for update) n`, b.IDs())
	if err != nil {
		return fmt.Errorf("lock note %s: %w", b.First().ID, err)
	}
	return b.readRoles()
}

// First returns the place of the note above all others.
func (b *Branch) First() *Place { return &b.Places[0] }

// IDs returns the ids of all notes.
func (b *Branch) IDs() []string { return IDs(b.Places) }

// Levels returns how deep the branch is.
func (b *Branch) Levels() int { return b.Places[len(b.Places)-1].Steps + 1 }

// checkMayShare guards every write to grants and restrictions, whichever use case makes it.
func (b *Branch) checkMayShare() error {
	if b.actor.Restrictions.NoSharing {
		return errs.Forbidden("would-share", "This would change a share or a restriction. Only a person in the app can do that.")
	}
	return nil
}

// Granted returns the role that a principal has been given in the first note itself, or note.RoleNone.
func (b *Branch) Granted(principal string, isGroup bool) (note.Role, error) {
	if err := b.readGrants(); err != nil {
		return note.RoleNone, err
	}
	if had := b.granted[b.First().ID][principal]; had.IsGroup == isGroup {
		return had.Role, nil
	}
	return note.RoleNone, nil
}

// Grant saves the actor's grant in the first note. With note.RoleNone, it deletes the principal's.
func (b *Branch) Grant(principal string, isGroup bool, as note.Role) (err error) {
	if err := cmp.Or(b.checkMayShare(), b.readGrants()); err != nil {
		return err
	}
	id := b.First().ID
	g := Grant{WorkspaceID: b.actor.Workspace, NoteID: id, PrincipalID: principal, IsGroup: isGroup, Role: as, GrantedBy: b.actor.Person, GrantedAt: b.now}
	own := Roles{}
	maps.Copy(own, b.granted[id])
	if b.granted[id] = own; as == note.RoleNone {
		delete(own, principal)
		err = b.tx.Delete(&g).Error
	} else {
		own[principal] = Holder{ID: principal, IsGroup: isGroup, Role: as}
		err = b.tx.Clauses(clause.OnConflict{
			Columns:   []clause.Column{{Name: "workspace_id"}, {Name: "note_id"}, {Name: "principal_id"}},
			DoUpdates: clause.AssignmentColumns([]string{"role", "granted_by"}),
		}).Create(&g).Error
	}
	if err != nil {
		return fmt.Errorf("save a grant in note %s: %w", id, err)
	}
	return b.derive()
}

// Put gives the first note another parent, position or restriction, and all notes an owner. A new owner's grants
// in them end, and the previous one keeps no role unless KeepOwner was called.
func (b *Branch) Put(at Place, owner note.PersonID) error {
	if at.Restricted != b.First().Restricted || owner != b.Owner {
		if err := b.checkMayShare(); err != nil {
			return err
		}
	}
	row := placeRow{
		NoteID: at.ID, ParentID: postgres.NullID(at.Parent), Position: at.Position, Restricted: at.Restricted,
	}
	err := b.tx.Select("parent_id", "position", "restricted").Updates(&row).Error
	if err == nil && owner != b.Owner {
		b.granted = nil
		_, err = postgres.Exec(b.tx, `
with g as (delete from grants where own(workspace_id) and principal_id = $2 and note_id = any($1::uuid[]))
update notes set owner_id = $2, created_by = coalesce(created_by, owner_id)
where own(workspace_id) and id = any($1::uuid[])`, b.IDs(), owner)
	}
	if err == nil && at.Parent != b.First().Parent {
		err = b.readAbove(at.Parent)
	}
	if err != nil {
		return fmt.Errorf("place note %s: %w", at.ID, err)
	}
	*b.First(), b.Owner = at, owner
	return b.derive()
}

// ClearDraft lets public links show the first note.
func (b *Branch) ClearDraft() error {
	if err := b.checkMayShare(); err != nil || !b.First().Draft {
		return err
	}
	b.First().Draft = false
	cleared := map[string]any{"draft": false, "roles_changed_at": b.now}
	return b.tx.Model(&placeRow{NoteID: b.First().ID}).Updates(cleared).Error
}

// readAbove reads the scope and the roles of a new parent, which is empty at the top.
func (b *Branch) readAbove(parent note.ID) error {
	above, _, err := postgres.Take[placeRow](b.tx.Select("scope_id").Where("note_id = ?", postgres.NullID(parent)))
	if err != nil {
		return err
	}
	b.above = above.ScopeID
	return b.readRoles()
}

// KeepOwner prepares Put with another owner. The present one gets an editor's grant in each note that will take no
// roles from above, so that they lose none of them. at is the new place of the first note.
func (b *Branch) KeepOwner(at Place) error {
	if err := b.checkMayShare(); err != nil {
		return err
	}
	closed := slices.DeleteFunc(append([]Place{at}, b.Places[1:]...), func(p Place) bool { return p.Parent != "" && !p.Restricted })
	_, err := postgres.Exec(b.tx, `insert into grants (workspace_id, note_id, principal_id, is_group, role, granted_by, granted_at)
select $1, id, $3, false, $4, $3, $5 from unnest($2::uuid[]) id`, b.actor.Workspace, IDs(closed), b.Owner, int16(note.RoleEditor), b.now)
	if err != nil {
		return fmt.Errorf("keep the owner of note %s as an editor: %w", at.ID, err)
	}
	return nil
}

// Delete deletes the places and grants of notes that are deleted.
func (b *Branch) Delete() error {
	clear(b.roles)
	_, err := postgres.Exec(b.tx, `
with g as (delete from grants where own(workspace_id) and note_id = any($1::uuid[])),
	p as (delete from places where own(workspace_id) and note_id = any($1::uuid[]))
delete from scope_roles where own(workspace_id) and scope_id = any($1::uuid[])`, b.IDs())
	return err
}

// Roles returns the roles in the first note. The revisions of groups are known only until something changes.
func (b *Branch) Roles() Roles { return b.roles[b.First().Scope] }

// Audience returns the holders of the first note after a change. It reads them again if there are groups, whose
// members may have changed meanwhile.
func (b *Branch) Audience() (Holders, error) {
	all := b.Roles().Holders()
	if slices.ContainsFunc(all, func(h Holder) bool { return h.IsGroup }) {
		return ReadHolders(b.tx, b.First().ID)
	}
	return all, nil
}

// WholeAudience returns all principals with a role in one of the notes, without their roles.
func (b *Branch) WholeAudience() (Holders, error) {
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
