package postgres

import (
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"
)

// tryKey stores for each key the time at which all of its attempts are available again. It also
// deletes up to two rows whose time has passed, so that the table does not grow. The wait is read from
// the statement's snapshot, which may not have the attempts of this moment: it is above 0 in any case.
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
	else greatest(0.001, extract(epoch from (select free_at from tries where key = $1) + $2::interval - $2::interval * $3 - now())) end::float8
from set_config('synchronous_commit', 'off', true)`

// Try implements ratelimit.Store with the database's clock.
func (s *Store) Try(ctx context.Context, key []byte, interval time.Duration, burst int) (wait time.Duration, err error) {
	var seconds float64
	err = s.db.Tx(ctx, func(tx *gorm.DB) error {
		return tx.Statement.ConnPool.QueryRowContext(ctx, tryKey, key, fmt.Sprint(interval.Microseconds(), " microseconds"), burst).Scan(&seconds)
	})
	if err != nil {
		return 0, fmt.Errorf("count attempt: %w", err)
	}
	return time.Duration(seconds * float64(time.Second)), nil
}
