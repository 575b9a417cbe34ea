package auth

import (
	"errors"
	"time"

	"github.com/golang-jwt/jwt/v5"
	"github.com/google/uuid"
)

// Fixed claims of all access tokens.
const (
	Issuer   = "noteworks"
	Audience = "noteworks-api"
	// Lifetime is the validity of an access token. It is short, because a signature cannot be
	// revoked.
	Lifetime = 5 * time.Minute
	// Leeway is the accepted difference between the clocks of two services.
	Leeway = 5 * time.Second
	// OutageGrace is how long expired tokens are still accepted if they could not be renewed
	// because the issuer was down. Lists of revoked sessions must keep their entries for
	// OutageGrace plus Lifetime.
	OutageGrace = time.Hour
)

// Claims is the payload of an access token. Only the user service creates one, with NewClaims, and
// signs it.
type Claims struct {
	jwt.RegisteredClaims
	WorkspaceID string `json:"wid"`
	SessionID   string `json:"sid"`
	// Scope is that of the API token for which this token was issued; empty for a person's session.
	// SessionID is then the API token's id.
	Scope string `json:"scope,omitempty"`
	// Limits are those of that API token.
	Limits Limits `json:"limits,omitzero"`
	// Guest means that the person is not one of everybody, and cannot share.
	Guest bool `json:"guest,omitempty"`
}

// NewClaims returns the claims of a new token for a person's session, valid from now for Lifetime.
// jti is a new id.
func NewClaims(person, workspace, session string, now time.Time) Claims {
	return Claims{
		RegisteredClaims: jwt.RegisteredClaims{
			Issuer:    Issuer,
			Audience:  jwt.ClaimStrings{Audience},
			Subject:   person,
			IssuedAt:  jwt.NewNumericDate(now),
			NotBefore: jwt.NewNumericDate(now),
			ExpiresAt: jwt.NewNumericDate(now.Add(Lifetime)),
			ID:        uuid.NewString(),
		},
		WorkspaceID: workspace,
		SessionID:   session,
	}
}

// Validate implements the parser's check of our own claims. It runs after the signature and the
// standard claims are verified.
func (c *Claims) Validate() error {
	if !canonicalUUID(c.Subject) || !canonicalUUID(c.WorkspaceID) || !canonicalUUID(c.SessionID) {
		return errors.New("sub, wid and sid must be UUIDs")
	}
	if c.NotBefore == nil || c.IssuedAt == nil {
		return errors.New("nbf and iat are required")
	}
	return nil
}

func (c *Claims) actor() Actor {
	return Actor{PersonID: c.Subject, WorkspaceID: c.WorkspaceID, SessionID: c.SessionID, Scope: c.Scope, Limits: c.Limits, Guest: c.Guest, Expires: c.ExpiresAt.Time}
}

// canonicalUUID rejects other forms that uuid.Parse accepts: a person must have only one id.
func canonicalUUID(s string) bool {
	id, err := uuid.Parse(s)
	return err == nil && id.String() == s && id != uuid.Nil
}
