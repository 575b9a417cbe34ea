package pg

import (
	"context"
	"fmt"
	"log/slog"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"noteworks.dev/services/internal/config"
	"noteworks.dev/services/telemetry"
)

// fresh reads the URL from its file. If the file is unreadable, the secret is probably being
// replaced: fresh then returns the known URL.
func fresh(file string, known config.Secret) (config.Secret, error) {
	if file == "" {
		return known, nil
	}
	now, err := config.ReadFile(file)
	if err != nil {
		return known, err
	}
	return now, nil
}

// renew returns a pgxpool.Config.BeforeConnect that reads address, role and password from the URL's
// file.
func (c Config) renew(log *slog.Logger) func(context.Context, *pgx.ConnConfig) error {
	return func(ctx context.Context, conn *pgx.ConnConfig) error {
		if c.URLFile == "" {
			return nil
		}
		url, err := fresh(c.URLFile, c.URL)
		if err != nil {
			log.WarnContext(ctx, "cannot read the file of DATABASE_URL", telemetry.Err(err))
		}
		now, err := pgx.ParseConfig(url.Reveal())
		if err != nil {
			return fmt.Errorf("%w: the file of DATABASE_URL contains no PostgreSQL URL", errNoConnection) // err would contain the URL
		}
		conn.Config = withOwnSettings(now.Config, conn.Config)
		return nil
	}
}

// withOwnSettings returns parsed with all that this package has set in own. Copying the other way would lose
// the client certificate, which pgx keeps in a private field.
func withOwnSettings(parsed, own pgconn.Config) pgconn.Config {
	parsed.ConnectTimeout = own.ConnectTimeout
	parsed.RuntimeParams = own.RuntimeParams
	parsed.DialFunc = own.DialFunc
	parsed.BuildContextWatcherHandler = own.BuildContextWatcherHandler
	parsed.ValidateConnect = own.ValidateConnect
	parsed.AfterConnect = own.AfterConnect
	parsed.OnNotice = own.OnNotice
	parsed.OnPgError = own.OnPgError
	return parsed
}
