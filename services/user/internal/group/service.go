package group

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/user/internal/change"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/tenant"
	"noteworks.dev/services/user/internal/workspace"
)

// Groups has the use cases. All but guests can read groups.
type Groups struct{ DB *postgres.DB }

// List returns the workspace's groups, sorted by name, as viewer sees them. A guest gets none.
func (s Groups) List(ctx context.Context, by person.Actor, viewer person.ID) ([]Summary, error) {
	if !by.Can(person.SeeEverybody) {
		return nil, nil
	}
	all, err := postgres.List[Summary](ctx, s.DB, by.Workspace, func(tx *gorm.DB) *gorm.DB {
		return tx.Table("groups").Select(`*,
			(select count(*) from group_members where own(workspace_id) and group_id = groups.id) as members,
			id in (select group_id from group_members where own(workspace_id) and person_id = ?) as member`,
			viewer).Order("sort_name")
	})
	for _, one := range all {
		maps.DeleteFunc(one.SelfJoined, func(_ person.ID, at time.Time) bool { return !one.Member || s.DB.Now().Sub(at) > selfJoinShown })
	}
	return all, err
}

// Get returns a group, and its members sorted by name. It does not set Group.Members.
func (s Groups) Get(ctx context.Context, in tenant.ID, id ID) (g Group, members []person.Person, err error) {
	err = s.DB.In(ctx, in, func(tx *gorm.DB) error {
		if g, err = postgres.Take[Group](tx.Where("id = ?", id), ErrNotFound); err != nil {
			return err
		}
		return tx.Where("id in (?)", memberIDs(tx, id)).Order("sort_name, id").Find(&members).Error
	})
	return g, members, err
}

// Edit returns the change of a locked group. It may be called again.
type Edit func(Group) (Change, error)

// Edit is the Edit that does not depend on the group.
func (c Change) Edit(Group) (Change, error) { return c, nil }

// Create creates a group. The change must have a name.
func (s Groups) Create(ctx context.Context, by person.Actor, edit Edit) (g Group, err error) {
	if err := by.Require(person.ManagePeople); err != nil {
		return g, err
	}
	err = change.Do(ctx, s.DB, by.Workspace, func(tx *gorm.DB) ([]change.Event, error) {
		g = Group{ID: postgres.NewID[ID](), Workspace: by.Workspace, SelfJoined: map[person.ID]time.Time{}, CreatedAt: s.DB.Now()}
		if err := apply(tx, by, &g, edit); err != nil {
			return nil, err
		}
		if _, err := workspace.LockPolicy(tx); err != nil { // otherwise two could both be the last one
			return nil, err
		}
		if have, err := postgres.Count(tx.Model(&Group{})); err != nil || have >= MaxGroups {
			return nil, cmp.Or[error](err, ErrTooMany)
		}
		return save(tx, Group{}, g, "")
	})
	return g, err
}

// Update renames a group, and adds and removes members. It can be repeated. Nobody gets into a group
// unnoticed: its members see who has added themselves, and only the owner lets it follow another
// group of the identity provider.
func (s Groups) Update(ctx context.Context, by person.Actor, id ID, edit Edit) (g Group, err error) {
	if err := by.Require(person.ManagePeople); err != nil {
		return g, err
	}
	err = change.Do(ctx, s.DB, by.Workspace, func(tx *gorm.DB) ([]change.Event, error) {
		was, err := lock(tx, id)
		if err != nil {
			return nil, err
		}
		g = was
		if err := apply(tx, by, &g, edit); err != nil {
			return nil, err
		}
		if slices.Contains(g.Members, by.ID) && !slices.Contains(was.Members, by.ID) {
			g.SelfJoined[by.ID] = s.DB.Now()
		}
		if err := by.Require(person.Provision); err != nil && g.Source != was.Source && g.Source != "" {
			return nil, err
		}
		return save(tx, was, g, "")
	})
	return g, err
}

// apply changes g. SCIM changes only the members whom it sees, and those whom it has deleted.
func apply(tx *gorm.DB, by person.Actor, g *Group, edit Edit) error {
	c, err := edit(*g)
	if err != nil {
		return err
	}
	if by.Credential != person.BySCIM {
		return g.Apply(c)
	}
	var hidden []person.ID
	if err := tx.Model(&person.Person{}).Where("guest or unlisted and active").Order("id").Pluck("id", &hidden).Error; err != nil {
		return err
	}
	if slices.ContainsFunc(c.Add, func(p person.ID) bool { return has(hidden, p) && !has(g.Members, p) }) {
		return person.ErrNotFound
	}
	c.Remove = without(c.Remove, hidden)
	return g.Apply(c)
}

// Delete deletes a group. Its members lose the notes that they see only through it.
func (s Groups) Delete(ctx context.Context, by person.Actor, id ID) error {
	if err := by.Require(person.ManagePeople); err != nil {
		return err
	}
	return change.Do(ctx, s.DB, by.Workspace, func(tx *gorm.DB) ([]change.Event, error) {
		g, err := lock(tx, id)
		if err != nil {
			return nil, err
		}
		return []change.Event{change.GroupDeleted{Group: string(id), Name: g.Name}}, tx.Delete(&g).Error
	})
}

// FollowProvider puts a person who signed in at the identity provider into the groups that follow
// theirs, and removes them from the others. It locks only the groups that change, because many people
// may sign in at the same time.
func (s Groups) FollowProvider(ctx context.Context, in tenant.ID, who person.ID, theirs []string) error {
	return change.Do(ctx, s.DB, in, func(tx *gorm.DB) (events []change.Event, err error) {
		var ids []ID
		mine := tx.Table("group_members").Select("group_id").Where("person_id = ?", who)
		err = tx.Model(&Group{}).Where("source <> '' and coalesce(source in ?, false) <> (id in (?))", theirs, mine).Order("id").Pluck("id", &ids).Error
		if err != nil {
			return nil, err
		}
		for _, id := range ids {
			was, err := lock(tx, id)
			if errors.Is(err, ErrNotFound) { // deleted meanwhile
				continue
			} else if err != nil {
				return nil, err
			}
			g := was
			g.Follow(who, theirs)
			saved, err := save(tx, was, g, who)
			if err != nil {
				return nil, err
			}
			events = append(events, saved...)
		}
		return events, nil
	})
}
