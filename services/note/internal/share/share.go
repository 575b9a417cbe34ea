// Package share has the use cases that give and take roles: shares with people and with groups, requests
// for access, giving a tree away, and the hand-over of a deleted person's notes.
package share

import (
	"cmp"
	"context"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/change"
	"noteworks.dev/services/note/internal/directory"
	"noteworks.dev/services/note/internal/mark"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/notification"
	"noteworks.dev/services/note/internal/postgres"
)

// Users asks the user service for what the local copy lacks, because it is a moment old. Do not use it
// inside a transaction. It returns errs.NotFound for what the workspace does not have, and
// errs.Unavailable if the service does not respond.
type Users interface {
	Person(ctx context.Context, in note.WorkspaceID, id note.PersonID) (directory.Person, error)
	Group(ctx context.Context, in note.WorkspaceID, id note.GroupID) (access.GroupUpdate, error)
}

// Shares has the use cases.
type Shares struct {
	DB    *postgres.DB
	Users Users
}

// WithPerson gives a person a role.
func (s Shares) WithPerson(ctx context.Context, actor note.Actor, id note.ID, who note.PersonID, as note.Role) (share Share, err error) {
	person, err := s.person(ctx, actor, id, who)
	if err != nil {
		return Share{}, err
	}
	wasRequested := false
	_, err = change.DoBranch(ctx, s.DB, actor, id, note.ToShare, func(tx *gorm.DB, n *note.Access, b change.Locked) (change.Event, error) {
		switch {
		case who == n.Owner:
			return nil, errs.Invalid("already-owner", "The owner already has full access to the note.").WithField("userId")
		case !person.Active:
			return nil, directory.ErrNoPerson()
		}
		e, changed, err := s.setRole(tx, actor, b, who, as)
		if err != nil {
			return nil, err
		}
		wasRequested = e.WasRequested
		if share, err = shareOf(tx, actor, id, who); err != nil || !changed {
			return nil, err
		}
		return e, nil
	})
	if err != nil || !wasRequested {
		return share, err
	}
	return share, notification.Notifications{DB: s.DB}.ReadRequest(ctx, actor, id, who)
}

// EndWithPerson removes a person's own share. Everybody may remove theirs. They keep the role that groups
// and the notes above give them.
func (s Shares) EndWithPerson(ctx context.Context, actor note.Actor, id note.ID, who note.PersonID) error {
	want := note.ToShare
	if who == actor.Person {
		want = note.ToLeave
	}
	_, err := change.DoBranch(ctx, s.DB, actor, id, want, func(tx *gorm.DB, n *note.Access, b change.Locked) (change.Event, error) {
		if who == n.Owner {
			return nil, errs.Invalid("already-owner", "The owner cannot be removed from the note.").WithField("userId")
		}
		e, changed, err := s.setRole(tx, actor, b, who, note.RoleNone)
		switch {
		case err != nil || changed:
			return e, err
		case b.Holders.Roles()[string(who)].Role != note.RoleNone:
			return nil, errFromAbove().WithField("userId")
		case e.Has != note.RoleNone:
			return nil, errs.Conflict("shared-with-group", "This person sees the note as a member of a group.").WithField("userId")
		}
		return nil, errs.NotFound("share-not-found", "The note is not shared with this person.").WithField("userId")
	})
	return err
}

func errFromAbove() *errs.Error {
	return errs.Conflict("shared-above", "This share belongs to a note above. Remove it there, or restrict this note.")
}

// setRole sets a person's own role, which answers their request for access.
func (s Shares) setRole(tx *gorm.DB, actor note.Actor, b change.Locked, who note.PersonID, as note.Role) (e change.SharedWithPerson, changed bool, err error) {
	principals, err := access.ReadPrincipals(tx, who)
	if err != nil {
		return e, false, err
	}
	e = change.SharedWithPerson{Person: who, Own: as, Had: b.Roles().Highest(principals), At: s.DB.Now()}
	if changed, err = put(tx, b, string(who), false, as); err != nil {
		return e, false, err
	}
	e.Has = b.Roles().Highest(principals)
	ended := tx.Delete(&request{WorkspaceID: actor.Workspace, NoteID: b.First().ID, PersonID: who})
	e.WasRequested = ended.RowsAffected > 0
	return e, changed, ended.Error
}

// WithGroup gives the members of a group a role, now and when others join it.
func (s Shares) WithGroup(ctx context.Context, actor note.Actor, id note.ID, group note.GroupID, as note.Role) (share GroupShare, err error) {
	if err := s.learnGroup(ctx, actor, id, group); err != nil {
		return GroupShare{}, err
	}
	_, err = change.DoBranch(ctx, s.DB, actor, id, note.ToShare, func(tx *gorm.DB, _ *note.Access, b change.Locked) (change.Event, error) {
		e, changed, err := s.setGroupRole(tx, actor, b, group, as, ErrNoGroup())
		if err != nil {
			return nil, err
		}
		if share, err = groupShareOf(tx, actor, id, group); err != nil || !changed {
			return nil, err
		}
		return e, nil
	})
	return share, err
}

// EndWithGroup takes the role of a group back. Members who see the note in another way keep it.
func (s Shares) EndWithGroup(ctx context.Context, actor note.Actor, id note.ID, group note.GroupID) error {
	missing := errs.NotFound("share-not-found", "The note is not shared with this group.").WithField("groupId")
	_, err := change.DoBranch(ctx, s.DB, actor, id, note.ToShare, func(tx *gorm.DB, _ *note.Access, b change.Locked) (change.Event, error) {
		e, changed, err := s.setGroupRole(tx, actor, b, group, note.RoleNone, missing)
		switch {
		case err != nil || changed:
			return e, err
		case e.Has != note.RoleNone:
			return nil, errFromAbove().WithField("groupId")
		}
		return nil, missing
	})
	return err
}

// ErrNoGroup is the error for a group that does not exist or belongs to another workspace.
func ErrNoGroup() error {
	return errs.NotFound("group-not-found", "There is no such group in this workspace.").WithField("groupId")
}

// setGroupRole sets a group's role. It returns missing if there is no such group.
func (s Shares) setGroupRole(
	tx *gorm.DB, actor note.Actor, b change.Locked, group note.GroupID, as note.Role, missing error,
) (e change.SharedWithGroup, changed bool, err error) {
	held, found, err := access.HoldGroup(tx, actor.Workspace, group)
	if err != nil || !found {
		return e, false, cmp.Or(err, missing)
	}
	if changed, err = put(tx, b, string(group), true, as); err != nil {
		return e, false, err
	}
	return change.SharedWithGroup{
		Group: held, Own: as, Had: b.Holders.Roles()[string(group)].Role, Has: b.Roles()[string(group)].Role, At: s.DB.Now(),
	}, changed, nil
}

// put saves a grant, unless the note has it. People who lose notes lose their marks on them.
func put(tx *gorm.DB, b change.Locked, principal string, isGroup bool, as note.Role) (changed bool, err error) {
	if had, err := b.Granted(principal, isGroup); err != nil || had == as {
		return false, err
	}
	if err := b.Grant(principal, isGroup, as); err != nil || as != note.RoleNone {
		return true, err
	}
	return true, mark.ForgetLost(tx, b.Branch)
}

// person returns somebody with whom the actor wants to share a note. One who joined a moment ago is
// looked up and added to the copy, before any row is locked, and only for an actor who may share.
func (s Shares) person(ctx context.Context, actor note.Actor, id note.ID, who note.PersonID) (p directory.Person, err error) {
	known, err := postgres.Get(ctx, s.DB, actor.Workspace, func(tx *gorm.DB) (known bool, err error) {
		if p, known, err = directory.Find(tx, who); err == nil && !known {
			err = access.Check(tx, actor, id, note.ToShare)
		}
		return known, err
	})
	if err != nil || known {
		return p, err
	}
	if p, err = s.Users.Person(ctx, actor.Workspace, who); errs.KindOf(err) == errs.KindNotFound {
		return p, directory.ErrNoPerson()
	} else if err != nil {
		return p, err
	}
	return p, s.DB.In(ctx, actor.Workspace, func(tx *gorm.DB) error { return directory.Save(tx, p) })
}

// learnGroup is the same for a group.
func (s Shares) learnGroup(ctx context.Context, actor note.Actor, id note.ID, group note.GroupID) error {
	known, err := postgres.Get(ctx, s.DB, actor.Workspace, func(tx *gorm.DB) (known bool, err error) {
		if _, known, err = access.HoldGroup(tx, actor.Workspace, group); err == nil && !known {
			err = access.Check(tx, actor, id, note.ToShare)
		}
		return known, err
	})
	if err != nil || known {
		return err
	}
	found, err := s.Users.Group(ctx, actor.Workspace, group)
	if errs.KindOf(err) == errs.KindNotFound {
		return ErrNoGroup()
	} else if err != nil {
		return err
	}
	return s.DB.In(ctx, actor.Workspace, func(tx *gorm.DB) error {
		events, err := access.UpdateGroup(tx, actor.Workspace, found, s.DB.Now())
		if err != nil {
			return err
		}
		return s.DB.Outbox.Append(tx, events...)
	})
}
