package pg

import (
	"context"
	"errors"
	"fmt"

	"github.com/jackc/pgx/v5/pgconn"
)

// OldestVersion is the oldest major version of PostgreSQL that the services support.
const OldestVersion = 14

var errReadOnly = errors.New("the server is read-only")

// versionError means that the server is older than OldestVersion.
type versionError struct{ major int }

func (e versionError) Error() string {
	return fmt.Sprintf("the server is PostgreSQL %d, and Noteworks needs %d or later", e.major, OldestVersion)
}

// requirePrimary accepts a new connection to a supported server that takes writes. After an error, pgx
// tries the URL's next host.
func requirePrimary(ctx context.Context, conn *pgconn.PgConn) error {
	const query = "select current_setting('server_version_num')::int / 10000, current_setting('transaction_read_only')"
	var (
		major    int
		readOnly string
	)
	if err := scanLast(ctx, conn, query, &major, &readOnly); err != nil {
		return err
	}
	switch {
	case major < OldestVersion:
		return versionError{major}
	case readOnly == "on":
		return errReadOnly
	}
	return nil
}

// RequireWritable returns an error if the server has reported with its last response that it has become
// read-only. A session that only reads would otherwise stay with a former primary.
func RequireWritable(conn *pgconn.PgConn) error {
	if conn.ParameterStatus("default_transaction_read_only") == "on" {
		return errReadOnly
	}
	return nil
}

// scanLast runs statements in one round trip, and scans the first row of the last one. Each of its values
// must be a number or one word.
func scanLast(ctx context.Context, conn *pgconn.PgConn, statements string, into ...any) error {
	results, err := conn.Exec(ctx, statements).ReadAll()
	if err != nil {
		return err
	}
	for i, value := range results[len(results)-1].Rows[0] {
		if _, err := fmt.Sscan(string(value), into[i]); err != nil {
			return err
		}
	}
	return nil
}
