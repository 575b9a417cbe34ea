package share

import (
	"context"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/change"
	"noteworks.dev/services/note/internal/directory"
	"noteworks.dev/services/note/internal/note"
)

// Give makes another person the owner of a tree. The actor stays an editor of all its notes.
func (s Shares) Give(ctx context.Context, actor note.Actor, id note.ID, to note.PersonID) (note.Access, error) {
	person, err := s.person(ctx, actor, id, to)
	if err != nil {
		return note.Access{}, err
	}
	return change.DoBranch(ctx, s.DB, actor, id, note.ToGive, func(tx *gorm.DB, n *note.Access, b change.Locked) (_ change.Event, err error) {
		switch {
		case n.Nested:
			return nil, errs.Conflict("not-at-top", "A tree has one owner. Transfer its top note, or move this note to the top first.")
		case !person.Active:
			return nil, directory.ErrNoPerson()
		case person.Guest:
			return nil, errs.Conflict("is-guest", "A guest cannot become an owner.").WithField("userId")
		case to == n.Owner:
			return nil, nil
		}
		if err := b.KeepOwner(*b.First()); err != nil {
			return nil, err
		}
		if err := b.Put(*b.First(), to); err != nil {
			return nil, err
		}
		*n, err = access.Read(tx, actor, id, note.ToRead)
		return change.OwnershipTransferred{At: s.DB.Now()}, err
	})
}
