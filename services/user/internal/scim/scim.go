// Package scim lets an identity provider manage the people and groups of a workspace by SCIM 2.0 (RFC 7643 and 7644).
//
// It reads what providers really send, and ignores attributes that Noteworks has no use for, such as a password. It
// does not know guests, never changes the owner's address or access, and destroys no person and no note.
package scim

import (
	"context"
	"crypto/sha256"
	"crypto/subtle"
	"time"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/secret"
	"noteworks.dev/services/user/internal/group"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/tenant"
)

// Path is where the protocol is, below a workspace's address.
const Path = "/scim/v2"

// Store saves the token, people and groups.
type Store interface {
	person.Store
	// SCIMToken returns the zero Token if there is none. SetSCIMToken ends it with the zero Token.
	SCIMToken(ctx context.Context, in tenant.ID) (Token, error)
	SetSCIMToken(ctx context.Context, in tenant.ID, t Token) error
	// Listed returns some of the people who are no guests and not deleted by SCIM, oldest first, and how many match.
	Listed(ctx context.Context, in tenant.ID, q Query) (some []person.Person, total int, err error)
	// AddListed saves a new person, if the limit of people allows it.
	AddListed(ctx context.Context, p person.Person) error
}

// Token is a workspace's token, as it is stored.
type Token struct {
	Hash  []byte
	Since time.Time
}

// Config contains the clock and the generator of ids.
type Config struct {
	Now   func() time.Time
	NewID func() (string, error)
}

// Service contains the owner's use cases for the token, and answers the provider.
type Service struct {
	store  Store
	groups group.Groups
	cfg    Config
}

// New returns a service with this store.
func New(store Store, groups group.Groups, cfg Config) *Service {
	return &Service{store: store, groups: groups, cfg: cfg}
}

// Since returns when the token was made, or the zero time if there is none.
func (s *Service) Since(ctx context.Context, by person.Actor) (time.Time, error) {
	if err := by.Require(person.Provision); err != nil {
		return time.Time{}, err
	}
	t, err := s.store.SCIMToken(ctx, by.Workspace)
	return t.Since, err
}

// Create replaces the token. Only this call returns it.
func (s *Service) Create(ctx context.Context, by person.Actor) (string, error) {
	if err := by.Require(person.Provision); err != nil {
		return "", err
	}
	token := secret.New(secret.SCIMToken)
	return token, s.store.SetSCIMToken(ctx, by.Workspace, Token{Hash: hash(token), Since: s.cfg.Now()})
}

// End ends the token, if there is one.
func (s *Service) End(ctx context.Context, by person.Actor) error {
	if err := by.Require(person.Provision); err != nil {
		return err
	}
	return s.store.SetSCIMToken(ctx, by.Workspace, Token{})
}

func (s *Service) verify(ctx context.Context, in tenant.ID, token string) error {
	if secret.Valid(secret.SCIMToken, token) {
		if t, err := s.store.SCIMToken(ctx, in); err != nil || subtle.ConstantTimeCompare(t.Hash, hash(token)) == 1 {
			return err
		}
	}
	return errs.Unauthenticated("invalid-token", "This is not the workspace's token for SCIM. Its owner creates one in Settings.")
}

func hash(token string) []byte {
	sum := sha256.Sum256([]byte(token))
	return sum[:]
}
