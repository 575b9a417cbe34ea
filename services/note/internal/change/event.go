package change

import (
	"time"

	"google.golang.org/protobuf/proto"

	"noteworks.dev/services/api/audience"
	"noteworks.dev/services/api/edit"
	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/mention"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/notification"
)

// Event is a domain event: what happened to a note. Only the types in this file are events, and the
// linter gochecksumtype fails if outcomeOf lacks one of them.
//
//sumtype:decl
type Event interface{ isEvent() }

// Created means that the note is new.
type Created struct{}

// Changed contains the new values; nil for unchanged ones.
type Changed struct {
	Title *string
	Body  *string
	Tags  *[]string
	// Before is the body that Edits began with.
	Before string
	// Edits are what changed the body, in order; each starts from the text after the one before.
	Edits []edit.Edit
	// Typed means that people typed the body. Such versions become one revision.
	Typed bool
	// Cleared means that much of a typed body was deleted, so the text before is a revision.
	Cleared bool
	// Roles has those of the people whom the edits mention.
	Roles map[note.PersonID]note.Role
}

// Trashed means that the note went to the trash, with all below it.
type Trashed struct{}

// Restored means that the note came out of the trash, with all that went there with it.
type Restored struct{}

// Destroyed means that the note was deleted permanently.
type Destroyed struct{}

// Moved means that the note has another parent or position.
type Moved struct{ Placed }

// Restricted means that the note is restricted now, or no longer.
type Restricted struct{ Placed }

// DraftCleared means that public links can show the note now.
type DraftCleared struct{}

// StatusChanged means that the note's verification, lock or retirement is another one.
type StatusChanged struct{}

// Placed is what a new place has done to the roles in a note.
type Placed struct {
	Had access.Holders
	// Kept means that the viewer got an editor's share, because they would have been less.
	Kept bool
}

// Pinned means that the viewer pinned or unpinned the note, which only they see.
type Pinned struct{}

// Archived means that the viewer archived or unarchived the note, which only they see.
type Archived struct{}

// SharedWithPerson means that a person's own role changed. With note.RoleNone, they lost it.
type SharedWithPerson struct {
	Person note.PersonID
	// Own is what they are given in the note. Had and Has are their roles before and after, whatever gives them.
	Own, Had, Has note.Role
	At            time.Time
	// WasRequested means that the share has ended a request for access.
	WasRequested bool
}

// SharedWithGroup means that a group's role changed. With note.RoleNone, it lost it.
type SharedWithGroup struct {
	Group access.Group
	// Own is what it is given in the note. Had and Has are its roles before and after, also those from above.
	Own, Had, Has note.Role
	At            time.Time
}

// OwnershipTransferred means that the viewer gave the note to its new owner.
type OwnershipTransferred struct{ At time.Time }

// OwnerRemoved means that the viewer was deleted or has left. If they owned the note, To owns it now.
type OwnerRemoved struct {
	To note.PersonID
	// NotifyAt is zero if To is not notified.
	NotifyAt time.Time
}

// AccessRequested means that the viewer has no role, and asks for one.
type AccessRequested struct{ At time.Time }

// Discussed means that threads of comments are new, have changed or are deleted. Notices are those of a new comment.
type Discussed struct {
	Messages []proto.Message
	Notices  []notification.Notice
}

// PropertiesSet means that the index has other properties for the note. It accompanies a Changed.
type PropertiesSet struct{}

func (Created) isEvent()              {}
func (Changed) isEvent()              {}
func (Trashed) isEvent()              {}
func (Restored) isEvent()             {}
func (Destroyed) isEvent()            {}
func (Moved) isEvent()                {}
func (DraftCleared) isEvent()         {}
func (StatusChanged) isEvent()        {}
func (Restricted) isEvent()           {}
func (Pinned) isEvent()               {}
func (Archived) isEvent()             {}
func (SharedWithPerson) isEvent()     {}
func (SharedWithGroup) isEvent()      {}
func (OwnershipTransferred) isEvent() {}
func (OwnerRemoved) isEvent()         {}
func (AccessRequested) isEvent()      {}
func (Discussed) isEvent()            {}
func (PropertiesSet) isEvent()        {}

// outcome is what follows from a domain event.
type outcome struct {
	events  []addressed
	audit   *notev1.NoteAudited // or nil
	notices []notification.Notice
}

// addressed is the message of an event with its audience.
type addressed struct {
	message  proto.Message
	audience audience.Audience
}

// outcomeOf is the table from domain events to what follows from them. n and holders are the state after it.
func outcomeOf(in note.WorkspaceID, n *note.Access, holders access.Holders, happened Event) (o outcome, err error) {
	id, version, actor := string(n.ID), n.Version, string(n.Viewer)
	to := func(who access.Holders, m proto.Message) []addressed {
		return []addressed{{m, audience.Audience{To: who.Set(in)}}}
	}
	only := access.Holders{}.With

	switch f := happened.(type) {
	case Created:
		o.events = to(holders.With(n.Owner), created(n))
	case Changed:
		var m *notev1.NoteChanged
		m, err = changed(n, f)
		o.events = to(holders, m)
		o.notices = mention.OfEdits(in, &n.Note, f.Before, f.Edits, f.Roles)
	case Trashed:
		o.events = to(holders, &notev1.NoteTrashed{NoteId: id, Version: version, ActorId: actor})
		o.audit = &notev1.NoteAudited{Action: "note.trashed"}
	case Restored:
		o.events = to(holders, &notev1.NoteRestored{NoteId: id, Version: version, ActorId: actor, Entry: entryOf(n)})
		o.audit = &notev1.NoteAudited{Action: "note.restored"}
	case Destroyed:
		o.events = to(only(n.Owner).With(n.TrashedBy), &notev1.NoteDeleted{NoteId: id, Version: version, ActorId: actor})
		o.audit = &notev1.NoteAudited{Action: "note.deleted"}
	case Moved:
		o = f.outcome(in, n, holders, &notev1.NoteMoved{NoteId: id, ActorId: actor}, "note.moved")
	case Restricted:
		action := map[bool]string{true: "note.restricted", false: "note.unrestricted"}[n.Restricted]
		o = f.outcome(in, n, holders, &notev1.NoteRestricted{NoteId: id, ActorId: actor, Restricted: n.Restricted}, action)
	case DraftCleared: // Locked.reloads has its events
	case StatusChanged:
		o.events = to(holders, &notev1.NoteStatusChanged{NoteId: id, ActorId: actor})
	case Pinned:
		o.events = to(only(n.Viewer), &notev1.NotePinned{NoteId: id, PersonId: actor, Pinned: n.Marks.Pinned})
	case Archived:
		o.events = to(only(n.Viewer), &notev1.NoteArchived{NoteId: id, PersonId: actor, Archived: n.Marks.Archived})
	case SharedWithPerson:
		o.events = to(holders.With(f.Person), roleMessage(n, f.Person, f.Has))
		o.audit = shareEntry(&notev1.NoteAudited{PersonId: string(f.Person)}, f.Own)
		if f.Had == note.RoleNone {
			o.notices = notice(n, f.At, notification.KindShare, only(f.Person))
		}
	case SharedWithGroup:
		group := access.Holders{{ID: string(f.Group.ID), IsGroup: true, Revision: f.Group.Revision}}
		others := holders.Without(string(f.Group.ID))
		o.events = append(newRoles(in, n, group.Set(in), others, f), to(others, &notev1.NoteGroupsChanged{NoteId: id, ActorId: actor})...)
		o.audit = shareEntry(&notev1.NoteAudited{GroupId: string(f.Group.ID)}, f.Own)
		if f.Had == note.RoleNone && f.Group.ID != note.Everybody(in) { // what everybody sees is no personal news
			o.notices = notice(n, f.At, notification.KindShare, group)
		}
	case OwnershipTransferred:
		o.events = to(holders, &notev1.NoteOwnerChanged{NoteId: id, Version: version, ActorId: actor, OwnerId: string(n.Owner)})
		o.audit = &notev1.NoteAudited{Action: "note.given", PersonId: string(n.Owner)}
		o.notices = notice(n, f.At, notification.KindShare, only(n.Owner))
	case OwnerRemoved:
		o.events = to(holders.With(n.Viewer), roleMessage(n, n.Viewer, note.RoleNone))
		if f.To != "" {
			o.events[0].message = &notev1.NoteOwnerChanged{NoteId: id, Version: version, ActorId: actor, OwnerId: string(f.To)}
		}
		if !f.NotifyAt.IsZero() {
			o.notices = notice(n, f.NotifyAt, notification.KindShare, only(f.To))
		}
	case AccessRequested:
		editors := holders.Between(note.RoleEditor, note.RoleOwner)
		o.events = to(editors, &notev1.AccessRequested{NoteId: id, PersonId: actor, Title: n.Title})
		o.notices = notice(n, f.At, notification.KindRequest, editors)
	case Discussed:
		for _, m := range f.Messages {
			o.events = append(o.events, to(holders, m)...)
		}
		o.notices = f.Notices
	case PropertiesSet:
		o.events = to(holders, &notev1.PropertiesChanged{NoteId: id})
	}
	return o, err
}

// ofAssistant returns the entries of the audit log that only an assistant's work gets, or nil.
func ofAssistant(happened Event) *notev1.NoteAudited {
	switch happened.(type) {
	case Created:
		return &notev1.NoteAudited{Action: "note.created"}
	case Changed:
		return &notev1.NoteAudited{Action: "note.edited"}
	case Discussed:
		return &notev1.NoteAudited{Action: "note.commented"}
	default:
		return nil
	}
}

// outcome tells those who see the note of its new place, and the others who saw it that they lost it.
func (f Placed) outcome(in note.WorkspaceID, n *note.Access, holders access.Holders, m proto.Message, action string) outcome {
	o := outcome{events: []addressed{{m, audience.Audience{To: holders.Set(in)}}}, audit: &notev1.NoteAudited{Action: action}}
	if lost := f.Had.Roles().Changed(holders.Roles()).Between(note.RoleNone, note.RoleNone); len(lost) > 0 {
		o.events = append(o.events, addressed{roleMessage(n, "", note.RoleNone), audience.Audience{To: lost.Set(in), Except: holders.Set(in)}})
	}
	if f.Kept {
		o.audit.PersonId, o.audit.Role = string(n.Viewer), note.RoleEditor.String()
	}
	return o
}

// newRoles returns an event for each role that members of a group have now and did not have before. others
// are the other holders.
func newRoles(in note.WorkspaceID, n *note.Access, group audience.Set, others access.Holders, f SharedWithGroup) (all []addressed) {
	add := func(role note.Role, to, within audience.Set, unchangedFrom note.Role) {
		if except := others.Between(unchangedFrom, note.RoleOwner).Set(in); !to.Empty() {
			all = append(all, addressed{roleMessage(n, "", role), audience.Audience{To: to, Within: within, Except: except}})
		}
	}
	if f.Has > f.Had {
		add(f.Has, group, audience.Set{}, f.Has)
		return all
	}
	// This one comes first: gateways send those who lose the note nothing that they have postponed.
	add(f.Has, group, audience.Set{}, f.Has+1)
	for kept := f.Has + 1; kept < f.Had; kept++ {
		add(kept, others.Between(kept, kept).Set(in), group, kept+1)
	}
	return all
}

func shareEntry(entry *notev1.NoteAudited, role note.Role) *notev1.NoteAudited {
	entry.Action = "note.unshared"
	if role != note.RoleNone {
		entry.Action, entry.Role = "note.shared", role.String()
	}
	return entry
}

// notice tells principals of what the viewer did.
func notice(n *note.Access, at time.Time, why notification.Kind, who access.Holders) []notification.Notice {
	one := notification.Notice{Cause: notification.Cause{Note: n.ID, By: n.Viewer, At: at, Why: why}, People: map[note.PersonID]notification.Kind{}}
	for _, h := range who {
		if h.IsGroup {
			one.Groups = append(one.Groups, note.GroupID(h.ID))
		} else {
			one.People[note.PersonID(h.ID)] = why
		}
	}
	return []notification.Notice{one}
}
