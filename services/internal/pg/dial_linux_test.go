package pg_test

import (
	"net"
	"syscall"
	"testing"

	"golang.org/x/sys/unix"

	"noteworks.dev/services/internal/testing/pgtest"
)

// Without a limit, TCP retransmits data to a vanished machine for a quarter of an hour.
func TestAConnectionToAMachineThatVanishedEndsSoon(t *testing.T) {
	t.Parallel()
	w := pgtest.New(t, schema())
	conn, err := w.Line(t).DB.Pool().Acquire(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Release()
	tcp, ok := conn.Conn().PgConn().Conn().(*net.TCPConn)
	if !ok {
		t.Fatal("not over TCP")
	}
	raw, err := tcp.SyscallConn()
	if err != nil {
		t.Fatal(err)
	}
	requireOption(t, raw, unix.IPPROTO_TCP, unix.TCP_USER_TIMEOUT, 10_000)
	requireOption(t, raw, unix.SOL_SOCKET, unix.SO_KEEPALIVE, 1)
}

func requireOption(t *testing.T, raw syscall.RawConn, level, option, want int) {
	t.Helper()
	var (
		got    int
		failed error
	)
	err := raw.Control(func(fd uintptr) { got, failed = unix.GetsockoptInt(int(fd), level, option) })
	if err != nil || failed != nil || got != want {
		t.Errorf("option %d is %d, want %d (%v, %v)", option, got, want, err, failed)
	}
}
