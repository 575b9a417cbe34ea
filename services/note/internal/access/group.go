package access

import (
	"context"
	"fmt"
	"math"
	"slices"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"noteworks.dev/services/api/audience"
	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/note/internal/directory"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// Group is this service's copy of a group. Everybody has no row.
type Group struct {
	WorkspaceID note.WorkspaceID `gorm:"primaryKey"`
	ID          note.GroupID     `gorm:"primaryKey"`
	Name        string
	// Version is the user service's. CompleteVersion is the last one of which all members were known.
	Version, CompleteVersion int32
	// Revision counts the changes of the members in this copy. Audiences name it.
	Revision int32
	Deleted  bool
}

// GroupUpdate is what the user service says about a version of a group. For the name and for each
// person the highest version counts, so updates may arrive in any order.
type GroupUpdate struct {
	ID             note.GroupID
	Name           string
	Version        int32
	Added, Removed []note.PersonID
	// Complete means that Added are all members.
	Complete bool
}

// HoldGroup returns a group, and keeps its members as they are until tx ends. It returns false if the
// copy lacks the group, or it is deleted.
func HoldGroup(tx *gorm.DB, in note.WorkspaceID, id note.GroupID) (Group, bool, error) {
	if id == note.Everybody(in) {
		return Group{WorkspaceID: in, ID: id}, true, nil
	}
	return postgres.Take[Group](tx.Clauses(clause.Locking{Strength: clause.LockingStrengthShare}).Where("id = ? and not deleted", id))
}

// lockGroup locks a group, and creates it if it is missing. It returns false if the group or its
// workspace is deleted.
func lockGroup(tx *gorm.DB, in note.WorkspaceID, id note.GroupID) (Group, bool, error) {
	if w, err := directory.ThisWorkspace(tx); err != nil || w.Deleted {
		return Group{}, false, err
	}
	if err := tx.Clauses(clause.OnConflict{DoNothing: true}).Create(&Group{WorkspaceID: in, ID: id}).Error; err != nil {
		return Group{}, false, err
	}
	return postgres.Take[Group](tx.Clauses(clause.Locking{Strength: clause.LockingStrengthUpdate}).Where("id = ? and not deleted", id))
}

// UpdateGroup updates the copy. The caller appends the returned events.
func UpdateGroup(tx *gorm.DB, in note.WorkspaceID, u GroupUpdate, now time.Time) ([]event.Event, error) {
	g, found, err := lockGroup(tx, in, u.ID)
	if err != nil || !found || u.Version <= g.CompleteVersion {
		return nil, err
	}
	if u.Version > g.Version {
		g.Name, g.Version = u.Name, u.Version
	}
	if u.Complete {
		g.CompleteVersion = u.Version
	}
	return g.save(tx, u, now)
}

// DeleteGroup takes all members out of a group, which stays deleted. The caller appends the returned
// events.
func DeleteGroup(tx *gorm.DB, in note.WorkspaceID, id note.GroupID, now time.Time) ([]event.Event, error) {
	g, found, err := lockGroup(tx, in, id)
	if err != nil || !found {
		return nil, err
	}
	if err := job.Add(tx, ForgetGroup{id}); err != nil {
		return nil, err
	}
	g.Name, g.Deleted = "", true
	return g.save(tx, GroupUpdate{Version: math.MaxInt32, Complete: true}, now)
}

// The sizes of events: how many people a MembersChanged names, and the audience of an AccessChanged.
const maxDifference, maxAudience = 10_000, 1_000

// save saves a locked group and its members.
func (g *Group) save(tx *gorm.DB, u GroupUpdate, now time.Time) (events []event.Event, err error) {
	if u.Complete {
		u.Removed, err = postgres.Rows(tx, postgres.Value[note.PersonID],
			`select person_id from memberships where own(workspace_id) and group_id = $1 and member
				except select unnest($2::uuid[])`, g.ID, postgres.IDs(u.Added))
		if err != nil {
			return nil, fmt.Errorf("read the members of group %s: %w", g.ID, err)
		}
	}
	var changed []string
	for people, left := slices.Concat(u.Removed, u.Added), len(u.Removed); len(people) > 0; left -= maxDifference {
		n := min(len(people), maxDifference)
		difference, err := g.changeMembers(tx, people[:n], left, u.Version, now)
		if err != nil {
			return nil, fmt.Errorf("change the members of group %s: %w", g.ID, err)
		}
		people = people[n:]
		if len(difference.GetJoinedIds())+len(difference.GetLeftIds()) == 0 {
			continue
		}
		g.Revision, changed = difference.GetRevision(), slices.Concat(changed, difference.GetLeftIds(), difference.GetJoinedIds())
		for _, key := range event.KeysOfAllLanes(string(g.ID)) {
			e, err := event.New(string(g.WorkspaceID), key, difference)
			if err != nil {
				return nil, err
			}
			events = append(events, e)
		}
	}
	if err := tx.Save(g).Error; err != nil {
		return nil, fmt.Errorf("save group %s: %w", g.ID, err)
	}
	reloads, err := accessChanged(tx, g.WorkspaceID, g.ID, changed)
	return append(events, reloads...), err
}

// changeMembers removes the first of people, as many as left, and adds the others. It returns who has
// really joined or left in the next revision.
func (g *Group) changeMembers(tx *gorm.DB, people []note.PersonID, left int, version int32, now time.Time) (*notev1.MembersChanged, error) {
	m := &notev1.MembersChanged{GroupId: string(g.ID), Revision: g.Revision + 1}
	return m, postgres.Each(tx, func(s postgres.Scanner) error {
		var (
			person          string
			member, changed bool
		)
		err := s.Scan(&person, &member, &changed)
		if changed && member {
			m.JoinedIds = append(m.JoinedIds, person)
		} else if changed {
			m.LeftIds = append(m.LeftIds, person)
		}
		return err
	}, `
insert into memberships as m (workspace_id, group_id, person_id, member, version, since, changed_at)
select $1, $2, p.id, p.at > $4, $5, $6, $7 from unnest($3::uuid[]) with ordinality p (id, at)
where p.id not in (select id from people where own(workspace_id) and deleted)
on conflict (workspace_id, group_id, person_id) do update set member = excluded.member, version = $5,
	since = case when m.member = excluded.member then m.since else $6 end,
	changed_at = case when m.member = excluded.member then m.changed_at else $7 end
where m.version < $5
returning person_id, member, since = $6`,
		g.WorkspaceID, g.ID, postgres.IDs(people), left, version, m.GetRevision(), now.Truncate(time.Second).Add(time.Second))
}

// Registered returns the events for a new person, who now is one of everybody.
func Registered(tx *gorm.DB, in note.WorkspaceID, who note.PersonID) ([]event.Event, error) {
	return accessChanged(tx, in, note.Everybody(in), []string{string(who)})
}

// accessChanged returns the events that make people who joined or left a group load their notes again,
// if the group has any.
func accessChanged(tx *gorm.DB, in note.WorkspaceID, group note.GroupID, people []string) (events []event.Event, err error) {
	if _, shared, err := postgres.Take[Grant](tx.Where("principal_id = ?", group)); err != nil || !shared {
		return nil, err
	}
	for some := range slices.Chunk(people, maxAudience) {
		e, err := event.New(string(in), string(in), &notev1.AccessChanged{WorkspaceId: string(in)}, some...)
		if err != nil {
			return nil, err
		}
		events = append(events, e)
	}
	return events, nil
}

// Memberships returns the actor's groups, for a gateway.
func (n Notes) Memberships(ctx context.Context, actor note.Actor) ([]audience.Membership, error) {
	return postgres.Get(ctx, n.DB, actor.Workspace, func(tx *gorm.DB) ([]audience.Membership, error) {
		return postgres.Rows(tx, func(s postgres.Scanner) (m audience.Membership, err error) {
			return m, s.Scan(&m.Group, &m.Since, &m.Until)
		},
			`select group_id, since, (select revision from groups where own(workspace_id) and id = group_id)
				from memberships where own(workspace_id) and person_id = $1 and member`, actor.Person)
	})
}
