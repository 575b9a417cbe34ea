package balance_test

import (
	"net"
	"net/http"
	"net/http/httptest"
	"strconv"
	"testing"
	"time"

	"noteworks.dev/services/internal/testing/servicetest"
)

func TestAServiceOnThisMachineMayTakeLongToAcceptAConnection(t *testing.T) {
	t.Parallel()
	w := newWorld(t, nil)
	w.names.set(nil, "127.0.0.1")
	busy := httptest.NewUnstartedServer(http.HandlerFunc(whoami))
	_ = busy.Listener.Close()
	busy.Listener = servicetest.ListenWithAFullQueue(t, net.JoinHostPort("127.0.0.1", strconv.Itoa(w.port)))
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
