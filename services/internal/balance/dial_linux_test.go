package balance_test

import (
	"errors"
	"net"
	"net/http"
	"net/http/httptest"
	"strconv"
	"syscall"
	"testing"
	"time"
)

func TestAServiceOnThisMachineMayTakeLongToAcceptAConnection(t *testing.T) {
	t.Parallel()
	w := newWorld(t, nil)
	w.names.set(nil, "127.0.0.1")
	busy := httptest.NewUnstartedServer(http.HandlerFunc(whoami))
	_ = busy.Listener.Close()
	busy.Listener = listenWithAFullQueue(t, net.JoinHostPort("127.0.0.1", strconv.Itoa(w.port)))
	started := make(chan struct{})
	time.AfterFunc(1500*time.Millisecond, func() { // after the timeout for other machines
		busy.Start()
		close(started)
	})

	_, err := w.send(t, http.MethodPost, nil)
	<-started
	busy.Close()
	if err != nil {
		t.Error(err)
	}
}

// listenWithAFullQueue returns a listener to which Linux lets nobody connect until it accepts.
func listenWithAFullQueue(t *testing.T, address string) net.Listener {
	t.Helper()
	listener, err := net.Listen("tcp", address)
	if err != nil {
		t.Fatal(err)
	}
	raw, err := listener.(*net.TCPListener).SyscallConn()
	if err != nil {
		t.Fatal(err)
	}
	var listenErr error
	err = raw.Control(func(fd uintptr) { listenErr = syscall.Listen(int(fd), 0) })
	if err := errors.Join(err, listenErr); err != nil {
		t.Fatal(err)
	}
	first, err := net.Dial("tcp", address)
	if err != nil {
		t.Fatal(err)
	}
	_ = first.Close()
	return listener
}
