package group

import (
	"context"
	"maps"
	"slices"
	"time"

	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/tenant"
)

// Store saves groups. Every method is limited to one workspace and returns ErrNotFound for groups
// outside it. A change and its event are saved in one transaction. ErrNameTaken is returned for a
// name that another group has, ignoring case, and person.ErrNotFound for members outside the
// workspace.
type Store interface {
	// Groups returns all groups, sorted by name.
	Groups(ctx context.Context, in tenant.ID, viewer person.ID) ([]Summary, error)
	// Group returns a group, and its members sorted by name.
	Group(ctx context.Context, in tenant.ID, id ID) (Group, []person.Person, error)
	// AddGroup returns ErrTooMany if the workspace has MaxGroups.
	AddGroup(ctx context.Context, g Group) error
	ChangeGroup(ctx context.Context, in tenant.ID, id ID, change func(*Group) error) (Group, error)
	DeleteGroup(ctx context.Context, in tenant.ID, id ID) error
	// FollowProvider calls Group.Follow for the groups that it changes, and saves them.
	FollowProvider(ctx context.Context, in tenant.ID, who person.ID, theirs []string) error
}

// Config contains the clock and the generator of ids.
type Config struct {
	Now   func() time.Time
	NewID func() (string, error)
}

// Groups contains the use cases. All but guests can read groups.
type Groups struct {
	store Store
	cfg   Config
}

// NewGroups returns the use cases with this store.
func NewGroups(store Store, cfg Config) *Groups { return &Groups{store: store, cfg: cfg} }

// List returns the workspace's groups, sorted by name. A guest gets none.
func (g *Groups) List(ctx context.Context, by person.Actor) ([]Summary, error) {
	if !by.Can(person.SeeEverybody) {
		return nil, nil
	}
	all, err := g.store.Groups(ctx, by.Workspace, by.ID)
	for _, one := range all {
		maps.DeleteFunc(one.SelfJoined, func(_ person.ID, at time.Time) bool { return !one.Member || g.cfg.Now().Sub(at) > selfJoinShown })
	}
	return all, err
}

// Get returns a group, and its members sorted by name.
func (g *Groups) Get(ctx context.Context, in tenant.ID, id ID) (Group, []person.Person, error) {
	return g.store.Group(ctx, in, id)
}

// Create creates a group. c must have a name.
func (g *Groups) Create(ctx context.Context, by person.Actor, c Change) (Group, error) {
	if err := by.Require(person.ManagePeople); err != nil {
		return Group{}, err
	}
	id, err := g.cfg.NewID()
	if err != nil {
		return Group{}, err
	}
	made := Group{ID: ID(id), Workspace: by.Workspace, CreatedAt: g.cfg.Now()}
	if err := made.Apply(c); err != nil {
		return Group{}, err
	}
	return made, g.store.AddGroup(ctx, made)
}

// Change renames a group, and adds and removes members. It can be repeated. Nobody gets into a group unnoticed: its
// members are told who has added themselves, and only the owner lets it follow another group of the identity provider.
func (g *Groups) Change(ctx context.Context, by person.Actor, id ID, c Change) (Group, error) {
	if err := by.Require(person.ManagePeople); err != nil {
		return Group{}, err
	}
	return g.store.ChangeGroup(ctx, by.Workspace, id, func(have *Group) error {
		was := *have
		if err := have.Apply(c); err != nil {
			return err
		}
		if slices.Contains(have.Members, by.ID) && !slices.Contains(was.Members, by.ID) {
			have.SelfJoined[by.ID] = g.cfg.Now()
		}
		if have.Source != was.Source && have.Source != "" {
			return by.Require(person.Provision)
		}
		return nil
	})
}

// Delete deletes a group. Its members lose the notes that they see only through it.
func (g *Groups) Delete(ctx context.Context, by person.Actor, id ID) error {
	if err := by.Require(person.ManagePeople); err != nil {
		return err
	}
	return g.store.DeleteGroup(ctx, by.Workspace, id)
}

// FollowProvider puts a person who signed in at the identity provider into the groups that follow
// theirs, and removes them from the others.
func (g *Groups) FollowProvider(ctx context.Context, in tenant.ID, who person.ID, theirs []string) error {
	return g.store.FollowProvider(ctx, in, who, theirs)
}
