package access

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"gorm.io/gorm"

	"noteworks.dev/services/api/audience"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// Holder is a principal with a role in a note.
type Holder struct {
	ID      string
	IsGroup bool
	// Revision is that of a group's members.
	Revision int32
	Role     note.Role
}

// Holders are all principals with a role in a note, including the owner. An event's audience is made of
// them. Read them after the note is locked, in another statement: one that has waited for a lock still
// sees the other tables as they were before.
type Holders []Holder

// HoldersOf returns a query for the holders of a note, whose rows Holder.Fields reads.
func HoldersOf(id string) string { return holdersIn(scopeOf(id)) }

func holdersIn(scope string) string {
	return `select held.principal_id, held.is_group,
		coalesce((select g.revision from groups g
			where own(g.workspace_id) and held.is_group and g.id = held.principal_id), 0) as revision, held.role
	from scope_roles held where own(held.workspace_id) and held.scope_id = ` + scope
}

// Fields returns where to scan a row of HoldersOf.
func (h *Holder) Fields() []any { return []any{&h.ID, &h.IsGroup, &h.Revision, &h.Role} }

// ReadHolders returns the holders of a note.
func ReadHolders(tx *gorm.DB, id note.ID) (Holders, error) {
	all, err := postgres.Rows(tx, scanHolder, HoldersOf("$1"), id)
	if err != nil {
		return nil, fmt.Errorf("read the roles in note %s: %w", id, err)
	}
	return all, nil
}

// ReadGrants returns the principals with a grant in a note itself, without revisions.
func ReadGrants(tx *gorm.DB, id note.ID) (all Holders, err error) {
	err = tx.Model(&Grant{}).Select("principal_id as id, is_group, role").Where("note_id = ?", id).Find(&all).Error
	return all, err
}

func grantsIn(id string) string {
	return `select principal_id, is_group, 0, role from grants where own(workspace_id) and note_id = ` + id
}

// ReadPrincipals returns a person, their groups and everybody, if they are one of everybody.
func ReadPrincipals(tx *gorm.DB, who note.PersonID) ([]string, error) {
	return postgres.Rows(tx, postgres.Value[string], "-- SELECT memberships\nselect unnest(ids) from principals_of($1)", who)
}

// ReadRole returns the role of a person in a note.
func ReadRole(tx *gorm.DB, id note.ID, who note.PersonID) (note.Role, error) {
	role, _, err := postgres.Row(tx, postgres.Value[note.Role], `select `+Role("$1", "$2"), id, who)
	if err != nil {
		return role, fmt.Errorf("read a role in note %s: %w", id, err)
	}
	return role, nil
}

func scanHolder(s postgres.Scanner) (h Holder, err error) { return h, s.Scan(h.Fields()...) }

// Roles returns the holders by their ids.
func (all Holders) Roles() Roles {
	roles := make(Roles, len(all))
	for _, h := range all {
		roles[h.ID] = h
	}
	return roles
}

// Holders returns the principals in the order of their ids.
func (had Roles) Holders() Holders {
	return slices.SortedFunc(maps.Values(had), func(a, b Holder) int { return cmp.Compare(a.ID, b.ID) })
}

// Highest returns the role of a person with these principals.
func (had Roles) Highest(principals []string) (role note.Role) {
	for _, id := range principals {
		role = max(role, had[id].Role)
	}
	return role
}

// Changed returns the principals that have another role in now, with that role.
func (had Roles) Changed(now Roles) (all Holders) {
	for id, h := range had {
		if h.Role = note.RoleNone; now[id].Role == note.RoleNone {
			all = append(all, h)
		}
	}
	for id, h := range now {
		if had[id].Role != h.Role {
			all = append(all, h)
		}
	}
	return all
}

// Between returns the holders with a role from lowest to highest.
func (all Holders) Between(lowest, highest note.Role) Holders {
	return slices.DeleteFunc(slices.Clone(all), func(h Holder) bool { return h.Role < lowest || h.Role > highest })
}

// Without returns the other holders.
func (all Holders) Without(principal string) Holders {
	return slices.DeleteFunc(slices.Clone(all), func(h Holder) bool { return h.ID == principal })
}

// With returns the holders and a person, who may have no role.
func (all Holders) With(person note.PersonID) Holders {
	return append(all.Without(string(person)), Holder{ID: string(person)})
}

// Set returns the holders as a part of an audience.
func (all Holders) Set(in note.WorkspaceID) (s audience.Set) {
	for _, h := range all {
		switch {
		case !h.IsGroup:
			s.People = append(s.People, h.ID)
		case note.GroupID(h.ID) == note.Everybody(in):
			s.Everybody = true
		default:
			s.Groups = append(s.Groups, audience.Group{ID: h.ID, Revision: h.Revision})
		}
	}
	return s
}
