package event_test

import (
	"io"
	"net"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/telemetry"
	"noteworks.dev/services/internal/testing/natstest"
)

// delayed is a connection whose writes take as long as delay says.
type delayed struct {
	net.Conn
	delay *atomic.Int64
}

func (d delayed) Write(p []byte) (int, error) {
	<-time.After(time.Duration(d.delay.Load()))
	return d.Conn.Write(p)
}

// behindDelay returns the URL of a proxy that delays the responses of the server at url.
func behindDelay(t *testing.T, url string, delay *atomic.Int64) string {
	t.Helper()
	l, err := (&net.ListenConfig{}).Listen(t.Context(), "tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := l.Close(); err != nil {
			t.Error(err)
		}
	})
	pipe := func(to, from net.Conn) {
		_, _ = io.Copy(to, from) // the two ends detect errors themselves
		_ = to.Close()           // it may be closed already
	}
	go func() {
		for {
			client, err := l.Accept()
			if err != nil {
				return
			}
			server, err := (&net.Dialer{}).DialContext(t.Context(), "tcp", strings.TrimPrefix(url, "nats://"))
			if err != nil {
				_ = client.Close() // tells the client about the failure
				return
			}
			go pipe(server, client)
			go pipe(delayed{client, delay}, server)
		}
	}()
	return "nats://" + l.Addr().String()
}

// It takes four calls, which together need longer than one may.
func TestTheEndOfAStreamIsReadOverASlowNetwork(t *testing.T) {
	t.Parallel()
	server := natstest.Start(t)
	var delay atomic.Int64
	cfg := server.Config("note")
	cfg.URL = behindDelay(t, cfg.URL, &delay)
	bus, err := event.Connect(t.Context(), cfg, telemetry.Discard())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(bus.Close)
	connected(t, bus)
	publish(t, bus, 2)
	delay.Store(int64(1300 * time.Millisecond))
	defer delay.Store(0)
	if end, err := bus.EndOf(t.Context(), event.StreamNote); err != nil || end.Last != 2 {
		t.Errorf("%+v, %v", end, err)
	}
}
