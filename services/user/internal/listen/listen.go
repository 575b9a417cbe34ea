// Package listen handles the note service's events: it adds what people do with notes to the audit
// log, and tells people of notifications.
package listen

import (
	"context"
	"slices"

	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/internal/inbox"
	"noteworks.dev/services/user/internal/audit"
	"noteworks.dev/services/user/internal/change"
	"noteworks.dev/services/user/internal/mail"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/push"
	"noteworks.dev/services/user/internal/tenant"
)

// RegisterAudit adds an entry for each event, with the event's time. It also revokes what names a
// deleted note.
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
		if mayTakeRole(e) {
			if err := change.AddCheckLinks(tx.DB, 0); err != nil {
				return err
			}
		}
		if err := audit.Add(tx.DB, db, entry); err != nil || entry.Action != audit.NoteDeleted {
			return err
		}
		return change.Publish(tx.DB, db, tenant.ID(tx.Event.WorkspaceID), change.NoteDeleted{Note: e.GetNoteId()})
	})
}

// mayTakeRole reports whether somebody may no longer be an editor. Links are not checked in the trash, so a
// restore counts.
func mayTakeRole(e *notev1.NoteAudited) bool {
	action := audit.Action(e.GetAction())
	taking := []audit.Action{audit.NoteUnshared, audit.NoteMoved, audit.NoteRestricted, audit.NoteRestored}
	return slices.Contains(taking, action) || action == audit.NoteShared && e.GetRole() != "editor"
}

// RegisterUnread reminds people of unread notifications, if the installation sends mail.
func RegisterUnread(in *inbox.Inbox, db *postgres.DB, sendsMail bool) {
	inbox.On(in, func(_ context.Context, tx inbox.Tx, e *notev1.NotificationsMissed) error {
		if !sendsMail {
			return nil
		}
		wording := mail.Post.Unread
		switch {
		case e.GetTasksDue():
			wording = mail.Post.TasksDue
		case e.GetChangesId() != "":
			wording = mail.Changed(e.GetChangesId())
		}
		workspace, who := tenant.ID(tx.Event.WorkspaceID), person.ID(e.GetPersonId())
		return mail.Remind(tx.DB, db, workspace, who, int(e.GetCount()), wording)
	})
}

// RegisterAdded tells people's browsers of each new notification.
func RegisterAdded(in *inbox.Inbox, devices push.Devices) {
	inbox.On(in, func(_ context.Context, tx inbox.Tx, e *notev1.NotificationsAdded) error {
		for _, one := range e.GetAdded() {
			if err := devices.Notify(tx.DB, one.GetNotificationId(), person.ID(one.GetPersonId())); err != nil {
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
