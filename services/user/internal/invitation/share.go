package invitation

import (
	"context"
	"slices"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/postgres"
)

// maxShares limits the notes of one invitation.
const maxShares = 50

var errRole = errs.Invalid("invalid-role", "A role is viewer, commenter or editor.")

func isRole(role string) bool {
	return slices.Contains([]string{"viewer", "commenter", "editor"}, role)
}

// Shares returns the notes that the person gets when they join.
func (i *Invitation) Shares() []person.PendingShare {
	if i.Guest != nil {
		return i.Guest.Shares
	}
	return i.MemberShares
}

func (i *Invitation) setShares(shares []person.PendingShare) error {
	switch {
	case len(shares) > maxShares:
		return errs.Conflict("too-many-shares",
			"An invitation has at most %d notes. Share more when the person has joined.", maxShares)
	case i.Guest != nil:
		i.Guest.Shares = shares
	default:
		i.MemberShares = shares
	}
	return nil
}

func of(note string) func(person.PendingShare) bool {
	return func(s person.PendingShare) bool { return s.Note == note }
}

// inherit takes over the pending shares of i's issuer from an earlier invitation. It drops those of others,
// because the issuer has the new code and could join with it.
func (i *Invitation) inherit(earlier Invitation) error {
	shares := i.Shares()
	for _, had := range earlier.Shares() {
		if had.By == i.CreatedBy && !slices.ContainsFunc(shares, of(had.Note)) {
			shares = append(shares, had)
		}
	}
	return i.setShares(shares)
}

// Share gives an invited person a role in a note when they join. The invitation keeps its link. The caller
// checks that the actor may share the note. Adding a note also needs person.ManagePeople.
func (s Invitations) Share(ctx context.Context, by person.Actor, id ID, note, role string) error {
	if !isRole(role) {
		return errRole.WithField("role")
	}
	return s.changeShares(ctx, by, id, func(shares []person.PendingShare) ([]person.PendingShare, error) {
		if !slices.ContainsFunc(shares, of(note)) && !by.Can(person.ManagePeople) {
			return nil, ErrNotFound
		}
		return append(slices.DeleteFunc(shares, of(note)), person.PendingShare{Note: note, Role: role, By: by.ID}), nil
	})
}

// Unshare takes a note out of an invitation, which stays open. The caller checks as for Share.
func (s Invitations) Unshare(ctx context.Context, by person.Actor, id ID, note string) error {
	return s.changeShares(ctx, by, id, func(shares []person.PendingShare) ([]person.PendingShare, error) {
		if !slices.ContainsFunc(shares, of(note)) {
			return nil, ErrNotFound
		}
		return slices.DeleteFunc(shares, of(note)), nil
	})
}

func (s Invitations) changeShares(
	ctx context.Context, by person.Actor, id ID, change func([]person.PendingShare) ([]person.PendingShare, error),
) error {
	return s.DB.In(ctx, by.Workspace, func(tx *gorm.DB) error {
		open := postgres.ForUpdate(tx).Where("id = ? and email <> ? and expires_at > ?", id, Anybody, s.DB.Now())
		i, err := postgres.Take[Invitation](open, ErrNotFound)
		if err != nil {
			return err
		}
		shares, err := change(i.Shares())
		if err != nil {
			return err
		}
		if err := i.setShares(shares); err != nil {
			return err
		}
		return tx.Select("guest", "member_shares").Updates(&i).Error
	})
}

// Pending is the share of an open invitation.
type Pending struct {
	Invitation
	Share person.PendingShare
}

// PendingOf returns the shares of these notes, in their order. The caller checks that the actor may know them.
func (s Invitations) PendingOf(ctx context.Context, by person.Actor, notes []string) ([]Pending, error) {
	open, err := postgres.List[Invitation](ctx, s.DB, by.Workspace, func(tx *gorm.DB) *gorm.DB {
		return tx.Where("expires_at > ? and coalesce(guest -> 'shares', member_shares) is not null", s.DB.Now()).
			Order("email")
	})
	var found []Pending
	for _, note := range notes {
		for _, i := range open {
			if at := slices.IndexFunc(i.Shares(), of(note)); at >= 0 {
				found = append(found, Pending{Invitation: i, Share: i.Shares()[at]})
			}
		}
	}
	return found, err
}
