package event_test

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/testing/natstest"
	"noteworks.dev/services/telemetry"
	"noteworks.dev/test/proxy"
)

// slowBus returns a bus whose responses take two seconds. Three calls then need longer than one
// may, and the first heartbeat comes later than it would on a fast network.
func slowBus(t *testing.T, server *natstest.Server) *event.Bus {
	t.Helper()
	return delayedBus(t, server, 2*time.Second)
}

func delayedBus(t *testing.T, server *natstest.Server, by time.Duration) *event.Bus {
	t.Helper()
	var delay proxy.Delay
	cfg := server.Config("note")
	slow, err := proxy.Listen(delay.Responses(proxy.To("tcp", strings.TrimPrefix(cfg.URL, "nats://"))))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(slow.Close)
	cfg.URL = "nats://" + slow.Addr()
	bus, err := event.Connect(t.Context(), cfg, telemetry.Discard())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(bus.Close)
	connected(t, bus)
	delay.Set(by)
	t.Cleanup(func() { delay.Set(0) })
	return bus
}

func TestTheEndOfAStreamIsReadOverASlowNetwork(t *testing.T) {
	t.Parallel()
	r := startReading(t)
	if end, err := slowBus(t, r.server).EndOf(t.Context(), event.StreamNote); err != nil || end.Last != 10 {
		t.Errorf("%+v, %v", end, err)
	}
}

func TestAWorkspaceIsForgottenOverASlowNetwork(t *testing.T) {
	t.Parallel()
	r := startReading(t)
	last := read(t, r.bus, event.StreamNote)[9]
	if err := slowBus(t, r.server).Forget(t.Context(), event.StreamNote, last); err != nil {
		t.Fatal(err)
	}
	if end := available(t, r.bus); end.Messages != 1 {
		t.Errorf("%d messages are left", end.Messages)
	}
}

func TestAReaderGetsMessagesOverASlowNetwork(t *testing.T) {
	t.Parallel()
	r := startReading(t)
	s, err := slowBus(t, r.server).Reader(event.ReaderConfig{Stream: event.StreamNote, Consumer: "note-test"}, nil).Open(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	requireRun(t, r.from(t, s, 10, 0), 1, 10)
}

func TestATailFollowsOverASlowNetwork(t *testing.T) {
	t.Parallel()
	r := startReading(t)
	bus := slowBus(t, r.server)
	ctx, cancel := context.WithTimeout(t.Context(), timeout)
	defer cancel()
	var following []bool
	var position int64
	_ = bus.Tail(ctx, event.TailConfig{ // ends with ctx
		Streams:    []string{event.StreamNote},
		OnPosition: func(string, event.Cursor) {},
		Following: func(_ string, caughtUp bool) {
			if following = append(following, caughtUp); len(following) > 1 {
				return
			}
			if err := tryPublish(ctx, t, r.bus, 1); err != nil {
				t.Error(err)
			}
		},
	}, func(e event.Event) {
		position = e.Position
		cancel()
	})
	if position != 11 || len(following) != 1 {
		t.Errorf("position %d arrived; caught up: %v", position, following)
	}
}

func TestAStreamIsInspectedOverASlowNetwork(t *testing.T) {
	t.Parallel()
	r := startReading(t)
	if end, err := slowBus(t, r.server).ReadEnd(t.Context(), event.StreamNote); err != nil || end.Last != 10 {
		t.Errorf("%+v, %v", end, err)
	}
}

func TestAStreamIsRecreatedOverASlowNetwork(t *testing.T) {
	t.Parallel()
	r := startReading(t)
	if err := slowBus(t, r.server).RecreateStream(t.Context(), event.StreamNote); err != nil {
		t.Fatal(err)
	}
	if end, err := r.bus.ReadEnd(t.Context(), event.StreamNote); err != nil || end.Last != 0 {
		t.Errorf("%+v, %v", end, err)
	}
}

func TestADeadLetterIsListedAndForgottenOverASlowNetwork(t *testing.T) {
	t.Parallel()
	r := startReading(t)
	s := r.open(t)
	defer s.Close()
	batch, err := s.Batch(t.Context(), 1)
	if err != nil {
		t.Fatal(err)
	}
	if err := r.bus.Park(t.Context(), "note-test", batch[0], "unreadable", 1); err != nil {
		t.Fatal(err)
	}
	slow := slowBus(t, r.server)
	if letters, err := slow.DeadLetters(t.Context(), "note-test", 0, 10); err != nil || len(letters) != 1 {
		t.Errorf("%d are listed: %v", len(letters), err)
	}
	if _, err := slow.ForgetLetters(t.Context(), event.StreamNote, map[string]bool{batch[0].Event.WorkspaceID: true}, 0, 1); err != nil {
		t.Fatal(err)
	}
	if n, err := r.bus.CountDeadLetters(t.Context(), "note-test"); err != nil || n != 0 {
		t.Errorf("%d are left: %v", n, err)
	}
}

func TestACallWithoutAResponseEndsBeforeTheCallersDeadline(t *testing.T) {
	t.Parallel()
	bus := delayedBus(t, startReading(t).server, 7*time.Second)
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	if _, err := bus.ReadEnd(ctx, event.StreamNote); !errors.Is(err, context.DeadlineExceeded) || ctx.Err() != nil {
		t.Errorf("the call: %v; the caller: %v", err, ctx.Err())
	}
}
