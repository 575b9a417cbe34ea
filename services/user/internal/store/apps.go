package store

import (
	"context"
	"fmt"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"noteworks.dev/services/user/internal/apitoken"
	"noteworks.dev/services/user/internal/audit"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/tenant"
	"noteworks.dev/services/user/internal/workspace"
)

type appRow struct {
	WorkspaceID string       `gorm:"primaryKey"`
	TokenID     string       `gorm:"primaryKey"`
	App         apitoken.App `gorm:"embedded"`
}

// TableName implements gorm's interface.
func (appRow) TableName() string { return "connected_apps" }

// ofNoApp is the condition that a row of api_tokens is a plain token.
const ofNoApp = "not exists (select from connected_apps a where a.token_id = api_tokens.id)"

// AllowApps implements apitoken.AppStore.
func (s *Store) AllowApps(ctx context.Context, in tenant.ID) error {
	return s.in(ctx, in, func(tx *gorm.DB) error {
		if err := requireApps(tx); err != nil {
			return err
		}
		return requireTokens(tx, in)
	})
}

func requireApps(query *gorm.DB) error {
	var row struct{ AppsForbidden bool }
	if err := one(query.Table("workspaces").Select("apps_forbidden"), &row, workspace.ErrNotFound); err != nil || !row.AppsForbidden {
		return err
	}
	return apitoken.ErrAppsForbidden
}

// requireKindOf returns an error if the workspace forbids tokens like t. For an app, it makes ForbidApps wait
// until tx ends, which then ends this app too.
func requireKindOf(tx *gorm.DB, t apitoken.Token) error {
	if err := requireTokens(tx, t.Workspace); err != nil || t.App == nil {
		return err
	}
	return requireApps(tx.Clauses(clause.Locking{Strength: clause.LockingStrengthShare}))
}

func addApp(tx *gorm.DB, t apitoken.Token) error {
	if t.App == nil {
		return nil
	}
	if err := tx.Create(&appRow{WorkspaceID: string(t.Workspace), TokenID: string(t.ID), App: *t.App}).Error; err != nil {
		return fmt.Errorf("add app: %w", err)
	}
	return nil
}

// limitToSecret sets the expiry of an app's token to that of its present secret.
func limitToSecret(tx *gorm.DB, t *tokenRow) error {
	var apps []appRow
	if err := tx.Where("token_id = ?", t.ID).Find(&apps).Error; err != nil || len(apps) == 0 {
		return err
	}
	t.ExpiresAt = apps[0].App.RenewedAt.Add(apitoken.AccessLife)
	return nil
}

// AppsOf implements apitoken.AppStore.
func (s *Store) AppsOf(ctx context.Context, in tenant.ID, who person.ID) ([]apitoken.Token, error) {
	var rows []struct {
		Token tokenRow `gorm:"embedded"`
		Host  string
	}
	err := s.in(ctx, in, func(tx *gorm.DB) error {
		return tx.Raw(`select t.*, a.host from api_tokens t join connected_apps a on a.token_id = t.id
			where t.person_id = ? and a.challenge = '' order by t.id desc`, string(who)).Scan(&rows).Error
	})
	all := make([]apitoken.Token, len(rows))
	for i, r := range rows {
		all[i] = r.Token.token()
		all[i].App = &apitoken.App{Host: r.Host}
	}
	return all, err
}

// ChangeApp implements apitoken.AppStore. It locks the token's row, like all that end a token.
func (s *Store) ChangeApp(ctx context.Context, in tenant.ID, familyHash []byte, change func(*apitoken.Token) (bool, error)) error {
	return s.write(ctx, in, func(tx *gorm.DB) error {
		var (
			row tokenRow
			app appRow
		)
		locked := tx.Clauses(clause.Locking{Strength: clause.LockingStrengthUpdate})
		if err := one(locked.Where("id = (select token_id from connected_apps where family_hash = ?)", familyHash), &row, apitoken.ErrKey); err != nil {
			return err
		}
		if err := one(tx.Where("token_id = ?", row.ID), &app, apitoken.ErrKey); err != nil {
			return err
		}
		if err := requireTokens(tx, in); err != nil {
			return err
		}
		t := row.token()
		t.App = &app.App
		end, err := change(&t)
		if err != nil {
			return err
		}
		if end {
			return s.conclude(tx, in, []person.Fact{row.ended()})
		}
		if err := exec(tx, "renew token", "update api_tokens set hash = ?, expires_at = ? where id = ?", t.Hash, t.ExpiresAt, row.ID); err != nil {
			return err
		}
		return exec(tx, "renew app", "update connected_apps set key_hash = ?, challenge = ?, renewed_at = ? where token_id = ?",
			t.App.KeyHash, t.App.Challenge, t.App.RenewedAt, row.ID)
	})
}

// ForbidApps implements apitoken.AppStore.
func (s *Store) ForbidApps(ctx context.Context, in tenant.ID, forbidden bool) error {
	return s.in(ctx, in, func(tx *gorm.DB) error {
		done := tx.Exec("update workspaces set apps_forbidden = ? where apps_forbidden <> ?", forbidden, forbidden)
		if done.RowsAffected == 0 {
			return done.Error
		}
		var tokens []tokenRow
		if err := tx.Where("not " + ofNoApp).Order("id").Find(&tokens).Error; err != nil {
			return fmt.Errorf("find apps: %w", err)
		}
		ended := make([]person.Fact, len(tokens))
		for i, t := range tokens {
			ended[i] = t.ended()
		}
		err := s.audit(tx, in, audit.Entry{
			Action: audit.WorkspaceChanged, ObjectKind: audit.Workspace, ObjectID: string(in), Details: map[string]string{"settings": "connectedApps"},
		})
		if err != nil {
			return err
		}
		return s.conclude(tx, in, ended)
	})
}
