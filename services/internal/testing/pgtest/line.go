package pgtest

import (
	"net/url"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"noteworks.dev/services/internal/config"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/telemetry"
	"noteworks.dev/test/proxy"
)

// LineTimeout is the acquire timeout of a Line, and that of production.
const LineTimeout = 250 * time.Millisecond

// Line is a separate network path to a world's database. It can simulate the loss of the server's
// machine.
type Line struct {
	*proxy.Proxy

	// DB is connected over it as the service's role.
	DB *pg.DB

	// Handshake delays each new connection, as TLS does with a distant server.
	Handshake proxy.Delay
}

// Line opens a line that closes when t ends.
func (w *World) Line(t testing.TB) *Line {
	t.Helper()
	server, err := pgx.ParseConfig(w.Config.URL.Reveal())
	if err != nil {
		t.Fatal(err)
	}
	l := &Line{}
	l.Proxy, err = proxy.Listen(l.Handshake.Connections(proxy.To(pgconn.NetworkAddress(server.Host, server.Port))))
	if err != nil {
		t.Fatal(err)
	}
	to := url.URL{
		Scheme: "postgres", User: url.UserPassword(server.User, server.Password),
		Host: l.Addr(), Path: "/" + server.Database, RawQuery: "sslmode=disable",
	}
	cfg := w.Config
	cfg.URL, cfg.AcquireTimeout = config.Secret(to.String()), LineTimeout
	l.DB = w.Open(t, cfg, telemetry.Discard())
	t.Cleanup(func() {
		l.Close()
		l.DB.Close() // would wait for silent connections
	})
	return l
}
