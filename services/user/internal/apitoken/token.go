// Package apitoken manages API tokens: secrets with which a person's programs use the API. A token
// has a scope and an expiry, is shown once, and is stored as a hash. The gateway enforces scopes.
// Imports the standard library, errs and the packages of people, sessions and tenants.
package apitoken

import (
	"cmp"
	"crypto/sha256"
	"time"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/tenant"
)

// ID is a token's id, a UUID in canonical form. It is no secret. Access tokens for the token contain
// it in place of a session's id.
type ID string

// Scope is what a token may do. Each scope includes the one before.
type Scope string

// The scopes. Admin is for what only the workspace's owner may do.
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
	ID        ID
	Workspace tenant.ID
	Person    person.ID
	Name      person.Name
	Scope     Scope
	Limits    Limits
	Hash      []byte
	CreatedAt time.Time
	ExpiresAt time.Time
	// UsedAt is the last exchange for an access token; zero if there was none.
	UsedAt time.Time
	// App is nil unless an app got the token by OAuth.
	App *App
}

// Errors that callers distinguish.
var (
	ErrNotFound  = errs.NotFound("not-found", "This API token does not exist.")
	ErrTooMany   = errs.Conflict("too-many-tokens", "You have %d API tokens. End one that you no longer need.", Max)
	ErrForbidden = errs.Forbidden("api-tokens-forbidden", "This workspace does not allow API tokens.")
	// ErrInvalid means that the token is wrong or has ended.
	ErrInvalid = errs.Unauthenticated("invalid-token", "The API token is wrong or has ended.")
	ErrExpired = errs.Unauthenticated("token-expired", "The API token has expired. Create a new one in the settings.")
)

// Draft is the unchecked input for a new token.
type Draft struct {
	Name, Scope string
	Days        int // until it expires
	Limits      Limits
}

// token checks d and returns a token of the person without id and hash.
func (d Draft) token(by person.Actor, now time.Time) (Token, error) {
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
	if err := d.Limits.Check(Scope(d.Scope)); err != nil {
		return Token{}, err
	}
	if d.Days < 1 || d.Days > maxDays {
		return Token{}, errs.Invalid("invalid-expiry", "An API token expires after 1 to %d days.", maxDays).WithField("expiresInDays")
	}
	return Token{
		Workspace: by.Workspace, Person: by.ID, Name: name, Scope: Scope(d.Scope), Limits: d.Limits,
		CreatedAt: now, ExpiresAt: now.Add(time.Duration(d.Days) * day),
	}, nil
}

// hash returns the stored form. The secret is random, so a fast hash without salt is enough.
func hash(secret string) []byte {
	sum := sha256.Sum256([]byte(secret))
	return sum[:]
}
