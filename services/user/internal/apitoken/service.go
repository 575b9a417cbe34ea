package apitoken

import (
	"cmp"
	"context"
	"errors"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/internal/secret"
	"noteworks.dev/services/user/internal/change"
	"noteworks.dev/services/user/internal/onetime"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/session"
	"noteworks.dev/services/user/internal/tenant"
	"noteworks.dev/services/user/internal/workspace"
)

// Signer issues access tokens that are valid no longer than t.
type Signer interface {
	SignToken(ctx context.Context, p person.Person, t Token) (session.Access, error)
}

// Tokens has the use cases for API tokens.
type Tokens struct {
	DB       *postgres.DB
	Signer   Signer
	Sessions *session.Sessions
}

// Create returns a new token of the actor and its secret, which is not stored.
func (s Tokens) Create(ctx context.Context, by person.Actor, params CreateParams) (Token, string, error) {
	t, err := params.token(by, s.DB.Now())
	if err != nil {
		return Token{}, "", err
	}
	text := secret.New(secret.APIToken)
	t.Hash = onetime.Hash(text)
	return t, text, change.Do(ctx, s.DB, by.Workspace, func(tx *gorm.DB) ([]change.Event, error) { return add(tx, by, t) })
}

// add saves a token, and deletes the person's expired ones. It locks the person, so that parallel
// requests cannot exceed the limit.
func add(tx *gorm.DB, by person.Actor, t Token) ([]change.Event, error) {
	if err := requireTokens(tx); err != nil {
		return nil, err
	}
	if _, err := person.LockActor(tx, by); err != nil {
		return nil, err
	}
	if err := tx.Where("person_id = ? and expires_at <= ?", t.Person, t.CreatedAt).Delete(&Token{}).Error; err != nil {
		return nil, err
	}
	if others, err := postgres.Count(tx.Model(&Token{}).Where("person_id = ?", t.Person)); err != nil || others >= Max {
		return nil, cmp.Or[error](err, ErrTooMany)
	}
	return []change.Event{change.TokenCreated{Token: string(t.ID), Details: t.details()}}, tx.Omit("App").Create(&t).Error
}

// details says in the audit log what a token may do.
func (t Token) details() map[string]string {
	details := map[string]string{"scope": string(t.Scope)}
	if t.App != nil {
		details["host"] = t.App.Host
	}
	if t.Restrictions.Below != "" {
		details["below"] = t.Restrictions.Below
	}
	if t.Restrictions.OnlySuggest {
		details["onlySuggest"] = "true"
	}
	if t.Restrictions.NoSharing {
		details["noSharing"] = "true"
	}
	return details
}

func requireTokens(tx *gorm.DB) error {
	policy, err := workspace.ReadPolicy(tx)
	if err == nil && policy.APITokensForbidden {
		return ErrForbidden
	}
	return err
}

// List returns the actor's tokens without those of apps, newest first. Expired ones stay until the
// next is created.
func (s Tokens) List(ctx context.Context, by person.Actor) ([]Token, error) {
	return postgres.List[Token](ctx, s.DB, by.Workspace, func(tx *gorm.DB) *gorm.DB {
		return tx.Where("person_id = ? and id not in (?)", by.ID, appTokens(tx)).Order("id desc")
	})
}

// Revoke deletes one of the actor's tokens or apps. Of parallel requests, one finds it.
func (s Tokens) Revoke(ctx context.Context, by person.Actor, id ID) error {
	return change.Do(ctx, s.DB, by.Workspace, func(tx *gorm.DB) ([]change.Event, error) {
		revoked, err := change.RevokeTokens(tx.Where("person_id = ? and id = ?", by.ID, id), by.ID)
		if err == nil && revoked == nil {
			err = ErrNotFound
		}
		return revoked, err
	})
}

// Exchange returns an access token for an API token that a client at the address from uses, and how
// long the API token remains valid. A use within a minute of the last is not saved, unless it comes
// from another address.
func (s Tokens) Exchange(ctx context.Context, in tenant.ID, text, from string) (access session.Access, left time.Duration, err error) {
	var (
		t Token
		p person.Person
	)
	now := s.DB.Now()
	err = s.DB.In(pg.DespiteFreeze(ctx), in, func(tx *gorm.DB) (err error) {
		if t, err = bySecret(tx, onetime.Hash(text)); err != nil {
			return err
		}
		if p, err = postgres.Take[person.Person](tx.Where("id = ? and active", t.Person), ErrInvalid); err != nil {
			return err
		}
		switch err := requireTokens(tx); {
		case err != nil:
			return err
		case !now.Before(t.ExpiresAt):
			return ErrExpired
		case t.Address == from && now.Sub(t.UsedAt) < time.Minute:
			return nil
		}
		return tx.Model(&Token{ID: t.ID}).Updates(map[string]any{"used_at": now, "address": from}).Error
	})
	if err != nil {
		return session.Access{}, 0, err
	}
	if paused, err := s.Sessions.Paused(ctx, in, p.ID); err != nil || paused {
		return session.Access{}, 0, cmp.Or[error](err, ErrPaused)
	}
	access, err = s.Signer.SignToken(ctx, p, t)
	return access, t.ExpiresAt.Sub(now), err
}

// bySecret returns a token. That of an app expires with the secret.
func bySecret(tx *gorm.DB, hash []byte) (Token, error) {
	t, err := postgres.Take[Token](tx.Preload("App").Where("hash = ?", hash), ErrInvalid)
	if t.App != nil {
		t.ExpiresAt = t.App.RenewedAt.Add(AccessLife)
	}
	if !errors.Is(err, ErrInvalid) {
		return t, err
	}
	earlier, err := postgres.Take[appSecret](tx.Where("hash = ?", hash), ErrInvalid)
	if err != nil {
		return t, err
	}
	t, err = postgres.Take[Token](tx.Where("id = ?", earlier.TokenID), ErrInvalid)
	t.ExpiresAt = earlier.ExpiresAt
	return t, err
}
