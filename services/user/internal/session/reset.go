package session

import (
	"cmp"
	"context"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/change"
	"noteworks.dev/services/user/internal/factor"
	"noteworks.dev/services/user/internal/mail"
	"noteworks.dev/services/user/internal/onetime"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/tenant"
)

// AllowReset returns a code with which the person can replace a forgotten password once, until a
// time. It replaces an earlier code. Only the owner may do this.
func (s *Sessions) AllowReset(ctx context.Context, by person.Actor, id person.ID) (onetime.Code, time.Time, error) {
	if err := by.Require(person.ResetPasswords); err != nil {
		return onetime.None, time.Time{}, err
	}
	p, code, err := s.allowReset(ctx, by.Workspace, id)
	return code, p.Reset.Until, err
}

// AllowResetOf is AllowReset for those who run the installation. It also works for the owner.
func (s *Sessions) AllowResetOf(ctx context.Context, in tenant.ID, address string) (person.Person, onetime.Code, error) {
	email, err := person.ParseEmail(address)
	if err != nil {
		return person.Person{}, onetime.None, err
	}
	p, err := s.find(ctx, in, "email in ?", email.Spellings())
	switch {
	case err != nil:
		return p, onetime.None, err
	case p.ID == "":
		return p, onetime.None, errs.NotFound("not-found", "Nobody in this workspace has this e-mail address.")
	case !p.Active:
		return p, onetime.None, errs.NotFound("not-found", "This person is deactivated. The owner can reactivate them on the page People.")
	}
	return s.allowReset(ctx, in, p.ID)
}

func (s *Sessions) allowReset(ctx context.Context, in tenant.ID, id person.ID) (person.Person, onetime.Code, error) {
	if err := s.requirePassword(ctx, in); err != nil {
		return person.Person{}, onetime.None, err
	}
	code := onetime.New()
	changed, err := change.DoPerson(ctx, s.DB, in, id, func(p *person.Person) ([]change.Event, error) {
		return []change.Event{change.ResetAllowed{Person: p.ID}}, p.AllowReset(code, s.DB.Now())
	})
	return changed, code, err
}

// SendReset sends a code to the active person with this address, if there is one. The response and
// its time are the same for any other address.
func (s *Sessions) SendReset(ctx context.Context, in tenant.ID, email person.Email, post mail.Post) error {
	if err := s.requirePassword(ctx, in); err != nil {
		return err
	}
	code := onetime.New()
	return change.Do(ctx, s.DB, in, func(tx *gorm.DB) ([]change.Event, error) {
		nobody := person.Person{ID: postgres.NewID[person.ID](), Active: true} // causes the same work, and a message without a recipient
		query := postgres.ForUpdate(tx).Where("email in ? and active", email.Spellings())
		was, err := postgres.Take[person.Person](query, nil)
		if err != nil {
			return nil, err
		}
		was = cmp.Or(was, nobody)
		p := was
		if err := p.AllowReset(code, s.DB.Now()); err != nil {
			return nil, err
		}
		return []change.Event{change.ResetRequested{Person: p, Code: code, Post: post}}, person.Save(tx, was, p)
	})
}

// Reset replaces the person's password, ends all their sessions and signs them in. With reclaim, it
// also revokes all that they have issued. It returns person.ErrResetInvalid for a code that
// AllowReset did not return, or that is no longer valid. Nothing changes before the second factor is proved.
func (s *Sessions) Reset(
	ctx context.Context, in tenant.ID, from Client, id person.ID, code onetime.Code, password string, reclaim bool, proof factor.Proof,
) (SignedIn, error) {
	if err := cmp.Or(person.CheckPassword("password", password, "", ""), proof.Check()); err != nil { // also for an unknown code
		return SignedIn{}, err
	}
	if err := s.requirePassword(ctx, in); err != nil {
		return SignedIn{}, err
	}
	p, err := s.find(ctx, in, "id = ?", id)
	if err != nil {
		return SignedIn{}, err
	}
	if err := p.MayReset(code, s.DB.Now()); err != nil { // hashing is expensive
		return SignedIn{}, err
	}
	if err := person.CheckPassword("password", password, p.Email, p.Name); err != nil {
		return SignedIn{}, err
	}
	next, err := s.Hasher.Hash(ctx, password)
	if err != nil {
		return SignedIn{}, err
	}
	codes, err := s.secondStep(ctx, p, from, proof)
	if err != nil {
		return SignedIn{}, err
	}
	// The new session is spared by its id: it may begin in the millisecond in which the others end.
	keep := string(s.newID())
	p, err = change.DoPerson(ctx, s.DB, in, id, func(p *person.Person) ([]change.Event, error) {
		if err := p.MayReset(code, s.DB.Now()); err != nil {
			return nil, err
		}
		if p.Password = next; reclaim {
			return []change.Event{change.AccountReclaimed{Person: *p, Keep: keep, By: p.ID}}, nil
		}
		return []change.Event{change.PasswordChanged{Person: p.ID, Keep: keep}}, nil
	})
	if err != nil {
		return SignedIn{}, err
	}
	signed, err := s.open(ctx, ID(keep), p, from, nil, unchanged(next))
	signed.RecoveryCodes = codes
	return signed, err
}
