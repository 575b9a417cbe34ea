package rest

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"noteworks.dev/services/api/gen/rest/userrest"
	"noteworks.dev/services/telemetry"
	"noteworks.dev/services/user/internal/group"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/rest/call"
)

// ListGroups returns the groups of the workspace.
func (a *API) ListGroups(ctx context.Context, _ userrest.ListGroupsRequestObject) (userrest.ListGroupsResponseObject, error) {
	_, ctx = call.Incoming(ctx)
	all, err := a.Groups.List(ctx, call.Actor(ctx), call.Actor(ctx).ID)
	if err != nil {
		return nil, err
	}
	answer := userrest.ListGroups200JSONResponse{Items: make([]userrest.GroupItem, 0, len(all))}
	for _, g := range all {
		item := userrest.GroupItem{Id: string(g.ID), Name: string(g.Name), MemberCount: g.Members, Source: call.UnlessZero(g.Source), CreatedAt: g.CreatedAt.UTC()}
		var joined []userrest.SelfJoin
		for _, who := range slices.Sorted(maps.Keys(g.SelfJoined)) {
			joined = append(joined, userrest.SelfJoin{UserId: string(who), At: g.SelfJoined[who].UTC()})
			item.SelfJoined = &joined
		}
		answer.Items = append(answer.Items, item)
	}
	return answer, nil
}

// CreateGroup creates a group.
func (a *API) CreateGroup(ctx context.Context, request userrest.CreateGroupRequestObject) (userrest.CreateGroupResponseObject, error) {
	_, ctx = call.Incoming(ctx)
	members, err := peopleIDs("members", request.Body.Members)
	if err != nil {
		return nil, err
	}
	made, err := a.Groups.Create(ctx, call.Actor(ctx), group.Change{Name: &request.Body.Name, Source: request.Body.Source, Add: members}.Edit)
	if err != nil {
		return nil, err
	}
	a.logGroup(ctx, "group created", made.ID)
	return userrest.CreateGroup201JSONResponse(groupItem(made)), nil
}

// GetGroup returns a group with its members.
func (a *API) GetGroup(ctx context.Context, request userrest.GetGroupRequestObject) (userrest.GetGroupResponseObject, error) {
	_, ctx = call.Incoming(ctx)
	if !call.IsID(request.GroupId) || !call.Actor(ctx).Can(person.SeeEverybody) {
		return nil, group.ErrNotFound
	}
	g, members, err := a.Groups.Get(ctx, call.Actor(ctx).Workspace, group.ID(request.GroupId))
	if err != nil {
		return nil, err
	}
	answer := userrest.GetGroup200JSONResponse{
		Id: string(g.ID), Name: string(g.Name), Source: call.UnlessZero(g.Source), CreatedAt: g.CreatedAt.UTC(), Members: make([]userrest.User, 0, len(members)),
	}
	for _, p := range members {
		answer.Members = append(answer.Members, call.UserOf(p))
	}
	return answer, nil
}

// UpdateGroup renames a group, and adds and removes members.
func (a *API) UpdateGroup(ctx context.Context, request userrest.UpdateGroupRequestObject) (userrest.UpdateGroupResponseObject, error) {
	_, ctx = call.Incoming(ctx)
	change := group.Change{Name: request.Body.Name, Source: request.Body.Source}
	var err error
	if change.Add, err = peopleIDs("add", request.Body.Add); err != nil {
		return nil, err
	}
	if change.Remove, err = peopleIDs("remove", request.Body.Remove); err != nil {
		return nil, err
	}
	if !call.IsID(request.GroupId) {
		return nil, group.ErrNotFound
	}
	changed, err := a.Groups.Update(ctx, call.Actor(ctx), group.ID(request.GroupId), change.Edit)
	if err != nil {
		return nil, err
	}
	a.logGroup(ctx, "group changed", changed.ID)
	return userrest.UpdateGroup200JSONResponse(groupItem(changed)), nil
}

// DeleteGroup deletes a group.
func (a *API) DeleteGroup(ctx context.Context, request userrest.DeleteGroupRequestObject) (userrest.DeleteGroupResponseObject, error) {
	_, ctx = call.Incoming(ctx)
	if !call.IsID(request.GroupId) {
		return nil, group.ErrNotFound
	}
	if err := a.Groups.Delete(ctx, call.Actor(ctx), group.ID(request.GroupId)); err != nil {
		return nil, err
	}
	a.logGroup(ctx, "group deleted", group.ID(request.GroupId))
	return userrest.DeleteGroup204Response{}, nil
}

func (a *API) logGroup(ctx context.Context, what string, id group.ID) {
	a.Telemetry.Log.InfoContext(ctx, what, telemetry.GroupID(id), telemetry.WorkspaceID(call.Actor(ctx).Workspace))
}

// peopleIDs returns the ids in a field. It accepts only their canonical form.
func peopleIDs(field string, given *userrest.UserIds) ([]person.ID, error) {
	if given == nil {
		return nil, nil
	}
	all := make([]person.ID, len(*given))
	for i, id := range *given {
		if !call.IsID(id) {
			return nil, errNoID(fmt.Sprintf("%s[%d]", field, i))
		}
		all[i] = person.ID(id)
	}
	return all, nil
}

func groupItem(g group.Group) userrest.GroupItem {
	return userrest.GroupItem{Id: string(g.ID), Name: string(g.Name), MemberCount: len(g.Members), Source: call.UnlessZero(g.Source), CreatedAt: g.CreatedAt.UTC()}
}
