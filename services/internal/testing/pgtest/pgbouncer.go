package pgtest

import (
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"testing"

	"github.com/jackc/pgx/v5"

	"noteworks.dev/services/internal/config"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/internal/testing/servicetest"
)

// appLogin differs from the role, as with Supabase's pooler.
const appLogin = appRole + ".project"

// PgBouncer starts a real PgBouncer in front of the world's server, and returns the configuration
// of the database behind it. mode is "session" or "transaction".
func (w *World) PgBouncer(t testing.TB, mode string) pg.Config {
	t.Helper()
	server, err := pgx.ParseConfig(w.Config.URL.Reveal())
	if err != nil {
		t.Fatal(err)
	}
	port := servicetest.ReservePort(t)
	dir := t.TempDir()
	write := func(name, text string) string {
		path := filepath.Join(dir, name)
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		return path
	}
	users := write("users.txt", fmt.Sprintf("%q %q\n%q %q\n", appLogin, rolePassword, ownerRole, rolePassword))
	settings := write("pgbouncer.ini", fmt.Sprintf(`[databases]
* = host=%s port=%d
project = host=%[1]s port=%[2]d dbname=%s user=%s password=%s
[pgbouncer]
listen_addr = 127.0.0.1
listen_port = %d
unix_socket_dir =
auth_type = trust
auth_file = %s
pool_mode = %s
`, server.Host, server.Port, server.Database, appRole, rolePassword, port, users, mode))
	args := []string{"--quiet", settings}
	if os.Geteuid() == 0 {
		args = append(args, "--user=nobody") // the account that may use the server's socket
	}
	servicetest.StartTool(t, "pgbouncer", port, args...)
	cfg := w.Config
	cfg.URL, cfg.MigrateURL = behind(port, "project", appLogin), behind(port, server.Database, ownerRole)
	return cfg
}

func behind(port int, database, role string) config.Secret {
	u := url.URL{
		Scheme: "postgres", User: url.UserPassword(role, rolePassword), Host: fmt.Sprintf("127.0.0.1:%d", port),
		Path: "/" + database, RawQuery: "sslmode=disable",
	}
	return config.Secret(u.String())
}
