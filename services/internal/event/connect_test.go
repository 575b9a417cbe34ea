package event_test

import (
	"context"
	"errors"
	"net"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/nats-io/nats.go/jetstream"

	"noteworks.dev/services/internal/embeddednats"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/testing/natstest"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/telemetry"
	"noteworks.dev/test/testenv"
)

func TestNATSMayComeLater(t *testing.T) {
	t.Parallel()
	server := natstest.Start(t)
	server.Down(t)
	log := &servicetest.Log{}
	bus := server.Bus(t, "note", servicetest.Telemetry(t, "note", log))
	if is, _ := bus.Connected(); is {
		t.Error("connected to nothing")
	}
	log.Await(t, "connection refused")
	if err := bus.Ready(); err == nil || !strings.Contains(err.Error(), "NATS has not been reached yet") {
		t.Errorf("a process that has never reached it is ready: %v", err)
	}
	if bus.HasWaited(31 * time.Second); bus.Ready() != nil {
		t.Errorf("NATS is away for all, and the process still waits: %v", bus.Ready())
	}
	server.Up(t)
	connected(t, bus)
	publish(t, bus, 1)
	if n := strings.Count(log.String(), "connection refused"); n != 1 {
		t.Errorf("it was said %d times: %s", n, log.String())
	}
	server.Down(t)
	servicetest.Eventually(t, "the connection is gone", func() bool { is, _ := bus.Connected(); return !is })
	if err := bus.Ready(); err != nil {
		t.Errorf("after it was there once: %v", err)
	}
	server.Up(t)
}

// The library holds its lock while it waits for a silent server.
func TestAddressesAreTakenAsNATSTakesThem(t *testing.T) {
	t.Parallel()
	for _, url := range []string{"nats://nats:4222", "tls://nats", "nats", "nats:4222", "nats://note:secret@[::1]:4222", "nats://nats-0:4222, nats://nats-1:4222", "wss://nats/socket"} {
		cfg := event.Config{URL: url}
		if err := cfg.Validate(); err != nil {
			t.Errorf("%s: %v", url, err)
		}
	}
	_, err := event.Connect(t.Context(), event.Config{URL: "nats://note:hunter2@nats:4222x", Name: "note"}, telemetry.Discard())
	if err == nil || strings.Contains(err.Error(), "hunter2") {
		t.Errorf("got %v", err)
	}
}

// hanging refuses the first attempt to connect, and lets the second last until end is closed.
type hanging struct {
	attempts    atomic.Int32
	second, end chan struct{}
}

func (h *hanging) InProcessConn() (net.Conn, error) {
	if h.attempts.Add(1) == 2 {
		close(h.second)
		<-h.end
	}
	return nil, net.ErrClosed
}

func TestAPingWaitsForNobody(t *testing.T) {
	t.Parallel()
	server := &hanging{second: make(chan struct{}), end: make(chan struct{})}
	config := event.Config{URL: "nats://127.0.0.1:4222", Name: "note", InProcess: server}
	bus, err := event.Connect(t.Context(), config, telemetry.Discard())
	if err != nil {
		t.Fatal(err)
	}
	defer bus.Close()
	defer close(server.end)
	<-server.second
	pinged := make(chan struct{})
	go func() {
		defer close(pinged)
		for range 1000 {
			bus.Ping("note")
		}
	}()
	select {
	case <-pinged:
	case <-time.After(testenv.TimeLimit(t, time.Second)):
		t.Error("pings wait for the end of a try to connect")
	}
}

// By default, nats.go closes the connection permanently after two equal authentication errors.
func TestRefusedCredentialsAreTriedAgain(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	start := func(port int, password string) *embeddednats.Server {
		s, err := embeddednats.Start(t.Context(), embeddednats.Config{Dir: dir, Port: port, Users: []embeddednats.User{{Name: "note", Password: password}}})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = s.Stop(context.Background()) })
		return s
	}
	first := start(servicetest.ReservePort(t), "new")
	file := filepath.Join(t.TempDir(), "password")
	writePassword(t, file, "wrong")
	log := &servicetest.Log{}
	bus, err := event.Connect(t.Context(), event.Config{URL: first.URL(), User: "note", PasswordFile: file, Name: "note"}, servicetest.Telemetry(t, "note", log))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(bus.Close)
	servicetest.Eventually(t, "the first rejection", func() bool { return strings.Contains(log.String(), "uthorization") })
	ctx, cancel := context.WithTimeout(t.Context(), 500*time.Millisecond) // time for several rejections
	defer cancel()
	if err := bus.Await(ctx, nil); !errors.Is(err, context.DeadlineExceeded) {
		t.Fatalf("connected with a wrong password: %v", err)
	}
	if err := bus.Ready(); err == nil || !strings.Contains(err.Error(), "uthorization") {
		t.Errorf("ready with a wrong password: %v", err)
	}
	if n := strings.Count(log.String(), "\n"); n != 1 || strings.Count(log.String(), "uthorization") == 0 {
		t.Errorf("said in %d lines: %s", n, log.String())
	}
	writePassword(t, file, "new\n")
	connected(t, bus)

	// The password changes on both sides while connected.
	if err := first.Stop(t.Context()); err != nil {
		t.Fatal(err)
	}
	writePassword(t, file, "newer")
	start(first.Port(), "newer")
	available(t, bus)
	publish(t, bus, 1)
}

func writePassword(t *testing.T, file, password string) {
	t.Helper()
	if err := os.WriteFile(file, []byte(password), 0o600); err != nil {
		t.Fatal(err)
	}
}

func TestAServicePublishesOnlyItsOwnFacts(t *testing.T) {
	t.Parallel()
	server := natstest.Start(t)
	note, user := server.Bus(t, "note", telemetry.Discard()), server.Bus(t, "user", telemetry.Discard())
	connected(t, note)
	connected(t, user)
	publish(t, note, 1)

	end, err := note.EndOf(t.Context(), event.StreamNote)
	if err != nil {
		t.Fatal(err)
	}
	chain, err := user.Chain(event.StreamNote, end)
	if err != nil {
		t.Fatal(err)
	}
	defer chain.Close()
	if err := chain.Publish(t.Context(), noteEvent(t, 0, 2, end.Cursor), func(error) {}); err != nil {
		t.Fatal(err)
	}
	for _, forbidden := range []func(context.Context) error{
		func(ctx context.Context) error { return chain.Drain(ctx) },
		func(ctx context.Context) error { return user.PurgeStream(ctx, event.StreamNote) },
	} {
		ctx, cancel := context.WithTimeout(t.Context(), 300*time.Millisecond)
		if err := forbidden(ctx); err == nil {
			t.Error("the user service may touch the note service's stream")
		}
		cancel()
	}
	if got := read(t, note, event.StreamNote); len(got) != 1 {
		t.Errorf("%d messages, want the one of the note service", len(got))
	}
}

func TestDriftIsCorrected(t *testing.T) {
	t.Parallel()
	server := natstest.Start(t)
	bus := server.Bus(t, "note", telemetry.Discard())
	connected(t, bus)
	if err := bus.EnsureStream(t.Context(), event.StreamNote); err != nil {
		t.Fatal(err)
	}
	js := server.Admin(t)
	want := streamConfig(t, js)
	for name, change := range map[string]func(*jetstream.StreamConfig){
		"max age":     func(c *jetstream.StreamConfig) { c.MaxAge = time.Second },
		"discard":     func(c *jetstream.StreamConfig) { c.Discard = jetstream.DiscardOld },
		"subjects":    func(c *jetstream.StreamConfig) { c.Subjects = []string{"x"} },
		"per subject": func(c *jetstream.StreamConfig) { c.MaxMsgsPerSubject = 1 },
		"bytes":       func(c *jetstream.StreamConfig) { c.MaxBytes = 1 << 20 },
		"no ack":      func(c *jetstream.StreamConfig) { c.NoAck = true },
		"direct gets": func(c *jetstream.StreamConfig) { c.AllowDirect = true },
		"transform": func(c *jetstream.StreamConfig) {
			c.SubjectTransform = &jetstream.SubjectTransformConfig{Source: "ws.*.note.v1.>", Destination: "elsewhere.{{wildcard(1)}}.>"}
		},
	} {
		changed := want
		change(&changed)
		if _, err := js.UpdateStream(t.Context(), changed); err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		if err := bus.EnsureStream(t.Context(), event.StreamNote); err != nil {
			t.Errorf("%s: %v", name, err)
		}
		if got := streamConfig(t, js); got.MaxAge != want.MaxAge || got.Discard != want.Discard || got.Subjects[0] != want.Subjects[0] ||
			got.MaxMsgsPerSubject != want.MaxMsgsPerSubject || got.MaxBytes != want.MaxBytes || got.NoAck ||
			got.SubjectTransform != nil || got.AllowDirect {
			t.Errorf("%s is not corrected: %+v", name, got)
		}
	}
}

func streamConfig(t *testing.T, js jetstream.JetStream) jetstream.StreamConfig {
	t.Helper()
	s, err := js.Stream(t.Context(), event.StreamNote)
	if err != nil {
		t.Fatal(err)
	}
	return s.CachedInfo().Config
}

func TestUndeclaredThingsAreRefused(t *testing.T) {
	t.Parallel()
	if _, err := event.StreamConfig("OTHER", 0); err == nil {
		t.Error("an undeclared stream")
	}
	if _, err := event.RightsOf("other"); err == nil {
		t.Error("rights of an undeclared service")
	}
	if _, err := event.Connect(t.Context(), event.Config{URL: "nats://127.0.0.1:1", Name: "a.b"}, telemetry.Discard()); err == nil {
		t.Error("a name of two tokens")
	}
	if _, err := event.Connect(t.Context(), event.Config{URL: "nats://%zz", Name: "a"}, telemetry.Discard()); err == nil {
		t.Error("a URL that is none")
	}
}

func TestPingsReachTheOtherReplica(t *testing.T) {
	t.Parallel()
	server := natstest.Start(t)
	one, other := server.Bus(t, "note", telemetry.Discard()), server.Bus(t, "note", telemetry.Discard())
	connected(t, one)
	connected(t, other)
	heard, ordered := make(chan struct{}, 1), make(chan struct{}, 1)
	say := map[uint64]chan struct{}{0: heard, 17: ordered}
	stop, err := one.OnPing("note", func(refill uint64) {
		select {
		case say[refill] <- struct{}{}:
		default:
		}
	})
	if err != nil {
		t.Fatal(err)
	}
	defer stop()
	limit := time.After(timeout)
	tick := time.NewTicker(5 * time.Millisecond)
	defer tick.Stop()
	for heard != nil || ordered != nil {
		other.Ping("note")
		if err := other.RequestRefill("note", 17); err != nil {
			t.Fatal(err)
		}
		select {
		case <-heard:
			heard = nil
		case <-ordered:
			ordered = nil
		case <-tick.C: // the subscription may not have arrived yet
		case <-limit:
			t.Fatal("not heard")
		}
	}
}

func TestAStreamLimitThatHoldsNoNoteIsRefused(t *testing.T) {
	t.Parallel()
	cfg := event.Config{URL: "nats://nats:4222", StreamBytes: 1000}
	if err := cfg.Validate(); err == nil || !strings.Contains(err.Error(), "NATS_STREAM_MAX_BYTES") {
		t.Errorf("the error is %v", err)
	}
}
