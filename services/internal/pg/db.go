// Package pg provides access to PostgreSQL: a pool, and transactions limited to one workspace.
//
// It promises:
//   - A transaction of InWorkspace reads and writes rows of that workspace only. Its setting ends
//     with the transaction.
//   - Deadlocks and serialization failures are retried.
//   - While the database is away, callers get errs.Unavailable within Config.AcquireTimeout, and no
//     queue builds up. While it is only busy, they wait for their turn; if too many wait, the code
//     is busy.
//   - Transactions with a flow of package fairqueue take turns, and leave connections to those without.
//   - When a context ends, its query also ends on the server. A commit is never cancelled, and succeeds
//     only when the synchronous replicas have it.
//   - Connections go to a server that takes writes, and leave one that has become read-only.
//   - If row-level security does not apply, no transaction runs in a database with several workspaces.
//   - A transaction is one span, named after its use case. Its statements are events of that span,
//     or spans if they fail or are slow.
//   - Spans and logs never contain the parameters of a statement.
//
// Imports gorm, pgx and the internal packages errs, config, fairqueue, preflight and telemetry. Knows no table.
package pg

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"log/slog"
	"sync/atomic"
	"time"

	"github.com/exaring/otelpgx"
	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
	"go.opentelemetry.io/otel/trace"
	"gorm.io/driver/postgres"
	"gorm.io/gorm"

	"noteworks.dev/services/internal/config"
	"noteworks.dev/services/internal/preflight"
	"noteworks.dev/services/telemetry"
)

// Config configures the access to a service's database.
type Config struct {
	// The URL with the serving role.
	URL config.Secret `env:"DATABASE_URL,required" should:"the service's own role: postgres://role:password@host/database"`
	// The URL with the owner's role.
	MigrateURL config.Secret `env:"MIGRATE_DATABASE_URL" should:"the owner's role: postgres://owner:password@host/database"`
	// The files that contain the URLs, if any. They are read again for each connection, so that a
	// rotated password needs no restart.
	URLFile        string `env:"DATABASE_URL_FILE"`
	MigrateURLFile string `env:"MIGRATE_DATABASE_URL_FILE"`
	// Size of the connection pool, of which one person gets [a quarter](../operate/fair-shares.md); a service
	// opens [four more](../operate/postgresql.md#connections).
	MaxConns int32 `env:"DATABASE_MAX_CONNS" envDefault:"16" should:"a whole number of connections, at least 2"`
	// If the database does not respond for this long, requests that wait for a connection get 503. While it
	// responds, they wait for their turn.
	AcquireTimeout time.Duration `env:"DATABASE_ACQUIRE_TIMEOUT" envDefault:"250ms"`
	// Longest wait for a locked row, or twice that behind another request that waits; then the response is 503.
	LockTimeout time.Duration `env:"DATABASE_LOCK_TIMEOUT" envDefault:"250ms"`
	// Statements that take longer are logged, without their values.
	SlowQuery time.Duration `env:"DATABASE_SLOW_QUERY" envDefault:"500ms"`

	Schema Schema           `env:"-"`
	Now    func() time.Time // nil means time.Now
}

// Schema is what the checks need to know about a service's tables.
type Schema struct {
	// Extensions are those that the migrations create.
	Extensions []string
	// CountWorkspaces is SQL whose last statement counts the workspaces that have data. It must work for
	// the owner and on every released schema. Without it, the database counts as having several.
	CountWorkspaces string
}

const (
	defaultMaxConns       = 16
	defaultAcquireTimeout = 250 * time.Millisecond
	defaultLockTimeout    = 250 * time.Millisecond
	defaultSlowQuery      = 500 * time.Millisecond
)

// withDefaults completes a Config that does not come from the environment.
func (c Config) withDefaults() Config {
	if c.MaxConns == 0 {
		c.MaxConns = defaultMaxConns
	}
	if c.AcquireTimeout == 0 {
		c.AcquireTimeout = defaultAcquireTimeout
	}
	if c.LockTimeout == 0 {
		c.LockTimeout = defaultLockTimeout
	}
	if c.SlowQuery == 0 {
		c.SlowQuery = defaultSlowQuery
	}
	if c.Now == nil {
		c.Now = time.Now
	}
	return c
}

// Validate implements config.Load's check. Errors name the setting and contain no part of its
// value.
func (c *Config) Validate() error {
	var all []error
	for name, url := range map[string]config.Secret{"DATABASE_URL": c.URL, "MIGRATE_DATABASE_URL": c.MigrateURL} {
		if url == "" {
			continue // config.Load reports missing settings
		}
		if _, err := pgx.ParseConfig(url.Reveal()); err != nil {
			all = append(all, &config.SettingError{
				Name: name, Problem: "is not a PostgreSQL URL", Should: "postgres://role:password@host/database",
			})
		}
	}
	if c.MaxConns < 2 {
		all = append(all, &config.SettingError{
			Name: "DATABASE_MAX_CONNS", Problem: "is too small", Should: "at least 2",
		})
	}
	for name, d := range map[string]time.Duration{"DATABASE_ACQUIRE_TIMEOUT": c.AcquireTimeout, "DATABASE_LOCK_TIMEOUT": c.LockTimeout} {
		if d < 0 {
			all = append(all, &config.SettingError{Name: name, Problem: "is negative", Should: "a duration such as 250ms"})
		}
	}
	return errors.Join(all...)
}

// DB is a pool of connections. It is safe for concurrent use.
type DB struct {
	cfg    Config
	pool   *pgxpool.Pool
	sql    *sql.DB
	gorm   *gorm.DB
	tracer trace.Tracer
	log    *slog.Logger
	health *health
	queue  *waitQueue
	shares shares
	skew   skew
	checks preflight.Results // of UseChecks

	poolConfig   *pgxpool.Config // without what newPool adds
	bypassLogged atomic.Bool
}

// Open creates the pool. It succeeds while the server is down; Ready reports that.
func Open(ctx context.Context, cfg Config, tel *telemetry.Telemetry) (*DB, error) {
	hideRecorded()
	cfg = cfg.withDefaults()
	poolCfg, err := poolConfig(cfg, tel)
	if err != nil {
		return nil, err
	}
	db := &DB{cfg: cfg, poolConfig: poolCfg, tracer: tel.Tracers.Tracer(scope), log: tel.Log}
	if db.pool, err = db.newPool(ctx, poolCfg.Copy()); err != nil {
		return nil, fmt.Errorf("database pool: %w", err)
	}
	db.sql = openSQL(db)
	db.health = newHealth(cfg.Now)
	db.queue = &waitQueue{timeout: cfg.AcquireTimeout, max: cfg.MaxConns * waitersPerConn, probe: newProbe(db)}
	db.shares = newShares(int(cfg.MaxConns))
	db.gorm, err = gorm.Open(postgres.New(postgres.Config{Conn: db.sql}), &gorm.Config{
		SkipDefaultTransaction: true, // every statement already runs in a transaction
		DisableAutomaticPing:   true,
		PrepareStmt:            false, // pgx caches statements; gorm's additional cache is slower
		Logger:                 queryLog{log: tel.Log, slow: cfg.SlowQuery},
		Plugins:                plugins(),
		NowFunc:                func() time.Time { return cfg.Now().UTC() },
	})
	if err != nil {
		db.Close()
		return nil, fmt.Errorf("gorm: %w", err)
	}
	db.skew.measure(tel.Meters)
	db.shares.measure(tel.Meters)
	db.measureSize(tel.Meters)
	if err := otelpgx.RecordStats(db.pool, otelpgx.WithStatsMeterProvider(tel.Meters)); err != nil {
		db.Close()
		return nil, fmt.Errorf("database metrics: %w", err)
	}
	return db, nil
}

// Pool returns the pool itself, for sessions that outlive a transaction (advisory locks) and for
// COPY. Its connections have no workspace set, so they see no tenant rows.
func (db *DB) Pool() *pgxpool.Pool { return db.pool }

// Close waits for connections in use, then closes all. Do not use the DB after it.
func (db *DB) Close() {
	db.queue.probe.close()
	_ = db.sql.Close() // it has no connection of its own
	db.pool.Close()
}
