package pg

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"sync/atomic"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgconn/ctxwatch"
	"github.com/jackc/pgx/v5/pgxpool"
	"go.opentelemetry.io/otel/trace"
	"go.opentelemetry.io/otel/trace/noop"

	"noteworks.dev/services/telemetry"
)

// isolatedFor is how long a connection relies on its last check of row-level security. `alter role` also
// changes the sessions that are open.
const isolatedFor = time.Second

// cancelTimeout is how long the server has to react to a cancel request.
const cancelTimeout = time.Second

func poolConfig(cfg Config, tel *telemetry.Telemetry) (*pgxpool.Config, error) {
	poolCfg, err := pgxpool.ParseConfig(cfg.URL.Reveal())
	if err != nil {
		return nil, errors.New("DATABASE_URL is not a PostgreSQL URL") // err would contain the URL
	}
	poolCfg.MaxConns = cfg.MaxConns
	poolCfg.MaxConnLifetime = 30 * time.Minute
	poolCfg.MaxConnLifetimeJitter = 5 * time.Minute
	// A connection takes 3 to 15 MB of the server's memory. Each check reorders the idle ones, so more frequent checks
	// would let the polls keep more of them open.
	poolCfg.MaxConnIdleTime, poolCfg.HealthCheckPeriod = 30*time.Second, 30*time.Second
	poolCfg.PingTimeout = cfg.AcquireTimeout // of a connection that was idle for a second
	poolCfg.BeforeConnect = cfg.renew(tel.Log)
	poolCfg.AfterConnect = registerTypes
	configureConn(poolCfg.ConnConfig, tel)
	// A client that hangs or has vanished would otherwise hold row and lane locks until TCP notices,
	// which takes hours.
	const silence = 20 * time.Second
	SetInSession(poolCfg.ConnConfig, map[string]string{
		"lock_timeout":                        milliseconds(cfg.LockTimeout),
		"idle_in_transaction_session_timeout": milliseconds(silence),
		// As a second protection, the server checks the client's connection during a query.
		"client_connection_check_interval": milliseconds(time.Second),
		// The official image compiles statements. Ours are short: a search would take ten times as
		// long, and each connection 14 MB more.
		"jit": "off",
		// A commit that no replica has can only be told by its warning.
		"client_min_messages": "warning",
	})
	return poolCfg, nil
}

// configureConn sets fields that withOwnSettings has to keep.
func configureConn(c *pgx.ConnConfig, tel *telemetry.Telemetry) {
	const connectTimeout = 2 * time.Second // for each host, unless the URL has connect_timeout
	c.ConnectTimeout = cmp.Or(c.ConnectTimeout, connectTimeout)
	c.ValidateConnect = requirePrimary
	c.DialFunc = dial
	c.Tracer = newTracer(tel)
	c.BuildContextWatcherHandler = func(conn *pgconn.PgConn) ctxwatch.Handler {
		// The query is cancelled on the server. If the server does not react, the connection is
		// closed.
		return &pgconn.CancelRequestContextWatcherHandler{Conn: conn, DeadlineDelay: cancelTimeout}
	}
	c.RuntimeParams["timezone"] = "GMT" // "UTC" needs a file, which a small container may lack
}

func milliseconds(d time.Duration) string { return fmt.Sprintf("%dms", d.Milliseconds()) }

// OpenPool returns another pool of up to n connections, whose sessions have these settings. Its
// statements are not traced. The caller closes it.
func (db *DB) OpenPool(ctx context.Context, n int32, settings map[string]string) (*pgxpool.Pool, error) {
	cfg := db.poolConfig.Copy()
	cfg.MaxConns, cfg.ConnConfig.Tracer = n, nil
	SetInSession(cfg.ConnConfig, settings)
	return db.newPool(ctx, cfg)
}

// ConnConfig returns the configuration of a connection outside the pool, with the current password.
func (db *DB) ConnConfig(ctx context.Context) (*pgx.ConnConfig, error) {
	cfg := db.poolConfig.ConnConfig.Copy()
	return cfg, db.poolConfig.BeforeConnect(ctx, cfg)
}

// newPool returns a pool that checks its connections before their use, and replaces all of them when one
// finds the server read-only.
func (db *DB) newPool(ctx context.Context, cfg *pgxpool.Config) (pool *pgxpool.Pool, err error) {
	cfg.BeforeConnect = func(ctx context.Context, conn *pgx.ConnConfig) error {
		addState(conn)
		return db.poolConfig.BeforeConnect(ctx, conn)
	}
	cfg.PrepareConn = db.prepare
	cfg.BeforeClose = func(conn *pgx.Conn) {
		if conn.IsClosed() { // pgx would wait 15 s for a silent server to close its side
			_ = conn.PgConn().Conn().Close()
		}
	}
	keepOpen := cfg.ConnConfig.OnPgError
	cfg.ConnConfig.OnPgError = func(conn *pgconn.PgConn, err *pgconn.PgError) bool {
		if err.Code == codeReadOnly {
			pool.Reset()
		}
		return keepOpen(conn, err)
	}
	return pgxpool.NewWithConfig(ctx, cfg)
}

// prepare implements pgxpool.Config.PrepareConn. If it returns false and no error, the pool takes another
// connection.
func (db *DB) prepare(ctx context.Context, conn *pgx.Conn) (keep bool, err error) {
	state := stateOf(conn)
	writable := RequireWritable(conn.PgConn()) == nil
	if !writable || time.Since(state.isolatedAt) < isolatedFor {
		return writable, nil
	}
	bypass, err := db.cfg.Schema.checkIsolation(trace.ContextWithSpan(ctx, noop.Span{}), conn, "")
	switch {
	case conn.IsClosed():
		return false, ctx.Err()
	case bypass == nil && err == nil:
		state.isolatedAt = time.Now()
		db.bypassLogged.Store(false)
	case bypass != nil && !db.bypassLogged.Swap(true):
		db.log.WarnContext(ctx, "row-level security does not apply; the service works only with a single workspace",
			slog.String("cause", bypass.Cause), slog.String("cure", bypass.Cure))
	}
	return true, err
}

// connState is what this package knows about one connection of a pool.
type connState struct {
	commitGuard
	connected       atomic.Bool
	mayAwaitReplica bool
	isolatedAt      time.Time // when row-level security was last seen to apply
}

const stateKey = "noteworks"

// addState gives the connection of cfg its state.
func addState(cfg *pgx.ConnConfig) {
	state := &connState{}
	cfg.OnNotice = state.onNotice
	cfg.DialFunc = func(ctx context.Context, network, address string) (net.Conn, error) {
		if state.connected.Load() {
			return state.dialCancel(ctx, network, address)
		}
		return dial(ctx, network, address)
	}
	setUp := cfg.AfterConnect
	cfg.AfterConnect = func(ctx context.Context, conn *pgconn.PgConn) error {
		conn.CustomData()[stateKey] = state
		state.connected.Store(true)
		if err := setUp(ctx, conn); err != nil {
			return err
		}
		return scanLast(ctx, conn, mayAwaitReplica, &state.mayAwaitReplica)
	}
}

func stateOf(conn *pgx.Conn) *connState {
	state, _ := conn.PgConn().CustomData()[stateKey].(*connState) // addState has set it
	return state
}
