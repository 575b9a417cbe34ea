package pg

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
)

// SetInSession makes each new connection set these parameters for its session. A statement does it,
// because PgBouncer refuses most parameters in the message that opens a connection. Parameters of
// earlier calls are set first.
func SetInSession(c *pgx.ConnConfig, params map[string]string) {
	before, statement := c.AfterConnect, setStatement(params)
	c.AfterConnect = func(ctx context.Context, conn *pgconn.PgConn) error {
		if before != nil {
			if err := before(ctx, conn); err != nil {
				return err
			}
		}
		_, err := conn.Exec(ctx, statement).ReadAll()
		return err
	}
}

func setStatement(params map[string]string) string {
	sets := make([]string, 0, len(params))
	for _, name := range slices.Sorted(maps.Keys(params)) {
		sets = append(sets, fmt.Sprintf("set %s = '%s'", name, strings.ReplaceAll(params[name], "'", "''")))
	}
	return strings.Join(sets, "; ")
}

const (
	sharedSessions = "the database is behind a connection pooler that gives each transaction another session"
	sessionPooling = "it has to keep one for each client: in PgBouncer, set pool_mode = session"
)

var errNoSession = errors.New(sharedSessions + "; " + sessionPooling)

// requireSessions returns errNoSession if two open connections share one session of the server.
// Locks and settings of a session would then be lost, and two relays could publish at once.
func requireSessions(ctx context.Context, cfg *pgx.ConnConfig) error {
	var pids [2]uint32
	for i := range pids {
		conn, err := pgx.ConnectConfig(ctx, cfg)
		if err != nil {
			return err
		}
		defer CloseConn(conn)
		// In the simple protocol: a pooler may know no prepared statements.
		if err := scanLast(ctx, conn.PgConn(), "select pg_backend_pid()", &pids[i]); err != nil {
			return err
		}
	}
	if pids[0] == pids[1] {
		return errNoSession
	}
	return nil
}

// CloseConn closes a connection of its own, also if the caller's context has ended.
func CloseConn(conn *pgx.Conn) {
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	_ = conn.Close(ctx) // the server ends the session either way
}
