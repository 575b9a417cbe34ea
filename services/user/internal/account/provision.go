package account

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/change"
	"noteworks.dev/services/user/internal/invitation"
	"noteworks.dev/services/user/internal/mail"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/postgres"
)

// Spec is the state that an identity provider wants a person to have.
type Spec struct {
	person.Provisioned
	Email  person.Email
	Name   person.Name
	Active *bool // nil keeps the current value
}

var errOwnerProvisioned = errs.Conflict("owner-stays",
	"SCIM cannot deactivate or delete the workspace's owner, or change their address. Hand the workspace over first.")

// Provision creates a member, who is active unless spec says otherwise. It adopts a member with that
// address whom SCIM has never written. If SCIM had deleted the same person, it lists them again.
func (s Accounts) Provision(ctx context.Context, by person.Actor, spec Spec) (p person.Person, err error) {
	if err := by.Require(person.Provision); err != nil {
		return p, err
	}
	spec.Active = cmp.Or(spec.Active, new(true))
	err = change.Do(ctx, s.DB, by.Workspace, func(tx *gorm.DB) ([]change.Event, error) {
		limit, err := lockLimit(tx)
		if err != nil {
			return nil, err
		}
		var joined, events []change.Event
		p, err = person.ByEmail(postgres.ForUpdate(tx), spec.Email)
		switch {
		case err == nil:
			err = spec.requireSame(p)
		case errors.Is(err, person.ErrNotFound):
			p = person.New(by.Workspace, spec.Email, spec.Name, s.DB.Now())
			if joined, err = invitation.Join(tx, p); err == nil && *spec.Active {
				err = limit.Check()
			}
		}
		if err != nil {
			return nil, err
		}
		p, events, err = change.Update(tx, p.ID, func(p *person.Person) ([]change.Event, error) { return spec.apply(tx, p, limit) })
		return append(joined, events...), err
	})
	return p, err
}

// requireSame returns an error unless spec is about p: an active member whom SCIM has never written, or
// somebody whom it has deleted. For those who are gone, an address is no proof, because a new colleague may
// get it. Without an external id, somebody has to reactivate p first.
func (spec Spec) requireSame(p person.Person) error {
	switch was := p.Provisioned; {
	case p.Guest:
		return errs.Conflict("email-taken", "A guest has this e-mail address. Delete them on the page People first.")
	case was.UserName != "" && !was.Unlisted:
		return person.ErrEmailTaken
	case was.ExternalID == "" && !p.Active:
		return errs.Conflict("email-taken", "Somebody who has left has this e-mail address. On the page People, reactivate them if this is the same person, or else delete them.")
	case was.ExternalID != "" && was.ExternalID != spec.ExternalID:
		return errs.Conflict("email-taken", "Somebody who has left has this e-mail address. Delete them on the page People first.")
	}
	return nil
}

// Reprovision changes a person whom SCIM sees. specOf gets the locked person, and may be called again.
func (s Accounts) Reprovision(ctx context.Context, by person.Actor, id person.ID, specOf func(person.Person) (Spec, error)) (p person.Person, err error) {
	err = change.Do(ctx, s.DB, by.Workspace, func(tx *gorm.DB) (events []change.Event, err error) {
		p, events, err = updateWithLimit(tx, id, func(p *person.Person, limit person.MemberLimit) ([]change.Event, error) {
			spec, err := specOf(*p)
			if err := cmp.Or(by.Require(person.Provision), p.RequireListed(), err); err != nil {
				return nil, err
			}
			return spec.apply(tx, p, limit)
		})
		return events, err
	})
	return p, err
}

// apply is the one way in which SCIM reactivates. Providers say "active" with every change, so that
// never undoes a decision of the owner or an administrator.
func (spec Spec) apply(tx *gorm.DB, p *person.Person, limit person.MemberLimit) ([]change.Event, error) {
	deactivates := spec.Active != nil && !*spec.Active
	if p.Role == person.Owner && (spec.Email != p.Email || deactivates) {
		return nil, errOwnerProvisioned
	}
	events, err := adopt(tx, p)
	if err != nil {
		return nil, err
	}
	p.Provisioned = spec.Provisioned
	events = slices.Concat(events, setEmail(p, spec.Email, mail.Post{}), rename(p, spec.Name))
	switch {
	case deactivates:
		return append(events, deactivate(p)...), nil
	case spec.Active == nil || p.DeactivatedHere || p.HasLeft():
		return events, nil
	}
	back, err := reactivate(p, limit)
	return append(events, back...), err
}

// adopt treats SCIM's first write of a person like their first sign-in at the provider, unless that has
// happened. Otherwise the provider's groups would go to whoever has signed up with the address.
func adopt(tx *gorm.DB, p *person.Person) ([]change.Event, error) {
	if p.Provisioned.UserName != "" {
		return nil, nil
	}
	var accounts int64
	if err := tx.Table("identities").Where("person_id = ? and link_hash = ''", p.ID).Count(&accounts).Error; err != nil || accounts > 0 {
		return nil, err
	}
	return change.Reclaim(p, ""), nil
}
