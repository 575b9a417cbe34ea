// Package listen adds what people do with notes to the audit log, and tells people of
// notifications, from the note service's events. Imports the inbox, the generated events and its
// domain. The server provides the tables.
package listen

import (
	"context"

	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/internal/inbox"
	"noteworks.dev/services/user/internal/audit"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/postgres"
)

// RegisterAudit adds an entry for each event, with the event's time.
func RegisterAudit(in *inbox.Inbox, db *postgres.DB) {
	inbox.On(in, func(_ context.Context, tx inbox.Tx, e *notev1.NoteAudited) error {
		entry := audit.Entry{
			At: tx.Event.Time, Action: audit.Action(e.GetAction()), ActorID: person.ID(e.GetActorId()), SessionID: e.GetSessionId(),
			ObjectKind: audit.Note, ObjectID: e.GetNoteId(), Details: detailsOf(tx.Event.WorkspaceID, e),
		}
		if entry.Action == audit.NotesExported {
			entry.ObjectKind, entry.ObjectID = audit.Workspace, tx.Event.WorkspaceID
		}
		if e.GetHost() != "" {
			entry.ObjectKind, entry.ObjectID, entry.Details["host"] = audit.Person, e.GetActorId(), e.GetHost()
		}
		return audit.Add(tx.DB, db, entry)
	})
}

// RegisterUnread calls remind for people who have notifications that they do not read.
func RegisterUnread(in *inbox.Inbox, remind func(tx inbox.Tx, who person.ID, count int) error) {
	inbox.On(in, func(_ context.Context, tx inbox.Tx, e *notev1.NotificationsMissed) error {
		return remind(tx, person.ID(e.GetPersonId()), int(e.GetCount()))
	})
}

// RegisterAdded calls tell for each new notification. It has the id of a notification and its person.
func RegisterAdded(in *inbox.Inbox, tell func(tx inbox.Tx, id string, who person.ID) error) {
	inbox.On(in, func(_ context.Context, tx inbox.Tx, e *notev1.NotificationsAdded) error {
		for _, one := range e.GetAdded() {
			if err := tell(tx, one.GetNotificationId(), person.ID(one.GetPersonId())); err != nil {
				return err
			}
		}
		return nil
	})
}

func detailsOf(workspace string, e *notev1.NoteAudited) map[string]string {
	details := map[string]string{}
	if e.GetPersonId() != "" {
		details["person"] = e.GetPersonId()
	}
	switch group := e.GetGroupId(); group {
	case "":
	case workspace:
		details["group"] = audit.Everybody
	default:
		details["group"] = group
	}
	if e.GetAssistant() {
		details["assistant"] = "true"
	}
	if e.GetRole() != "" {
		details["role"] = e.GetRole()
	}
	return details
}
