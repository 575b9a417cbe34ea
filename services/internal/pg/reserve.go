package pg

import (
	"context"
	"fmt"
	"time"

	"github.com/jackc/pgx/v5"

	"noteworks.dev/services/internal/disk"
	"noteworks.dev/services/internal/errs"
)

const (
	// TakeAlone is the lock of Reserve that nobody else can hold. It is not waited for.
	TakeAlone = `pg_try_advisory_lock(hashtextextended($1, 0))`
	// TakeShared is the one that others can hold, too. It waits for whoever holds it alone.
	TakeShared = `pg_advisory_lock_shared(hashtextextended($1, 0)) is not null`
)

// Reserve holds the lock of a name until release is called, or this process ends. It needs no place in
// the pool, so it may last as long as a slow client. free is false if another one has the lock.
func (db *DB) Reserve(ctx context.Context, lock, name string) (release func(), free bool, err error) {
	cfg, err := db.ConnConfig(ctx)
	if err != nil {
		return nil, false, fmt.Errorf("reserve %s: %w", name, err)
	}
	conn, err := pgx.ConnectConfig(ctx, cfg)
	if diskFull(err) {
		return nil, false, disk.ErrFull().WithCause(err)
	}
	if err != nil {
		return nil, false, errs.Unavailable("database-unavailable", "The data is unavailable. Please try again.").WithCause(err)
	}
	release = func() {
		const timeout = time.Second
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), timeout)
		defer cancel()
		_, _ = conn.Exec(ctx, "select pg_advisory_unlock_all()") // closing alone would free it a moment later
		CloseConn(conn)
	}
	if err := conn.QueryRow(ctx, "select "+lock, name).Scan(&free); err != nil {
		release()
		return nil, false, fmt.Errorf("reserve %s: %w", name, err)
	}
	if !free {
		release()
		return nil, false, nil
	}
	return release, true, nil
}
