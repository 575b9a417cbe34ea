package store

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"
	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	userv1 "noteworks.dev/services/api/gen/user/v1"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/user/internal/audit"
	"noteworks.dev/services/user/internal/group"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/tenant"
)

type groupRow struct {
	WorkspaceID string `gorm:"primaryKey"`
	ID          string `gorm:"primaryKey"`
	Name        string
	SortName    string
	Source      string
	ExternalID  string
	SelfJoined  map[person.ID]time.Time `gorm:"serializer:json"`
	Version     int32
	CreatedAt   time.Time
}

// TableName implements gorm's interface.
func (groupRow) TableName() string { return "groups" }

func groupRowOf(g group.Group) groupRow {
	if g.SelfJoined == nil {
		g.SelfJoined = map[person.ID]time.Time{}
	}
	return groupRow{
		WorkspaceID: string(g.Workspace), ID: string(g.ID), Name: string(g.Name), SortName: person.SortKey(g.Name),
		Source: g.Source, ExternalID: g.ExternalID, SelfJoined: g.SelfJoined, Version: g.Version, CreatedAt: g.CreatedAt,
	}
}

func (r groupRow) group(members []person.ID) group.Group {
	return group.Group{
		ID: group.ID(r.ID), Workspace: tenant.ID(r.WorkspaceID), Name: person.Name(r.Name), Members: members,
		Source: r.Source, ExternalID: r.ExternalID, SelfJoined: r.SelfJoined, Version: r.Version, CreatedAt: r.CreatedAt,
	}
}

// Groups returns all groups of the workspace, sorted by name.
func (s *Store) Groups(ctx context.Context, in tenant.ID, viewer person.ID) ([]group.Summary, error) {
	var all []group.Summary
	err := s.in(ctx, in, func(tx *gorm.DB) error {
		return tx.Raw(`
select g.id, g.name, (select count(*) from group_members m where m.workspace_id = g.workspace_id and m.group_id = g.id) as members, g.source, g.created_at,
	g.external_id, g.id in (select group_id from group_members where person_id = ?) as member, g.self_joined
from groups g order by g.sort_name`, string(viewer)).Scan(&all).Error
	})
	if err != nil {
		return nil, fmt.Errorf("list groups: %w", err)
	}
	return all, nil
}

// Group returns a group, and its members sorted by name.
func (s *Store) Group(ctx context.Context, in tenant.ID, id group.ID) (group.Group, []person.Person, error) {
	var (
		row     groupRow
		members []person.Person
	)
	err := s.in(ctx, in, func(tx *gorm.DB) error {
		if err := one(tx.Where("id = ?", string(id)), &row, group.ErrNotFound); err != nil {
			return err
		}
		return tx.Where("id in (select person_id from group_members where group_id = ?)", string(id)).Order("sort_name, id").Find(&members).Error
	})
	if err != nil {
		return group.Group{}, nil, err
	}
	people, ids := make([]person.Person, len(members)), make([]person.ID, len(members))
	for i, m := range members {
		people[i], ids[i] = m, person.ID(m.ID)
	}
	return row.group(ids), people, nil
}

// AddGroup saves a new group.
func (s *Store) AddGroup(ctx context.Context, g group.Group) error {
	return s.in(ctx, g.Workspace, func(tx *gorm.DB) error {
		if _, err := lockPolicy(tx, g.Workspace); err != nil { // otherwise two could both be the last one
			return err
		}
		var have int64
		if err := tx.Model(&groupRow{}).Count(&have).Error; err != nil {
			return fmt.Errorf("count groups: %w", err)
		}
		if have >= group.MaxGroups {
			return group.ErrTooMany
		}
		row := groupRowOf(g)
		if err := tx.Create(&row).Error; err != nil {
			return groupError("add group", err)
		}
		return s.saveMembers(tx, group.Group{}, g, "")
	})
}

// ChangeGroup locks a group, calls change, and saves the result if the version is a new one.
func (s *Store) ChangeGroup(ctx context.Context, in tenant.ID, id group.ID, change func(*group.Group) error) (group.Group, error) {
	var changed group.Group
	err := s.write(ctx, in, func(tx *gorm.DB) error {
		var row groupRow
		err := one(tx.Clauses(clause.Locking{Strength: clause.LockingStrengthUpdate}).Where("id = ?", string(id)), &row, group.ErrNotFound)
		if err != nil {
			return err
		}
		changed, err = s.changeGroup(tx, row, "", change)
		return err
	})
	return changed, err
}

// FollowProvider changes the groups that who has to join or leave, and locks no others: many people
// may sign in at the same time.
func (s *Store) FollowProvider(ctx context.Context, in tenant.ID, who person.ID, theirs []string) error {
	return s.write(ctx, in, func(tx *gorm.DB) error {
		var rows []groupRow
		err := tx.Clauses(clause.Locking{Strength: clause.LockingStrengthUpdate}).Where(`source <> '' and coalesce(source in ?, false) <> exists (
			select from group_members m where m.workspace_id = groups.workspace_id and m.group_id = groups.id and m.person_id = ?)`,
			theirs, string(who)).Order("id").Find(&rows).Error
		if err != nil {
			return fmt.Errorf("read groups: %w", err)
		}
		for _, row := range rows {
			follow := func(g *group.Group) error { g.Follow(who, theirs); return nil }
			if _, err := s.changeGroup(tx, row, who, follow); err != nil {
				return err
			}
		}
		return nil
	})
}

// changeGroup saves a locked group if change makes a new version of it. by is empty for the person
// of the request.
func (s *Store) changeGroup(tx *gorm.DB, row groupRow, by person.ID, change func(*group.Group) error) (group.Group, error) {
	var members []person.ID
	if err := tx.Raw("select person_id from group_members where group_id = ? order by person_id", row.ID).Scan(&members).Error; err != nil {
		return group.Group{}, fmt.Errorf("read members: %w", err)
	}
	was, changed := row.group(slices.Clone(members)), row.group(members) // change may reuse the list
	if err := change(&changed); err != nil || changed.Version == row.Version {
		return changed, err
	}
	if err := tx.Select("*").Omit("workspace_id", "id", "created_at").Updates(new(groupRowOf(changed))).Error; err != nil {
		return changed, groupError("save group", err)
	}
	return changed, s.saveMembers(tx, was, changed, by)
}

// saveMembers saves the difference of the members, records it, and appends the events about the group.
func (s *Store) saveMembers(tx *gorm.DB, was, g group.Group, by person.ID) error {
	added, removed := g.Difference(was)
	err := exec(tx, "remove members", "delete from group_members where group_id = ? and person_id = any(?::uuid[])", string(g.ID), array(removed))
	if err != nil {
		return err
	}
	err = tx.Exec(`insert into group_members (workspace_id, group_id, person_id) select ?, ?, unnest(?::uuid[])`, string(g.Workspace), string(g.ID), array(added)).Error
	if err != nil {
		return groupError("add members", err)
	}
	if err := s.audit(tx, g.Workspace, groupDrafts(was, g, by)...); err != nil {
		return err
	}
	return s.appendEvents(tx, g.Workspace, groupMessages(g, texts(added), texts(removed))...)
}

// groupMessages returns at least one message, and more for a difference that is too large for an event.
func groupMessages(g group.Group, added, removed []string) (all []proto.Message) {
	const most = 10_000 // of each
	for len(all) == 0 || len(added)+len(removed) > 0 {
		a, r := min(len(added), most), min(len(removed), most)
		all = append(all, &userv1.GroupUpdated{GroupId: string(g.ID), Name: string(g.Name), Version: g.Version, AddedIds: added[:a], RemovedIds: removed[:r]})
		added, removed = added[a:], removed[r:]
	}
	return all
}

func texts(people []person.ID) []string {
	all := make([]string, len(people))
	for i, p := range people {
		all[i] = string(p)
	}
	return all
}

// array returns one parameter. gorm would expand a slice to several.
func array(people []person.ID) string { return "{" + strings.Join(texts(people), ",") + "}" }

// groupError returns the domain's error for a violated constraint.
func groupError(what string, err error) error {
	switch {
	case pg.IsUniqueViolation(err, "groups_name"):
		return group.ErrNameTaken.WithCause(err)
	case pg.IsForeignKeyViolation(err, "group_members_person"):
		return person.ErrNotFound.WithCause(err)
	}
	return fmt.Errorf("%s: %w", what, err)
}

// DeleteGroup deletes a group.
func (s *Store) DeleteGroup(ctx context.Context, in tenant.ID, id group.ID) error {
	return s.write(ctx, in, func(tx *gorm.DB) error {
		locked := tx.Clauses(clause.Locking{Strength: clause.LockingStrengthUpdate}).Where("id = ?", string(id))
		if err := one(locked, &groupRow{}, group.ErrNotFound); err != nil {
			return err
		}
		if err := s.audit(tx, in, audit.Entry{Action: audit.GroupDeleted, ObjectKind: audit.Group, ObjectID: string(id)}); err != nil { // while the name is there
			return err
		}
		if err := exec(tx, "delete group", "delete from groups where id = ?", string(id)); err != nil {
			return err
		}
		return s.appendEvents(tx, in, &userv1.GroupDeleted{GroupId: string(id)})
	})
}
