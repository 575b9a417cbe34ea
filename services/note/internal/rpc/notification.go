package rpc

import (
	"context"
	"slices"
	"strings"

	"connectrpc.com/connect"

	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/api/gen/note/v1/notev1connect"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/rpc"
	"noteworks.dev/services/note/internal/directory"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/notification"
)

// MountNotifications adds NotificationService to s, for the user service.
func MountNotifications(s *rpc.Server, store notification.Notifications) {
	s.Mount(notev1connect.NewNotificationServiceHandler(notifications{store}, s.Options()...))
	s.Allow("user", notev1connect.NotificationServiceGetUnreadNotificationProcedure, notev1connect.NotificationServiceCountUnreadNotificationsProcedure)
}

// maxQuotes is how many notifications an e-mail quotes.
const maxQuotes = 10

type notifications struct{ store notification.Notifications }

// GetUnreadNotification implements the RPC.
func (n notifications) GetUnreadNotification(ctx context.Context, req *connect.Request[notev1.GetUnreadNotificationRequest]) (*connect.Response[notev1.Notification], error) {
	m := req.Msg
	if !canonical(m.GetPersonId()) || !canonical(m.GetNotificationId()) {
		return nil, errs.Invalid("invalid-id", "People and notifications have UUIDs in lower case as their ids.")
	}
	actor := note.Actor{Person: note.PersonID(m.GetPersonId()), Workspace: note.WorkspaceID(m.GetWorkspaceId())}
	found, err := n.store.Unread(ctx, actor, m.GetNotificationId())
	if err != nil {
		return nil, err
	}
	quotes, err := n.store.Quotes(ctx, actor.Workspace, found)
	if err != nil {
		return nil, err
	}
	return connect.NewResponse(&notev1.Notification{
		Kind: string(found.Kind), NoteId: string(found.Note), ThreadId: found.Thread, ActorName: found.ByName, Quote: strings.Join(quotes, ""),
		TasksDue: found.Due != nil,
	}), nil
}

// CountUnreadNotifications implements the RPC.
func (n notifications) CountUnreadNotifications(ctx context.Context, req *connect.Request[notev1.CountUnreadNotificationsRequest]) (*connect.Response[notev1.UnreadNotifications], error) {
	if !canonical(req.Msg.GetPersonId()) {
		return nil, directory.ErrNoPerson()
	}
	actor := note.Actor{Person: note.PersonID(req.Msg.GetPersonId()), Workspace: note.WorkspaceID(req.Msg.GetWorkspaceId())}
	inbox, err := n.store.List(ctx, actor, note.Window{Limit: maxQuotes})
	if err != nil {
		return nil, err
	}
	unread := slices.DeleteFunc(inbox.Items, func(one notification.Notification) bool { return one.ReadAt != nil })
	quotes, err := n.store.Quotes(ctx, actor.Workspace, unread...)
	if err != nil {
		return nil, err
	}
	return connect.NewResponse(&notev1.UnreadNotifications{Count: int32(inbox.Unread), Quotes: quotes}), nil //nolint:gosec // at most 100
}
