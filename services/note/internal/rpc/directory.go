package rpc

import (
	"context"

	"connectrpc.com/connect"

	userv1 "noteworks.dev/services/api/gen/user/v1"
	"noteworks.dev/services/api/gen/user/v1/userv1connect"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/directory"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/tree"
)

// Directory implements share.Users, webhook.Users and tree.Links with calls to the user service.
type Directory struct {
	client userv1connect.DirectoryServiceClient
}

// NewDirectory returns a directory that uses client.
func NewDirectory(client userv1connect.DirectoryServiceClient) Directory { return Directory{client} }

// Group implements share.Users.
func (d Directory) Group(ctx context.Context, workspace note.WorkspaceID, id note.GroupID) (access.GroupUpdate, error) {
	res, err := d.client.GetGroup(ctx, connect.NewRequest(&userv1.GetGroupRequest{WorkspaceId: string(workspace), GroupId: string(id)}))
	if err != nil {
		return access.GroupUpdate{}, err
	}
	g := res.Msg
	found := access.GroupUpdate{ID: id, Name: g.GetName(), Version: g.GetVersion(), Complete: true}
	for _, m := range g.GetMemberIds() {
		found.Added = append(found.Added, note.PersonID(m))
	}
	return found, nil
}

// Person implements share.Users.
func (d Directory) Person(ctx context.Context, workspace note.WorkspaceID, id note.PersonID) (directory.Person, error) {
	res, err := d.client.GetPerson(ctx, connect.NewRequest(&userv1.GetPersonRequest{WorkspaceId: string(workspace), UserId: string(id)}))
	if err != nil {
		return directory.Person{}, err
	}
	p := res.Msg
	return directory.Person{
		WorkspaceID: workspace, ID: id, Name: p.GetName(), NameVersion: p.GetVersion(), Active: p.GetActive(), ActiveVersion: p.GetVersion(), Guest: p.GetGuest(),
	}, nil
}

// Paused implements webhook.Users. A person who no longer exists is paused.
func (d Directory) Paused(ctx context.Context, workspace note.WorkspaceID, id note.PersonID) (bool, error) {
	req := &userv1.GetPersonRequest{WorkspaceId: string(workspace), UserId: string(id)}
	res, err := d.client.GetPerson(ctx, connect.NewRequest(req))
	if err == nil {
		return res.Msg.GetPaused(), nil
	}
	if errs.KindOf(err) == errs.KindNotFound {
		return true, nil
	}
	return false, err
}

// Publishers implements tree.Links.
func (d Directory) Publishers(
	ctx context.Context, workspace note.WorkspaceID, ids []string, itself note.ID,
) ([]tree.Link, error) {
	req := &userv1.ListPublishersRequest{WorkspaceId: string(workspace), NoteIds: ids, Itself: string(itself)}
	res, err := d.client.ListPublishers(ctx, connect.NewRequest(req))
	if err != nil {
		return nil, err
	}
	if res.Msg.GetItself() != string(itself) { // a user service of 0.7.0 has left out its links
		return nil, errs.Unavailable("upstream-unavailable", "Noteworks is being upgraded. Please try again.")
	}
	var all []tree.Link
	for _, p := range res.Msg.GetPublishers() {
		all = append(all, tree.Link{
			Note: note.ID(p.GetNoteId()), Creator: note.PersonID(p.GetUserId()), WithComments: p.GetWithComments(),
		})
	}
	return all, nil
}
