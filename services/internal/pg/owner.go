package pg

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/jackc/pgx/v5"

	"noteworks.dev/services/internal/config"
)

// OwnerAway returns the reason why the owner cannot reach the database now. Other errors are left
// to the migration.
func (c Config) OwnerAway(ctx context.Context) (reason error) {
	owner, err := c.Owner()
	if err != nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, tryTimeout)
	defer cancel()
	err = requireSessions(ctx, owner)
	switch {
	case errors.Is(err, errNoSession):
		return err
	case err != nil && unavailable(err) && !errors.As(err, new(versionError)):
		return absence(err)
	}
	return nil
}

// Owner returns the configuration of the owner's connections.
func (c Config) Owner() (*pgx.ConnConfig, error) {
	if c.MigrateURL == "" {
		return c.serving()
	}
	return connConfig("MIGRATE_DATABASE_URL", c.MigrateURL, c.MigrateURLFile)
}

// serving is Owner for the service's role.
func (c Config) serving() (*pgx.ConnConfig, error) {
	return connConfig("DATABASE_URL", c.URL, c.URLFile)
}

// connConfig returns the configuration of connections outside the pool, from the URL of a setting.
func connConfig(setting string, known config.Secret, file string) (*pgx.ConnConfig, error) {
	url, err := fresh(file, known)
	if err != nil {
		url = known
	}
	cfg, err := pgx.ParseConfig(url.Reveal())
	if err != nil {
		return nil, errors.New(setting + " is not a PostgreSQL URL") // err would contain the URL
	}
	cfg.RuntimeParams["timezone"] = "GMT"
	const connectTimeout = 5 * time.Second // for each host
	cfg.ConnectTimeout = cmp.Or(cfg.ConnectTimeout, connectTimeout)
	cfg.ValidateConnect = requirePrimary
	cfg.DialFunc = dial
	// If a migration is killed during a long statement, its lock is released after a second, not
	// after the statement.
	SetInSession(cfg, map[string]string{"client_connection_check_interval": milliseconds(time.Second)})
	return cfg, nil
}

// ErrNoRole means that the service's role has not been created yet.
var ErrNoRole = errors.New("the service's role does not exist yet")

// role returns the name of the service's role. It asks the server, because the login of a pooler can be
// another name. If the role cannot connect, it takes the login.
func (c Config) role(ctx context.Context, owner *pgx.Conn) (role string, err error) {
	cfg, err := c.serving()
	if err != nil {
		return "", err
	}
	conn, refused := pgx.ConnectConfig(ctx, cfg)
	if refused == nil {
		defer CloseConn(conn)
		err = conn.QueryRow(ctx, "select current_user", pgx.QueryExecModeExec).Scan(&role)
		return role, err
	}
	err = owner.QueryRow(ctx, "select rolname from pg_roles where rolname = $1", cfg.User).Scan(&role)
	if errors.Is(err, pgx.ErrNoRows) {
		return "", fmt.Errorf("%w: %s (%s)", ErrNoRole, cfg.User, absence(refused).Error())
	}
	return role, err
}
