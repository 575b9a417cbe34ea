package store

import (
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"noteworks.dev/services/user/internal/apitoken"
	"noteworks.dev/services/user/internal/audit"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/tenant"
	"noteworks.dev/services/user/internal/workspace"
)

type tokenRow struct {
	WorkspaceID string `gorm:"primaryKey"`
	ID          string `gorm:"primaryKey"`
	PersonID    string
	Name        string
	Scope       string
	Hash        []byte
	CreatedAt   time.Time
	ExpiresAt   time.Time
	UsedAt      *time.Time
	Address     string          // at the last use
	Limits      apitoken.Limits `gorm:"embedded"`
}

// TableName implements gorm's interface.
func (tokenRow) TableName() string { return "api_tokens" }

func (r tokenRow) token() apitoken.Token {
	t := apitoken.Token{
		ID: apitoken.ID(r.ID), Workspace: tenant.ID(r.WorkspaceID), Person: person.ID(r.PersonID), Name: person.Name(r.Name),
		Scope: apitoken.Scope(r.Scope), Limits: r.Limits, Hash: r.Hash, CreatedAt: r.CreatedAt, ExpiresAt: r.ExpiresAt,
	}
	if r.UsedAt != nil {
		t.UsedAt = *r.UsedAt
	}
	return t
}

// AddToken locks the person, so that parallel requests cannot exceed the limit.
func (s *Store) AddToken(ctx context.Context, by person.Actor, t apitoken.Token) error {
	return s.write(ctx, t.Workspace, func(tx *gorm.DB) error {
		if err := requireKindOf(tx, t); err != nil {
			return err
		}
		if _, err := person.LockActor(tx, by); err != nil {
			return err
		}
		if err := exec(tx, "forget expired tokens", "delete from api_tokens where person_id = ? and expires_at <= ?", string(t.Person), t.CreatedAt); err != nil {
			return err
		}
		var others int64
		if err := tx.Model(&tokenRow{}).Where("person_id = ?", string(t.Person)).Count(&others).Error; err != nil {
			return fmt.Errorf("count tokens: %w", err)
		}
		if others >= apitoken.Max {
			return apitoken.ErrTooMany
		}
		row := tokenRow{
			WorkspaceID: string(t.Workspace), ID: string(t.ID), PersonID: string(t.Person), Name: string(t.Name), Scope: string(t.Scope),
			Limits: t.Limits, Hash: t.Hash, CreatedAt: t.CreatedAt, ExpiresAt: t.ExpiresAt,
		}
		if err := tx.Create(&row).Error; err != nil {
			return fmt.Errorf("add token: %w", err)
		}
		if err := addApp(tx, t); err != nil {
			return err
		}
		return s.audit(tx, t.Workspace, audit.Entry{
			Action: audit.TokenCreated, ObjectKind: audit.Token, ObjectID: string(t.ID), Details: tokenDetails(t),
		})
	})
}

func tokenDetails(t apitoken.Token) map[string]string {
	details := map[string]string{"scope": string(t.Scope)}
	if t.App != nil {
		details["host"] = t.App.Host
	}
	if t.Limits.Below != "" {
		details["below"] = t.Limits.Below
	}
	if t.Limits.OnlySuggest {
		details["onlySuggest"] = "true"
	}
	if t.Limits.NoSharing {
		details["noSharing"] = "true"
	}
	return details
}

// ended is the fact that deletes the token, and makes gateways refuse it.
func (r tokenRow) ended() person.Fact {
	return person.SessionsEnded{ID: person.ID(r.PersonID), Sessions: []string{r.ID}, Reason: person.TokenEnded}
}

func requireTokens(tx *gorm.DB, in tenant.ID) error {
	allowed, err := workspace.ReadPolicy(tx)
	if err == nil && allowed.APITokensForbidden {
		return apitoken.ErrForbidden
	}
	return err
}

// TokensOf returns a person's tokens but those of apps, newest first.
func (s *Store) TokensOf(ctx context.Context, in tenant.ID, who person.ID) ([]apitoken.Token, error) {
	var rows []tokenRow
	err := s.in(ctx, in, func(tx *gorm.DB) error {
		if err := tx.Where("person_id = ? and "+ofNoApp, string(who)).Order("id desc").Find(&rows).Error; err != nil {
			return fmt.Errorf("read tokens: %w", err)
		}
		return nil
	})
	all := make([]apitoken.Token, 0, len(rows))
	for _, r := range rows {
		all = append(all, r.token())
	}
	return all, err
}

// EndToken deletes a token and publishes that, so that gateways refuse it at once. Of parallel
// requests, one finds it.
func (s *Store) EndToken(ctx context.Context, in tenant.ID, who person.ID, id apitoken.ID) error {
	return s.write(ctx, in, func(tx *gorm.DB) error {
		var row tokenRow
		locked := tx.Clauses(clause.Locking{Strength: clause.LockingStrengthUpdate})
		if err := one(locked.Where("person_id = ? and id = ?", string(who), string(id)), &row, apitoken.ErrNotFound); err != nil {
			return err
		}
		return s.conclude(tx, in, []person.Fact{row.ended()})
	})
}

// UseToken finds a token by its hash. A use within a minute of the last is not saved, unless it
// comes from another address.
func (s *Store) UseToken(ctx context.Context, in tenant.ID, hash []byte, from string, now time.Time) (apitoken.Token, person.Person, error) {
	var row tokenRow
	var who person.Person
	err := s.in(ctx, in, func(tx *gorm.DB) error {
		row, who = tokenRow{}, person.Person{}
		if err := one(tx.Where("hash = ?", hash), &row, apitoken.ErrInvalid); err != nil {
			return err
		}
		if err := one(tx.Where("id = ? and active", row.PersonID), &who, apitoken.ErrInvalid); err != nil {
			return err
		}
		if err := requireTokens(tx, in); err != nil {
			return err
		}
		if err := limitToSecret(tx, &row); err != nil {
			return err
		}
		if !now.Before(row.ExpiresAt) || row.UsedAt != nil && row.Address == from && now.Sub(*row.UsedAt) < time.Minute {
			return nil
		}
		return exec(tx, "save use of token", "update api_tokens set used_at = ?, address = ? where id = ?", now, from, row.ID)
	})
	return row.token(), who, err
}

// endTokens deletes the API tokens that end with a person's sessions.
func endTokens(tx *gorm.DB, ended person.SessionsEnded) error {
	switch {
	case len(ended.Sessions) > 0:
		return exec(tx, "end tokens", "delete from api_tokens where person_id = ? and id in ?", string(ended.ID), ended.Sessions)
	case ended.EndsTokens():
		return exec(tx, "end all tokens", "delete from api_tokens where person_id = ?", string(ended.ID))
	}
	return nil
}
