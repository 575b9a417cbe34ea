package live

import (
	"strconv"
	"strings"
	"sync"
	"time"
)

// Revocations is the list of revoked sessions. It keeps each one while tokens for it may still be
// valid. Its methods are safe for concurrent use.
type Revocations struct {
	mu         sync.RWMutex
	now        func() time.Time
	sessions   expiring[scopedID, struct{}]
	people     expiring[scopedID, before]
	tokens     expiring[scopedID, before] // by person; revokes their API tokens
	workspaces expiring[string, before]
}

// scopedID is an id within a workspace. A restored copy has the ids of the original.
type scopedID struct{ workspace, id string }

// before revokes all sessions that began until then, except one.
type before struct {
	at   time.Time
	keep string
}

// RevocationTTL is how long a revocation is kept: for the lifetime of a token, plus the time for
// which expired tokens are accepted during an outage (auth.OutageGrace).
const RevocationTTL = 75 * time.Minute

// maxRevocations limits each of the lists. When a list is full, the oldest entry is dropped,
// because its tokens have most likely expired.
const maxRevocations = 50_000

// tokenLifetime is used to compute a token's creation from its expiry, if the session's id contains
// no time.
const tokenLifetime = 5 * time.Minute

// NewRevocations returns an empty list that uses the clock now.
func NewRevocations(now func() time.Time) *Revocations {
	return &Revocations{now: now}
}

// add records the revocation e in workspace at the given time.
func (l *Revocations) add(workspace string, e *Revocation, at time.Time) {
	until := at.Add(RevocationTTL)
	if !l.now().Before(until) {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	switch {
	case e.Person == "":
		l.workspaces.put(workspace, before{at: at}, until)
	case len(e.Sessions) == 0:
		l.people.put(scopedID{workspace, e.Person}, before{at: at, keep: e.Keep}, until)
		if !e.KeepTokens {
			l.tokens.put(scopedID{workspace, e.Person}, before{at: at}, until)
		}
	default:
		for _, s := range e.Sessions {
			l.sessions.put(scopedID{workspace, s}, struct{}{}, until)
		}
	}
}

// Revoked reports whether the session in who has been revoked.
func (l *Revocations) Revoked(who Identity) bool {
	l.mu.RLock()
	defer l.mu.RUnlock()
	now := l.now()
	if _, ok := l.sessions.get(scopedID{who.Workspace, who.Session}, now); ok {
		return true
	}
	people := &l.people
	if who.Scope != "" {
		people = &l.tokens
	}
	if b, ok := people.get(scopedID{who.Workspace, who.Person}, now); ok && b.ends(who) {
		return true
	}
	b, ok := l.workspaces.get(who.Workspace, now)
	return ok && b.ends(who)
}

// Len returns the number of stored revocations. One that includes API tokens counts once.
func (l *Revocations) Len() int {
	l.mu.RLock()
	defer l.mu.RUnlock()
	return len(l.sessions.values) + len(l.people.values) + len(l.workspaces.values)
}

// sweep removes expired entries.
func (l *Revocations) sweep() {
	l.mu.Lock()
	defer l.mu.Unlock()
	now := l.now()
	l.sessions.expire(now)
	l.people.expire(now)
	l.tokens.expire(now)
	l.workspaces.expire(now)
}

func (b before) ends(who Identity) bool {
	return (b.keep == "" || b.keep != who.Session) && !began(who).After(b.at)
}

// began returns the start of a session. A session id is a UUIDv7, which begins with its time in
// milliseconds. For other ids it returns the creation time of the token, which may revoke too many
// sessions, but only for the lifetime of a token.
func began(who Identity) time.Time {
	id := strings.ReplaceAll(who.Session, "-", "")
	if len(id) == 32 && id[12] == '7' {
		if ms, err := strconv.ParseInt(id[:12], 16, 64); err == nil {
			return time.UnixMilli(ms)
		}
	}
	return who.Expires.Add(-tokenLifetime)
}

// expiring is a bounded map whose entries expire. The expiry times are added in nearly ascending
// order.
type expiring[K comparable, V any] struct {
	values map[K]expiringValue[V]
	order  []expiringKey[K]
}

type expiringValue[V any] struct {
	value V
	until time.Time
}

type expiringKey[K comparable] struct {
	key   K
	until time.Time
}

func (m *expiring[K, V]) put(key K, value V, until time.Time) {
	if m.values == nil {
		m.values = make(map[K]expiringValue[V])
	}
	m.values[key] = expiringValue[V]{value, until}
	m.order = append(m.order, expiringKey[K]{key, until})
	for len(m.order) > maxRevocations {
		m.dropOldest()
	}
}

func (m *expiring[K, V]) get(key K, now time.Time) (V, bool) {
	v, ok := m.values[key]
	return v.value, ok && now.Before(v.until)
}

func (m *expiring[K, V]) expire(now time.Time) {
	for len(m.order) > 0 && !now.Before(m.order[0].until) {
		m.dropOldest()
	}
	if len(m.order) == 0 {
		m.order = nil
	}
}

// remove keeps the key's entry in the order; dropOldest then finds no value for it.
func (m *expiring[K, V]) remove(key K) { delete(m.values, key) }

// dropOldest keeps the value if it was put again later.
func (m *expiring[K, V]) dropOldest() {
	oldest := m.order[0]
	m.order = m.order[1:]
	if v, ok := m.values[oldest.key]; ok && v.until.Equal(oldest.until) {
		delete(m.values, oldest.key)
	}
}
