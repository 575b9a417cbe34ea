package pg

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
)

// ErrRestart is a result for Exchange's decide: the data is outdated, so Exchange starts again in a
// new transaction.
var ErrRestart = errors.New("read again in a new transaction")

// lockGrace is added to the server's lock timeout when waiting for the answer of a server that responds to others.
const lockGrace = time.Second

// setWorkspaceByIndex also keeps PostgreSQL from reading whole tables. It would prefer that for small
// ones, once for each row of a batch, and keep the plan while they grow.
const setWorkspaceByIndex = setWorkspace + ", set_config('enable_seqscan', 'off', true)"

// First holds the reads of an Exchange transaction. They are sent together with its begin.
type First struct{ batch pgx.Batch }

// Queue adds a statement. Callbacks on the returned QueuedQuery handle the result; they run on
// another goroutine, before decide.
func (f *First) Queue(statement string, args ...any) *pgx.QueuedQuery {
	return f.batch.Queue(statement, args...)
}

// In sets the workspace for the statements queued after it.
func (f *First) In(workspaceID string) { f.Queue(setWorkspaceByIndex, workspaceID) }

// Last holds the writes of an Exchange transaction. They are sent together with its commit.
type Last struct {
	batch  pgx.Batch
	hooks  hooks
	writes bool
}

// Queue adds a statement. Callbacks on its result run on another goroutine, before the commit is
// confirmed.
func (l *Last) Queue(statement string, args ...any) *pgx.QueuedQuery {
	l.writes = true
	return l.batch.Queue(statement, args...)
}

// In sets the workspace for the statements queued after it.
func (l *Last) In(workspaceID string) { l.batch.Queue(setWorkspace, workspaceID) }

// AfterCommit runs fn after the commit, like the function AfterCommit.
func (l *Last) AfterCommit(fn func()) { l.hooks.fns = append(l.hooks.fns, fn) }

// Exchange runs a transaction in two round trips, for frequent operations: ask queues the reads, and
// decide checks their results and queues the writes. Each statement runs in the workspace of the last
// In, and in none before the first. As with InWorkspace, the transaction may be retried, and both
// functions run again. decide must not block. Statements must find their rows by an index.
func (db *DB) Exchange(ctx context.Context, ask func(*First), decide func(*Last) error) error {
	return db.run(ctx, func(ctx context.Context) (*hooks, error) {
		first := &First{}
		first.batch.Queue("begin")
		ask(first)
		conn, err := db.ask(ctx, first)
		if err != nil {
			return nil, err
		}
		committing := false
		defer func() {
			if !committing {
				abandon(ctx, conn)
			}
		}()
		last := &Last{}
		if err := cmp.Or(decide(last), ctx.Err()); err != nil {
			return nil, err
		}
		committing = true
		return &last.hooks, unlessDone(ctx, func() error { return db.send(ctx, conn, last) })
	})
}

// send commits the writes of last, and returns the connection to the pool.
func (db *DB) send(ctx context.Context, conn *pgxpool.Conn, last *Last) error {
	defer abandon(ctx, conn)
	if !last.writes && stateOf(conn.Conn()).mayAwaitReplica { // as with Confirming
		last.batch.Queue(awaitReplica)
	}
	last.batch.Queue("commit") // does not run if an earlier statement fails
	return db.commit(ctx, conn.Conn(), func(ctx context.Context) error {
		return conn.SendBatch(ctx, &last.batch).Close()
	})
}

// asked is a started transaction, or the reason why it did not start.
type asked struct {
	conn *pgxpool.Conn
	err  error
}

// ask waits for a connection, and then for the answer to first, a little longer than a lock
// may take; compare begin. The returned connection is in a transaction, and the caller must abandon
// it.
func (db *DB) ask(ctx context.Context, first *First) (*pgxpool.Conn, error) {
	answers := make(chan asked)
	var acquired atomic.Int64
	go db.open(ctx, first, &acquired, answers)
	a, err := await(ctx, db.queue, answers, &acquired, db.cfg.LockTimeout+lockGrace)
	if err == nil {
		err = a.err
	}
	db.reached(ctx, err)
	if err != nil {
		return nil, fmt.Errorf("begin: %w", err)
	}
	return a.conn, nil
}

// open sends a connection with a started transaction to answers, unless ctx ends before it is
// received.
func (db *DB) open(ctx context.Context, first *First, acquired *atomic.Int64, answers chan<- asked) {
	conn, err := db.pool.Acquire(ctx)
	if err == nil {
		acquired.Store(time.Now().UnixNano())
		if err = conn.SendBatch(ctx, &first.batch).Close(); err != nil {
			abandon(ctx, conn)
		}
	}
	select {
	case answers <- asked{conn, err}:
	case <-ctx.Done():
		if err == nil {
			abandon(ctx, conn)
		}
	}
}

// reaching returns err if the server could not be reached, and nil if the server has answered.
func reaching(err error) error {
	if err != nil && unavailable(err) {
		return err
	}
	return nil
}

// abandon rolls back an uncommitted transaction and returns the connection to the pool. It also
// works after ctx has ended. Otherwise each cancelled request would cost a connection.
func abandon(ctx context.Context, conn *pgxpool.Conn) {
	const timeout = time.Second
	if !conn.Conn().IsClosed() && conn.Conn().PgConn().TxStatus() != 'I' {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), timeout)
		_, _ = conn.Exec(ctx, "rollback") // the pool closes a connection that is still in a transaction
		cancel()
	}
	conn.Release()
}
