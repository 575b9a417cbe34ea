package pg

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/stdlib"
)

// openSQL wraps the pool as database/sql, which gorm needs. database/sql keeps no idle connections,
// because the pool does.
func openSQL(db *DB) *sql.DB {
	wrapped := sql.OpenDB(connector{stdlib.GetPoolConnector(db.pool), db})
	wrapped.SetMaxIdleConns(0)
	return wrapped
}

// connector returns connections that begin a transaction with the statement in its context.
type connector struct {
	driver.Connector
	db *DB
}

func (c connector) Connect(ctx context.Context) (driver.Conn, error) {
	dc, err := c.Connector.Connect(ctx)
	if err != nil {
		return nil, err
	}
	std, ok := dc.(*stdlib.Conn)
	if !ok {
		return nil, errors.Join(errors.New("pgx returned a connection of an unexpected type"), dc.Close())
	}
	return conn{std, c.db}, nil
}

type conn struct {
	*stdlib.Conn
	db *DB
}

type beginKey struct{}

// withBegin sets the SQL that begins transactions under the returned context. `begin` and the
// transaction's settings then take one round trip.
func withBegin(ctx context.Context, query string) context.Context {
	return context.WithValue(ctx, beginKey{}, query)
}

func (c conn) BeginTx(ctx context.Context, opts driver.TxOptions) (driver.Tx, error) {
	query, ok := ctx.Value(beginKey{}).(string)
	if !ok {
		return c.Conn.BeginTx(ctx, opts)
	}
	if c.Conn.Conn().IsClosed() {
		return nil, driver.ErrBadConn
	}
	options := pgx.TxOptions{BeginQuery: query}
	if ctx.Value(confirmingKey{}) != nil && stateOf(c.Conn.Conn()).mayAwaitReplica {
		options.CommitQuery = "-- COMMIT\n" + awaitReplica + "; commit"
	}
	tx, err := c.Conn.Conn().BeginTx(ctx, options)
	if err != nil {
		return nil, retryElsewhere(ctx, err)
	}
	return transaction{ctx: ctx, tx: tx, db: c.db}, nil
}

// retryElsewhere makes database/sql try another connection when this one is dead. That is safe,
// because nothing has run on it.
func retryElsewhere(ctx context.Context, err error) error {
	var answer *pgconn.PgError
	if ctx.Err() == nil && !errors.As(err, &answer) {
		return driver.ErrBadConn
	}
	return err
}

type transaction struct {
	ctx context.Context // database/sql/driver.Tx has no context of its own
	tx  pgx.Tx
	db  *DB
}

func (t transaction) Commit() error { return t.db.commit(t.ctx, t.tx.Conn(), t.tx.Commit) }

// Rollback also works after the context has ended, which is the usual reason for it. Otherwise each
// cancelled request would cost a connection.
func (t transaction) Rollback() error {
	const timeout = time.Second
	ctx, cancel := context.WithTimeout(context.WithoutCancel(t.ctx), timeout)
	defer cancel()
	return t.tx.Rollback(ctx)
}
