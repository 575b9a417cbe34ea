package account

import (
	"context"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/change"
	"noteworks.dev/services/user/internal/i18n"
	"noteworks.dev/services/user/internal/person"
)

// ProfileUpdate has the new values of a person's profile. nil keeps the current value.
type ProfileUpdate struct {
	Name                         *string
	CurrentPassword, NewPassword *string
	NotificationMail             *bool
	Language                     *string
}

// UpdateProfile changes the actor's profile. A new password requires the current one.
func (s Accounts) UpdateProfile(ctx context.Context, by person.Actor, u ProfileUpdate) (_ person.Person, err error) {
	if err := by.RequireSession(); err != nil {
		return person.Person{}, err
	}
	if u.Name == nil && u.NewPassword == nil && u.NotificationMail == nil && u.Language == nil {
		return person.Person{}, errs.Invalid("nothing-to-change", "Enter a name, or a new password with the current one.")
	}
	if u.Name != nil {
		if by.Name, err = person.ParseName(*u.Name); err != nil {
			return person.Person{}, err
		}
	}
	if u.Language != nil {
		if by.Language, err = i18n.Parse(*u.Language); err != nil {
			return person.Person{}, err
		}
	}
	next, err := s.newPassword(ctx, by, u)
	if err != nil {
		return person.Person{}, err
	}
	return change.DoPerson(ctx, s.DB, by.Workspace, by.ID, func(me *person.Person) ([]change.Event, error) {
		return u.apply(me, by, next)
	})
}

// apply changes the locked person. by has the parsed name and language, and next is the new password.
func (u ProfileUpdate) apply(me *person.Person, by person.Actor, next person.PasswordHash) ([]change.Event, error) {
	var events []change.Event
	if u.NotificationMail != nil {
		me.MailMuted = !*u.NotificationMail
	}
	if u.Language != nil {
		me.Language = by.Language
	}
	if u.Name != nil {
		events = rename(me, by.Name)
	}
	if next == "" {
		return events, nil
	}
	if me.Password != by.Password {
		return nil, person.ErrPasswordChanged
	}
	me.Password = next
	return append(events, change.PasswordChanged{Person: me.ID, Keep: by.Session}), nil
}

// newPassword returns the hash of the new password, if there is one. Hashing is too slow for a
// transaction.
func (s Accounts) newPassword(ctx context.Context, by person.Actor, u ProfileUpdate) (person.PasswordHash, error) {
	switch {
	case u.NewPassword == nil:
		return "", nil
	case u.CurrentPassword == nil:
		return "", errs.Invalid("current-password-missing", "Enter the current password to set a new one.").WithField("currentPassword")
	}
	if err := person.CheckPassword("newPassword", *u.NewPassword, by.Email, by.Name); err != nil {
		return "", err
	}
	if err := by.VerifyPassword(ctx, s.Hasher, *u.CurrentPassword); err != nil {
		return "", err
	}
	return s.Hasher.Hash(ctx, *u.NewPassword)
}

func rename(p *person.Person, to person.Name) []change.Event {
	if p.Name == to {
		return nil
	}
	p.Name = to
	p.Version++
	return []change.Event{change.Renamed{Person: *p}}
}
