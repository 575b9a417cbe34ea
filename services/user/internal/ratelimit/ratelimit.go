// Package ratelimit limits the attempts for a key, such as an address or an account. Its memory is
// limited too: if there are too many keys, it forgets those that were used least recently. Shared
// counts in the database, for all replicas.
package ratelimit

import (
	"sync"
	"time"
)

const maxKeys = 50_000 // about 8 MB during an attack

// Limiter has a token bucket for each key.
type Limiter struct {
	every time.Duration
	burst float64
	max   int
	now   func() time.Time

	mu sync.Mutex
	// Two generations, each with up to half of max keys. A key that is used moves to young. When
	// young is full, it replaces old.
	young, old map[string]bucket
}

type bucket struct {
	left  float64
	since time.Time
}

// New returns a limiter that allows burst attempts at once, and perMinute attempts per minute after
// that. Both are at least 1.
func New(perMinute, burst int, now func() time.Time) *Limiter {
	return &Limiter{
		every: time.Minute / time.Duration(max(1, perMinute)),
		burst: float64(max(1, burst)),
		max:   maxKeys,
		now:   now,
		young: map[string]bucket{},
	}
}

// Take counts an attempt for key. If it is not allowed, wait is the time until the next one is.
func (l *Limiter) Take(key string) (wait time.Duration, ok bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	now := l.now()
	b := l.find(key, now)
	if passed := now.Sub(b.since); passed > 0 {
		b.left = min(l.burst, b.left+float64(passed)/float64(l.every))
	}
	b.since = now
	if b.left >= 1 {
		b.left--
		ok = true
	} else {
		wait = time.Duration((1 - b.left) * float64(l.every))
	}
	l.keep(key, b)
	return wait, ok
}

func (l *Limiter) find(key string, now time.Time) bucket {
	if b, known := l.young[key]; known {
		return b
	}
	if b, known := l.old[key]; known {
		return b
	}
	return bucket{left: l.burst, since: now}
}

func (l *Limiter) keep(key string, b bucket) {
	if _, known := l.young[key]; !known && len(l.young) >= l.max/2 {
		l.old, l.young = l.young, map[string]bucket{}
	}
	l.young[key] = b
}
