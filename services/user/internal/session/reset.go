package session

import (
	"cmp"
	"context"
	"errors"
	"time"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/factor"
	"noteworks.dev/services/user/internal/mail"
	"noteworks.dev/services/user/internal/onetime"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/tenant"
)

// AllowReset returns a code with which the person can replace a forgotten password once, until a
// time. It replaces an earlier code. Only the owner may do this.
func (s *Sessions) AllowReset(ctx context.Context, by person.Actor, id person.ID) (onetime.Code, time.Time, error) {
	if err := by.Require(person.ResetPasswords); err != nil {
		return onetime.None, time.Time{}, err
	}
	p, code, err := s.allowReset(ctx, by.Workspace, id, by.ID)
	return code, p.Reset.Until, err
}

// AllowResetOf is AllowReset for those who run the installation. It also works for the owner.
func (s *Sessions) AllowResetOf(ctx context.Context, in tenant.ID, address string) (person.Person, onetime.Code, error) {
	email, err := person.ParseEmail(address)
	if err != nil {
		return person.Person{}, onetime.None, err
	}
	p, err := s.store.PersonByEmail(ctx, in, email)
	switch {
	case errors.Is(err, person.ErrNotFound):
		return p, onetime.None, errs.NotFound("not-found", "Nobody in this workspace has this e-mail address.")
	case err != nil:
		return p, onetime.None, err
	case !p.Active:
		return p, onetime.None, errs.NotFound("not-found", "This person is deactivated. The owner can reactivate them on the page People.")
	}
	return s.allowReset(ctx, in, p.ID, "")
}

func (s *Sessions) allowReset(ctx context.Context, in tenant.ID, id, by person.ID) (person.Person, onetime.Code, error) {
	if err := s.requirePassword(ctx, in); err != nil {
		return person.Person{}, onetime.None, err
	}
	code := onetime.New()
	changed, err := s.store.Update(ctx, in, id, func(p *person.Person) ([]person.Fact, error) {
		return []person.Fact{person.ResetAllowed{ID: p.ID, Actor: by}}, p.AllowReset(code, s.cfg.Now())
	})
	return changed, code, err
}

// SendReset sends a code to the person with this address, if there is one. The answer and its time
// are the same for an address without an account.
func (s *Sessions) SendReset(ctx context.Context, in tenant.ID, address string, post mail.Post) error {
	email, err := person.ParseEmail(address)
	if err != nil {
		return err
	}
	id, err := s.cfg.NewID()
	if err != nil {
		return err
	}
	p, err := s.store.PersonByEmail(ctx, in, email)
	if errors.Is(err, person.ErrNotFound) || err == nil && !p.Active {
		p, err = person.Person{ID: person.ID(id), Active: true}, nil // nobody, and so the message has no recipient
	}
	if err != nil {
		return err
	}
	code := onetime.New()
	now := s.cfg.Now()
	if err := p.AllowReset(code, now); err != nil {
		return err
	}
	letter := *post.Reset(p, code)
	return s.store.SendReset(ctx, in, p.ID, p.Reset, letter)
}

// Reset replaces the person's password, ends all their sessions and signs them in. With takeBack, it
// also ends their API tokens and public links. It returns person.ErrResetInvalid for a code that
// AllowReset did not return, or that is no longer valid. Nothing changes before the second factor is proved.
func (s *Sessions) Reset(
	ctx context.Context, in tenant.ID, from Client, id person.ID, code onetime.Code, password string, takeBack bool, proof factor.Proof,
) (SignedIn, error) {
	if err := cmp.Or(person.CheckPassword("password", password, "", ""), proof.Check()); err != nil { // also for an unknown code
		return SignedIn{}, err
	}
	if err := s.requirePassword(ctx, in); err != nil {
		return SignedIn{}, err
	}
	p, err := s.store.Person(ctx, in, id)
	if errors.Is(err, person.ErrNotFound) {
		return SignedIn{}, person.ErrResetInvalid
	}
	if err != nil {
		return SignedIn{}, err
	}
	if err := p.MayReset(code, s.cfg.Now()); err != nil { // hashing is expensive
		return SignedIn{}, err
	}
	if err := person.CheckPassword("password", password, p.Email, p.Name); err != nil {
		return SignedIn{}, err
	}
	next, err := s.hasher.Hash(ctx, password)
	if err != nil {
		return SignedIn{}, err
	}
	codes, err := s.secondStep(ctx, p, from, proof)
	if err != nil {
		return SignedIn{}, err
	}
	// The new session is spared by its id: it may begin in the millisecond in which the others end.
	keep, err := s.cfg.NewID()
	if err != nil {
		return SignedIn{}, err
	}
	p, err = s.store.Update(ctx, in, id, func(p *person.Person) ([]person.Fact, error) {
		facts, err := p.ResetPassword(code, next, keep, s.cfg.Now())
		if takeBack {
			facts = append(facts, person.TakenBack{ID: p.ID})
		}
		return facts, err
	})
	if err != nil {
		return SignedIn{}, err
	}
	signed, err := s.open(ctx, ID(keep), &p, from, nil, func(opened Session) error { return s.store.Open(ctx, p, opened, "") })
	signed.RecoveryCodes = codes
	return signed, err
}
