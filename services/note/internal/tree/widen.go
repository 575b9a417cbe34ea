package tree

import (
	"context"
	"slices"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/change"
	"noteworks.dev/services/note/internal/note"
)

func errWidens() error {
	return errs.Forbidden("would-share", "This move would give more people access to the note. Only a person in the app can do that.")
}

// checkNotPublished refuses a move below a public link to an actor who may not share. It asks the user service, so it
// comes before the transaction.
func (t Trees) checkNotPublished(ctx context.Context, actor note.Actor, id note.ID, to Target) error {
	if !actor.Restrictions.NoSharing {
		return nil
	}
	p, err := t.Preview(ctx, actor, id, to)
	if err == nil && p.Public {
		return errWidens()
	}
	return err
}

// CheckRestore refuses a note in the trash to an actor who may not share, if the public link of a note above would
// show it. The link may have been made while the note was in the trash. Do not call it inside a transaction.
func (t Trees) CheckRestore(ctx context.Context, actor note.Actor, id note.ID) error {
	if !actor.Restrictions.NoSharing {
		return nil
	}
	public, err := t.publishedAbove(ctx, actor, id, note.ToRestore)
	if err == nil && public {
		return errs.Forbidden("would-share", "A public link would show this note. Only a person in the app can restore it.")
	}
	return err
}

// checkNotShared refuses a place that gives somebody a higher role to an actor who may not share.
func checkNotShared(tx *gorm.DB, actor note.Actor, b change.Locked, at access.Place, owner note.PersonID) error {
	if !actor.Restrictions.NoSharing {
		return nil
	}
	roles, err := newRoles(tx, actor, b.Holders.Roles(), at, owner)
	if err == nil && slices.ContainsFunc(roles, func(r NewRole) bool { return r.Has > r.Had }) {
		return errWidens()
	}
	return err
}
