package person

import (
	"context"
	"time"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/tenant"
)

// maxGuestDays limits how far away the end of a guest's access is.
const maxGuestDays = 365

// Errors that callers distinguish.
var (
	ErrGuest        = errs.Conflict("is-guest", "This is not possible for a guest.")
	ErrGuestExpired = errs.Unauthenticated("guest-expired", "Your access as a guest has ended. Please ask who invited you.")
	errDeactivated  = errs.Conflict("is-deactivated", "This is not possible for a deactivated person.")
)

// GuestEnd returns when a guest's access ends that lasts so many days. With 0, it returns the zero time: never.
func GuestEnd(now time.Time, days int) (time.Time, error) {
	switch {
	case days < 0 || days > maxGuestDays:
		return time.Time{}, errs.Invalid("invalid-expiry", "A guest stays for 1 to %d days, or with 0 without an end.", maxGuestDays).WithField("guestDays")
	case days == 0:
		return time.Time{}, nil
	}
	return now.Add(time.Duration(days) * 24 * time.Hour), nil
}

// Expired reports whether p is a guest whose time is over.
func (p Person) Expired(now time.Time) bool {
	return !p.GuestUntil.IsZero() && !now.Before(p.GuestUntil)
}

// requireMember returns an error unless p can take on notes or duties.
func (p Person) requireMember() error {
	switch {
	case p.Guest:
		return ErrGuest
	case !p.Active:
		return errDeactivated
	}
	return nil
}

// Standing contains what others decide about a person. nil keeps the current value.
type Standing struct {
	Admin     *bool
	GuestDays *int
}

// SetStanding appoints or dismisses an administrator, or says how long a guest stays.
func (p *People) SetStanding(ctx context.Context, by Actor, id ID, s Standing) (Person, error) {
	needed := ManagePeople
	if s.Admin != nil {
		needed = Appoint
	}
	if s == (Standing{}) {
		return Person{}, errs.Invalid("nothing-to-change", "Give admin or guestDays.")
	}
	if err := by.Require(needed); err != nil {
		return Person{}, err
	}
	return p.store.Update(ctx, by.Workspace, id, func(who *Person) (facts []Fact, err error) {
		if s.Admin != nil && *s.Admin != who.Admin {
			if err := who.setAdmin(*s.Admin); err != nil {
				return nil, err
			}
			facts = append(facts, Appointed{ID: id, Admin: who.Admin})
		}
		if s.GuestDays == nil {
			return facts, nil
		}
		if who.GuestUntil, err = GuestEnd(p.now(), *s.GuestDays); err == nil && !who.Guest {
			err = errs.Invalid("no-guest", "Only a guest's access ends by itself.").WithField("guestDays")
		}
		return append(facts, Prolonged{ID: id, Until: who.GuestUntil}), err
	})
}

func (p *Person) setAdmin(admin bool) error {
	if p.Role == Owner {
		return errs.Conflict("owner-stays", "The owner can do all that administrators can.")
	}
	if p.Admin = admin; admin {
		return p.requireMember()
	}
	return nil
}

// HandOver gives the workspace to another member. The actor stays an administrator.
func (p *People) HandOver(ctx context.Context, by Actor, to ID) error {
	if err := by.Require(Appoint); err != nil || to == by.ID {
		return err
	}
	return p.store.UpdateBoth(ctx, by.Workspace, by.ID, to, func(was, next *Person) ([]Fact, error) {
		if err := (Actor{Person: *was}).Require(Appoint); err != nil { // they may have handed it over meanwhile
			return nil, err
		}
		was.Admin = true
		return was.handOver(next)
	})
}

// MakeOwner is HandOver for those who run the installation, when the owner is gone. That one becomes an ordinary member.
func (p *People) MakeOwner(ctx context.Context, in tenant.ID, address string) (Person, error) {
	next, err := p.Find(ctx, in, address)
	if errs.KindOf(err) == errs.KindNotFound {
		err = errs.NotFound("not-found", "No active person in this workspace has this e-mail address.")
	}
	if err != nil || next.Role == Owner {
		return next, err
	}
	was, err := p.store.Owner(ctx, in)
	if err != nil {
		return next, err
	}
	return next, p.store.UpdateBoth(ctx, in, was.ID, next.ID, (*Person).handOver)
}

func (p *Person) handOver(next *Person) ([]Fact, error) {
	if p.Role != Owner {
		return nil, errs.Conflict("owner-stays", "The workspace has got another owner meanwhile.")
	}
	p.Role, next.Role, next.Admin = Member, Owner, false
	return []Fact{BecameOwner{ID: next.ID}}, next.requireMember()
}
