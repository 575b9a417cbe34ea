package servicetest

import (
	"errors"
	"net"
	"syscall"
	"testing"
	"time"
)

// ListenWithAFullQueue returns a listener that neither takes nor refuses connections until its first
// Accept, like a machine that is overloaded or has lost its power. It closes when t ends.
func ListenWithAFullQueue(t testing.TB, address string) net.Listener {
	t.Helper()
	listener, err := net.Listen("tcp", address)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = listener.Close() }) // a server may have closed it
	tcp, _ := listener.(*net.TCPListener)
	raw, err := tcp.SyscallConn()
	if err != nil {
		t.Fatal(err)
	}
	var listenErr error
	err = raw.Control(func(fd uintptr) { listenErr = syscall.Listen(int(fd), 0) })
	if err := errors.Join(err, listenErr); err != nil {
		t.Fatal(err)
	}
	// On Linux, the first connection fills the queue. Other systems need more.
	for limit := Timeout; ; limit = 200 * time.Millisecond {
		conn, err := (&net.Dialer{Timeout: limit}).DialContext(t.Context(), "tcp", listener.Addr().String())
		if err != nil && limit == Timeout {
			t.Fatal(err)
		}
		if err != nil {
			return listener
		}
		t.Cleanup(func() { _ = conn.Close() })
	}
}
