package rest

import (
	"cmp"
	"context"

	"noteworks.dev/services/api/gen/rest/userrest"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/telemetry"
	"noteworks.dev/services/user/internal/invitation"
	"noteworks.dev/services/user/internal/link"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/rest/call"
	"noteworks.dev/services/user/internal/tenant"
)

// ListInvitations returns the open invitations, newest first.
func (a *API) ListInvitations(ctx context.Context, request userrest.ListInvitationsRequestObject) (userrest.ListInvitationsResponseObject, error) {
	_, ctx = call.Incoming(ctx)
	me := call.Actor(ctx)
	limit, err := limitOf(request.Params.Limit)
	if err != nil {
		return nil, err
	}
	bound := invitationsOf(me.Workspace)
	var after person.Position
	if request.Params.Cursor != nil {
		if after, err = bound.parse(*request.Params.Cursor); err != nil {
			return nil, err
		}
	}
	page, err := a.Invitations.List(ctx, me, invitation.ID(after.ID), limit)
	if err != nil {
		return nil, err
	}
	answer := userrest.ListInvitations200JSONResponse{Items: make([]userrest.Invitation, 0, len(page.Invitations))}
	for _, i := range page.Invitations {
		answer.Items = append(answer.Items, invitationOf(i))
	}
	if page.Next != "" {
		next := bound.cursor(person.Position{ID: person.ID(page.Next)})
		answer.NextCursor = &next
	}
	return answer, nil
}

func invitationOf(i invitation.Invitation) userrest.Invitation {
	return userrest.Invitation{
		Id: string(i.ID), Email: string(i.Email), CreatedAt: i.CreatedAt.UTC(), ExpiresAt: i.ExpiresAt.UTC(),
		Guest: new(i.Guest != nil), Mail: call.UnlessZero(string(i.Mail)),
	}
}

// invitationsOf returns the cursor binding of a workspace's invitations, which are ordered by id
// alone.
func invitationsOf(in tenant.ID) binding { return binding{workspace: in, list: "invitations"} }

// CreateInvitation creates an invitation. Only this response contains the code.
func (a *API) CreateInvitation(ctx context.Context, request userrest.CreateInvitationRequestObject) (userrest.CreateInvitationResponseObject, error) {
	c, ctx := call.Incoming(ctx)
	as, err := a.guestOf(ctx, *request.Body)
	if err != nil {
		return nil, err
	}
	me := call.Actor(ctx)
	post, err := a.PostOf(c, me.Workspace)
	if err != nil {
		return nil, err
	}
	replace := *cmp.Or(request.Body.Replace, new(true))
	params := invitation.CreateParams{Email: request.Body.Email, Guest: as, Replace: replace}
	made, code, err := a.Invitations.Invite(ctx, me, params, post.For(me.Person))
	if err != nil {
		return nil, err
	}
	a.Telemetry.Log.InfoContext(ctx, "invitation created", telemetry.WorkspaceID(made.Workspace))
	c.Header("Cache-Control", "no-store")
	return userrest.CreateInvitation201JSONResponse{
		Id: string(made.ID), Email: string(made.Email), CreatedAt: made.CreatedAt.UTC(), ExpiresAt: made.ExpiresAt.UTC(), Code: string(code), Sent: &a.SendsMail,
		Guest: new(as != nil), Mail: call.UnlessZero(string(made.Mail)), Replaced: &made.Replaced,
	}, nil
}

// guestOf returns nil for the invitation of a member.
func (a *API) guestOf(ctx context.Context, d userrest.InvitationDraft) (as *invitation.GuestParams, err error) {
	if d.Guest == nil || !*d.Guest {
		if d.GuestDays != nil || d.Share != nil {
			err = errs.Invalid("no-guest", "guestDays and share are only for guests.").WithField("guest")
		}
		return nil, err
	}
	as = &invitation.GuestParams{Days: *cmp.Or(d.GuestDays, new(0))}
	if d.Share == nil {
		return as, nil
	}
	if as.Note, as.Role = d.Share.NoteId, d.Share.Role; !call.IsID(as.Note) {
		return nil, link.ErrNoNote
	}
	return as, a.Links.RequireSharer(ctx, call.Actor(ctx), link.NoteID(as.Note))
}

// DeleteInvitation deletes an invitation.
func (a *API) DeleteInvitation(ctx context.Context, request userrest.DeleteInvitationRequestObject) (userrest.DeleteInvitationResponseObject, error) {
	return userrest.DeleteInvitation204Response{}, a.revoke(ctx, request.InvitationId)
}

// revoke deletes an invitation or the join link. Only the canonical form of an id matches.
func (a *API) revoke(ctx context.Context, id string) error {
	_, ctx = call.Incoming(ctx)
	me := call.Actor(ctx)
	if !call.IsID(id) {
		return invitation.ErrNotFound
	}
	if err := a.Invitations.Revoke(ctx, me, invitation.ID(id)); err != nil {
		return err
	}
	a.Telemetry.Log.InfoContext(ctx, "invitation deleted", telemetry.WorkspaceID(me.Workspace))
	return nil
}

// ListJoinLinks returns the join link, if one works.
func (a *API) ListJoinLinks(ctx context.Context, _ userrest.ListJoinLinksRequestObject) (userrest.ListJoinLinksResponseObject, error) {
	_, ctx = call.Incoming(ctx)
	found, err := a.Invitations.JoinLinks(ctx, call.Actor(ctx))
	if err != nil {
		return nil, err
	}
	answer := userrest.ListJoinLinks200JSONResponse{Items: make([]userrest.JoinLink, 0, len(found))}
	for _, l := range found {
		answer.Items = append(answer.Items, userrest.JoinLink{Id: string(l.ID), CreatedAt: l.CreatedAt.UTC(), ExpiresAt: l.ExpiresAt.UTC()})
	}
	return answer, nil
}

// CreateJoinLink replaces the join link. Only this response contains the code.
func (a *API) CreateJoinLink(ctx context.Context, request userrest.CreateJoinLinkRequestObject) (userrest.CreateJoinLinkResponseObject, error) {
	c, ctx := call.Incoming(ctx)
	made, code, err := a.Invitations.CreateJoinLink(ctx, call.Actor(ctx), request.Body.ExpiresInDays)
	if err != nil {
		return nil, err
	}
	a.Telemetry.Log.InfoContext(ctx, "join link created", telemetry.WorkspaceID(made.Workspace))
	c.Header("Cache-Control", "no-store")
	return userrest.CreateJoinLink201JSONResponse{Id: string(made.ID), CreatedAt: made.CreatedAt.UTC(), ExpiresAt: made.ExpiresAt.UTC(), Code: string(code)}, nil
}

// EndJoinLink deletes the join link.
func (a *API) EndJoinLink(ctx context.Context, request userrest.EndJoinLinkRequestObject) (userrest.EndJoinLinkResponseObject, error) {
	return userrest.EndJoinLink204Response{}, a.revoke(ctx, request.InvitationId)
}
