package job

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
	"github.com/riverqueue/river"

	"noteworks.dev/services/internal/retry"
)

// River wakes up dozens of times a second, also without jobs. So it runs only while it has something to do, and
// one query waits for that.

// selectBusy looks ahead, because River's leader needs some seconds to hand out a retry. A running job may need to
// be rescued. After a job, the next one is likely, and the leader deletes the old ones.
const selectBusy = `
select exists (select from river_job
		where state in ('available', 'retryable', 'scheduled') and scheduled_at < now() + interval '5 seconds')
	or exists (select from river_job where state = 'running')
	or exists (select from river_job where state = 'completed' and finalized_at > now() - interval '10 seconds')`

// checkInterval is how often a running River is checked for idleness, and the timeout of a check.
const checkInterval = 5 * time.Second

type querier interface {
	QueryRow(ctx context.Context, sql string, args ...any) pgx.Row
}

func isBusy(ctx context.Context, db querier) (busy bool, err error) {
	ctx, cancel := context.WithTimeout(ctx, checkInterval)
	defer cancel()
	err = db.QueryRow(ctx, selectBusy).Scan(&busy)
	return busy, err
}

// awaitJobs returns when River has something to do. It keeps a connection for many polls, because the pool's checks
// of a connection cost more than the query.
func awaitJobs(ctx context.Context, pool *pgxpool.Pool, interval time.Duration) (err error) {
	const pollsPerConnection = 60
	for busy := false; !busy && err == nil; {
		err = pool.AcquireFunc(ctx, func(conn *pgxpool.Conn) (err error) {
			for range pollsPerConnection {
				if busy, err = isBusy(ctx, conn); busy || err != nil {
					return err
				}
				retry.Wait(ctx, interval) // after the end of ctx, the next query fails
			}
			return nil
		})
	}
	return err
}

// runJobs runs River until it has nothing to do, or ctx ends. A job that begins at that moment is cancelled, and
// runs again.
func runJobs(ctx context.Context, pool *pgxpool.Pool, client *river.Client[pgx.Tx]) error {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	if err := client.Start(ctx); err != nil {
		return err
	}
	stopped := client.Stopped()
	for retry.Wait(ctx, checkInterval) {
		if busy, err := isBusy(ctx, pool); !busy && err == nil {
			stop()
		}
	}
	<-stopped
	return nil
}
