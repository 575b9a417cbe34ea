package tree

import (
	"cmp"
	"context"
	"slices"

	"gorm.io/gorm"

	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/change"
	"noteworks.dev/services/note/internal/directory"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// Preview is what a move would change.
type Preview struct {
	// Roles has those whose role in the note would be another, groups first.
	Roles     []NewRole
	Owner     note.PersonID
	OwnerName string
	// Public means that a public link would show the note that does not show it now.
	Public bool
}

// NewRole is the role of a person or a group before and after a move.
type NewRole struct {
	ID, Name string
	IsGroup  bool
	Had, Has note.Role
}

// Preview refuses what Move refuses, and changes nothing.
func (t Trees) Preview(ctx context.Context, actor note.Actor, id note.ID, to Target) (p Preview, err error) {
	var entered []string // the notes whose links would begin to show it
	_, err = change.DoBranch(ctx, t.DB, actor, id, note.ToMove, func(tx *gorm.DB, n *note.Access, b change.Locked) (change.Event, error) {
		at, owner, err := to.check(tx, actor, n, b)
		if err != nil {
			return nil, err
		}
		after := access.Path{at}
		if to.Parent != "" {
			after = append(after, b.Paths[1]...)
		}
		before := b.Paths[0].Publishing()
		wasPublishing := func(p access.Place) bool { return before.Has(p.ID) }
		entered = access.IDs(slices.DeleteFunc(after.Publishing(), wasPublishing))
		p.Owner = owner
		names, err := directory.Names(tx, owner)
		if err != nil {
			return nil, err
		}
		p.OwnerName = names[owner]
		p.Roles, err = newRoles(tx, actor, b.Holders.Roles(), at, owner)
		return nil, err
	}, to.parents()...)
	if err != nil {
		return p, err
	}
	var itself note.ID
	if slices.Contains(entered, string(id)) { // it leaves a draft
		itself = id
	}
	p.Public, err = t.anyPublished(ctx, actor.Workspace, entered, itself)
	return p, err
}

// newRoles compares the roles in a note with those that it would have at another place.
func newRoles(tx *gorm.DB, actor note.Actor, had access.Roles, at access.Place, owner note.PersonID) (all []NewRole, err error) {
	var above, own access.Holders
	if at.Parent != "" {
		if above, err = access.ReadHolders(tx, at.Parent); err != nil {
			return nil, err
		}
	}
	if own, err = access.ReadGrants(tx, at.ID); err != nil {
		return nil, err
	}
	has := access.RolesIn(at, above.Roles(), own.Roles(), owner)
	changed, ids := had.Changed(has).Roles(), []string{}
	for id := range changed {
		ids = append(ids, id)
	}
	err = postgres.Each(tx, func(s postgres.Scanner) error {
		var (
			one        NewRole
			principals postgres.Texts
		)
		err := s.Scan(&one.ID, &one.Name, &principals)
		one.IsGroup = changed[one.ID].IsGroup
		one.Had, one.Has = had.Highest(principals), has.Highest(principals) // a person may have a role through a group, too
		if one.ID == string(actor.Person) {
			one.Has = max(one.Has, note.RoleEditor)
		}
		if one.Had != one.Has {
			all = append(all, one)
		}
		return err
	}, `select i.id, coalesce((select name from groups where own(workspace_id) and id = i.id),
		`+directory.Name("i.id")+`), (select to_jsonb(ids) from principals_of(i.id))
from unnest($1::uuid[]) i (id)`, ids)
	slices.SortFunc(all, func(a, b NewRole) int {
		if a.IsGroup != b.IsGroup {
			return map[bool]int{true: -1, false: 1}[a.IsGroup]
		}
		return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.ID, b.ID))
	})
	return all, err
}
