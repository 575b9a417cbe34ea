// Package change has the functions that change a note or a branch, and the one table that leads from a
// domain event to its published events, its entry in the audit log and its notifications. Package typing has a faster way
// to change the content, and uses the same table.
package change

import (
	"cmp"
	"context"
	"fmt"

	"gorm.io/gorm"

	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/notification"
	"noteworks.dev/services/note/internal/postgres"
)

// UseCase changes a locked note in tx, and returns what happened; nil if nothing did. It must make no
// network calls, and may run again after a deadlock.
type UseCase func(tx *gorm.DB, n *note.Access) (Event, error)

// Do locks a note, checks that the actor may do want, runs the use case, and publishes its event, all in
// one transaction. It returns the note as the use case has left it.
//
// The actor's role and the audience are as recent as the lock, also after waiting for a transaction that
// changed them.
func Do(ctx context.Context, db *postgres.DB, actor note.Actor, id note.ID, want note.Act, do UseCase) (note.Access, error) {
	return postgres.Get(ctx, db, actor.Workspace, func(tx *gorm.DB) (note.Access, error) {
		// Who does not see the note neither locks it nor waits for it.
		locked, err := postgres.Lock(access.VisibleNote(tx, actor, id))
		if err != nil {
			return note.Access{}, fmt.Errorf("lock note %s: %w", id, err)
		}
		if !locked {
			return note.Access{}, note.ErrNotFound()
		}
		n, err := access.Read(tx, actor, id, want)
		if err != nil {
			return n, err
		}
		happened, err := do(tx, &n)
		if err != nil || happened == nil {
			return n, err
		}
		return n, Publish(tx, db, actor, &n, happened)
	})
}

// Publish notifies people of a domain event and appends its published events. Call it last in tx.
func Publish(tx *gorm.DB, db *postgres.DB, actor note.Actor, n *note.Access, happened Event) error {
	holders, err := access.ReadHolders(tx, n.ID)
	if err != nil {
		return err
	}
	return publish(tx, db, actor, n, holders, happened, nil)
}

func publish(tx *gorm.DB, db *postgres.DB, actor note.Actor, n *note.Access, holders access.Holders, happened Event, first []event.Event) error {
	events, notices, err := EventsFor(actor, n, holders, happened)
	if err != nil {
		return err
	}
	for _, notice := range notices {
		told, err := notification.Send(tx, actor.Workspace, notice)
		if err != nil {
			return err
		}
		events = append(told, events...)
	}
	return db.Outbox.Append(tx, append(first, events...)...)
}

// EventsFor returns the published events of a domain event, and whom it notifies. n and holders are the state after it.
func EventsFor(actor note.Actor, n *note.Access, holders access.Holders, happened Event) (events []event.Event, notices []notification.Notice, err error) {
	o, err := outcomeOf(actor.Workspace, n, holders, happened)
	if err != nil {
		return nil, nil, fmt.Errorf("event of %T: %w", happened, err)
	}
	for _, m := range o.events {
		e, err := event.New(string(actor.Workspace), string(n.ID), m.message, m.audience.Words()...)
		if err != nil {
			return nil, nil, err
		}
		events = append(events, e)
	}
	if actor.Assistant && o.audit == nil {
		o.audit = ofAssistant(happened)
	}
	if o.audit == nil {
		return events, o.notices, nil
	}
	if n.Viewer == "" { // the service acts by itself
		actor = note.Actor{Workspace: actor.Workspace}
	}
	audited, err := auditEvent(actor, n.ID, o.audit)
	return append(events, audited), o.notices, err
}

// Exported adds to the audit log that the actor exports a note; without an id, all that they see.
func Exported(ctx context.Context, db *postgres.DB, actor note.Actor, id note.ID) error {
	entry := &notev1.NoteAudited{Action: "note.exported"}
	if id == "" {
		entry.Action = "notes.exported"
	}
	e, err := auditEvent(actor, id, entry)
	if err != nil {
		return fmt.Errorf("event of an export: %w", err)
	}
	return db.In(ctx, actor.Workspace, func(tx *gorm.DB) error { return db.Outbox.Append(tx, e) })
}

// WebhookEntry returns the event that adds to the audit log that the actor has created or deleted a webhook.
func WebhookEntry(actor note.Actor, action, host string) (event.Event, error) {
	return auditEvent(actor, "", &notev1.NoteAudited{Action: action, Host: host})
}

// auditEvent completes an entry of the audit log. It is an event of its own, so that the user service
// reads only those few, and no browser learns the sessions that they name.
func auditEvent(actor note.Actor, id note.ID, entry *notev1.NoteAudited) (event.Event, error) {
	entry.NoteId, entry.ActorId, entry.SessionId = string(id), string(actor.Person), actor.Session
	entry.Assistant = actor.Assistant
	return event.New(string(actor.Workspace), cmp.Or(string(id), string(actor.Person)), entry)
}
