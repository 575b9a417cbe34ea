package session

import (
	"context"
	"crypto/subtle"
	"slices"
	"time"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/mail"
	"noteworks.dev/services/user/internal/onetime"
	"noteworks.dev/services/user/internal/person"
)

const (
	// proofLife is how long the link to a new address works.
	proofLife = 24 * time.Hour
	// justSignedIn is how long signing in stands for the password of somebody who has none.
	justSignedIn = 10 * time.Minute
)

var errAddressManaged = errs.Conflict("email-managed", "Your identity provider decides your address.")

// managed reports whether SCIM sets p's address. It never sets the owner's.
func managed(p person.Person) bool { return p.Provisioned.UserName != "" && p.Role != person.Owner }

// RequestAddress sends a code to the address that the actor wants. Whether somebody has it, they learn only with the code.
func (s *Sessions) RequestAddress(ctx context.Context, by person.Actor, to person.Email, password string, post mail.Post) error {
	if managed(by.Person) {
		return errAddressManaged
	}
	if err := s.proveSelf(ctx, by, password); err != nil {
		return err
	}
	code := onetime.New()
	letter, err := s.letter(by, to)
	if err != nil {
		return err
	}
	letter.Subject, letter.Text = post.NewAddress(to, code).Subject, post.NewAddress(to, code).Text
	_, err = s.store.UpdateAndSend(ctx, by.Workspace, by.ID, letter, func(me *person.Person) ([]person.Fact, error) {
		me.NextEmail = person.NextEmail{Email: to, Hash: string(code.Hash()), Until: letter.CreatedAt.Add(proofLife)}
		return nil, nil
	})
	return err
}

// proveSelf keeps somebody who has only found an open browser from taking the account.
func (s *Sessions) proveSelf(ctx context.Context, by person.Actor, password string) error {
	if by.Password != "" {
		ok, _, err := s.hasher.Verify(ctx, by.Password, password)
		if err == nil && !ok {
			return person.ErrWrongPassword
		}
		return err
	}
	all, err := s.store.Opened(ctx, by.Workspace, by.ID)
	fresh := func(one Session) bool {
		return string(one.ID) == by.Session && s.cfg.Now().Sub(one.CreatedAt) < justSignedIn
	}
	if err == nil && !slices.ContainsFunc(all, fresh) {
		return errs.Forbidden("sign-in-again", "Please sign out and in again first.")
	}
	return err
}

// ConfirmAddress gives the actor the address to which the code was sent, and tells the previous one.
func (s *Sessions) ConfirmAddress(ctx context.Context, by person.Actor, code onetime.Code, post mail.Post) (person.Person, error) {
	letter, err := s.letter(by, by.Email)
	if err != nil {
		return person.Person{}, err
	}
	if m := post.AddressChanged(by.Email); m != nil {
		letter.Subject, letter.Text = m.Subject, m.Text
	}
	return s.store.UpdateAndSend(ctx, by.Workspace, by.ID, letter, func(me *person.Person) ([]person.Fact, error) {
		next := me.NextEmail
		switch {
		case !letter.CreatedAt.Before(next.Until) || subtle.ConstantTimeCompare([]byte(next.Hash), code.Hash()) == 0:
			return nil, errs.Forbidden("email-code-invalid", "This link is for another account, or it was used or replaced, or it has expired.").WithField("code")
		case managed(*me):
			return nil, errAddressManaged
		}
		return me.Readdress(next.Email), nil
	})
}

func (s *Sessions) letter(by person.Actor, to person.Email) (mail.Message, error) {
	id, err := s.cfg.NewID()
	return mail.Message{ID: id, To: to, CreatedAt: s.cfg.Now()}, err
}
