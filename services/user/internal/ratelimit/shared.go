package ratelimit

import (
	"context"
	"crypto/sha256"
	"net/netip"
	"time"
)

// Store counts the attempts on all replicas.
type Store interface {
	// Try counts an attempt for key. It allows burst attempts at once, and one more after each
	// interval. wait is 0 if the attempt is allowed, otherwise the time until the next one is.
	Try(ctx context.Context, key []byte, interval time.Duration, burst int) (wait time.Duration, err error)
}

// Shared is a limit for all replicas together.
type Shared struct {
	name  string
	local *Limiter // rejects most of a flood without a call to the store
	store Store
}

// NewShared returns a limit that allows burst attempts at once for each key, and perMinute attempts
// per minute after that. Limits with different names count separately.
func NewShared(name string, perMinute, burst int, store Store, now func() time.Time) *Shared {
	return &Shared{name: name, local: New(perMinute, burst, now), store: store}
}

// Take counts an attempt for key. wait is 0 if the attempt is allowed, otherwise the time until the
// next one is.
func (s *Shared) Take(ctx context.Context, key string) (wait time.Duration, err error) {
	if wait := s.TakeHere(key); wait > 0 {
		return wait, nil
	}
	return s.TakeEverywhere(ctx, key)
}

// TakeHere is the first half of Take. It counts only in this replica, and costs next to nothing.
func (s *Shared) TakeHere(key string) (wait time.Duration) {
	if wait, ok := s.local.Take(key); !ok {
		return wait
	}
	return 0
}

// TakeEverywhere is the second half of Take.
func (s *Shared) TakeEverywhere(ctx context.Context, key string) (wait time.Duration, err error) {
	sum := sha256.Sum256([]byte(s.name + "\x00" + key)) // a hash, so that no addresses are stored
	return s.store.Try(ctx, sum[:16], s.local.every, int(s.local.burst))
}

// Network returns the key of a client's address for limits. An IPv6 client usually controls a whole
// /64, so that counts as one address.
func Network(client netip.Addr) string {
	if client.Is6() {
		if network, err := client.Prefix(64); err == nil {
			client = network.Addr()
		}
	}
	return client.String()
}
