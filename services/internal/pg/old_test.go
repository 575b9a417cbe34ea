//go:build upgrade

package pg_test

import (
	"errors"
	"path/filepath"
	"strings"
	"testing"

	"noteworks.dev/services/internal/migration"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/internal/testing/pgtest"
	"noteworks.dev/test/testenv"
)

func TestAServerThatIsTooOldIsRefusedByName(t *testing.T) {
	t.Setenv(pgtest.EnvBinDir, filepath.Dir(testenv.Make(t, ".tools/postgres-13/version")))
	url := secret(pgtest.StartServer(t).AdminURL())
	cfg := pg.Config{URL: url, MigrateURL: url}
	const want = "the server is PostgreSQL 13, and Noteworks needs 14 or later"

	if got := problems(t, cfg); !strings.Contains(got, want) {
		t.Errorf("the check says: %s", got)
	}
	_, err := migration.ApplyWhenReady(t.Context(), cfg, (&told{}).say, schema())
	if !errors.Is(err, migration.ErrRefused) || !strings.Contains(err.Error(), want) {
		t.Errorf("the migration says: %v", err)
	}
}
