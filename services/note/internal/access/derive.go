package access

import (
	"fmt"
	"maps"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// MaxPeople and MaxGroups limit the shares that hold in a note, because its events name each of them. A group
// counts once, however many members it has.
const MaxPeople, MaxGroups = 1_000, 50

// Roles are the roles that hold in a note, by principal.
type Roles map[string]Holder

// RolesIn is the rule of trees. A note has the roles of its parent unless it is restricted, its own grants, and
// the tree's owner. The highest role of a principal counts.
func RolesIn(at Place, ofParent, own Roles, owner note.PersonID) Roles {
	all := Roles{}
	if !at.Restricted {
		maps.Copy(all, ofParent)
	}
	for id, h := range own {
		if h.Role > all[id].Role {
			all[id] = h
		}
	}
	all[string(owner)] = Holder{ID: string(owner), Role: note.RoleOwner}
	return all
}

// derive makes the scopes of the notes and their roles what follows from places and grants. A scope begins at a
// note that is at the top, is restricted or has grants. Only differences are written.
func (b *Branch) derive() error {
	if err := b.readGrants(); err != nil {
		return err
	}
	var (
		granted, had = b.granted, b.roles
		scopeOf      = map[note.ID]note.ID{b.First().Parent: b.above}
		has          = map[note.ID]Roles{b.above: had[b.above]}
		d            = difference{entered: map[note.ID][]string{}}
	)
	for i := range b.Places {
		p := &b.Places[i]
		scope := scopeOf[p.Parent]
		if p.Parent == "" || p.Restricted || len(granted[p.ID]) > 0 {
			scope, has[p.ID] = p.ID, RolesIn(*p, has[scope], granted[p.ID], b.Owner)
		}
		if scope != p.Scope {
			d.entered[scope] = append(d.entered[scope], string(p.ID))
		}
		scopeOf[p.ID], p.Scope = scope, scope
		if err := d.add(p.ID, had[p.ID], has[p.ID]); err != nil {
			return err
		}
	}
	if err := b.write(&d); err != nil {
		return fmt.Errorf("derive the roles in note %s: %w", b.First().ID, err)
	}
	b.roles = has
	return nil
}

// readRoles reads the roles in the scopes of the notes, and in the one above.
func (b *Branch) readRoles() (err error) {
	scopes := b.scopes()
	if b.above != "" {
		scopes = append(scopes, string(b.above))
	}
	b.roles, err = b.rolesBy(holdersIn("i.id"), scopes)
	return err
}

// readGrants reads the grants in the notes, unless they are known.
func (b *Branch) readGrants() (err error) {
	if b.granted == nil {
		b.granted, err = b.rolesBy(grantsIn("i.id"), b.IDs())
	}
	return err
}

// rolesBy runs a query for the holders of each i.id.
func (b *Branch) rolesBy(query string, ids []string) (map[note.ID]Roles, error) {
	all := map[note.ID]Roles{}
	err := postgres.Each(b.tx, func(s postgres.Scanner) error {
		var (
			id note.ID
			h  Holder
		)
		err := s.Scan(append([]any{&id}, h.Fields()...)...)
		if all[id] == nil {
			all[id] = Roles{}
		}
		all[id][h.ID] = h
		return err
	}, `select i.id, r.* from unnest($1::uuid[]) i (id), lateral (`+query+` offset 0) r`, ids)
	if err != nil {
		return nil, fmt.Errorf("read the roles below note %s: %w", b.First().ID, err)
	}
	return all, nil
}

// difference is what derive has to write.
type difference struct {
	entered map[note.ID][]string // the notes that are new in each scope
	changed []string             // scopes with other roles than before
	// The changed rows of scope_roles, as columns. The role of a deleted one is 0.
	scopes, principals []string
	groups             []bool
	roles              []int16
}

// add adds what has changed in a scope, if its note has room for it.
func (d *difference) add(scope note.ID, had, has Roles) error {
	rows := len(d.scopes)
	set := func(h Holder, to note.Role) {
		d.scopes, d.principals, d.groups, d.roles = append(d.scopes, string(scope)), append(d.principals, h.ID), append(d.groups, h.IsGroup), append(d.roles, int16(to))
	}
	for id, h := range had {
		if has[id].Role == note.RoleNone {
			set(h, note.RoleNone)
		}
	}
	groups := 0
	for id, h := range has {
		if h.IsGroup {
			groups++
		}
		if had[id].Role != h.Role {
			set(h, h.Role)
		}
	}
	if len(d.scopes) > rows {
		d.changed = append(d.changed, string(scope))
	}
	switch {
	case len(has) <= len(had):
		return nil
	case groups > MaxGroups:
		return errs.Conflict("too-many-shares", "A note is shared with at most %d groups, including those from above.", MaxGroups)
	case len(has)-groups-1 > MaxPeople:
		return errs.Conflict("too-many-shares", "A note is shared with at most %d single people, including those from above. Share it with a group.", MaxPeople)
	}
	return nil
}

// write also moves roles_changed_at to a later full second, because HTTP dates have no fractions and clients must
// notice the change.
func (b *Branch) write(d *difference) error {
	for scope, ids := range d.entered {
		entered := b.tx.Model(&placeRow{}).Where("note_id = any(?::uuid[])", postgres.Array(ids))
		if err := entered.Update("scope_id", scope).Error; err != nil {
			return err
		}
	}
	_, err := postgres.Exec(b.tx, `
with changed (scope_id, principal_id, is_group, role) as (select * from unnest($2::uuid[], $3::uuid[], $4::boolean[], $5::smallint[])),
gone as (
	delete from scope_roles where own(workspace_id) and ctid = any(array(
		select (select ctid from scope_roles where own(workspace_id) and scope_id = c.scope_id
			and principal_id = c.principal_id) from changed c where c.role = 0))
), dated as (
	update places set roles_changed_at = interval '1 second' + date_trunc('second', greatest($7, roles_changed_at,
		(select updated_at from notes where own(workspace_id) and id = note_id),
		(select max(changed_at) from note_marks where own(workspace_id) and note_id = places.note_id)))
	where own(workspace_id) and note_id = any($6::uuid[])
)
insert into scope_roles (workspace_id, scope_id, principal_id, is_group, role) select $1, * from changed where role > 0
on conflict (workspace_id, scope_id, principal_id) do update set role = excluded.role`,
		b.actor.Workspace, d.scopes, d.principals, d.groups, d.roles, append(d.changed, string(b.First().ID)), b.now)
	return err
}
