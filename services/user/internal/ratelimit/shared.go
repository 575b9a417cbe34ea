package ratelimit

import (
	"context"
	"crypto/sha256"
	"fmt"
	"net/netip"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/pg"
)

// Shared is a limit for all replicas together.
type Shared struct {
	name  string
	local *Limiter // rejects most of a flood without a query
	db    *pg.DB
}

// NewShared returns a limit that allows burst attempts at once for each key, and perMinute attempts
// per minute after that. Limits with different names count separately.
func NewShared(name string, perMinute, burst int, db *pg.DB, now func() time.Time) *Shared {
	return &Shared{name: name, local: New(perMinute, burst, now), db: db}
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

// TakeEverywhere is the second half of Take. It uses the database's clock.
func (s *Shared) TakeEverywhere(ctx context.Context, key string) (wait time.Duration, err error) {
	sum := sha256.Sum256([]byte(s.name + "\x00" + key)) // a hash, so that no addresses are stored
	interval := fmt.Sprint(s.local.every.Microseconds(), " microseconds")
	var seconds float64
	err = s.db.Tx(ctx, func(tx *gorm.DB) error {
		return tx.Statement.ConnPool.QueryRowContext(ctx, tryKey, sum[:16], interval, int(s.local.burst)).Scan(&seconds)
	})
	if err != nil {
		return 0, fmt.Errorf("count attempt: %w", err)
	}
	return time.Duration(seconds * float64(time.Second)), nil
}

// tryKey stores for each key the time at which all of its attempts are available again. It also
// deletes up to two rows whose time has passed, so that the table does not grow. The wait is read from
// the statement's snapshot, which may not have the attempts of this moment: it is above 0 in any case.
// It counts from the clock, because the transaction may have begun before the attempts that it waits for.
//
// The commit does not wait for the disk, which others' commits need. If PostgreSQL crashes, it forgets
// the attempts of the last second; each replica still counts its own.
const tryKey = `
with stale as (
	delete from tries where key in (select key from tries where free_at < now() and key <> $1 order by free_at limit 2 for update skip locked)
), taken as (
	insert into tries as t (key, free_at) values ($1, now() + $2::interval)
	on conflict (key) do update set free_at = greatest(t.free_at, now()) + $2::interval
		where greatest(t.free_at, now()) + $2::interval <= now() + $2::interval * $3
	returning true
)
select case when exists (select from taken) then 0
	else greatest(0.001, extract(epoch from
		(select free_at from tries where key = $1) + $2::interval - $2::interval * $3 - clock_timestamp())) end::float8
from set_config('synchronous_commit', 'off', true)`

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
