package account

import (
	"context"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/change"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/tenant"
)

// RoleUpdate has what others decide about a person. nil keeps the current value.
type RoleUpdate struct {
	Admin     *bool
	GuestDays *int
}

// UpdateRole appoints or dismisses an administrator, or says how long a guest stays.
func (s Accounts) UpdateRole(ctx context.Context, by person.Actor, id person.ID, u RoleUpdate) (person.Person, error) {
	needed := person.ManagePeople
	if u.Admin != nil {
		needed = person.Appoint
	}
	if u == (RoleUpdate{}) {
		return person.Person{}, errs.Invalid("nothing-to-change", "Give admin or guestDays.")
	}
	if err := by.Require(needed); err != nil {
		return person.Person{}, err
	}
	return change.DoPerson(ctx, s.DB, by.Workspace, id, func(p *person.Person) (events []change.Event, err error) {
		if u.Admin != nil && *u.Admin != p.Admin {
			events, err = setAdmin(p, *u.Admin)
		}
		if err != nil || u.GuestDays == nil {
			return events, err
		}
		if p.GuestUntil, err = person.GuestEnd(s.DB.Now(), *u.GuestDays); err == nil && !p.Guest {
			err = errs.Invalid("no-guest", "Only a guest's access can expire.").WithField("guestDays")
		}
		return append(events, change.GuestExtended{Person: *p}), err
	})
}

func setAdmin(p *person.Person, admin bool) ([]change.Event, error) {
	if p.Role == person.Owner {
		return nil, errs.Conflict("owner-stays", "The owner can do all that administrators can.")
	}
	if p.Admin = admin; admin {
		return []change.Event{change.AdminAppointed{Person: p.ID}}, p.RequireMember()
	}
	return []change.Event{change.AdminDismissed{Person: p.ID}}, nil
}

// TransferOwnership gives the workspace to another member. The actor stays an administrator.
func (s Accounts) TransferOwnership(ctx context.Context, by person.Actor, to person.ID) error {
	if err := by.Require(person.Appoint); err != nil || to == by.ID {
		return err
	}
	return s.doBoth(ctx, by.Workspace, by.ID, to, func(was, next *person.Person) ([]change.Event, error) {
		if err := (person.Actor{Person: *was}).Require(person.Appoint); err != nil { // they may have handed it over meanwhile
			return nil, err
		}
		was.Admin = true
		return transfer(was, next)
	})
}

// MakeOwner is TransferOwnership for those who run the installation, when the owner is gone. The
// previous owner becomes an ordinary member.
func (s Accounts) MakeOwner(ctx context.Context, in tenant.ID, address string) (person.Person, error) {
	next, err := s.Find(ctx, in, address)
	if errs.KindOf(err) == errs.KindNotFound {
		err = errs.NotFound("not-found", "No active person in this workspace has this e-mail address.")
	}
	if err != nil || next.Role == person.Owner {
		return next, err
	}
	previous, err := postgres.Get(ctx, s.DB, in, owner)
	if err != nil {
		return next, err
	}
	return next, s.doBoth(ctx, in, previous.ID, next.ID, func(was, next *person.Person) ([]change.Event, error) {
		events, err := transfer(was, next)
		return append(events, change.AdminDismissed{Person: was.ID}), err
	})
}

func transfer(from, to *person.Person) ([]change.Event, error) {
	if from.Role != person.Owner {
		return nil, errs.Conflict("owner-stays", "The workspace's owner has changed in the meantime.")
	}
	from.Role, to.Role, to.Admin = person.Member, person.Owner, false
	return []change.Event{change.OwnershipTransferred{From: from.ID, To: to.ID}}, to.RequireMember()
}
