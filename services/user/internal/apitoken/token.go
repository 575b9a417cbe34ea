// Package apitoken keeps API tokens and connected apps: secrets with which a person's programs use
// the API. A token has a scope and an expiry, is shown once, and is stored as a hash. The gateway
// checks the scope of a route, and person.Actor the capabilities of the scope.
package apitoken

import (
	"cmp"
	"time"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/tenant"
)

// ID is a token's id, a UUID in canonical form. It is no secret. Access tokens for the token contain
// it in place of a session's id.
type ID string

// Scope is what a token may do. Each scope includes the one before.
type Scope string

// The scopes. Admin is for what administrators may do.
const (
	Read  Scope = "read"
	Write Scope = "write"
	Admin Scope = "admin"
)

const (
	// Max is the maximum number of a person's tokens.
	Max     = 50
	maxDays = 365
	day     = 24 * time.Hour
)

// Token is an API token without its secret.
type Token struct {
	ID           ID
	Workspace    tenant.ID `gorm:"column:workspace_id"`
	Person       person.ID `gorm:"column:person_id"`
	Name         person.Name
	Scope        Scope
	Restrictions Restrictions `gorm:"embedded"`
	Hash         []byte
	CreatedAt    time.Time
	ExpiresAt    time.Time
	// UsedAt is the last exchange for an access token, and Address the client's then. Both may be zero.
	UsedAt  time.Time `gorm:"default:null"`
	Address string
	// App is nil unless an app got the token by OAuth.
	App *App `gorm:"foreignKey:TokenID"`
}

// TableName implements gorm's interface.
func (Token) TableName() string { return "api_tokens" }

// Errors that callers distinguish.
var (
	ErrNotFound  = errs.NotFound("not-found", "This API token does not exist.")
	ErrTooMany   = errs.Conflict("too-many-tokens", "You have %d API tokens. Revoke one that you no longer need.", Max)
	ErrForbidden = errs.Forbidden("api-tokens-forbidden", "This workspace does not allow API tokens.")
	// ErrInvalid means that the token is wrong or revoked.
	ErrInvalid = errs.Unauthenticated("invalid-token", "The API token is wrong or was revoked.")
	ErrExpired = errs.Unauthenticated("token-expired", "The API token has expired. Create a new one in the settings.")
	// ErrPaused is no 401, because an app would then discard its tokens.
	ErrPaused = errs.Forbidden("token-paused", "This token is paused, because you have not signed in with your "+
		"identity provider for 90 days. Sign in to Noteworks with it, and the token works again.")
)

// CreateParams is the unchecked input for a new token.
type CreateParams struct {
	Name, Scope  string
	Days         int // until it expires
	Restrictions Restrictions
}

// token checks d and returns a token of the person without a hash.
func (d CreateParams) token(by person.Actor, now time.Time) (Token, error) {
	name, err := person.ParseName(d.Name)
	if err := cmp.Or(by.RequireSession(), err); err != nil {
		return Token{}, err
	}
	switch Scope(d.Scope) {
	case Read, Write:
	case Admin:
		if err := by.Require(person.ManagePeople); err != nil {
			return Token{}, err
		}
	default:
		return Token{}, errs.Invalid("invalid-scope", "A scope is read, write or admin.").WithField("scope")
	}
	if err := d.Restrictions.Check(Scope(d.Scope)); err != nil {
		return Token{}, err
	}
	if d.Days < 1 || d.Days > maxDays {
		return Token{}, errs.Invalid("invalid-expiry", "An API token expires after 1 to %d days.", maxDays).WithField("expiresInDays")
	}
	return Token{
		ID: postgres.NewIDAt[ID](now), Workspace: by.Workspace, Person: by.ID, Name: name, Scope: Scope(d.Scope),
		Restrictions: d.Restrictions, CreatedAt: now, ExpiresAt: now.Add(time.Duration(d.Days) * day),
	}, nil
}
