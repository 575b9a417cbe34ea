package migration

import (
	"context"
	"database/sql"
	"fmt"
	"io/fs"
	"strings"

	"github.com/pressly/goose/v3"

	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/internal/version"
)

// recordVersion notes which version has migrated the database, as the comment of goose's table.
func recordVersion(ctx context.Context, db *sql.DB) error {
	_, err := db.ExecContext(ctx, "comment on table goose_db_version is '"+strings.ReplaceAll(version.Of(), "'", "''")+"'") //nolint:gosec // it takes no parameters
	return err
}

// Newer returns the version that has migrated the database, if it has applied other migrations than these;
// otherwise "".
func Newer(ctx context.Context, db *pg.DB, migrations ...fs.FS) (string, error) {
	files, err := mergeMigrations(migrations)
	if err != nil || len(files) == 0 {
		return "", err
	}
	known := []int64{0} // goose's own first row
	for name := range files {
		number, err := goose.NumericComponent(name)
		if err != nil {
			return "", fmt.Errorf("migration %s: %w", name, err)
		}
		known = append(known, number)
	}
	var by string
	err = db.Pool().QueryRow(ctx, `select coalesce(max(obj_description('goose_db_version'::regclass)), '')
		from goose_db_version where is_applied and version_id <> all($1)`, known).Scan(&by)
	return by, err
}
