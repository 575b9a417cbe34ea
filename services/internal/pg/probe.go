package pg

import (
	"context"
	"sync"
	"time"

	"github.com/jackc/pgx/v5"
)

// probe is a connection outside the pool. It stays open, because a distant server needs longer for a new
// connection than callers wait for a sign of life.
type probe struct {
	db   *DB
	life context.Context // many callers wait for a result, so it does not end with one of them
	end  context.CancelFunc

	mu   sync.Mutex
	conn *pgx.Conn
}

func newProbe(db *DB) *probe {
	life, end := context.WithCancel(context.Background())
	return &probe{db: db, life: life, end: end}
}

func (p *probe) ping() error {
	return p.use(p.db.cfg.AcquireTimeout, func(ctx context.Context) error { return p.conn.Ping(ctx) })
}

// waitsForReplica reports whether the server responds, and a commit waits there for a synchronous replica.
func (p *probe) waitsForReplica() (waits bool) {
	const query = "select exists (select from pg_stat_activity where wait_event = 'SyncRep')"
	err := p.use(time.Second, func(ctx context.Context) error { return p.conn.QueryRow(ctx, query).Scan(&waits) })
	return err == nil && waits
}

// use connects if necessary, and then gives query the timeout.
func (p *probe) use(timeout time.Duration, query func(context.Context) error) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.conn == nil || p.conn.IsClosed() || RequireWritable(p.conn.PgConn()) != nil {
		if err := p.reconnect(); err != nil {
			return err
		}
	}
	ctx, cancel := context.WithTimeout(p.life, timeout)
	defer cancel()
	return query(ctx)
}

// reconnect also resets the pool if the probe has lost its server. Callers would otherwise find the dead
// connections one by one, each after a timeout.
func (p *probe) reconnect() error {
	p.disconnect()
	ctx, cancel := context.WithTimeout(p.life, tryTimeout)
	defer cancel()
	cfg, err := p.db.ConnConfig(ctx)
	if err != nil {
		return err
	}
	conn, err := pgx.ConnectConfig(ctx, cfg)
	if err != nil {
		return err
	}
	if p.conn != nil {
		p.db.pool.Reset()
	}
	p.conn = conn
	return nil
}

func (p *probe) disconnect() {
	if p.conn != nil {
		CloseConn(p.conn)
	}
}

func (p *probe) close() {
	p.end()
	p.mu.Lock()
	defer p.mu.Unlock()
	p.disconnect()
}
