package pgtest

import (
	"context"
	"io"
	"net"
	"net/url"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"noteworks.dev/services/internal/config"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/internal/telemetry"
)

// Line is a separate network path to a world's database. It can simulate the loss of the server's
// machine.
type Line struct {
	// DB is connected over it as the service's role. Its acquire timeout is that of production.
	DB *pg.DB

	// Handshake delays each new connection, as TLS does with a distant server. It is a time.Duration.
	Handshake atomic.Int64

	mu    sync.Mutex
	calls []*call
}

// call is one connection over the line.
type call struct {
	client, server net.Conn
	dead           chan struct{} // closed when the server has vanished
}

// Line opens a line that closes when t ends.
func (w *World) Line(t testing.TB) *Line {
	t.Helper()
	server, err := pgx.ParseConfig(w.Config.URL.Reveal())
	if err != nil {
		t.Fatal(err)
	}
	ln, err := (&net.ListenConfig{}).Listen(t.Context(), "tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	to := url.URL{Scheme: "postgres", User: url.UserPassword(server.User, server.Password), Host: ln.Addr().String(), Path: "/" + server.Database, RawQuery: "sslmode=disable"}
	cfg := w.Config
	cfg.URL, cfg.AcquireTimeout = config.Secret(to.String()), 250*time.Millisecond
	l := &Line{DB: w.Open(t, cfg, telemetry.Discard())}
	go l.answer(ln, server)
	t.Cleanup(func() {
		_ = ln.Close() // ends answer
		l.hangUp()
		l.DB.Close() // would wait for silent connections
	})
	return l
}

// Vanish simulates that the server's machine fails without closing connections, and another one
// replaces it: the server's sessions end, while the clients' sides stay open and silent. New
// connections work.
func (l *Line) Vanish() {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, c := range l.calls {
		select {
		case <-c.dead:
		default:
			close(c.dead)
			_ = c.server.Close() // it may be closed already
		}
	}
}

func (l *Line) hangUp() {
	l.Vanish()
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, c := range l.calls {
		_ = c.client.Close() // it may be closed already
	}
}

func (l *Line) answer(ln net.Listener, to *pgx.ConnConfig) {
	for {
		client, err := ln.Accept()
		if err != nil {
			return
		}
		network, address := pgconn.NetworkAddress(to.Host, to.Port)
		server, err := (&net.Dialer{}).DialContext(context.Background(), network, address)
		if err != nil {
			_ = client.Close() // tells the client about the failure
			continue
		}
		c := &call{client: client, server: server, dead: make(chan struct{})}
		l.mu.Lock()
		l.calls = append(l.calls, c)
		l.mu.Unlock()
		time.AfterFunc(time.Duration(l.Handshake.Load()), c.carry)
	}
}

func (c *call) carry() {
	go func() {
		_, _ = io.Copy(c.server, c.client) // the two ends detect errors themselves
		_ = c.server.Close()
	}()
	_, _ = io.Copy(c.client, c.server)
	select {
	case <-c.dead:
	default:
		_ = c.client.Close()
	}
}
