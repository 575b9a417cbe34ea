package mail

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/tenant"
)

// Send is the job that sends a stored message.
type Send struct {
	Mail string `json:"mail"`
}

// Kind implements job.Job.
func (Send) Kind() string { return "send-mail" }

// Queue implements job.Job.
func (Send) Queue() string { return "mail" }

type row struct {
	WorkspaceID tenant.ID
	ID          string
	Body        []byte
	CreatedAt   time.Time
}

// TableName implements gorm's interface.
func (row) TableName() string { return "mail" }

// Add saves a message in tx, to be sent after the commit.
func Add(tx *gorm.DB, db *postgres.DB, in tenant.ID, m Message) error {
	text, err := json.Marshal(m)
	if err != nil {
		return fmt.Errorf("encode mail: %w", err)
	}
	r := row{WorkspaceID: in, ID: postgres.NewID[string](), CreatedAt: db.Now()}
	if r.Body, err = db.Secrets.Encrypt(r.ID, text); err != nil {
		return err
	}
	if err := tx.Create(&r).Error; err != nil {
		return fmt.Errorf("add mail: %w", err)
	}
	return job.Add(tx, Send{Mail: r.ID})
}

// Remember stores how to write to a person when they have no session any more.
func Remember(tx *gorm.DB, who person.ID, p Post) error {
	if p.Origin == "" {
		return nil
	}
	return tx.Table("people").
		Where("id = ? and (mail_origin, mail_language) is distinct from (?, ?)", who, p.Origin, p.Language).
		Updates(map[string]any{"mail_origin": p.Origin, "mail_language": p.Language}).Error
}

// Wording is Post.Unread, Post.TasksDue, or what Changed returns.
type Wording func(p Post, n int) (subject, text string)

// Remind adds a message for a person who has n unread notifications. The address, and the language
// unless they chose one, are those of their latest session, also if that has ended. If the person has
// never signed in here and was not restored, or wants no such messages, it does nothing.
func Remind(tx *gorm.DB, db *postgres.DB, in tenant.ID, who person.ID, n int, wording Wording) error {
	var to []struct {
		Email person.Email
		Post
	}
	err := tx.Table("people p").
		Select("p.email", "coalesce(s.origin, p.mail_origin) as origin",
			"coalesce(nullif(p.language, ''), s.language, p.mail_language) as language", "w.title as workspace").
		Joins("join workspaces w on own(w.id)").
		Joins("left join sessions s on own(s.workspace_id) and s.person_id = p.id and s.origin <> ''").
		Where("p.id = ? and p.active and not p.mail_muted and coalesce(s.origin, p.mail_origin) is not null", who).
		Order("s.created_at desc").Limit(1).Find(&to).Error
	if err != nil || len(to) == 0 {
		return err
	}
	m := Message{To: to[0].Email, Reminds: who, Unsubscribe: to[0].Settings()}
	m.Subject, m.Text = wording(to[0].Post, n)
	return Add(tx, db, in, m)
}

// Find returns a message that waits; found is false if it is gone. One that cannot be decrypted is
// returned without a text and with an error.
func Find(ctx context.Context, db *postgres.DB, in tenant.ID, id string) (m Message, found bool, err error) {
	rows, err := postgres.List[row](ctx, db, in, func(tx *gorm.DB) *gorm.DB { return tx.Where("id = ?", id) })
	if err != nil || len(rows) == 0 {
		return m, false, err
	}
	m.ID, m.CreatedAt = id, rows[0].CreatedAt
	text, _, err := db.Secrets.Decrypt(id, rows[0].Body)
	if err != nil {
		return m, true, fmt.Errorf("read mail %s: %w", id, err)
	}
	err = json.Unmarshal(text, &m)
	return m, true, err
}

// Status is what became of an invitation's message.
type Status string

// Sent means that the mail server has accepted it, and Failed that it was given up.
const (
	Waiting Status = "waiting"
	Sent    Status = "sent"
	Failed  Status = "failed"
)

// IsObsolete reports whether m carries an invitation that is no longer open.
func IsObsolete(ctx context.Context, db *postgres.DB, in tenant.ID, m Message) (bool, error) {
	if m.Invitation == "" {
		return false, nil
	}
	return postgres.Get(ctx, db, in, func(tx *gorm.DB) (bool, error) {
		open, err := postgres.Count(tx.Table("invitations").Where("id = ? and expires_at > ?", m.Invitation, db.Now()))
		return open == 0, err
	})
}

// Finish deletes a message that waits, and notes the outcome in its invitation.
func Finish(ctx context.Context, db *postgres.DB, in tenant.ID, m Message, outcome Status) error {
	return db.In(ctx, in, func(tx *gorm.DB) error {
		if err := tx.Delete(&row{ID: m.ID}).Error; err != nil || m.Invitation == "" {
			return err
		}
		return tx.Table("invitations").Where("id = ?", m.Invitation).Update("mail", outcome).Error
	})
}
