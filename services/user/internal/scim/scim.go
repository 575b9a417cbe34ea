// Package scim lets an identity provider manage the people and groups of a workspace by SCIM 2.0 (RFC 7643 and 7644).
//
// It reads what providers really send, and ignores attributes that Noteworks has no use for, such as a password. It
// does not know guests, never changes the owner's address or access, and destroys no person and no note.
package scim

import (
	"context"
	"crypto/subtle"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/secret"
	"noteworks.dev/services/user/internal/account"
	"noteworks.dev/services/user/internal/change"
	"noteworks.dev/services/user/internal/group"
	"noteworks.dev/services/user/internal/onetime"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/tenant"
	"noteworks.dev/services/user/internal/workspace"
)

// Path is where the protocol is, below a workspace's address.
const Path = "/scim/v2"

// Service has the owner's use cases for the token, and answers the provider with those of people and
// groups.
type Service struct {
	DB       *postgres.DB
	Accounts account.Accounts
	Groups   group.Groups
}

// token is the workspace's token as it is stored; zero if there is none.
type token struct {
	postgres.WorkspaceRow
	Hash  []byte    `gorm:"column:scim_hash"`
	Since time.Time `gorm:"column:scim_since"`
}

func (s *Service) token(ctx context.Context, in tenant.ID) (token, error) {
	return postgres.Get(ctx, s.DB, in, func(tx *gorm.DB) (token, error) {
		return postgres.Take[token](tx.Select("scim_hash", "scim_since"), workspace.ErrNotFound)
	})
}

// Since returns when the token was made, or the zero time if there is none.
func (s *Service) Since(ctx context.Context, by person.Actor) (time.Time, error) {
	if err := by.Require(person.Provision); err != nil {
		return time.Time{}, err
	}
	t, err := s.token(ctx, by.Workspace)
	return t.Since, err
}

// Create replaces the token. Only this call returns it.
func (s *Service) Create(ctx context.Context, by person.Actor) (string, error) {
	if err := by.Require(person.Provision); err != nil {
		return "", err
	}
	text := secret.New(secret.SCIMToken)
	return text, change.Do(ctx, s.DB, by.Workspace, func(tx *gorm.DB) ([]change.Event, error) {
		if err := tx.Where("id = ?", by.Workspace).Updates(token{Hash: onetime.Hash(text), Since: s.DB.Now()}).Error; err != nil {
			return nil, err
		}
		_, err := person.LockActor(tx, by)
		return []change.Event{change.SCIMTokenCreated{}}, err
	})
}

// Revoke deletes the token, if there is one.
func (s *Service) Revoke(ctx context.Context, by person.Actor) error {
	if err := by.Require(person.Provision); err != nil {
		return err
	}
	return change.Do(ctx, s.DB, by.Workspace, func(tx *gorm.DB) ([]change.Event, error) { return change.RevokeSCIMToken(tx, by.ID) })
}

func (s *Service) verify(ctx context.Context, in tenant.ID, text string) error {
	if secret.Valid(secret.SCIMToken, text) {
		if t, err := s.token(ctx, in); err != nil || subtle.ConstantTimeCompare(t.Hash, onetime.Hash(text)) == 1 {
			return err
		}
	}
	return errs.Unauthenticated("invalid-token", "This is not the workspace's token for SCIM. Its owner creates one in Settings.")
}
