package pg_test

import (
	"strings"
	"testing"

	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/internal/preflight"
	"noteworks.dev/services/internal/testing/pgtest"
)

// problems returns what the command check prints for the results that have not passed.
func problems(t *testing.T, cfg pg.Config) string {
	t.Helper()
	var out strings.Builder
	for _, r := range cfg.Check(t.Context()) {
		if r.Status != preflight.Passed {
			preflight.Results{r}.Print(&out)
		}
	}
	return out.String()
}

func TestAGoodDatabasePassesAllChecksAndStaysEmpty(t *testing.T) {
	t.Parallel()
	w := pgtest.New(t)
	w.Config.Schema.Extensions = []string{"pg_trgm"}
	if got := problems(t, w.Config); got != "" {
		t.Error(got)
	}
	if w.Count(t, "select count(*) from pg_proc where pronamespace = 'public'::regnamespace") != 0 {
		t.Error("the check has left the extension")
	}
}

func TestEachProblemOfADatabaseIsNamedWithItsCure(t *testing.T) {
	t.Parallel()
	const failed, warning = preflight.Failed, preflight.Warning
	const create = "create database DB_2 owner noteworks_owner template template0 locale 'C' "
	for _, c := range []struct {
		setUp, old, new string // old is replaced in both URLs
		status          preflight.Status
		cure            string
	}{
		{"", ":test@", ":wrong@", failed, "correct the role, password or database"},
		{"", "noteworks-pg-", "nowhere-", failed, "check the URL's host"},
		{"", "noteworks_app", "noteworks_owner", warning, "a role of its own"},
		{create + "encoding 'LATIN1'", "?", "_2?", failed, "encoding 'UTF8'"},
		{create + "encoding 'UTF8'", "?", "_2?", warning, "lc_ctype 'en_US.UTF-8'"},
		{"alter database DB set default_transaction_read_only = on", "", "", failed, "name the primary"},
		{"alter database DB set synchronous_commit = off", "", "", warning, "synchronous_commit = on"},
		{"alter database DB connection limit 0", "", "", failed, "raise the limit"},
		{"alter database DB connection limit 25", "", "", warning, "DATABASE_MAX_CONNS=4"},
		{"drop schema public; create schema public", "", "", failed, "grant all on schema public"},
		{"revoke create on database DB from noteworks_owner", "", "", failed, "create extension pg_trgm"},
		{"create schema x; create extension pg_trgm schema x", "", "", warning, "set schema public"},
	} {
		t.Run(c.cure, func(t *testing.T) {
			t.Parallel()
			w := pgtest.New(t)
			version := w.Count(t, "select current_setting('server_version_num')::int")
			if strings.HasPrefix(c.setUp, create) && version >= 150000 {
				c.setUp += " locale_provider libc"
			}
			w.Exec(t, strings.ReplaceAll(c.setUp, "DB", w.Superuser.Config().ConnConfig.Database))
			cfg := w.Config
			cfg.Schema.Extensions = []string{"pg_trgm"}
			cfg.URL = secret(strings.Replace(cfg.URL.Reveal(), c.old, c.new, 1))
			cfg.MigrateURL = secret(strings.Replace(cfg.MigrateURL.Reveal(), c.old, c.new, 1))
			if got := problems(t, cfg); !strings.HasPrefix(got, string(c.status)) || !strings.Contains(got, c.cure) {
				t.Errorf("want %s, got:\n%s", c.status, got)
			}
		})
	}
}

func TestAWrongURLNamesItsOwnSetting(t *testing.T) {
	t.Parallel()
	results := pg.Config{URL: "postgres://[bad", MigrateURL: "postgres://[bad"}.Check(t.Context())
	for _, r := range results {
		if !strings.Contains(r.Found, " "+r.Name+" is not a PostgreSQL URL") {
			t.Errorf("%s: %s", r.Name, r.Found)
		}
	}
}
