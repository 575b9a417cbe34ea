package embeddedpg

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
)

const superuser = "postgres"

// AdminURL returns the superuser's URL of the database postgres. It contains the password.
func (s *Server) AdminURL() string { return s.URL("postgres", superuser, s.password) }

// URL returns a role's connection string for a database of this server. It does not change after
// Kill and Restart.
func (s *Server) URL(database, role, password string) string {
	// The server is on this machine: if it is slow to answer, it is busy, and there is no other host to try.
	query := url.Values{"host": {s.socket}, "sslmode": {"disable"}, "connect_timeout": {"60"}}
	u := url.URL{
		Scheme:   "postgres",
		User:     url.UserPassword(role, password),
		Path:     "/" + database,
		RawQuery: query.Encode(),
	}
	return u.String()
}

// EnsureRole creates or corrects a role that may only sign in.
func (s *Server) EnsureRole(ctx context.Context, name, password string) error {
	return s.admin(ctx, func(conn *pgx.Conn) error {
		return EnsureRole(ctx, conn, name, password)
	})
}

// EnsureDatabase creates a database, or corrects its rights: it belongs to owner, and only owner
// and others may connect.
func (s *Server) EnsureDatabase(ctx context.Context, name, owner string, others ...string) error {
	return s.admin(ctx, func(conn *pgx.Conn) error {
		return EnsureDatabase(ctx, conn, name, owner, others...)
	})
}

func (s *Server) admin(ctx context.Context, do func(*pgx.Conn) error) error {
	conn, err := pgx.Connect(ctx, s.AdminURL())
	if err != nil {
		return fmt.Errorf("administer PostgreSQL: %w", err)
	}
	defer func() { _ = conn.Close(context.WithoutCancel(ctx)) }() // it has no open statements
	return do(conn)
}

// EnsureRole does the same as the method, on any server, over a superuser's connection.
func EnsureRole(ctx context.Context, conn *pgx.Conn, name, password string) error {
	ident := pgx.Identifier{name}.Sanitize()
	_, err := conn.Exec(ctx, "create role "+ident)
	if err != nil && !isCode(err, duplicateObject, uniqueViolation) { // two concurrent calls cause the second code
		return fmt.Errorf("create role %s: %w", name, err)
	}
	literal, err := conn.PgConn().EscapeString(password)
	if err != nil {
		return fmt.Errorf("role %s: %w", name, err)
	}
	_, err = conn.Exec(ctx, "alter role "+ident+
		" with login nosuperuser nocreatedb nocreaterole noreplication nobypassrls password '"+literal+"'")
	if err != nil {
		return fmt.Errorf("alter role %s: %w", name, err)
	}
	return nil
}

// EnsureDatabase does the same as the method, on any server, over a superuser's connection.
func EnsureDatabase(ctx context.Context, conn *pgx.Conn, name, owner string, others ...string) error {
	db, own := pgx.Identifier{name}.Sanitize(), pgx.Identifier{owner}.Sanitize()
	_, err := conn.Exec(ctx, "create database "+db+" owner "+own)
	if err != nil && !isCode(err, duplicateDatabase, uniqueViolation) {
		return fmt.Errorf("create database %s: %w", name, err)
	}
	return Restrict(ctx, conn, name, owner, others...)
}

// Restrict makes owner the database's owner, and allows only owner and others to connect.
func Restrict(ctx context.Context, conn *pgx.Conn, name, owner string, others ...string) error {
	db, own := pgx.Identifier{name}.Sanitize(), pgx.Identifier{owner}.Sanitize()
	statements := []string{
		"alter database " + db + " owner to " + own,
		"revoke all on database " + db + " from public",
	}
	for _, other := range others {
		role := pgx.Identifier{other}.Sanitize()
		statements = append(statements,
			"revoke all on database "+db+" from "+role,
			"grant connect on database "+db+" to "+role)
	}
	for _, sql := range statements {
		if _, err := conn.Exec(ctx, sql); err != nil {
			return fmt.Errorf("rights on database %s: %w", name, err)
		}
	}
	return nil
}

const (
	duplicateObject   = "42710"
	duplicateDatabase = "42P04"
	uniqueViolation   = "23505"
)

func isCode(err error, codes ...string) bool {
	var pgErr *pgconn.PgError
	if !errors.As(err, &pgErr) {
		return false
	}
	for _, c := range codes {
		if pgErr.Code == c {
			return true
		}
	}
	return false
}

// pingTimeout limits one attempt to connect during a start.
const pingTimeout = 2 * time.Second

func ping(ctx context.Context, url string) error {
	ctx, cancel := context.WithTimeout(ctx, pingTimeout)
	defer cancel()
	conn, err := pgx.Connect(ctx, url)
	if err != nil {
		return err
	}
	return conn.Close(ctx)
}
