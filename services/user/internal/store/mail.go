package store

import (
	"context"

	"gorm.io/gorm"

	"noteworks.dev/services/user/internal/mail"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/tenant"
)

func (s *Store) addMail(tx *gorm.DB, in tenant.ID, messages ...mail.Message) error {
	for _, m := range messages {
		if err := mail.Add(tx, s.db, in, m); err != nil {
			return err
		}
	}
	return nil
}

// SendReset saves a Reset for an active person, and a message with its code. For a person that does
// not exist, it does the same work.
func (s *Store) SendReset(ctx context.Context, in tenant.ID, who person.ID, allowed person.Reset, m mail.Message) error {
	return s.in(ctx, in, func(tx *gorm.DB) error {
		if err := exec(tx, "allow password reset", "update people set reset_hash = ?, reset_until = ? where id = ? and active", []byte(allowed.Hash), allowed.Until, string(who)); err != nil {
			return err
		}
		return s.addMail(tx, in, m)
	})
}

// UpdateAndSend is Update in the workspace of a message, which it saves, too.
func (s *Store) UpdateAndSend(ctx context.Context, in tenant.ID, id person.ID, m mail.Message, change func(*person.Person) ([]person.Fact, error)) (changed person.Person, err error) {
	err = s.write(ctx, in, func(tx *gorm.DB) (err error) {
		if changed, err = s.update(tx, in, id, change); err != nil {
			return err
		}
		return s.addMail(tx, in, m)
	})
	return changed, err
}
