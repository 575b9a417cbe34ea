package keyring

import (
	"context"
	"log/slog"
	"sync"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/background"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/pg"
)

// MinLead is the shortest Policy.Lead. It ensures that every replica has loaded a new key before it
// signs.
const MinLead = 3 * maxCacheAge / 2

const (
	maxCacheAge = 10 * time.Second // how long a loaded ring is used before it is loaded again
	reloadPause = time.Second      // minimum time between two loads because of unknown ids
	// rolloutTime is how long after its start a replica leaves plain keys as they are. In the rolling update that
	// adds the first secret, the other replicas could not decrypt them.
	rolloutTime = 10 * time.Minute
)

// Keyring is a replica's cached copy of the ring. From Start to Stop it maintains the keys.
type Keyring struct {
	*background.Work
	db      *pg.DB
	secrets Secrets
	policy  Policy
	now     func() time.Time
	started time.Time
	log     *slog.Logger
	lost    sync.Map // ids of keys that cannot be decrypted, each logged once

	mu         sync.Mutex
	ring       Ring
	loadedAt   time.Time
	reloadedAt time.Time
}

// New returns a keyring that loads its keys at the first use.
func New(db *pg.DB, secrets Secrets, policy Policy, now func() time.Time, log *slog.Logger) *Keyring {
	k := &Keyring{db: db, secrets: secrets, policy: policy, now: now, started: now(), log: log}
	k.Work = background.New(k.run)
	return k
}

// Maintain creates the first key, replaces keys by age, and deletes keys whose tokens have expired.
func (k *Keyring) Maintain(ctx context.Context) error {
	ring, err := k.load(ctx)
	if err != nil {
		return err
	}
	rotation, err := k.policy.due(ring, k.now(), false)
	if err != nil || rotation.empty() {
		return err
	}
	return k.rotate(ctx, false)
}

// Rotate publishes a new key now. It signs after the policy's Lead.
func (k *Keyring) Rotate(ctx context.Context) error { return k.rotate(ctx, true) }

// Signer returns the key to sign with now.
func (k *Keyring) Signer(ctx context.Context) (Key, error) {
	ring, err := k.Ring(ctx)
	if err != nil {
		return Key{}, err
	}
	if signer, ok := ring.Signer(k.now()); ok {
		return signer, nil
	}
	if err := k.Maintain(ctx); err != nil { // only at the very first use, before Start has created a key
		return Key{}, err
	}
	ring, err = k.Ring(ctx)
	if signer, ok := ring.Signer(k.now()); ok {
		return signer, err
	}
	return Key{}, errs.Unavailable("no-signing-key", "Signing in is not possible at the moment. Please try again.").WithCause(err)
}

// Find returns the key with this id, or false. An unknown id may belong to a new key of another
// replica, so the ring is loaded again, but at most once per second.
func (k *Keyring) Find(ctx context.Context, id string) (Key, bool, error) {
	ring, err := k.Ring(ctx)
	if err != nil {
		return Key{}, false, err
	}
	if found, ok := ring.Find(id); ok {
		return found, true, nil
	}
	if !k.mayReload() {
		return Key{}, false, nil
	}
	ring, err = k.load(ctx)
	found, ok := ring.Find(id)
	return found, ok, err
}

// Ring returns all published keys. It uses the cached ring for a short time, and for longer if the
// database is unavailable.
func (k *Keyring) Ring(ctx context.Context) (Ring, error) {
	k.mu.Lock()
	ring, age := k.ring, k.now().Sub(k.loadedAt)
	k.mu.Unlock()
	if len(ring) > 0 && age >= 0 && age < maxCacheAge {
		return ring, nil
	}
	loaded, err := k.load(ctx)
	if err != nil && len(ring) > 0 {
		return ring, nil // maintenance logs the error; the last known keys stay valid
	}
	return loaded, err
}

func (k *Keyring) load(ctx context.Context) (ring Ring, err error) {
	err = k.db.Tx(ctx, func(tx *gorm.DB) error {
		ring, err = k.read(tx)
		return err
	})
	if err != nil {
		return nil, err
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	k.ring, k.loadedAt = ring, k.now()
	return ring, nil
}

func (k *Keyring) mayReload() bool {
	k.mu.Lock()
	defer k.mu.Unlock()
	now := k.now()
	if since := now.Sub(k.reloadedAt); since >= 0 && since < reloadPause {
		return false
	}
	k.reloadedAt = now
	return true
}
