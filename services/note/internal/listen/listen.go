// Package listen updates the note service's tables from events, both of the user service and of its
// own.
//
// Events may arrive late, out of order and repeatedly, because each copied value has the version that it
// comes from. Work that is too large for an event's transaction becomes a job.
package listen

import (
	"context"
	"errors"
	"strings"

	"gorm.io/gorm"

	userv1 "noteworks.dev/services/api/gen/user/v1"
	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/inbox"
	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/cleanup"
	"noteworks.dev/services/note/internal/directory"
	"noteworks.dev/services/note/internal/filetext"
	"noteworks.dev/services/note/internal/index"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
	"noteworks.dev/services/note/internal/share"
	"noteworks.dev/services/note/internal/task"
	"noteworks.dev/services/note/internal/typing"
	"noteworks.dev/services/note/internal/webhook"
)

// RegisterPeople updates the copies of people, groups and workspaces from the user service's events. The
// owner of a new workspace gets a first note.
func RegisterPeople(in *inbox.Inbox, db *postgres.DB) {
	inbox.On(in, func(_ context.Context, tx inbox.Tx, e *userv1.UserRegistered) error { return registered(tx, db, e) })
	inbox.On(in, func(_ context.Context, tx inbox.Tx, e *userv1.UserRenamed) error {
		return save(tx, e.GetUserId(), directory.Person{Name: e.GetName(), NameVersion: e.GetVersion(), Active: true, Guest: e.GetGuest()})
	})
	inbox.On(in, func(_ context.Context, tx inbox.Tx, e *userv1.UserDeactivated) error {
		if err := save(tx, e.GetUserId(), directory.Person{ActiveVersion: e.GetVersion()}); err != nil {
			return err
		}
		return revoke(tx, db, e.GetUserId())
	})
	inbox.On(in, func(_ context.Context, tx inbox.Tx, e *userv1.UserReactivated) error {
		if err := save(tx, e.GetUserId(), directory.Person{Active: true, ActiveVersion: e.GetVersion()}); err != nil {
			return err
		}
		return revoke(tx, db, e.GetUserId()) // a request may have created one just after the deactivation
	})
	inbox.On(in, func(_ context.Context, tx inbox.Tx, e *userv1.UserDeleted) error {
		if err := save(tx, e.GetUserId(), directory.Person{Deleted: true, ActiveVersion: e.GetVersion()}); err != nil {
			return err
		}
		return forget(tx.DB, share.HandOver{Person: note.PersonID(e.GetUserId()), Successor: note.PersonID(e.GetSuccessorId())})
	})
	inbox.On(in, func(_ context.Context, tx inbox.Tx, e *userv1.UserDeparted) error {
		return job.Add(tx.DB, leave(e))
	})
	inbox.On(in, func(_ context.Context, tx inbox.Tx, e *userv1.GroupChanged) error {
		return updateGroup(tx, db, access.GroupUpdate{
			ID: note.GroupID(e.GetGroupId()), Name: e.GetName(), Version: e.GetVersion(), Added: people(e.GetMemberIds()), Complete: true,
		})
	})
	inbox.On(in, func(_ context.Context, tx inbox.Tx, e *userv1.GroupDeleted) error {
		events, err := access.DeleteGroup(tx.DB, workspaceOf(tx), note.GroupID(e.GetGroupId()), db.Now())
		return last{events: events}.gather(tx, db, err)
	})
	inbox.Ignore[*userv1.GroupUpdated](in) // see RegisterGroups
	inbox.On(in, func(_ context.Context, tx inbox.Tx, e *userv1.SessionsRevoked) error {
		if !e.GetTakenBack() {
			return nil
		}
		return revoke(tx, db, e.GetUserId())
	})
	registerWorkspaces(in, db)
}

func save(tx inbox.Tx, id string, p directory.Person) error {
	p.WorkspaceID, p.ID = workspaceOf(tx), note.PersonID(id)
	return directory.Save(tx.DB, p)
}

func registered(tx inbox.Tx, db *postgres.DB, e *userv1.UserRegistered) error {
	who, then := note.PersonID(e.GetUserId()), last{}
	if e.GetRole() == "owner" {
		if err := directory.LockFirstOwner(tx.DB, workspaceOf(tx)); err != nil {
			return err
		}
		then.founder = who
	}
	err := save(tx, e.GetUserId(), directory.Person{Name: e.GetName(), NameVersion: e.GetVersion(), Active: true, ActiveVersion: e.GetVersion(), Guest: e.GetGuest()})
	if err == nil && !e.GetGuest() {
		then.events, err = access.Registered(tx.DB, workspaceOf(tx), who)
	}
	for _, j := range promisedShares(e) {
		if err == nil {
			err = job.Add(tx.DB, j)
		}
	}
	return then.gather(tx, db, err)
}

func registerWorkspaces(in *inbox.Inbox, db *postgres.DB) {
	inbox.On(in, func(_ context.Context, tx inbox.Tx, e *workspacev1.WorkspaceApplied) error {
		limits, retention := e.GetPolicy().GetLimits(), e.GetPolicy().GetRetention() // a missing or invalid value is no limit
		was, err := directory.ThisWorkspace(tx.DB)
		if err != nil {
			return err
		}
		languages := strings.Join(e.GetPolicy().GetSearchLanguages(), ",")
		if languages != was.SearchLanguages && e.GetVersion() > was.Version {
			if err := errors.Join(job.Add(tx.DB, index.Reindex{}), filetext.Later(tx.DB)); err != nil {
				return err
			}
		}
		suspended := e.GetPolicy().GetSuspended() && !e.GetPolicy().GetMoving()
		if was.Suspended && !suspended {
			if err := task.Resumed(tx.DB, db.Now()); err != nil {
				return err
			}
		}
		return directory.SaveWorkspace(tx.DB, directory.Workspace{
			WorkspaceID: workspaceOf(tx), Slug: e.GetSlug(), Title: e.GetTitle(), Version: e.GetVersion(),
			LimitNotes: max(0, limits.GetNotes()), LimitBytes: max(0, limits.GetBytes()),
			TrashDays: max(0, retention.GetTrashDays()), RevisionDays: max(0, retention.GetRevisionDays()),
			NotificationText: e.GetPolicy().GetNotificationText(), SearchLanguages: languages, Suspended: suspended,
		})
	})
	inbox.On(in, func(_ context.Context, tx inbox.Tx, _ *workspacev1.WorkspaceDeleted) error {
		if err := directory.SaveWorkspace(tx.DB, directory.Workspace{WorkspaceID: workspaceOf(tx), Deleted: true}); err != nil {
			return err
		}
		return job.Add(tx.DB, cleanup.DeleteWorkspace{})
	})
}

// revoke deletes the webhooks that a person created before the event. Leaving is a deactivation, too.
func revoke(tx inbox.Tx, db *postgres.DB, person string) error {
	events, err := webhook.Revoke(tx.DB, note.Actor{Workspace: workspaceOf(tx), Person: note.PersonID(person)}, tx.Event.Time)
	return last{events: events}.gather(tx, db, err)
}

// RegisterGroups applies the differences of groups. They need a consumer that earlier releases do not
// have: during an upgrade, those would acknowledge a difference without knowing it.
func RegisterGroups(in *inbox.Inbox, db *postgres.DB) {
	inbox.On(in, func(_ context.Context, tx inbox.Tx, e *userv1.GroupUpdated) error {
		return updateGroup(tx, db, access.GroupUpdate{
			ID: note.GroupID(e.GetGroupId()), Name: e.GetName(), Version: e.GetVersion(), Added: people(e.GetAddedIds()), Removed: people(e.GetRemovedIds()),
		})
	})
}

func updateGroup(tx inbox.Tx, db *postgres.DB, u access.GroupUpdate) error {
	events, err := access.UpdateGroup(tx.DB, workspaceOf(tx), u, db.Now())
	return last{events: events}.gather(tx, db, err)
}

// forget deletes what a deleted person had for themselves, and leaves their notes to a job.
func forget(tx *gorm.DB, j share.HandOver) error {
	for _, table := range []string{
		"memberships", "note_marks", "access_requests", "notifications", "notification_levels", "webhooks",
		"time_zones", "follows", "followed_changes",
	} {
		if err := tx.Table(table).Where("person_id = ?", j.Person).Delete(nil).Error; err != nil {
			return err
		}
	}
	return job.Add(tx, j)
}

// last is what has to come last in a transaction, which handles several events.
type last struct {
	founder note.PersonID // gets the first note
	events  []event.Event
	tx      inbox.Tx // of the event that caused it
}

// gather postpones it, unless there is an error.
func (l last) gather(tx inbox.Tx, db *postgres.DB, err error) error {
	if err != nil {
		return err
	}
	l.tx = tx
	inbox.Gather(tx, l, func(tx inbox.Tx, all []last) error {
		var events []event.Event
		for _, one := range all {
			more, err := one.finish(db)
			if err != nil {
				return err
			}
			events = append(events, more...)
		}
		return db.Outbox.Append(tx.DB, events...)
	})
	return nil
}

// finish creates the founder's note, and returns all events in the trace of their cause.
func (l last) finish(db *postgres.DB) ([]event.Event, error) {
	if l.founder != "" {
		created, err := typing.Welcome(l.tx.DB, note.Actor{Workspace: workspaceOf(l.tx), Person: l.founder}, db.Now())
		if err != nil {
			return nil, err
		}
		l.events = append(l.events, created...)
	}
	for i, e := range l.events {
		l.events[i] = db.Outbox.Traced(l.tx.DB.Statement.Context, e)
	}
	return l.events, nil
}

func workspaceOf(tx inbox.Tx) note.WorkspaceID { return note.WorkspaceID(tx.Event.WorkspaceID) }

func people(ids []string) []note.PersonID {
	all := make([]note.PersonID, len(ids))
	for i, id := range ids {
		all[i] = note.PersonID(id)
	}
	return all
}
