// Package session manages sessions: signing up, in and out, and the refresh tokens that keep a
// browser signed in.
//
// It guarantees:
//   - A refresh token works once. If two tabs use it within Grace, both get the same next token.
//   - A token that is used again later was copied, so its session ends at once.
//   - A wrong password and an unknown address take the same time and return the same error.
//   - A session that began at an identity provider ends when the provider says so, and no network
//     call happens within a transaction.
package session

import (
	"bytes"
	"crypto/rand"
	"time"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/change"
	"noteworks.dev/services/user/internal/identity"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/tenant"
)

// ID is a session's id, a UUID in canonical form. Access tokens contain it; it is no secret.
type ID string

const (
	// Grace is how long a used token still returns its successor, because requests of two tabs can
	// overlap.
	Grace = 15 * time.Second
	// maxRecent is the maximum number of refreshes within Grace. More cannot come from a few tabs.
	maxRecent = 16
)

// Lifetimes are the limits of a session: Absolute after signing in, Idle after the last refresh.
type Lifetimes struct {
	Absolute, Idle time.Duration
}

// Session is the result of signing in once, with its series of refresh tokens.
type Session struct {
	ID        ID
	Workspace tenant.ID `gorm:"column:workspace_id"`
	Person    person.ID `gorm:"column:person_id"`
	// Secret is used to derive and sign tokens. Without a valid token it is useless.
	Secret []byte
	// Generation is the number of refreshes. TokenHash is the hash of the current token.
	Generation uint32
	TokenHash  []byte
	// Recent contains the times of the last refreshes, the latest at the end.
	Recent []time.Time `gorm:"serializer:json"`
	// Client is where the session was last used.
	Client Client `gorm:"embedded"`
	// Grant is zero if the person signed in with a password.
	Grant     identity.Grant `gorm:"-"`
	CreatedAt time.Time
	ExpiresAt time.Time
}

// Client describes where a session is used, for the person to recognise it. All parts may be
// empty.
type Client struct {
	Agent   string // what the browser or program calls itself
	Address string // its IP address
	// Origin is the address at which it uses the workspace, and Language what its person reads, for
	// e-mails.
	Origin, Language string
}

// Errors that callers distinguish.
var (
	// ErrNotFound means that the person has no such session.
	ErrNotFound = errs.NotFound("not-found", "There is no such session.")
	// ErrEnded means that the session does not exist, or has ended.
	ErrEnded            = person.ErrSessionEnded
	ErrWrongCredentials = errs.Unauthenticated("wrong-credentials", "The e-mail address or the password is wrong.")
)

// New returns a session of p and its first token.
func New(id ID, p person.Person, now time.Time, life Lifetimes) (Session, Token) {
	s := Session{
		ID: id, Workspace: p.Workspace, Person: p.ID,
		Secret: make([]byte, keySize), Recent: []time.Time{now}, CreatedAt: now, ExpiresAt: now.Add(life.Absolute),
	}
	t := Token{Session: id}
	_, _ = rand.Read(s.Secret) // it never fails
	_, _ = rand.Read(t.key[:])
	t = t.sealed(s.Secret)
	s.TokenHash = t.hash()
	return s, t
}

// Refresh replaces t by the next token. A used token returns the current one within Grace. After
// that, Refresh returns the zero token and an event that ends the session. Invented and expired
// tokens return ErrEnded and change nothing.
func (s *Session) Refresh(t Token, now time.Time, life Lifetimes) (Token, []change.Event, error) {
	switch {
	case !t.genuine(s.Secret) || t.Generation > s.Generation || s.expired(now, life):
		return Token{}, nil, ErrEnded
	case t.Generation == s.Generation:
		return s.rotate(t, now)
	}
	if !s.withinGrace(t.Generation, now) {
		return Token{}, s.end(change.ReusedToken), nil
	}
	for t.Generation < s.Generation {
		t = t.successor(s.Secret)
	}
	if !bytes.Equal(t.hash(), s.TokenHash) {
		return Token{}, nil, ErrEnded
	}
	return t, nil, nil
}

func (s *Session) rotate(t Token, now time.Time) (Token, []change.Event, error) {
	if !bytes.Equal(t.hash(), s.TokenHash) {
		return Token{}, nil, ErrEnded
	}
	next := t.successor(s.Secret)
	s.Generation, s.TokenHash = next.Generation, next.hash()
	s.Recent = append(s.Recent, now)
	if extra := len(s.Recent) - maxRecent; extra > 0 {
		s.Recent = append([]time.Time(nil), s.Recent[extra:]...)
	}
	return next, nil, nil
}

// withinGrace reports whether generation was replaced less than Grace ago.
func (s *Session) withinGrace(generation uint32, now time.Time) bool {
	back := int64(s.Generation) - int64(generation) // its successor is back-1 generations before the current one
	if back < 1 || back > int64(len(s.Recent)) {
		return false
	}
	replaced := s.Recent[int64(len(s.Recent))-back]
	return now.Sub(replaced) <= Grace
}

func (s *Session) expired(now time.Time, life Lifetimes) bool {
	return !now.Before(s.ExpiresAt) || now.Sub(s.UsedAt()) >= life.Idle
}

// UsedAt returns when the session was last refreshed.
func (s *Session) UsedAt() time.Time {
	if len(s.Recent) == 0 {
		return s.CreatedAt
	}
	return s.Recent[len(s.Recent)-1]
}

// end returns the event that revokes the session.
func (s *Session) end(why change.Reason) []change.Event {
	return []change.Event{change.SessionEnded{Person: s.Person, Session: string(s.ID), Reason: why}}
}
