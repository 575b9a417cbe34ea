// Package accesstoken signs the tokens that package auth verifies, and publishes the keys to verify
// them with (RFC 7517). Imports golang-jwt, auth and the keyring.
package accesstoken

import (
	"context"
	"crypto/ed25519"
	"net/http"
	"time"

	"github.com/golang-jwt/jwt/v5"

	"noteworks.dev/services/internal/auth"
	"noteworks.dev/services/internal/problem"
	"noteworks.dev/services/user/internal/apitoken"
	"noteworks.dev/services/user/internal/keyring"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/session"
)

// Signer issues access tokens; it is a session.Signer and an apitoken.Signer.
type Signer struct {
	keys *keyring.Keyring
	life time.Duration
	now  func() time.Time
}

// NewSigner returns a signer that uses the current key of keys. Its tokens are valid for life.
func NewSigner(keys *keyring.Keyring, life time.Duration, now func() time.Time) *Signer {
	return &Signer{keys: keys, life: life, now: now}
}

// Sign issues a token for p in the session id.
func (s *Signer) Sign(ctx context.Context, p person.Person, id session.ID) (session.Access, error) {
	return s.sign(ctx, p, auth.NewClaims(string(p.ID), string(p.Workspace), string(id), s.now()), s.life)
}

// SignToken issues a token for a program that uses p's API token. It expires no later than t.
func (s *Signer) SignToken(ctx context.Context, p person.Person, t apitoken.Token) (session.Access, error) {
	now := s.now()
	claims := auth.NewClaims(string(p.ID), string(p.Workspace), string(t.ID), now)
	claims.Scope = string(t.Scope)
	claims.Limits = auth.Limits(t.Restrictions)
	return s.sign(ctx, p, claims, min(s.life, t.ExpiresAt.Sub(now)))
}

// sign lets no token outlive a guest's access.
func (s *Signer) sign(ctx context.Context, p person.Person, claims auth.Claims, life time.Duration) (session.Access, error) {
	if claims.Guest = p.Guest; p.Expired(s.now()) {
		return session.Access{}, person.ErrGuestExpired
	} else if !p.GuestUntil.IsZero() {
		life = min(life, p.GuestUntil.Sub(claims.IssuedAt.Time))
	}
	key, err := s.keys.Signer(ctx)
	if err != nil {
		return session.Access{}, err
	}
	claims.ExpiresAt = jwt.NewNumericDate(claims.IssuedAt.Add(life))
	token := jwt.NewWithClaims(jwt.SigningMethodEdDSA, &claims)
	token.Header["kid"] = key.ID
	signed, err := token.SignedString(key.Private)
	if err != nil {
		return session.Access{}, err
	}
	return session.Access{Token: signed, Expires: life}, nil
}

// Keys lets the service verify its own tokens; it is an auth.KeySource.
type Keys struct{ *keyring.Keyring }

// ClockOffset returns 0, because this service issues the tokens itself.
func (Keys) ClockOffset() time.Duration { return 0 }

// Outage returns 0, because the keys are local.
func (Keys) Outage(context.Context) time.Duration { return 0 }

// Key returns the public key with the id kid, or auth.ErrUnknownKey.
func (k Keys) Key(ctx context.Context, kid string) (ed25519.PublicKey, error) {
	found, ok, err := k.Find(ctx, kid)
	switch {
	case err != nil:
		return nil, err
	case !ok:
		return nil, auth.ErrUnknownKey
	}
	return found.Public(), nil
}

// JWKS serves the public keys. The Date header contains the time of now, the clock that also dates
// the tokens.
func JWKS(keys *keyring.Keyring, now func() time.Time) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, err := document(r.Context(), keys)
		if err != nil {
			problem.Write(w, r, err)
			return
		}
		w.Header().Set("Content-Type", "application/jwk-set+json")
		w.Header().Set("Cache-Control", "no-cache")
		w.Header().Set("Date", now().UTC().Format(http.TimeFormat))
		_, _ = w.Write(body) // fails only if the client has disconnected
	})
}

func document(ctx context.Context, keys *keyring.Keyring) ([]byte, error) {
	if _, err := keys.Signer(ctx); err != nil { // creates the first key if there is none
		return nil, err
	}
	ring, err := keys.Ring(ctx)
	if err != nil {
		return nil, err
	}
	published := make(map[string]ed25519.PublicKey, len(ring))
	for _, k := range ring {
		published[k.ID] = k.Public()
	}
	return auth.KeySetDocument(published)
}
