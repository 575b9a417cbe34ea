package account

import (
	"context"
	"crypto/subtle"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/change"
	"noteworks.dev/services/user/internal/mail"
	"noteworks.dev/services/user/internal/onetime"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/postgres"
)

const (
	// proofLife is how long the link to a new address works.
	proofLife = 24 * time.Hour
	// justSignedIn is how long signing in stands for the password of somebody who has none.
	justSignedIn = 10 * time.Minute
)

var errEmailManaged = errs.Conflict("email-managed", "Your identity provider manages your e-mail address.")

// managed reports whether SCIM sets p's address. It never sets the owner's.
func managed(p person.Person) bool { return p.Provisioned.UserName != "" && p.Role != person.Owner }

// RequestEmail sends a code to the address that the actor wants. They learn only with the code whether
// somebody has it.
func (s Accounts) RequestEmail(ctx context.Context, by person.Actor, to person.Email, password string, post mail.Post) error {
	if managed(by.Person) {
		return errEmailManaged
	}
	if err := s.reauthenticate(ctx, by, password); err != nil {
		return err
	}
	code := onetime.New()
	_, err := change.DoPerson(ctx, s.DB, by.Workspace, by.ID, func(me *person.Person) ([]change.Event, error) {
		if !me.Active || me.Password != by.Password { // this request has overlapped a revocation
			return nil, person.ErrSessionEnded
		}
		me.NextEmail = person.NextEmail{Email: to, Hash: string(code.Hash()), Until: s.DB.Now().Add(proofLife)}
		return []change.Event{change.EmailChangeRequested{To: to, Code: code, Post: post.For(*me)}}, nil
	})
	return err
}

// reauthenticate keeps somebody who has only found an open browser from taking the account.
func (s Accounts) reauthenticate(ctx context.Context, by person.Actor, password string) error {
	if by.Password != "" {
		return by.VerifyPassword(ctx, s.Hasher, password)
	}
	return s.DB.In(ctx, by.Workspace, func(tx *gorm.DB) error {
		fresh := tx.Table("sessions").Select("id").Where("id = ? and created_at > ?", by.Session, s.DB.Now().Add(-justSignedIn))
		_, err := postgres.Take[struct{ ID string }](fresh, errs.Forbidden("sign-in-again", "Please sign out and in again first."))
		return err
	})
}

// ConfirmEmail gives the actor the address to which the code was sent, and tells the previous one.
func (s Accounts) ConfirmEmail(ctx context.Context, by person.Actor, code onetime.Code, post mail.Post) (person.Person, error) {
	return change.DoPerson(ctx, s.DB, by.Workspace, by.ID, func(me *person.Person) ([]change.Event, error) {
		next := me.NextEmail
		switch {
		case !s.DB.Now().Before(next.Until) || subtle.ConstantTimeCompare([]byte(next.Hash), code.Hash()) == 0:
			return nil, errs.Forbidden("email-code-invalid", "This link is for another account, or it was used or replaced, or it has expired.").WithField("code")
		case managed(*me):
			return nil, errEmailManaged
		}
		return setEmail(me, next.Email, post), nil
	})
}

func setEmail(p *person.Person, to person.Email, post mail.Post) []change.Event {
	if p.Email == to {
		return nil
	}
	changed := change.EmailChanged{Person: p.ID, Previous: p.Email, Post: post.For(*p)}
	p.Email = to
	return []change.Event{changed}
}
