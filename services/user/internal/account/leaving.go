package account

import (
	"cmp"
	"context"
	"errors"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/user/internal/change"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/tenant"
)

// This file has every way in which a person leaves, in the order of the steps. The table in package
// change says what each event revokes and publishes.

const (
	// sealTime is how long the private notes of a leaver wait.
	sealTime = 30 * 24 * time.Hour
	// guestReturn is how long an expired guest stays after a reactivation.
	guestReturn = 30 * 24 * time.Hour
)

var errOwnSuccessor = errs.Conflict("own-successor", "Please choose another person.")

// deactivate is the first step of each way. For a deactivated person, it changes nothing.
func deactivate(p *person.Person) []change.Event {
	if !p.Active {
		return nil
	}
	p.Active = false
	p.Version++
	return []change.Event{change.Deactivated{Person: *p}}
}

// Deactivate signs a person out everywhere and keeps them out. Their notes stay.
func (s Accounts) Deactivate(ctx context.Context, by person.Actor, id person.ID) error {
	_, err := change.DoPerson(ctx, s.DB, by.Workspace, id, func(p *person.Person) ([]change.Event, error) {
		p.DeactivatedHere = true
		return deactivate(p), by.MayAdminister(*p)
	})
	return err
}

// Unlist is a deletion by SCIM. It deactivates a person, whose notes then wait for Leave.
func (s Accounts) Unlist(ctx context.Context, by person.Actor, id person.ID) error {
	_, err := change.DoPerson(ctx, s.DB, by.Workspace, id, func(p *person.Person) ([]change.Event, error) {
		if p.Role == person.Owner {
			return nil, errOwnerProvisioned
		}
		if err := cmp.Or(by.Require(person.Provision), p.RequireListed()); err != nil {
			return nil, err
		}
		p.Provisioned.Unlisted, p.Leaving, p.Admin = true, cmp.Or(p.Leaving, person.Started), false
		return deactivate(p), nil
	})
	return err
}

// Leave deactivates a person, gives the notes that they shared or published as a site to a successor, and seals the
// others. An administrator cannot be the successor by their own choice. A second call changes nothing.
func (s Accounts) Leave(ctx context.Context, by person.Actor, id, successor person.ID) error {
	switch err := by.Require(person.ManagePeople); {
	case err != nil:
		return err
	case successor == id:
		return errOwnSuccessor
	case successor == by.ID && by.Role != person.Owner:
		return errs.Forbidden("own-successor", "Only the workspace's owner can make you the successor. Please choose another person.")
	}
	return s.doBoth(ctx, by.Workspace, id, successor, func(p, next *person.Person) ([]change.Event, error) {
		if err := cmp.Or(by.MayAdminister(*p), next.RequireMember()); err != nil || p.HasLeft() {
			return nil, err
		}
		p.Leaving, p.SealedUntil, p.Admin, p.DeactivatedHere = person.Sealed, s.DB.Now().Add(sealTime), false, true
		return append(deactivate(p), change.Left{Person: id, Successor: successor, PrivateNotes: change.KeepSealed}), nil
	})
}

// Unseal gives the sealed notes of a person to a member.
func (s Accounts) Unseal(ctx context.Context, by person.Actor, id, to person.ID) error {
	switch err := by.Require(person.Unseal); {
	case err != nil:
		return err
	case to == id:
		return errOwnSuccessor
	}
	return s.doBoth(ctx, by.Workspace, id, to, func(p, next *person.Person) ([]change.Event, error) {
		if p.Leaving != person.Sealed {
			return nil, errs.Conflict("not-sealed", "This person has no sealed notes.")
		}
		p.Leaving, p.SealedUntil = person.Done, time.Time{}
		return []change.Event{change.Left{Person: id, Successor: to, PrivateNotes: change.HandOver}}, next.RequireMember()
	})
}

// EndOverdue is the job that deactivates expired guests, and deletes the notes that have been sealed
// for their time.
type EndOverdue struct{}

// Kind implements job.Job.
func (EndOverdue) Kind() string { return "end-overdue" }

// Queue implements job.Job.
func (EndOverdue) Queue() string { return job.Default }

// EndOverdue runs the job.
func (s Accounts) EndOverdue(ctx context.Context, in tenant.ID, _ EndOverdue) error {
	now := s.DB.Now()
	due, err := postgres.List[person.Person](ctx, s.DB, in, func(tx *gorm.DB) *gorm.DB {
		return tx.Where("active and guest_until <= ? or sealed_until <= ?", now, now)
	})
	if err != nil || len(due) == 0 {
		return err
	}
	successor, err := postgres.Get(ctx, s.DB, in, owner)
	if err != nil {
		return err
	}
	for _, one := range due {
		_, err := change.DoPerson(ctx, s.DB, in, one.ID, func(p *person.Person) (events []change.Event, _ error) {
			if p.Expired(now) {
				events = deactivate(p)
			}
			if p.Leaving == person.Sealed && !now.Before(p.SealedUntil) {
				p.Leaving, p.SealedUntil = person.Done, time.Time{}
				events = append(events, change.Left{Person: p.ID, Successor: successor.ID, PrivateNotes: change.Erase})
			}
			return events, nil
		})
		if err != nil && !errors.Is(err, person.ErrNotFound) {
			return err
		}
	}
	return nil
}

// Delete permanently deletes a person. All their notes go to the workspace's owner, whoever does it.
func (s Accounts) Delete(ctx context.Context, by person.Actor, id person.ID) error {
	return change.Do(ctx, s.DB, by.Workspace, func(tx *gorm.DB) ([]change.Event, error) {
		p, err := person.Lock(tx, id)
		if err := cmp.Or(err, by.MayAdminister(p)); err != nil {
			return nil, err
		}
		if err := by.RequireSession(); err != nil && p.Leaving == person.Sealed { // no token hands over sealed notes
			return nil, err
		}
		successor, err := owner(tx)
		if err != nil {
			return nil, err
		}
		if err := change.ReleaseSites(tx, id); err != nil {
			return nil, err
		}
		return []change.Event{change.Deleted{Person: p, Successor: successor.ID}}, tx.Delete(&p).Error
	})
}

// Reactivate lets a person in again if the limit allows it. They get their sealed notes back, but
// nothing that was revoked.
func (s Accounts) Reactivate(ctx context.Context, by person.Actor, id person.ID) error {
	return change.Do(ctx, s.DB, by.Workspace, func(tx *gorm.DB) ([]change.Event, error) {
		_, events, err := updateWithLimit(tx, id, func(p *person.Person, limit person.MemberLimit) ([]change.Event, error) {
			if err := by.MayAdminister(*p); err != nil {
				return nil, err
			}
			if now := s.DB.Now(); !p.Active && p.Expired(now) {
				p.GuestUntil = now.Add(guestReturn)
			}
			return reactivate(p, limit)
		})
		return events, err
	})
}

func reactivate(p *person.Person, limit person.MemberLimit) ([]change.Event, error) {
	if p.Active {
		return nil, nil
	}
	if err := limit.Check(); err != nil {
		return nil, err
	}
	p.Active, p.DeactivatedHere, p.Leaving, p.SealedUntil = true, false, person.Staying, time.Time{}
	p.Version++
	return []change.Event{change.Reactivated{Person: *p}}, nil
}
