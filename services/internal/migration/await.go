package migration

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strconv"

	"github.com/jackc/pgx/v5"
	"github.com/pressly/goose/v3"

	"noteworks.dev/services/internal/pg"
)

// SQLSTATE codes of a database that has not been migrated.
const codeUndefinedTable, codeInsufficientPrivilege = "42P01", "42501"

// Await is db.Await until the database has all of the migrations. A database with more migrations belongs
// to a newer version and is accepted.
func Await(ctx context.Context, db *pg.DB, say pg.ReportFunc, migrations ...fs.FS) error {
	need, err := mergeMigrations(migrations)
	if err != nil {
		return err
	}
	return db.Await(ctx, say, func(ctx context.Context) error { return lacks(ctx, db, need) })
}

// lacks returns what is missing in the database, or nil.
func lacks(ctx context.Context, db *pg.DB, need merged) error {
	if len(need) == 0 {
		return nil
	}
	rows, _ := db.Pool().Query(ctx, "select version_id from goose_db_version where is_applied") // CollectRows returns its error
	applied, err := pgx.CollectRows(rows, pgx.RowTo[int64])
	switch {
	case pg.IsState(err, codeUndefinedTable):
		return errors.New("the database has no schema; the migration has not run yet")
	case pg.IsState(err, codeInsufficientPrivilege):
		return errors.New("the service's role cannot read the schema's version; the migration has not run yet")
	case err != nil:
		return cmp.Or(pg.Away(err), err)
	}
	var missing []string
	for name := range need {
		version, err := goose.NumericComponent(name)
		if err != nil {
			return fmt.Errorf("migration %s: %w", name, err)
		}
		if !slices.Contains(applied, version) {
			missing = append(missing, name)
		}
	}
	if len(missing) == 0 {
		return nil
	}
	return fmt.Errorf("the database's schema is out of date: %s; the migration has not run yet", listed(missing))
}

func listed(missing []string) string {
	first := slices.Min(missing)
	if len(missing) == 1 {
		return path.Base(first) + " is missing"
	}
	return path.Base(first) + " and " + strconv.Itoa(len(missing)-1) + " more are missing"
}
