package pgtest

import (
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"testing"

	"noteworks.dev/services/internal/config"
	"noteworks.dev/services/internal/embeddedpg"
	"noteworks.dev/test/testenv"
)

// Replicated is a world whose server has a synchronous standby. The URLs of its Config name both servers,
// the standby first.
type Replicated struct {
	*World
	// Standby is the same database there. It has only Server and Superuser.
	Standby *World
}

// NewReplicated starts both servers for this test.
func NewReplicated(t testing.TB, migrations ...fs.FS) *Replicated {
	t.Helper()
	template := initialised(t)
	testenv.AwaitRoomForServers(t)
	dir, err := openTempDir()
	must(t, err)
	t.Cleanup(func() { must(t, os.RemoveAll(dir)) })

	// The standby begins as a copy of the stopped primary, so pg_basebackup is not needed.
	must(t, copyFolder(t.Context(), template, dir+"/primary"))
	must(t, startReplicating(t, dir, "primary", "").Stop(t.Context()))
	must(t, copyFolder(t.Context(), dir+"/primary", dir+"/standby"))
	must(t, os.WriteFile(dir+"/standby/cluster/standby.signal", nil, 0o666))
	primary := startReplicating(t, dir, "primary", "")
	standby := startReplicating(t, dir, "standby", primary.AdminURL())

	w := newWorld(t, &cluster{adminURL: primary.AdminURL(), private: true}, migrations)
	w.Server = primary
	w.Exec(t, "alter system set synchronous_standby_names = '*'")
	w.Exec(t, "select pg_reload_conf()")
	w.Await(t, "select count(*) from pg_stat_replication where sync_state = 'sync' and replay_lsn = sent_lsn", 1)

	w.Config.URL = withFirstHost(t, w.Config.URL, standby.SocketDir())
	w.Config.MigrateURL = withFirstHost(t, w.Config.MigrateURL, standby.SocketDir())
	database := w.Superuser.Config().ConnConfig.Database
	superuser := openPool(t, (&cluster{adminURL: standby.AdminURL()}).superuserURL(database))
	t.Cleanup(superuser.Close)
	return &Replicated{World: w, Standby: &World{Server: standby, Superuser: superuser}}
}

// withFirstHost returns the URL with another host before its own.
func withFirstHost(t testing.TB, databaseURL config.Secret, host string) config.Secret {
	t.Helper()
	u, err := url.Parse(databaseURL.Reveal())
	must(t, err)
	query := u.Query()
	query.Set("host", host+","+query.Get("host"))
	query.Del("connect_timeout") // a host that hangs has to be given up as soon as in production
	u.RawQuery = query.Encode()
	return config.Secret(u.String())
}

// Promote makes the standby a primary, and returns when it takes writes.
func (r *Replicated) Promote(t testing.TB) {
	t.Helper()
	r.Standby.Exec(t, "select pg_promote()")
}

// Demote makes the first server read-only, also for the sessions that are open.
func (r *Replicated) Demote(t testing.TB) {
	t.Helper()
	r.Exec(t, "alter system set default_transaction_read_only = on")
	r.Exec(t, "select pg_reload_conf()")
	r.Await(t, "select current_setting('transaction_read_only')::bool::int", 1)
}

func startReplicating(t testing.TB, dir, name, primaryURL string) *embeddedpg.Server {
	t.Helper()
	cfg := serverConfig(dir)
	cfg.DataDir = filepath.Join(dir, name)
	cfg.Settings["wal_level"] = "replica"
	cfg.Settings["wal_keep_size"] = "128MB"
	cfg.Settings["max_wal_senders"] = "4"
	cfg.Settings["primary_conninfo"] = primaryURL
	server, err := embeddedpg.Start(t.Context(), cfg)
	must(t, err)
	t.Cleanup(func() {
		ctx, cancel := background()
		defer cancel()
		server.Thaw()
		must(t, server.Stop(ctx))
	})
	return server
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
