package pg

import (
	"context"
	"errors"

	"github.com/jackc/pgx/v5"

	"noteworks.dev/services/internal/preflight"
)

const (
	manual    = "docs/operate/postgresql.md"
	seeRecipe = "see the recipe in " + manual
)

// Check tries the settings as a migration and a start would, and changes nothing.
func (c Config) Check(ctx context.Context) preflight.Results {
	results := preflight.Results{checkConnection(ctx, "DATABASE_URL", c.serving)}
	if c.MigrateURL != "" {
		results = append(results, checkConnection(ctx, "MIGRATE_DATABASE_URL", c.Owner))
	}
	if results.Err() != nil {
		return results
	}
	_, more, err := c.inspect(ctx, c.MigrateURL != "")
	results = append(results, more...)
	switch {
	case err != nil:
		return append(results, preflight.Fail("PostgreSQL", err.Error(), seeRecipe))
	case c.MigrateURL == "":
		return append(results, preflight.Warn("PostgreSQL owner", "its permissions and the extensions are not checked",
			"set MIGRATE_DATABASE_URL"))
	}
	return results
}

// CheckForMigration is Check over the owner's connection alone. It also returns the service's role.
func (c Config) CheckForMigration(ctx context.Context) (role string, _ preflight.Results, _ error) {
	return c.inspect(ctx, true)
}

func (c Config) inspect(ctx context.Context, asOwner bool) (role string, _ preflight.Results, _ error) {
	cfg, err := c.Owner()
	if err != nil {
		return "", nil, err
	}
	conn, err := pgx.ConnectConfig(ctx, cfg)
	if old, is := errors.AsType[versionError](err); is {
		return "", preflight.Results{old.result()}, nil
	}
	if err != nil {
		return "", nil, err
	}
	defer CloseConn(conn)
	if role, err = c.role(ctx, conn); err != nil {
		return "", nil, err
	}
	in := inspection{c.withDefaults(), conn, role}
	results, err := in.ofServer(ctx)
	if err != nil || !asOwner {
		return role, results, err
	}
	more, err := in.ofOwner(ctx)
	return role, append(results, more...), err
}

func (e versionError) result() preflight.Result {
	return preflight.Fail("PostgreSQL version", e.Error(), "upgrade the server")
}

// checkConnection checks the URL in a setting: the login, the server's version, and the pooler's mode.
func checkConnection(ctx context.Context, setting string, config func() (*pgx.ConnConfig, error)) preflight.Result {
	cfg, err := config()
	if err == nil {
		err = requireSessions(ctx, cfg)
	}
	old, isOld := errors.AsType[versionError](err)
	switch {
	case err == nil:
		return preflight.Pass(setting, cfg.User+" gets a writable session of its own in the database "+cfg.Database)
	case isOld:
		return old.result()
	case errors.Is(err, errNoSession):
		return preflight.Fail(setting, sharedSessions, sessionPooling)
	case IsState(err, codeTooManyConnections):
		return preflight.Fail(setting, absence(err).Error(), "raise the limit of connections, or stop other clients")
	case sqlState(err) != "":
		return preflight.Fail(setting, absence(err).Error(), "correct the role, password or database; "+seeRecipe)
	case errors.Is(err, errReadOnly):
		return preflight.Fail(setting, absence(err).Error(),
			"name the primary in the URL, or switch default_transaction_read_only off")
	}
	return preflight.Fail(setting, absence(err).Error(), "check the URL's host, port and sslmode, and the network")
}
