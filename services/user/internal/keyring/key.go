// Package keyring manages the keys that sign access tokens. Rotating them signs nobody out.
//
// It guarantees:
//   - A new key is published before the first token is signed with it, and an old one until its
//     last token has expired.
//   - All replicas agree: the keys are in the database, and only one replica at a time can change
//     them.
//   - If the database is unavailable, the last known keys still sign and verify.
package keyring

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"time"
)

// Key is a signing key. It is used from SignsFrom until a later key is.
type Key struct {
	ID        string
	Private   ed25519.PrivateKey
	CreatedAt time.Time
	SignsFrom time.Time
}

// Public returns the public key.
func (k Key) Public() ed25519.PublicKey {
	return ed25519.PublicKey(k.Private[ed25519.PrivateKeySize-ed25519.PublicKeySize:])
}

// newKey creates a key. Its id is a hash of the public key, similar to RFC 7638.
func newKey(now, signsFrom time.Time) (Key, error) {
	public, private, err := ed25519.GenerateKey(rand.Reader)
	if err != nil {
		return Key{}, fmt.Errorf("create a signing key: %w", err)
	}
	name := sha256.Sum256(public)
	return Key{
		ID:        base64.RawURLEncoding.EncodeToString(name[:16]),
		Private:   private,
		CreatedAt: now,
		SignsFrom: signsFrom,
	}, nil
}

// Ring contains the keys in the order of SignsFrom.
type Ring []Key

// Signer returns the key that signs at the time now: the last whose SignsFrom has passed, or the
// first if the clock was set back.
func (r Ring) Signer(now time.Time) (Key, bool) {
	if len(r) == 0 {
		return Key{}, false
	}
	signer := r[0]
	for _, k := range r[1:] {
		if !k.SignsFrom.After(now) {
			signer = k
		}
	}
	return signer, true
}

// Find returns the key with this id.
func (r Ring) Find(id string) (Key, bool) {
	for _, k := range r {
		if k.ID == id {
			return k, true
		}
	}
	return Key{}, false
}

// Policy contains the times for rotating keys.
type Policy struct {
	// MaxAge is the age of the newest key at which the next one is created.
	MaxAge time.Duration
	// Lead is the time between publishing a key and signing with it. It must be longer than anybody
	// caches the ring.
	Lead time.Duration
	// Retention is how long a key is still published after the next one began to sign. It must be
	// longer than a token's lifetime.
	Retention time.Duration
}

// Rotation is a change of the stored keys.
type Rotation struct {
	Add    *Key
	Remove []string
}

func (r Rotation) empty() bool { return r.Add == nil && len(r.Remove) == 0 }

// due returns the change that is necessary at the time now. With force it always contains a new
// key.
func (p Policy) due(r Ring, now time.Time, force bool) (Rotation, error) {
	rotation := Rotation{Remove: p.expired(r, now)}
	signsFrom := now.Add(p.Lead)
	switch {
	case len(r) == 0:
		signsFrom = now // the first key signs at once, because there is no other
	case !force && now.Sub(r[len(r)-1].CreatedAt) < p.MaxAge:
		return rotation, nil
	}
	k, err := newKey(now, signsFrom)
	rotation.Add = &k
	return rotation, err
}

func (p Policy) expired(r Ring, now time.Time) []string {
	var ids []string
	for i := 0; i+1 < len(r); i++ {
		if now.After(r[i+1].SignsFrom.Add(p.Retention)) {
			ids = append(ids, r[i].ID)
		}
	}
	return ids
}
