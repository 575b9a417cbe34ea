package scim

import (
	"context"
	"errors"
	"maps"
	"net/http"
	"slices"
	"strings"

	"github.com/google/uuid"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/group"
	"noteworks.dev/services/user/internal/person"
)

var errNoMember = errs.Invalid("invalid-value", "A member's value should be the id of a person of this workspace.")

func (s *Service) getGroup(ctx context.Context, r request) (object, error) {
	g, people, err := s.Groups.Get(ctx, r.in, group.ID(r.id))
	members := []object{}
	for _, p := range people {
		if p.RequireListed() == nil {
			members = append(members, object{"value": string(p.ID), "display": string(p.Name)})
		}
	}
	return r.resource("Group", r.id, object{"displayName": string(g.Name), "externalId": g.ExternalID, "members": members}), err
}

func (s *Service) listGroups(ctx context.Context, r request) (object, error) {
	q, err := r.query("displayname", "externalid", "id", "members")
	if err != nil {
		return nil, err
	}
	all, err := s.matchingGroups(ctx, r, q.Equal)
	if err != nil {
		return nil, err
	}
	var page []object
	for _, g := range all[min(q.Offset, len(all)):min(q.Offset+q.Limit, len(all))] {
		one := r.resource("Group", string(g.ID), object{"displayName": string(g.Name), "externalId": g.ExternalID})
		if r.id = string(g.ID); r.wants("members") {
			if one, err = s.getGroup(ctx, r); err != nil {
				return nil, err
			}
		}
		page = append(page, one)
	}
	return list(page, len(all), q.Offset), nil
}

// matchingGroups reads all groups, of which there are few.
func (s *Service) matchingGroups(ctx context.Context, r request, conditions []Condition) ([]group.Summary, error) {
	viewer := uuid.Nil
	for _, c := range conditions {
		if c.Attribute == "members" {
			viewer, _ = uuid.Parse(c.Value) // what is no id is nobody's
		}
	}
	all, err := s.Groups.List(ctx, r.actor(), person.ID(viewer.String()))
	return slices.DeleteFunc(all, func(g group.Summary) bool {
		return slices.ContainsFunc(conditions, func(c Condition) bool {
			return !map[string]bool{
				"displayname": strings.EqualFold(string(g.Name), string(person.FitName(c.Value))),
				"externalid":  g.ExternalID == c.Value, "id": string(g.ID) == c.Value, "members": g.Member,
			}[c.Attribute]
		})
	}), err
}

func (s *Service) createGroup(ctx context.Context, r request) (object, error) {
	operations, err := r.operations()
	if err != nil {
		return nil, err
	}
	g, err := s.Groups.Create(ctx, r.actor(), func(g group.Group) (group.Change, error) { return changeOf(g, true, operations) })
	r.id = string(g.ID)
	return s.saved(ctx, r, err)
}

func (s *Service) changeGroup(ctx context.Context, r request) (object, error) {
	operations, err := r.operations()
	if err != nil {
		return nil, err
	}
	_, err = s.Groups.Update(ctx, r.actor(), group.ID(r.id), func(g group.Group) (group.Change, error) {
		return changeOf(g, r.Method == http.MethodPut, operations)
	})
	return s.saved(ctx, r, err)
}

// saved returns the answer to a change. A PATCH gets none: it may be about one member of thousands.
func (s *Service) saved(ctx context.Context, r request, err error) (object, error) {
	switch {
	case errors.Is(err, person.ErrNotFound) && errs.As(err).Detail == person.ErrNotFound.Detail: // a missing group has the same code
		return nil, errNoMember
	case err != nil || r.Method == http.MethodPatch:
		return nil, err
	}
	return s.getGroup(ctx, r)
}

func (s *Service) deleteGroup(ctx context.Context, r request) (object, error) {
	return nil, s.Groups.Delete(ctx, r.actor(), group.ID(r.id))
}

// changeOf returns what operations change in a group. With whole, the operations must name it. Members that they do not mention stay.
func changeOf(g group.Group, whole bool, operations []operation) (c group.Change, err error) {
	name, external, members := string(g.Name), g.ExternalID, map[person.ID]bool{}
	if whole {
		name = ""
	}
	for _, id := range g.Members {
		members[id] = true
	}
	for _, o := range operations {
		switch o.path {
		case "displayname":
			name, err = o.name()
		case "externalid":
			external, err = o.text()
		case "members":
			err = o.changeMembers(members)
		}
		if err != nil {
			return c, err
		}
	}
	return group.Change{Name: &name, ExternalID: &external, Remove: g.Members, Add: slices.Collect(maps.Keys(members))}, nil
}

// changeMembers removes all members only if the operation names none. Entra names them in the value, Okta in the path.
func (o operation) changeMembers(members map[person.ID]bool) error {
	items, err := o.items()
	if err != nil {
		return err
	}
	if o.where != nil {
		if len(o.where) != 1 || o.where[0].Attribute != "value" {
			return errs.Invalid("invalid-filter", `A path selects a member by value eq "…".`)
		}
		delete(members, person.ID(strings.ToLower(o.where[0].Value)))
	} else if o.verb == replace || o.verb == remove && o.value == nil {
		clear(members)
	}
	for _, item := range items {
		text, _ := member(item, "value").(string)
		switch id, err := uuid.Parse(text); {
		case o.verb == remove:
			delete(members, person.ID(id.String()))
		case err != nil:
			return errNoMember
		default:
			members[person.ID(id.String())] = true
		}
	}
	return nil
}
