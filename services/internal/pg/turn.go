package pg

import (
	"context"
	"time"

	"noteworks.dev/services/internal/fairqueue"
)

// shares divides the pool among transactions with a flow. Of 16 connections, ordinary flows have 8, and interactive
// ones 6. The others are reserved for work without a flow, such as signing in and consuming events.
type shares struct{ ordinary, interactive *fairqueue.Queue }

func newShares(conns int) shares {
	share := func(eighths int) *fairqueue.Queue {
		return fairqueue.New(fairqueue.Config{
			Name: "a database connection", Capacity: max(1, conns*eighths/8), MaxWaiting: conns * waitersPerConn,
		})
	}
	return shares{ordinary: share(4), interactive: share(3)}
}

// awaitTurn waits for the turn of the flow of ctx, but not for a server that is silent.
func (db *DB) awaitTurn(ctx context.Context) (release func(), err error) {
	share := db.shares.ordinary
	if fairqueue.FlowOf(ctx).Interactive {
		share = db.shares.interactive
	}
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	watcher := time.AfterFunc(db.queue.interval(), func() {
		watch := silenceWatch{queue: db.queue}
		for ctx.Err() == nil && !watch.tick() {
			select {
			case <-ctx.Done():
			case <-time.After(db.queue.interval()):
			}
		}
		stop(errNoConnection)
	})
	defer watcher.Stop()
	return share.Acquire(ctx, 1)
}
