// Package migration updates a service's schema with goose, gives the service's role its rights, and waits
// for a schema that somebody else updates. Imports goose, pgx and pg.
package migration

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"strings"
	"time"

	"github.com/jackc/pgx/v5/stdlib"
	"github.com/pressly/goose/v3"
	"github.com/pressly/goose/v3/lock"

	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/internal/preflight"
)

// awaitTimeout is how long Apply waits for an unavailable database: services start in any order.
const awaitTimeout = 30 * time.Second

// ErrRefused means that a check of the database has failed, so no migration has run.
var ErrRefused = errors.New("nothing was changed")

// Apply updates the schema as the owner (Config.MigrateURL, or URL when that is empty). Each migration
// gives the service's role, the user in URL, exactly the rights that it needs. It waits up to 30 s
// for an unavailable database.
//
// Each FS holds goose files, <version>_<what>.sql, at any depth; versions must be unique across all
// of them. By convention the outbox uses 1-19, the inbox 20-39, jobs 40-59, and services start at
// 100. A lower version that is added later is still applied. Concurrent calls run one after the other.
// If the process is killed, completed migrations remain, and the next run continues.
func Apply(ctx context.Context, cfg pg.Config, migrations ...fs.FS) error {
	waiting, cancel := context.WithTimeout(ctx, awaitTimeout)
	defer cancel()
	if err := pg.TryUntil(waiting, func(context.Context, error) {}, cfg.OwnerAway); err != nil {
		return fmt.Errorf("migrate: %w", err)
	}
	if _, err := migrateOnce(ctx, cfg, migrations); err != nil {
		return fmt.Errorf("migrate: %w", err)
	}
	return nil
}

// ApplyWhenReady is Apply without a limit on the wait: it waits for the database and the
// service's role until ctx ends, and passes the reason to say. If the database goes down during a
// migration, it waits and continues. It reads the URLs' files again for each attempt. It returns an
// error if a migration fails, cfg is invalid or ctx ends, and otherwise the results of its checks.
func ApplyWhenReady(
	ctx context.Context, cfg pg.Config, say pg.ReportFunc, migrations ...fs.FS,
) (checks preflight.Results, _ error) {
	var failed error
	err := pg.TryUntil(ctx, say, func(ctx context.Context) (reason error) {
		if reason := cfg.OwnerAway(ctx); reason != nil {
			return reason
		}
		checks, failed = migrateOnce(ctx, cfg, migrations)
		switch {
		case failed == nil:
			return nil
		case pg.Away(failed) != nil:
			return pg.Away(failed)
		case errors.Is(failed, pg.ErrNoRole):
			return failed
		}
		return nil
	})
	if err == nil {
		err = failed
	}
	if err != nil {
		return nil, fmt.Errorf("migrate: %w", err)
	}
	return checks, nil
}

func migrateOnce(ctx context.Context, cfg pg.Config, migrations []fs.FS) (preflight.Results, error) {
	role, checks, err := cfg.CheckForMigration(ctx)
	if err != nil {
		return nil, err
	}
	if err := checks.Err(); err != nil {
		return nil, fmt.Errorf("%w: %w", ErrRefused, err)
	}
	return checks, migrate(ctx, cfg, role, migrations)
}

// migrate applies the migrations, and grants the service's role its permissions.
func migrate(ctx context.Context, cfg pg.Config, role string, migrations []fs.FS) error {
	owner, err := cfg.Owner()
	if err != nil {
		return err
	}
	db := stdlib.OpenDB(*owner)
	defer func() { _ = db.Close() }() // it has no open statements
	// A service that connects as the owner needs no grants.
	var grantee string
	err = db.QueryRowContext(ctx, "select coalesce(nullif($1, current_user), '')", role).Scan(&grantee)
	if err != nil {
		return err
	}
	if err := applyAll(ctx, db, grantee, migrations); err != nil {
		return err
	}
	if err := allowDump(ctx, db, role); err != nil || grantee == "" {
		return err
	}
	conn, err := db.Conn(ctx)
	if err != nil {
		return err
	}
	defer func() { _ = conn.Close() }()
	return grant(ctx, conn, grantee) // the role can be new even if no migration is
}

func applyAll(ctx context.Context, db *sql.DB, role string, migrations []fs.FS) error {
	merged, err := mergeMigrations(migrations)
	if err != nil || len(merged) == 0 {
		return err
	}
	const tryEverySecond, tries = 1, 600
	locker, err := lock.NewPostgresSessionLocker(lock.WithLockTimeout(tryEverySecond, tries))
	if err != nil {
		return err
	}
	store, err := newStore(role)
	if err != nil {
		return err
	}
	provider, err := goose.NewProvider(goose.DialectCustom, db, merged, goose.WithStore(store),
		goose.WithSessionLocker(locker), goose.WithAllowOutofOrder(true), goose.WithDisableGlobalRegistry(true))
	if err != nil {
		return err
	}
	applied, err := provider.Up(ctx)
	if err == nil && len(applied) > 0 {
		return recordVersion(ctx, db)
	}
	var partial *goose.PartialError
	if errors.As(err, &partial) && partial.Failed != nil && partial.Failed.Source != nil {
		return fmt.Errorf("%s: %w", partial.Failed.Source.Path, err)
	}
	return err
}

// merged presents the migration files of several file systems as one flat directory.
type merged map[string]located

type located struct {
	fsys  fs.FS
	path  string
	entry fs.DirEntry
}

func mergeMigrations(all []fs.FS) (merged, error) {
	files := merged{}
	for _, fsys := range all {
		err := fs.WalkDir(fsys, ".", func(p string, d fs.DirEntry, err error) error {
			if err != nil || d.IsDir() || path.Ext(p) != ".sql" {
				return err
			}
			if _, twice := files[d.Name()]; twice {
				return fmt.Errorf("two migrations have the name %s", d.Name())
			}
			files[d.Name()] = located{fsys, p, d}
			return nil
		})
		if err != nil {
			return nil, err
		}
	}
	return files, nil
}

// Open implements fs.FS.
func (m merged) Open(name string) (fs.File, error) {
	at, ok := m[name]
	if !ok {
		return nil, &fs.PathError{Op: "open", Path: name, Err: fs.ErrNotExist}
	}
	return at.fsys.Open(at.path)
}

// ReadDir implements fs.ReadDirFS for the only directory.
func (m merged) ReadDir(name string) ([]fs.DirEntry, error) {
	if strings.Trim(name, "./") != "" {
		return nil, &fs.PathError{Op: "readdir", Path: name, Err: fs.ErrNotExist}
	}
	entries := make([]fs.DirEntry, 0, len(m))
	for _, at := range m {
		entries = append(entries, at.entry)
	}
	return entries, nil
}
