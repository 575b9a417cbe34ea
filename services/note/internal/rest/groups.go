package rest

import (
	"context"
	"net/http"

	"github.com/gin-gonic/gin"

	"noteworks.dev/services/api/gen/rest/noterest"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/param"
	"noteworks.dev/services/note/internal/share"
)

// everybody is the id of the group of all people of the workspace.
const everybody = "everybody"

// ListGroupShares is GET /api/v1/notes/{id}/groups.
func (a *API) ListGroupShares(ctx context.Context, r noterest.ListGroupSharesRequestObject) (noterest.ListGroupSharesResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	id, err := param.NoteID(r.Id)
	if err != nil {
		return nil, err
	}
	shares, err := a.Shares.Groups(ctx, actor, id)
	if err != nil {
		return nil, err
	}
	return noterest.ListGroupShares200JSONResponse{Items: each(shares, groupShareJSON(actor))}, nil
}

// ShareWithGroup is PUT /api/v1/notes/{id}/groups/{groupId}.
func (a *API) ShareWithGroup(ctx context.Context, r noterest.ShareWithGroupRequestObject) (noterest.ShareWithGroupResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	id, group, err := noteAndGroup(actor, r.Id, r.GroupId)
	if err != nil {
		return nil, err
	}
	role, err := note.ShareRole(string(r.Body.Role))
	if err != nil {
		return nil, err
	}
	given, err := a.Shares.WithGroup(ctx, actor, id, group, role)
	if err != nil {
		return nil, err
	}
	return noterest.ShareWithGroup200JSONResponse(groupShareJSON(actor)(given)), nil
}

// UnshareWithGroup is DELETE /api/v1/notes/{id}/groups/{groupId}.
func (a *API) UnshareWithGroup(ctx context.Context, r noterest.UnshareWithGroupRequestObject) (noterest.UnshareWithGroupResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	id, group, err := noteAndGroup(actor, r.Id, r.GroupId)
	if err != nil {
		return nil, err
	}
	return noterest.UnshareWithGroup204Response{}, a.Shares.EndWithGroup(ctx, actor, id, group)
}

func noteAndGroup(actor note.Actor, id, groupID string) (note.ID, note.GroupID, error) {
	n, err := param.NoteID(id)
	switch {
	case err != nil:
		return "", "", err
	case groupID == everybody:
		return n, note.Everybody(actor.Workspace), nil
	case !param.Canonical(groupID) || groupID == string(actor.Workspace):
		return "", "", share.ErrNoGroup()
	}
	return n, note.GroupID(groupID), nil
}

// groupID returns the id of a group in the API.
func groupID(actor note.Actor, id note.GroupID) string {
	if id == note.Everybody(actor.Workspace) {
		return everybody
	}
	return string(id)
}

func groupShareJSON(actor note.Actor) func(share.GroupShare) noterest.GroupShare {
	return func(s share.GroupShare) noterest.GroupShare {
		return noterest.GroupShare{
			GroupId: groupID(actor, s.GroupID), Name: s.Name, Members: s.Members,
			Role: noterest.ShareRole(s.Role.String()), SharedBy: who(s.By, s.ByName), CreatedAt: s.At,
			OwnRole: roleJSON[noterest.ShareRole](s.Own), Reason: reasonJSON(actor, s.Reason),
		}
	}
}

// memberships tells a gateway the groups of a socket's person. It is no part of the public API.
func (a *API) memberships(c *gin.Context) {
	_, ctx, actor := incoming(c)
	all, err := a.Notes.Memberships(ctx, actor)
	if err != nil {
		fail(c, err)
		return
	}
	c.JSON(http.StatusOK, all)
}
