package store

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	"github.com/google/uuid"
	"gorm.io/gorm"

	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/user/internal/mail"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/tenant"
)

type mailRow struct {
	WorkspaceID string `gorm:"primaryKey"`
	ID          string `gorm:"primaryKey"`
	Body        []byte // mailBody as JSON, encrypted
	CreatedAt   time.Time
}

// TableName implements gorm's interface.
func (mailRow) TableName() string { return "mail" }

type mailBody struct {
	To, Subject, Text    string
	Reminds, Unsubscribe string `json:",omitempty"`
}

// addMail saves messages, to be sent after the commit.
func (s *Store) addMail(tx *gorm.DB, messages ...mail.Message) error {
	for _, m := range messages {
		text, err := json.Marshal(mailBody{To: string(m.To), Subject: m.Subject, Text: m.Text, Reminds: string(m.Reminds), Unsubscribe: m.Unsubscribe})
		if err != nil {
			return fmt.Errorf("encode mail: %w", err)
		}
		sealed, err := s.secrets.SealText(m.ID, string(text))
		if err != nil {
			return err
		}
		row := mailRow{WorkspaceID: string(m.Workspace), ID: m.ID, Body: sealed, CreatedAt: m.CreatedAt}
		if err := tx.Create(&row).Error; err != nil {
			return fmt.Errorf("add mail: %w", err)
		}
		if err := job.Add(tx, mail.Send{Mail: m.ID}); err != nil {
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
		return s.addMail(tx, m)
	})
}

// UpdateAndSend is Update in the workspace of a message, which it saves, too.
func (s *Store) UpdateAndSend(ctx context.Context, id person.ID, m mail.Message, change func(*person.Person) ([]person.Fact, error)) (changed person.Person, err error) {
	err = s.write(ctx, m.Workspace, func(tx *gorm.DB) (err error) {
		if changed, err = s.update(tx, m.Workspace, id, change); err != nil {
			return err
		}
		return s.addMail(tx, m)
	})
	return changed, err
}

// RemindUnread saves a message for a person who has n notifications that they have not read, in tx. It
// writes to the address and in the language of their latest session. Without one, or if the person
// wants no such messages, it does nothing.
func (s *Store) RemindUnread(tx *gorm.DB, in tenant.ID, who person.ID, n int, now time.Time) error {
	const receiver = `select p.email, s.origin, s.language from people p join sessions s on s.workspace_id = p.workspace_id and s.person_id = p.id
		where p.id = ? and p.active and not p.mail_muted and s.origin <> '' and s.expires_at > ? order by s.created_at desc limit 1`
	var to []struct{ Email, Origin, Language string }
	if err := tx.Raw(receiver, string(who), now).Scan(&to).Error; err != nil || len(to) == 0 {
		return err
	}
	id, err := uuid.NewV7()
	if err != nil {
		return fmt.Errorf("id of a mail: %w", err)
	}
	m := mail.Message{ID: id.String(), Workspace: in, To: person.Email(to[0].Email), CreatedAt: now, Reminds: who}
	post := mail.Post{Origin: to[0].Origin, Language: mail.Language(to[0].Language)}
	m.Subject, m.Text = post.Unread(n)
	m.Unsubscribe = post.Settings()
	return s.addMail(tx, m)
}

// Mail returns a message that waits; ok is false if it is gone. One that cannot be decrypted is returned
// without a text and with an error.
func (s *Store) Mail(ctx context.Context, in tenant.ID, id string) (m mail.Message, ok bool, err error) {
	var rows []mailRow
	err = s.in(ctx, in, func(tx *gorm.DB) error { return tx.Where("id = ?", id).Find(&rows).Error })
	if err != nil || len(rows) == 0 {
		return mail.Message{}, false, err
	}
	r := rows[0]
	m = mail.Message{ID: r.ID, Workspace: tenant.ID(r.WorkspaceID), CreatedAt: r.CreatedAt}
	var body mailBody
	text, _, err := s.secrets.OpenText(r.ID, r.Body)
	if err == nil {
		err = json.Unmarshal([]byte(text), &body)
	}
	if err != nil {
		return m, true, fmt.Errorf("read mail %s: %w", r.ID, err)
	}
	m.To, m.Subject, m.Text, m.Reminds, m.Unsubscribe = person.Email(body.To), body.Subject, body.Text, person.ID(body.Reminds), body.Unsubscribe
	return m, true, nil
}

// ForgetMail deletes a message.
func (s *Store) ForgetMail(ctx context.Context, m mail.Message) error {
	return s.in(ctx, m.Workspace, func(tx *gorm.DB) error { return exec(tx, "delete mail", "delete from mail where id = ?", m.ID) })
}
