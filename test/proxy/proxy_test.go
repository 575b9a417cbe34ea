package proxy_test

import (
	"context"
	"errors"
	"io"
	"net"
	"os"
	"testing"
	"time"

	"go.uber.org/goleak"

	"noteworks.dev/test/proxy"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

func echo(context.Context) (proxy.Server, error) {
	here, there := net.Pipe()
	go io.Copy(there, there)
	return proxy.Server{Name: "echo", Conn: here}, nil
}

func start(t *testing.T, dial proxy.Dial) *proxy.Proxy {
	t.Helper()
	p, err := proxy.Listen(dial)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(p.Close)
	return p
}

func connect(t *testing.T, p *proxy.Proxy) net.Conn {
	t.Helper()
	conn, err := net.Dial("tcp", p.Addr())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { conn.Close() })
	if err := ping(conn, time.Minute); err != nil {
		t.Fatal(err)
	}
	return conn
}

func ping(conn net.Conn, timeout time.Duration) error {
	conn.SetReadDeadline(time.Now().Add(timeout))
	if _, err := conn.Write([]byte{1}); err != nil {
		return err
	}
	_, err := conn.Read(make([]byte, 1))
	return err
}

func TestAVanishedServerIsSilentWhileNewConnectionsWork(t *testing.T) {
	t.Parallel()
	p := start(t, echo)
	old := connect(t, p)
	p.Vanish()
	connect(t, p)
	if err := ping(old, 50*time.Millisecond); !errors.Is(err, os.ErrDeadlineExceeded) {
		t.Errorf("the old connection: %v", err)
	}
}

func TestDelayedResponsesDoNotDelayClose(t *testing.T) {
	t.Parallel()
	var delay proxy.Delay
	conn := connect(t, start(t, delay.Responses(echo)))
	delay.Set(time.Hour)
	if err := ping(conn, 50*time.Millisecond); !errors.Is(err, os.ErrDeadlineExceeded) {
		t.Errorf("the response was not delayed: %v", err)
	}
}
