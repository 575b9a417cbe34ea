package rest

import (
	"context"

	"noteworks.dev/services/api/gen/rest/noterest"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/notification"
	"noteworks.dev/services/note/internal/param"
)

// ListNotifications is GET /api/v1/notifications.
func (a *API) ListNotifications(ctx context.Context, r noterest.ListNotificationsRequestObject) (noterest.ListNotificationsResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	l := param.List{Name: "notifications", Actor: actor, Of: nil}
	window, err := param.Window(r.Params.Cursor, r.Params.Limit, l)
	if err != nil {
		return nil, err
	}
	inbox, err := a.Notifications.List(ctx, actor, window)
	if err != nil {
		return nil, err
	}
	return noterest.ListNotifications200JSONResponse{Items: each(inbox.Items, notificationJSON), Unread: inbox.Unread, NextCursor: l.Cursor(inbox.Next)}, nil
}

// ReadNotifications is POST /api/v1/notifications/read.
func (a *API) ReadNotifications(ctx context.Context, r noterest.ReadNotificationsRequestObject) (noterest.ReadNotificationsResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	var (
		ids   []string
		until string
	)
	if r.Body.Ids != nil {
		ids = *r.Body.Ids
	}
	if r.Body.Until != nil {
		until = *r.Body.Until
	}
	if len(ids) > param.MaxLimit {
		return nil, errs.Invalid("invalid-id", "Give at most %d ids.", param.MaxLimit).WithField("ids")
	}
	for _, id := range ids {
		if !param.Canonical(id) {
			return nil, errs.Invalid("invalid-id", "The id of a notification is a UUID in lower case.").WithField("ids")
		}
	}
	if until != "" && !param.Canonical(until) {
		return nil, errs.Invalid("invalid-id", "The id of a notification is a UUID in lower case.").WithField("until")
	}
	return noterest.ReadNotifications204Response{}, a.Notifications.Read(ctx, actor, ids, until)
}

func notificationJSON(n notification.Notification) noterest.Notification {
	one := noterest.Notification{
		Id: n.ID, Kind: noterest.NotificationKind(n.Kind), NoteId: string(n.Note), NoteTitle: n.NoteTitle, Excerpt: n.Excerpt,
		Actor: who(n.By, n.ByName), CreatedAt: n.At, ReadAt: n.ReadAt, Due: n.Due,
	}
	if n.Guest {
		one.Guest = new(true)
	}
	if n.Thread != "" {
		one.ThreadId, one.CommentId = &n.Thread, &n.Comment
	}
	return one
}

// GetNotificationLevel is GET /api/v1/notes/{id}/notifications.
func (a *API) GetNotificationLevel(ctx context.Context, r noterest.GetNotificationLevelRequestObject) (noterest.GetNotificationLevelResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	id, err := param.NoteID(r.Id)
	if err != nil {
		return nil, err
	}
	level, err := a.Notifications.Level(ctx, actor, id)
	if err != nil {
		return nil, err
	}
	return noterest.GetNotificationLevel200JSONResponse{Level: noterest.NotificationLevelLevel(level)}, nil
}

// SetNotificationLevel is PUT /api/v1/notes/{id}/notifications.
func (a *API) SetNotificationLevel(ctx context.Context, r noterest.SetNotificationLevelRequestObject) (noterest.SetNotificationLevelResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	id, err := param.NoteID(r.Id)
	if err != nil {
		return nil, err
	}
	return noterest.SetNotificationLevel204Response{}, a.Notifications.SetLevel(ctx, actor, id, notification.Level(r.Body.Level))
}
