package pg

import (
	"context"
	"errors"
	"fmt"
	"net"
	"sync/atomic"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
)

// A commit that waits for a synchronous replica is hidden from other transactions and keeps its locks.
// A cancel ends that wait: PostgreSQL shows the change to everybody, and reports success with a warning,
// although a failover would lose it. So this package never cancels a commit. If somebody else does, the
// commit fails, and its retry waits for a replica (see Confirming).

var (
	errNotReplicated = errors.New("the commit's wait for a synchronous replica was cancelled")
	errCommitting    = errors.New("a commit is never cancelled")
)

const (
	// awaitReplica gives a transaction without writes one WAL record. Its commit then waits until a
	// synchronous replica has everything that the transaction has read.
	awaitReplica = `select pg_logical_emit_message(true, 'noteworks', '')
where pg_current_xact_id_if_assigned() is null and current_setting('synchronous_standby_names') <> ''`
	mayAwaitReplica = `select bool_and(has_function_privilege(oid, 'execute')) from pg_proc
where proname = 'pg_logical_emit_message'`

	// commitCheckInterval is how often a commit without a caller checks that the server still works on it.
	commitCheckInterval = 500 * time.Millisecond
)

type confirmingKey struct{}

// Confirming returns the context for a request that changes something. It may be a retry that finds its
// change already made, so its transactions wait for a synchronous replica even if they only read.
func Confirming(ctx context.Context) context.Context {
	return context.WithValue(ctx, confirmingKey{}, true)
}

// commitGuard protects the commits of one connection.
type commitGuard struct {
	committing    atomic.Bool
	notReplicated bool
}

// dialCancel opens the connection for a cancel request, but not during a commit. pgx sends one after every
// network error. The broken connection keeps its place in the pool meanwhile, so the time is short.
func (g *commitGuard) dialCancel(ctx context.Context, network, address string) (net.Conn, error) {
	if g.committing.Load() {
		return nil, errCommitting
	}
	ctx, cancel := context.WithTimeout(ctx, cancelTimeout)
	defer cancel()
	conn, err := dial(ctx, network, address)
	if err == nil {
		time.AfterFunc(cancelTimeout, func() { _ = conn.Close() })
	}
	return conn, err
}

func (g *commitGuard) onNotice(_ *pgconn.PgConn, notice *pgconn.Notice) {
	if notice.Routine == "SyncRepWaitForLSN" { // its code is a generic one, and its text is translated
		g.notReplicated = true
	}
}

// commit calls send, which commits the transaction of conn. It can outlast ctx; see unlessDone.
func (db *DB) commit(ctx context.Context, conn *pgx.Conn, send func(context.Context) error) error {
	guard := &stateOf(conn).commitGuard
	guard.notReplicated = false
	guard.committing.Store(true)

	socket := conn.PgConn().Conn()
	ended, watched := make(chan struct{}), make(chan struct{})
	stop := context.AfterFunc(ctx, func() {
		defer close(watched)
		db.watchCommit(socket, ended)
	})
	err := send(context.WithoutCancel(ctx))
	close(ended)
	if !stop() {
		<-watched // it must not close a connection that is back in the pool
	}

	guard.committing.Store(conn.IsClosed())
	if guard.notReplicated {
		return errNotReplicated
	}
	return err
}

// watchCommit closes the socket of a commit whose caller has left, unless the server waits for a replica.
// That wait would outlast the socket, and abandoned sessions would use up the server's connections.
func (db *DB) watchCommit(socket net.Conn, ended <-chan struct{}) {
	for first := true; ; first = false {
		select {
		case <-ended:
			return
		case <-time.After(commitCheckInterval):
		}
		if !db.queue.probe.waitsForReplica() {
			_ = socket.Close() // the commit returns the error
			return
		}
		if first {
			db.log.Warn("a commit waits for a synchronous replica; no write is confirmed until one responds")
		}
	}
}

// unlessDone returns the result of commit, or the error of ctx shortly after that has ended. commit then
// continues. The delay lets an ordinary commit finish, so that its AfterCommit functions run.
func unlessDone(ctx context.Context, commit func() error) (err error) {
	result := make(chan error, 1)
	go func() { result <- commit() }()
	select {
	case err = <-result:
	case <-ctx.Done():
		select {
		case err = <-result:
		case <-time.After(cancelTimeout):
			err = ctx.Err()
		}
	}
	if err != nil {
		return fmt.Errorf("commit: %w", err)
	}
	return nil
}
