// Package listen updates the note service's tables from events, both of the user service and of its
// own.
//
// Events may arrive late, out of order between people, and repeatedly, because each copied value
// has the version that it comes from. Work that is too large for an event's transaction becomes a
// background job. Imports the inbox, the generated events and its domain. The server provides the
// tables as interfaces.
package listen

import (
	"context"
	"time"

	"google.golang.org/protobuf/proto"

	notev1 "noteworks.dev/services/api/gen/note/v1"
	userv1 "noteworks.dev/services/api/gen/user/v1"
	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/internal/inbox"
	"noteworks.dev/services/note/internal/note"
)

// People is the copy of one workspace's people.
type People interface {
	Named(id note.PersonID, name string, version int32) error
	Activated(id note.PersonID, active bool, version int32) error
	// Deleted removes id's name, and schedules the transfer of their notes to the successor.
	Deleted(id, successor note.PersonID, version int32, now time.Time) error
}

// Groups is the copy of one workspace's groups.
type Groups interface {
	Changed(group note.Group, now time.Time) error
	Deleted(id note.GroupID, now time.Time) error
	// Joined adds a new person to the group of everybody.
	Joined(id note.PersonID, now time.Time) error
}

// Workspaces is the copy of one workspace's data.
type Workspaces interface {
	// Applied stores the workspace's state. Without a policy it has no limits.
	Applied(slug, title string, policy note.Policy, version int32) error
	// Deleted schedules the deletion of everything in the workspace.
	Deleted(now time.Time) error
}

// Index is the search index.
type Index interface {
	// Put updates the entries of notes to at least these versions.
	Put(versions map[note.ID]int32) error
	// Renew updates the entries of notes whose comments have changed. It may get a note repeatedly.
	Renew(ids []note.ID) error
	Remove(id note.ID) error
	// Clear deletes all entries of the workspace.
	Clear() error
}

// founder is the owner of a new workspace.
type founder note.PersonID

// RegisterPeople updates the copies of people and workspaces from the user service's events. In a
// new workspace, it creates the notes that welcome returns for its owner.
func RegisterPeople(in *inbox.Inbox, people func(inbox.Tx) People, groups func(inbox.Tx) Groups, workspaces func(inbox.Tx) Workspaces,
	welcome func(inbox.Tx, note.PersonID) error, now func() time.Time,
) {
	inbox.On(in, func(_ context.Context, tx inbox.Tx, e *userv1.UserRegistered) error {
		p, id := people(tx), note.PersonID(e.GetUserId())
		if e.GetRole() == "owner" {
			inbox.Gather(tx, founder(id), func(tx inbox.Tx, all []founder) error { return welcome(tx, note.PersonID(all[0])) })
		}
		if err := p.Named(id, e.GetName(), e.GetVersion()); err != nil {
			return err
		}
		if err := p.Activated(id, true, e.GetVersion()); err != nil {
			return err
		}
		return groups(tx).Joined(id, now())
	})
	inbox.On(in, func(_ context.Context, tx inbox.Tx, e *userv1.GroupChanged) error {
		members := make([]note.PersonID, len(e.GetMemberIds()))
		for i, m := range e.GetMemberIds() {
			members[i] = note.PersonID(m)
		}
		return groups(tx).Changed(note.Group{ID: note.GroupID(e.GetGroupId()), Name: e.GetName(), Members: members, Version: e.GetVersion()}, now())
	})
	inbox.On(in, func(_ context.Context, tx inbox.Tx, e *userv1.GroupDeleted) error {
		return groups(tx).Deleted(note.GroupID(e.GetGroupId()), now())
	})
	inbox.On(in, func(_ context.Context, tx inbox.Tx, e *userv1.UserRenamed) error {
		return people(tx).Named(note.PersonID(e.GetUserId()), e.GetName(), e.GetVersion())
	})
	inbox.On(in, func(_ context.Context, tx inbox.Tx, e *userv1.UserDeactivated) error {
		return people(tx).Activated(note.PersonID(e.GetUserId()), false, e.GetVersion())
	})
	inbox.On(in, func(_ context.Context, tx inbox.Tx, e *userv1.UserReactivated) error {
		return people(tx).Activated(note.PersonID(e.GetUserId()), true, e.GetVersion())
	})
	inbox.On(in, func(_ context.Context, tx inbox.Tx, e *userv1.UserDeleted) error {
		return people(tx).Deleted(note.PersonID(e.GetUserId()), note.PersonID(e.GetSuccessorId()), e.GetVersion(), now())
	})
	inbox.On(in, func(_ context.Context, tx inbox.Tx, e *workspacev1.WorkspaceApplied) error {
		return workspaces(tx).Applied(e.GetSlug(), e.GetTitle(), policyOf(e.GetPolicy()), e.GetVersion())
	})
	inbox.On(in, func(_ context.Context, tx inbox.Tx, _ *workspacev1.WorkspaceDeleted) error {
		return workspaces(tx).Deleted(now())
	})
	ignore[*userv1.SessionsRevoked](in) // only the gateway needs it
}

// policyOf returns the limits for notes from a workspace's policy. A missing or invalid value means
// no limit.
func policyOf(p *workspacev1.Policy) note.Policy {
	limits, retention := p.GetLimits(), p.GetRetention()
	return note.Policy{
		Notes:        max(0, limits.GetNotes()),
		Bytes:        max(0, limits.GetBytes()),
		TrashDays:    max(0, retention.GetTrashDays()),
		RevisionDays: max(0, retention.GetRevisionDays()),

		NotificationText: p.GetNotificationText(),
	}
}

// indexEvery is how often a note is indexed while people write in it.
const indexEvery = 2 * time.Second

// RegisterSearch updates the search index from the note service's own events.
func RegisterSearch(in *inbox.Inbox, index func(inbox.Tx) Index) {
	put := func(tx inbox.Tx, id string, version int32) error {
		inbox.Gather(tx, document{note.ID(id), version}, func(tx inbox.Tx, all []document) error {
			return index(tx).Put(newest(all))
		})
		return nil
	}
	inbox.On(in, func(_ context.Context, tx inbox.Tx, e *notev1.NoteCreated) error {
		return put(tx, e.GetNoteId(), e.GetVersion())
	})
	inbox.OnLatest(in, indexEvery, func(_ context.Context, tx inbox.Tx, e *notev1.NoteChanged) error {
		return put(tx, e.GetNoteId(), e.GetVersion())
	})
	discussed := func(tx inbox.Tx, id string) error {
		inbox.Gather(tx, note.ID(id), func(tx inbox.Tx, discussed []note.ID) error { return index(tx).Renew(discussed) })
		return nil
	}
	inbox.On(in, func(_ context.Context, tx inbox.Tx, e *notev1.ThreadChanged) error {
		return discussed(tx, e.GetNoteId())
	})
	inbox.On(in, func(_ context.Context, tx inbox.Tx, e *notev1.ThreadDeleted) error {
		return discussed(tx, e.GetNoteId())
	})
	inbox.On(in, func(_ context.Context, tx inbox.Tx, e *notev1.NoteDeleted) error {
		return index(tx).Remove(note.ID(e.GetNoteId()))
	})
	// Removes entries that were added while the workspace was being deleted.
	inbox.On(in, func(_ context.Context, tx inbox.Tx, _ *notev1.WorkspaceCleared) error { return index(tx).Clear() })
	// These events do not change the index: it contains no access rights, marks or trash.
	ignore[*notev1.NoteTrashed](in)
	ignore[*notev1.NoteRestored](in)
	ignore[*notev1.NoteShared](in)
	ignore[*notev1.NoteUnshared](in)
	ignore[*notev1.NoteOwnerChanged](in)
	ignore[*notev1.NotePinned](in)
	ignore[*notev1.NoteArchived](in)
	ignore[*notev1.AccessChanged](in)
	ignore[*notev1.AccessRequested](in)
	ignore[*notev1.NoteAudited](in)
	ignore[*notev1.NotificationsChanged](in)
	ignore[*notev1.NotificationsAdded](in)
	ignore[*notev1.NotificationsMissed](in)
}

// document is a version of a note.
type document struct {
	id      note.ID
	version int32
}

// newest returns the newest version of each note.
func newest(all []document) map[note.ID]int32 {
	versions := make(map[note.ID]int32, len(all))
	for _, d := range all {
		versions[d.id] = max(versions[d.id], d.version)
	}
	return versions
}

func ignore[M proto.Message](in *inbox.Inbox) {
	inbox.On(in, func(context.Context, inbox.Tx, M) error { return nil })
}
