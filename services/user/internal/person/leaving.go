package person

import (
	"cmp"
	"context"
	"errors"
	"time"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/tenant"
)

// Leaving says how far it is with the notes of a person who has left. Names are part of the API.
type Leaving string

// The steps of leaving.
const (
	Staying Leaving = ""
	Started Leaving = "started" // their notes wait for a successor, without an end
	Sealed  Leaving = "sealed"  // their private notes wait
	Done    Leaving = "done"
)

// Fate is what happens to private notes. It is part of the event's contract.
type Fate string

// The fates.
const (
	Kept       Fate = "keep"
	HandedOver Fate = "hand-over"
	Erased     Fate = "delete"
)

// sealTime is how long private notes wait.
const sealTime = 30 * 24 * time.Hour

var errOwnSuccessor = errs.Conflict("own-successor", "Please choose another person.")

// Deactivate keeps a person out.
func (p *People) Deactivate(ctx context.Context, by Actor, id ID) error {
	_, err := p.store.Update(ctx, by.Workspace, id, func(who *Person) ([]Fact, error) { return who.Deactivate(by.ID), by.mayAdminister(who) })
	return err
}

// Reactivate lets a person in again if the limit allows it. They have their sealed notes back.
func (p *People) Reactivate(ctx context.Context, by Actor, id ID) error {
	_, err := p.store.Reactivate(ctx, by.Workspace, id, func(who *Person, limit MemberLimit) ([]Fact, error) {
		if err := by.mayAdminister(who); err != nil {
			return nil, err
		}
		if !who.Active && who.Expired(p.now()) {
			who.GuestUntil = time.Time{}
		}
		return who.Reactivate(by.ID, limit)
	})
	return err
}

// Delete permanently deletes a person. All their notes go to the workspace's owner, whoever does it.
func (p *People) Delete(ctx context.Context, by Actor, id ID) error {
	owner, err := p.store.Owner(ctx, by.Workspace)
	if err != nil {
		return err
	}
	return p.store.Delete(ctx, by.Workspace, id, func(who *Person) ([]Fact, error) {
		if who.Leaving == Sealed { // deleting hands the sealed notes over
			if err := by.RequireSession(); err != nil {
				return nil, err
			}
		}
		return []Fact{
			Deleted{ID: id, Actor: by.ID, Successor: owner.ID, Version: who.Version + 1},
			SessionsEnded{ID: id, Reason: WasDeleted},
		}, by.mayAdminister(who)
	})
}

// Leave keeps a person out, gives the notes that they shared to a successor, and seals the others. An administrator
// cannot be the successor by their own choice. A second call changes nothing.
func (p *People) Leave(ctx context.Context, by Actor, id, successor ID) error {
	switch err := by.Require(ManagePeople); {
	case err != nil:
		return err
	case successor == id:
		return errOwnSuccessor
	case successor == by.ID && by.Role != Owner:
		return errs.Forbidden("own-successor", "Only the workspace's owner can make you the successor. Please choose another person.")
	}
	return p.store.UpdateBoth(ctx, by.Workspace, id, successor, func(who, next *Person) ([]Fact, error) {
		if err := cmp.Or(by.mayAdminister(who), next.requireMember()); err != nil || who.Leaving == Sealed || who.Leaving == Done {
			return nil, err
		}
		who.Leaving, who.SealedUntil, who.Admin = Sealed, p.now().Add(sealTime), false
		return append(who.Deactivate(by.ID), Left{ID: id, Successor: successor, Private: Kept}), nil
	})
}

// Unseal gives the sealed notes of a person to a member.
func (p *People) Unseal(ctx context.Context, by Actor, id, to ID) error {
	switch err := by.Require(Unseal); {
	case err != nil:
		return err
	case to == id:
		return errOwnSuccessor
	}
	return p.store.UpdateBoth(ctx, by.Workspace, id, to, func(who, next *Person) ([]Fact, error) {
		if who.Leaving != Sealed {
			return nil, errs.Conflict("not-sealed", "This person has no sealed notes.")
		}
		who.Leaving, who.SealedUntil = Done, time.Time{}
		return []Fact{Left{ID: id, Successor: to, Private: HandedOver}}, next.requireMember()
	})
}

// EndOverdue deactivates the guests whose time is over, and deletes the notes that have been sealed for their time.
func (p *People) EndOverdue(ctx context.Context, in tenant.ID) error {
	now := p.now()
	ids, err := p.store.Overdue(ctx, in, now)
	if err != nil || len(ids) == 0 {
		return err
	}
	owner, err := p.store.Owner(ctx, in)
	if err != nil {
		return err
	}
	for _, id := range ids {
		_, err := p.store.Update(ctx, in, id, func(who *Person) (facts []Fact, _ error) {
			if who.Expired(now) {
				facts = who.Deactivate("")
			}
			if who.Leaving == Sealed && !now.Before(who.SealedUntil) {
				who.Leaving, who.SealedUntil = Done, time.Time{}
				facts = append(facts, Left{ID: id, Successor: owner.ID, Private: Erased})
			}
			return facts, nil
		})
		if err != nil && !errors.Is(err, ErrNotFound) {
			return err
		}
	}
	return nil
}
