// Package group keeps groups of people. A note can be shared with a group instead of with each person.
package group

import (
	"cmp"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/tenant"
)

const (
	// MaxGroups is the maximum number of groups in a workspace.
	MaxGroups = 500
	// MaxMembers is the maximum number of people in a group: all of the largest workspace.
	MaxMembers = 20_000
	// maxSource is the maximum length of the name of a group at a provider, in characters.
	maxSource = 250
	// selfJoinShown is how long members are told that somebody added themselves.
	selfJoinShown = 30 * 24 * time.Hour
)

// ID is a group's id, a UUID in canonical form.
type ID string

// Group is a named set of a workspace's people.
type Group struct {
	ID        ID
	Workspace tenant.ID `gorm:"column:workspace_id"`
	Name      person.Name
	SortName  string
	Members   []person.ID `gorm:"-"` // sorted
	// Source is the name of a group at the identity provider; "" for none. Its members belong to this
	// group when they sign in there, and nobody else.
	Source string
	// ExternalID is what an identity provider calls the group by SCIM.
	ExternalID string
	// SelfJoined says when people have added themselves.
	SelfJoined map[person.ID]time.Time `gorm:"serializer:json"`
	// Version increases by one with each change.
	Version   int32
	CreatedAt time.Time
}

// Summary is a group in a list.
type Summary struct {
	ID         ID
	Name       person.Name
	Members    int
	Source     string
	ExternalID string
	// Member means that the viewer is one. Otherwise SelfJoined is not for them.
	Member     bool
	SelfJoined map[person.ID]time.Time `gorm:"serializer:json"`
	CreatedAt  time.Time
}

// Errors that callers distinguish.
var (
	ErrNotFound  = errs.NotFound("not-found", "This group does not exist.")
	ErrNameTaken = errs.Conflict("group-name-taken", "There is already a group with this name.").WithField("name")
	ErrTooMany   = errs.Conflict("too-many-groups", "A workspace has at most %d groups.", MaxGroups)
	ErrManaged   = errs.Conflict("group-managed", "The identity provider decides who belongs to this group.")
)

// Change contains the new values of a group. nil keeps the current one.
type Change struct {
	Name        *string
	Source      *string
	ExternalID  *string
	Add, Remove []person.ID
}

// Apply changes g. Without a difference the version stays.
func (g *Group) Apply(c Change) error {
	name := g.Name
	if c.Name != nil {
		parsed, err := person.ParseName(*c.Name)
		if err != nil {
			return err
		}
		name = parsed
	}
	source := g.Source
	if c.Source != nil {
		if source = strings.TrimSpace(*c.Source); utf8.RuneCountInString(source) > maxSource {
			return errs.Invalid("name-too-long", "A name has at most %d characters.", maxSource).WithField("source")
		}
	}
	members := c.members(g.Members)
	changed := !slices.Equal(members, g.Members)
	switch {
	case len(members) > MaxMembers:
		return errs.Conflict("too-many-members", "A group has at most %d members.", MaxMembers)
	case source != "" && changed:
		return ErrManaged
	}
	if external := *cmp.Or(c.ExternalID, &g.ExternalID); name != g.Name || source != g.Source || external != g.ExternalID || changed {
		g.Name, g.Source, g.ExternalID, g.Members = name, source, external, members
		g.SortName = person.SortKey(name)
		g.Version++
	}
	return nil
}

// has reports whether a sorted list has p.
func has(sorted []person.ID, p person.ID) bool {
	_, found := slices.BinarySearch(sorted, p)
	return found
}

func without(all, sorted []person.ID) []person.ID {
	return slices.DeleteFunc(slices.Clone(all), func(p person.ID) bool { return has(sorted, p) })
}

// Follow adds a person to the group, or removes them, depending on their groups at the identity
// provider. Without a difference the version stays.
func (g *Group) Follow(who person.ID, theirs []string) {
	at, is := slices.BinarySearch(g.Members, who)
	switch {
	case g.Source == "" || is == slices.Contains(theirs, g.Source):
		return
	case is:
		g.Members = slices.Delete(slices.Clone(g.Members), at, at+1)
	case len(g.Members) < MaxMembers:
		g.Members = slices.Insert(slices.Clone(g.Members), at, who)
	default:
		return
	}
	g.Version++
}

func (c Change) members(before []person.ID) []person.ID {
	after := append(without(before, slices.Sorted(slices.Values(c.Remove))), c.Add...)
	slices.Sort(after)
	return slices.Compact(after)
}
