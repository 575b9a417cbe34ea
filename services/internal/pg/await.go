package pg

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"

	"noteworks.dev/services/internal/preflight"
	"noteworks.dev/services/internal/retry"
)

const (
	// The delay between attempts to reach the database doubles from the first to the last value.
	firstTry, lastTry = 100 * time.Millisecond, 2 * time.Second
	tryTimeout        = 20 * time.Second // for a few connections, each of which may wait for a host that is down
)

// SQLSTATE codes of a database that is not ready.
const (
	codeWrongPassword = "28P01"
	codeNotAuthorized = "28000"
)

// ReportFunc receives the reason why the database is not ready, after each attempt. The same reason
// has the same text.
type ReportFunc = func(ctx context.Context, reason error)

// Await returns when the database accepts the service's role and check returns nil, or when ctx ends; the
// error then also contains the last reason.
func (db *DB) Await(ctx context.Context, say ReportFunc, check func(context.Context) (reason error)) error {
	return TryUntil(ctx, say, func(ctx context.Context) (reason error) {
		ctx, cancel := context.WithTimeout(ctx, tryTimeout)
		defer cancel()
		cfg, err := db.ConnConfig(ctx)
		if err == nil {
			err = requireSessions(ctx, cfg)
		}
		if errors.Is(err, errNoSession) {
			return err
		} else if err != nil {
			return absence(err)
		}
		if reason = check(ctx); reason != nil {
			return reason
		}
		if reason = db.checkAtStart(ctx); reason != nil {
			return reason
		}
		_ = db.queue.probe.ping() // connects it; a later ping tries again
		db.warnOfCollation(ctx)
		db.health.record(ctx, nil)
		return nil
	})
}

// UseChecks gives Await the results of a migration's checks, so that it does not repeat them. Call it
// before Await.
func (db *DB) UseChecks(results preflight.Results) { db.checks = results }

// checkAtStart returns the failures among the checks, or logs their warnings. Without a migration's
// results, it runs those that need no owner.
func (db *DB) checkAtStart(ctx context.Context) error {
	results := db.checks
	err := db.pool.AcquireFunc(ctx, func(conn *pgxpool.Conn) (err error) {
		if results == nil {
			results, err = inspection{db.cfg, conn.Conn(), ""}.ofServer(ctx)
		}
		return cmp.Or(err, results.Err())
	})
	if err != nil {
		return cmp.Or(Away(err), err)
	}
	loggedByPool := func(r preflight.Result) bool { return r.Name == isolationCheck }
	slices.DeleteFunc(slices.Clone(results), loggedByPool).Log(ctx, db.log)
	return nil
}

// Away returns in one line why the database is away, if err says that it is, and otherwise nil.
func Away(err error) error {
	if err == nil || !unavailable(err) {
		return nil
	}
	return absence(err)
}

// warnOfCollation logs when the server's operating system sorts text in another way than when the
// database was created, as after an update of its C library: indexes of text may then miss rows.
func (db *DB) warnOfCollation(ctx context.Context) {
	const changed = `select datname, datcollversion, pg_database_collation_actual_version(oid) from pg_database
		where datname = current_database() and datcollversion <> pg_database_collation_actual_version(oid)`
	var name, before, now string
	if err := db.pool.QueryRow(ctx, changed).Scan(&name, &before, &now); err != nil {
		return // no row, usually; the service's own statements report other errors
	}
	db.log.WarnContext(ctx, "the server's collation differs from that of its indexes: rebuild them (docs/operate/upgrade.md#postgresql)",
		slog.String("database", name), slog.String("created_with", before), slog.String("now", now))
}

// TryUntil repeats try until it returns nil.
func TryUntil(ctx context.Context, say ReportFunc, try func(context.Context) (reason error)) error {
	var said error // the last attempt may only have been cancelled
	reason := retry.Policy{FirstPause: firstTry, MaxPause: lastTry}.Do(ctx, func() error {
		reason := try(ctx)
		if reason != nil && ctx.Err() == nil {
			said = reason
			say(ctx, reason)
		}
		return reason
	})
	if reason != nil {
		return fmt.Errorf("%w (%w)", ctx.Err(), cmp.Or(said, reason))
	}
	return nil
}

// absence shortens a connection error to one line. The same cause gives the same text, without port
// numbers.
func absence(err error) error {
	if bypass, is := errors.AsType[*Bypass](err); is {
		return bypass
	}
	if old, is := errors.AsType[versionError](err); is {
		return old
	}
	at, role := "", ""
	var connecting *pgconn.ConnectError
	if errors.As(err, &connecting) && connecting.Config != nil {
		at, role = " at "+connecting.Config.Host, connecting.Config.User
	}
	var answer *pgconn.PgError
	if errors.As(err, &answer) {
		switch answer.Code {
		case codeWrongPassword, codeNotAuthorized:
			return &away{"the database" + at + " refuses the role " + role + ": " + answer.Message, err}
		}
		return &away{"the database" + at + " answers: " + answer.Message + " (" + answer.Code + ")", err}
	}
	if errors.Is(err, errReadOnly) {
		return &away{"the database has no server that takes writes, only a read-only one", err}
	}
	return &away{"the database" + at + " cannot be reached: " + cause(err), err}
}

// cause returns the operating system's text for a network error.
func cause(err error) string {
	var (
		dns     *net.DNSError
		errno   syscall.Errno
		network net.Error
	)
	switch {
	case err == nil:
		return "no attempt yet"
	case errors.As(err, &dns):
		return dns.Err
	case errors.As(err, &errno):
		return errno.Error()
	case errors.Is(err, context.DeadlineExceeded), errors.As(err, &network) && network.Timeout():
		return "no answer in time"
	}
	return strings.Join(strings.Fields(err.Error()), " ")
}

// away explains in one line why a database is not available.
type away struct {
	text  string
	cause error
}

func (a *away) Error() string { return a.text }
func (a *away) Unwrap() error { return a.cause }
