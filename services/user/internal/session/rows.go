package session

import (
	"context"
	"database/sql"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"noteworks.dev/services/user/internal/change"
	"noteworks.dev/services/user/internal/i18n"
	"noteworks.dev/services/user/internal/identity"
	"noteworks.dev/services/user/internal/mail"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/tenant"
)

// maxSessions is the maximum number of a person's sessions. A new one ends the oldest.
const maxSessions = 100

// row is a session with the columns of its Grant.
type row struct {
	Session
	Issuer, Subject, ProviderSession string
	ProviderToken                    []byte // encrypted; empty without a refresh token
	AskedAt                          time.Time
	SilentSince                      sql.NullTime
}

// TableName implements gorm's interface.
func (row) TableName() string { return "sessions" }

func (s *Sessions) rowOf(on Session) (r row, err error) {
	g := on.Grant
	r = row{
		Session: on, Issuer: g.ID.Issuer, Subject: g.ID.Subject, ProviderSession: g.Session, ProviderToken: []byte{},
		AskedAt: g.AskedAt, SilentSince: postgres.NullTime(g.SilentSince),
	}
	if g.Refresh != "" {
		r.ProviderToken, err = s.DB.Secrets.Encrypt(string(on.ID), []byte(g.Refresh))
	}
	return r, err
}

// lock returns a session, or ErrEnded. A session has also ended if its provider's refresh token was
// encrypted with a secret that is gone.
func (s *Sessions) lock(tx *gorm.DB, id ID) (Session, error) {
	r, err := postgres.Take[row](postgres.ForUpdate(tx).Where("id = ?", id), ErrEnded)
	r.Grant = identity.Grant{ID: identity.ID{Issuer: r.Issuer, Subject: r.Subject}, Session: r.ProviderSession, AskedAt: r.AskedAt, SilentSince: r.SilentSince.Time}
	if err != nil || len(r.ProviderToken) == 0 {
		return r.Session, err
	}
	token, _, err := s.DB.Secrets.Decrypt(string(id), r.ProviderToken)
	if err != nil {
		return r.Session, ErrEnded.WithCause(err)
	}
	r.Grant.Refresh = identity.Secret(token)
	return r.Session, nil
}

// update locks a session, lets do change it, and returns its person. It returns ErrEnded if the
// session does not exist or its person is not active.
func (s *Sessions) update(ctx context.Context, in tenant.ID, id ID, do func(*Session) ([]change.Event, error)) (p person.Person, err error) {
	err = change.Do(ctx, s.DB, in, func(tx *gorm.DB) ([]change.Event, error) {
		was, err := s.lock(tx, id)
		if err != nil {
			return nil, err
		}
		if p, err = postgres.Take[person.Person](tx.Where("id = ? and active", was.Person), ErrEnded); err != nil {
			return nil, err
		}
		on := was
		events, err := do(&on)
		if err != nil || on.Generation == was.Generation && on.Grant == was.Grant {
			return events, err
		}
		r, err := s.rowOf(on)
		if err != nil {
			return nil, err
		}
		return events, tx.Select("*").Omit("workspace_id", "person_id").Updates(&r).Error
	})
	return p, err
}

func (s *Sessions) newID() ID { return postgres.NewIDAt[ID](s.DB.Now()) }

// add saves a new session, and links the account that it began with. It deletes the person's expired
// sessions, and the oldest ones above the limit.
func (s *Sessions) add(tx *gorm.DB, on Session) ([]change.Event, error) {
	oldest := tx.Model(&row{}).Select("id").Where("person_id = ?", on.Person).Order("created_at desc, id").Offset(maxSessions - 1)
	if err := tx.Where("person_id = ? and (expires_at <= ? or id in (?))", on.Person, on.CreatedAt, oldest).Delete(&row{}).Error; err != nil {
		return nil, err
	}
	post := mail.Post{Origin: on.Client.Origin, Language: i18n.Language(on.Client.Language)}
	if err := mail.Remember(tx, on.Person, post); err != nil {
		return nil, err
	}
	r, err := s.rowOf(on)
	if err != nil {
		return nil, err
	}
	events := []change.Event{change.SessionStarted{Person: on.Person, Session: string(on.ID), AtProvider: r.Issuer != ""}}
	if err := tx.Create(&r).Error; err != nil || r.Issuer == "" {
		return events, err
	}
	if linked, err := linkedTo(tx, on.Grant.ID); err == nil && linked.ID == on.Person {
		return events, s.markConfirmed(tx, on.Grant.ID)
	}
	linked := account{
		WorkspaceID: on.Workspace, Issuer: r.Issuer, Subject: r.Subject, PersonID: on.Person, LinkHash: []byte{},
		ConfirmedAt: on.CreatedAt,
	}
	return append(events, change.AccountLinked{Person: on.Person}), linked.save(tx)
}

// account is a person's account at an identity provider. With a LinkHash, it waits until the person
// has proved with their password that it is theirs.
type account struct {
	WorkspaceID     tenant.ID `gorm:"primaryKey"`
	Issuer, Subject string    `gorm:"primaryKey"`
	PersonID        person.ID
	LinkHash        []byte
	LinkUntil       time.Time
	ConfirmedAt     time.Time
}

// TableName implements gorm's interface.
func (account) TableName() string { return "identities" }

func (a account) save(tx *gorm.DB) error {
	return tx.Clauses(clause.OnConflict{UpdateAll: true}).Create(&a).Error
}

// linkedTo returns the person to whom an account is linked, or person.ErrNotFound.
func linkedTo(tx *gorm.DB, id identity.ID) (person.Person, error) {
	linked := tx.Model(&account{}).Select("person_id").Where("issuer = ? and subject = ? and link_hash = ''", id.Issuer, id.Subject)
	return postgres.Take[person.Person](tx.Where("id = (?)", linked), person.ErrNotFound)
}

// find returns the person with a condition, or the zero Person.
func (s *Sessions) find(ctx context.Context, in tenant.ID, condition string, value any) (person.Person, error) {
	return postgres.Get(ctx, s.DB, in, func(tx *gorm.DB) (person.Person, error) {
		return postgres.Take[person.Person](tx.Where(condition, value), nil)
	})
}
