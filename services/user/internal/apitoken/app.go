package apitoken

import (
	"context"
	"crypto/rand"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/change"
	"noteworks.dev/services/user/internal/onetime"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/tenant"
	"noteworks.dev/services/user/internal/workspace"
)

const (
	// AccessLife is how long the secret of an app's token works. The app then gets another one.
	AccessLife = time.Hour
	codeLife   = 5 * time.Minute
	// appDays is how long an app stays connected without being used.
	appDays = 90
)

// App is what a token has if a person has connected an app by OAuth.
//
// The app has one current key: first the code, then each refresh token. All its keys begin with the
// same random family, so that an earlier one is recognised.
type App struct {
	WorkspaceID tenant.ID
	TokenID     ID `gorm:"primaryKey"`
	ClientID    string
	// Host is where the code was sent, for the person to recognise the app.
	Host string
	// RedirectURI and Challenge (PKCE) bind the code. Challenge is empty once it is used.
	RedirectURI, Challenge string
	FamilyHash, KeyHash    []byte
	// Salt derives each key from the one before. It is useless without a key.
	Salt []byte
	// Replaced has the keys that were replaced lately, the latest at the end.
	Replaced []replacedKey `gorm:"serializer:json"`
	// RenewedAt is when the token got its latest secret.
	RenewedAt time.Time
}

// TableName implements gorm's interface.
func (App) TableName() string { return "connected_apps" }

func appTokens(tx *gorm.DB) *gorm.DB { return tx.Model(&App{}).Select("token_id") }

// Access is what a person lets an app do. These are the scopes of OAuth.
type Access string

// The kinds of access. Each includes the one before. No app can share a note.
const (
	ToRead    Access = "read"
	ToSuggest Access = "suggest"
	ToWrite   Access = "write"
)

// Accesses returns all kinds, the lowest first.
func Accesses() []Access { return []Access{ToRead, ToSuggest, ToWrite} }

// Access returns what an app's token may do.
func (t Token) Access() Access {
	if t.Restrictions.OnlySuggest {
		return ToSuggest
	}
	return Access(t.Scope)
}

// Errors about apps.
var (
	ErrAppsForbidden = errs.Forbidden("apps-forbidden", "This workspace does not allow connected apps.")
	ErrKey           = errs.Unauthenticated("invalid-token", "The code or the refresh token is wrong, used or expired.")
)

// Apps has the use cases for connected apps. Tokens.Revoke disconnects one.
type Apps struct{ DB *postgres.DB }

// Allowed returns an error if the workspace forbids apps, or all tokens.
func (s Apps) Allowed(ctx context.Context, in tenant.ID) error {
	return s.DB.In(ctx, in, func(tx *gorm.DB) error {
		if err := requireApps(tx); err != nil {
			return err
		}
		return requireTokens(tx)
	})
}

func requireApps(tx *gorm.DB) error {
	query := postgres.ThisWorkspace(tx).Select("apps_forbidden")
	row, err := postgres.Take[struct{ AppsForbidden bool }](query, workspace.ErrNotFound)
	if row.AppsForbidden {
		return ErrAppsForbidden
	}
	return err
}

// Forbid sets whether people can connect apps. Forbidding disconnects all.
func (s Apps) Forbid(ctx context.Context, by person.Actor, forbidden bool) error {
	if err := by.Require(person.ManageSettings); err != nil {
		return err
	}
	return change.Do(ctx, s.DB, by.Workspace, func(tx *gorm.DB) ([]change.Event, error) {
		done := postgres.ThisWorkspace(tx).Where("apps_forbidden <> ?", forbidden).Update("apps_forbidden", forbidden)
		if done.RowsAffected == 0 {
			return nil, done.Error
		}
		revoked, err := change.RevokeTokens(tx.Where("id in (?)", appTokens(tx)), by.ID)
		return append([]change.Event{change.SettingChanged{Setting: "connectedApps"}}, revoked...), err
	})
}

// List returns the actor's apps that have used their code, newest first.
func (s Apps) List(ctx context.Context, by person.Actor) ([]Token, error) {
	return postgres.List[Token](ctx, s.DB, by.Workspace, func(tx *gorm.DB) *gorm.DB {
		return tx.Preload("App").Where("person_id = ? and id in (?)", by.ID, appTokens(tx).Where("challenge = ''")).Order("id desc")
	})
}

// Connect saves the actor's consent, and returns the code for the app. below is a note's id, or empty.
func (s Apps) Connect(ctx context.Context, by person.Actor, name string, app App, access Access, below string) (code string, _ error) {
	params := CreateParams{
		Name: name, Scope: string(Write), Days: appDays, Restrictions: Restrictions{Below: below, OnlySuggest: access == ToSuggest, NoSharing: true},
	}
	if access != ToSuggest && access != ToWrite {
		params.Scope = string(Read)
	}
	t, err := params.token(by, s.DB.Now())
	if err != nil {
		return "", err
	}
	family := rand.Text()
	code = family + "." + rand.Text()
	app.WorkspaceID, app.TokenID, app.FamilyHash, app.KeyHash, app.RenewedAt = t.Workspace, t.ID, onetime.Hash(family), onetime.Hash(code), t.CreatedAt
	t.App, t.ExpiresAt, t.Hash = &app, t.CreatedAt.Add(codeLife), onetime.Hash(rand.Text()) // no secret works yet
	return code, change.Do(ctx, s.DB, by.Workspace, func(tx *gorm.DB) ([]change.Event, error) {
		// The lock makes Forbid wait, which then disconnects this app too.
		if err := requireApps(tx.Clauses(clause.Locking{Strength: clause.LockingStrengthShare})); err != nil {
			return nil, err
		}
		events, err := add(tx, by, t)
		if err != nil {
			return nil, err
		}
		return events, tx.Create(&app).Error
	})
}
