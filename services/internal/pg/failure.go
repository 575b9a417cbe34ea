package pg

import (
	"context"
	"database/sql/driver"
	"errors"
	"fmt"
	"io"
	"net"
	"strings"
	"time"

	"github.com/jackc/pgx/v5/pgconn"

	"noteworks.dev/services/internal/disk"
	"noteworks.dev/services/internal/errs"
)

// retryAfter is the delay that clients are asked to wait. A restarted PostgreSQL needs about as
// long.
const retryAfter = time.Second

var errNoConnection = errors.New("the database does not answer")

// SQLSTATE codes with a special meaning here.
const (
	codeForeignKeyViolation  = "23503"
	codeUniqueViolation      = "23505"
	codeSerializationFailure = "40001"
	codeDeadlock             = "40P01"
	codeUndefinedTable       = "42P01"
	codeDiskFull             = "53100"
	codeTooManyConnections   = "53300"
	codeLockNotAvailable     = "55P03"
	codeNotSupported         = "0A000"
	codeReadOnly             = "25006" // a former primary
	codeQueryCanceled        = "57014" // cancelled by the server, because the caller's context has not ended
	codeAdminShutdown        = "57P01"
	codeCrashShutdown        = "57P02"
	codeCannotConnectNow     = "57P03"
	codeIdleSessionTimeout   = "57P05"
	codeIdleInTransaction    = "25P03"
	codeInternalError        = "XX000"

	classConnection = "08"
	classResources  = "53" // too many connections, disk full, out of memory
)

// The error codes that callers see: the database is away, or it is busy.
const (
	codeUnavailable = "database-unavailable"
	codeBusy        = "busy"
)

// IsUnavailable reports whether a transaction failed because the database cannot be reached, or its
// disk is full. Other transactions then fail as well.
func IsUnavailable(err error) bool {
	code := errs.CodeOf(err)
	return code == codeUnavailable || code == disk.CodeFull
}

// IsBlocked reports whether a transaction gave up waiting for a lock.
func IsBlocked(err error) bool { return sqlState(err) == codeLockNotAvailable }

// IsUniqueViolation reports whether err is a violation of the named constraint or unique index.
func IsUniqueViolation(err error, constraint string) bool {
	return violates(err, codeUniqueViolation, constraint)
}

// IsForeignKeyViolation reports whether err is a violation of the named constraint.
func IsForeignKeyViolation(err error, constraint string) bool {
	return violates(err, codeForeignKeyViolation, constraint)
}

func violates(err error, code, constraint string) bool {
	var answer *pgconn.PgError
	return errors.As(err, &answer) && answer.Code == code && answer.ConstraintName == constraint
}

// IsState reports whether err is a database error with that SQLSTATE.
func IsState(err error, code string) bool { return sqlState(err) == code }

// retryable reports whether the same transaction may succeed when it runs again.
func retryable(err error) bool {
	code := sqlState(err)
	return code == codeDeadlock || code == codeSerializationFailure || stalePlan(err) || errors.Is(err, ErrRestart)
}

// stalePlan reports whether a migration changed a table after the connection prepared a statement
// for it. pgx discards the statement after the failure.
func stalePlan(err error) bool {
	var answer *pgconn.PgError
	return errors.As(err, &answer) && answer.Code == codeNotSupported && answer.Routine == "RevalidateCachedQuery"
}

// meaning translates failures of the database into errors of package errs. It returns other errors
// unchanged.
func meaning(ctx context.Context, err error) error {
	var known *errs.Error
	switch {
	case errors.As(err, &known):
		return err
	case ctx.Err() != nil:
		return fmt.Errorf("%w (%w)", ctx.Err(), err)
	case IsFrozen(err):
		return ErrMoving().WithCause(err)
	case sqlState(err) == codeLockNotAvailable, retryable(err):
		return errs.Unavailable(codeBusy, "the same data is being changed; try again").WithRetryAfter(retryAfter).WithCause(err)
	case diskFull(err):
		return disk.ErrFull().WithCause(err)
	case unavailable(err):
		return errUnavailable(err)
	}
	return err
}

// diskFull reports whether the server could not write for lack of space. PostgreSQL has no SQLSTATE
// for a used-up quota, so only the system's message shows that.
func diskFull(err error) bool {
	var answer *pgconn.PgError
	if !errors.As(err, &answer) {
		return false
	}
	overQuota := answer.Code == codeInternalError && strings.HasSuffix(answer.Message, " quota exceeded")
	return answer.Code == codeDiskFull || overQuota
}

func errUnavailable(cause error) error {
	return errs.Unavailable(codeUnavailable, "the data is unavailable; try again").
		WithRetryAfter(retryAfter).WithCause(cause)
}

// unavailable reports whether err concerns the connection to the server, not the statement.
func unavailable(err error) bool {
	var (
		connecting *pgconn.ConnectError
		network    net.Error
		bypass     *Bypass
	)
	if errors.As(err, &bypass) || errors.Is(err, errNotReplicated) {
		return true
	}
	if errors.As(err, &connecting) {
		return true // for any reason, also because the password is being changed
	}
	if code := sqlState(err); code != "" {
		return unavailableState(code)
	}
	return errors.Is(err, errNoConnection) || errors.Is(err, driver.ErrBadConn) ||
		errors.As(err, &network) || pgconn.SafeToRetry(err) || errors.Is(err, pgconn.ErrConnClosed) ||
		errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) || errors.Is(err, net.ErrClosed)
}

func unavailableState(code string) bool {
	switch code {
	case codeReadOnly, codeQueryCanceled, codeAdminShutdown, codeCrashShutdown, codeCannotConnectNow, codeIdleSessionTimeout, codeIdleInTransaction:
		return true
	}
	return strings.HasPrefix(code, classConnection) || strings.HasPrefix(code, classResources)
}

func sqlState(err error) string {
	var answer *pgconn.PgError
	if errors.As(err, &answer) {
		return answer.Code
	}
	return ""
}
