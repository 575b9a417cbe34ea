package event_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/nats-io/nats-server/v2/server"

	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/testing/natstest"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/telemetry"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func tempFile(t *testing.T, content []byte) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "file")
	if err := os.WriteFile(path, content, 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

// startConfigured starts a server from the text of a configuration file. It returns the note
// service's settings for it.
func startConfigured(t *testing.T, conf string) event.Config {
	t.Helper()
	opts := must(server.ProcessConfigFile(tempFile(t, []byte(conf))))
	opts.Host, opts.Port, opts.NoSigs, opts.StoreDir = "127.0.0.1", server.RANDOM_PORT, true, t.TempDir()
	s := must(server.NewServer(opts))
	s.Start()
	t.Cleanup(s.WaitForShutdown)
	t.Cleanup(s.Shutdown)
	if !s.ReadyForConnections(timeout) {
		t.Fatal("NATS did not start")
	}
	return event.Config{URL: s.ClientURL(), Name: "note", User: "note", Password: "s3cret", StreamBytes: 1 << 20}
}

// account returns the configuration of a server with one account, which has these JetStream limits.
// Its user has the note service's permissions, except for the denied subjects.
func account(limits string, denied ...string) string {
	rights := must(event.RightsOf("note"))
	permissions := must(json.Marshal(map[string]server.SubjectPermission{
		"publish":   {Allow: rights.Publish, Deny: denied},
		"subscribe": {Allow: rights.Subscribe, Deny: denied},
	}))
	return fmt.Sprintf(`
		jetstream {max_file_store: 1GB}
		accounts {A {jetstream {%s}, users: [{user: note, password: s3cret, permissions: %s}]}}
	`, limits, strings.ReplaceAll(string(permissions), `\u003e`, ">"))
}

func busOf(t *testing.T, cfg event.Config, tel *telemetry.Telemetry) *event.Bus {
	t.Helper()
	bus := must(event.Connect(t.Context(), cfg, tel))
	t.Cleanup(bus.Close)
	connected(t, bus)
	return bus
}

func busNamed(t *testing.T, cfg event.Config, installation string) *event.Bus {
	t.Helper()
	cfg.Installation = installation
	return busOf(t, cfg, telemetry.Discard())
}

// requireDelivery publishes an event, consumes it, and waits until NATS has the acknowledgement.
func requireDelivery(t *testing.T, cfg event.Config) {
	t.Helper()
	bus := busOf(t, cfg, telemetry.Discard())
	publish(t, bus, 1)
	s, err := bus.Reader(event.ReaderConfig{Stream: event.StreamNote, Consumer: "note-test"}, nil).Open(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	for range 2 { // the second round shows that Pending has not ended the session
		must(s.Batch(t.Context(), 1))[0].Ack()
		servicetest.Eventually(t, "the acknowledgement", func() bool {
			_, unacknowledged, err := s.Pending(t.Context())
			return err == nil && unacknowledged == 0
		})
		publish(t, bus, 1)
	}
}

func TestAStreamOfAnotherInstallationIsLeftAlone(t *testing.T) {
	t.Parallel()
	cfg, ctx := natstest.Start(t).Config("note"), t.Context()
	owner := busNamed(t, cfg, "production")
	publish(t, owner, 3)
	for _, name := range []string{"staging", ""} {
		other := busNamed(t, cfg, name)
		_, consuming := other.Reader(event.ReaderConfig{Stream: event.StreamNote, Consumer: "note-test"}, nil).Open(ctx)
		for action, err := range map[string]error{
			"consuming":  consuming,
			"publishing": tryPublish(ctx, t, other, 1),
			"purging":    other.PurgeStream(ctx, event.StreamNote),
			"recreating": other.RecreateStream(ctx, event.StreamNote),
		} {
			if !errors.Is(err, event.ErrForeignStream) {
				t.Errorf("%s as %q: %v", action, name, err)
			}
		}
	}
	if got := len(read(t, owner, event.StreamNote)); got != 3 {
		t.Errorf("the stream has %d of its 3 events", got)
	}
}

func TestAStreamWithoutANameIsAdoptedWithItsMessages(t *testing.T) {
	t.Parallel()
	cfg := natstest.Start(t).Config("note")
	publish(t, busNamed(t, cfg, ""), 3)
	end, err := busNamed(t, cfg, "production").EndOf(t.Context(), event.StreamNote)
	if err != nil || end.Messages != 3 {
		t.Errorf("%d messages, %v", end.Messages, err)
	}
	_, err = busNamed(t, cfg, "staging").EndOf(t.Context(), event.StreamNote)
	if !errors.Is(err, event.ErrForeignStream) {
		t.Errorf("a second installation got %v", err)
	}
}

func TestAStreamKeepsWorkingIfItsNewSizeIsRefused(t *testing.T) {
	t.Parallel()
	cfg := startConfigured(t, account("max_file: 4MB"))
	publish(t, busNamed(t, cfg, ""), 3)

	var log servicetest.Log
	cfg.StreamBytes, cfg.Installation = 8<<20, "production"
	bus := busOf(t, cfg, servicetest.Telemetry(t, "note", &log))
	publish(t, bus, 1)
	publish(t, bus, 1)

	if got := len(read(t, bus, event.StreamNote)); got != 5 {
		t.Errorf("the stream has %d of its 5 events", got)
	}
	if strings.Count(log.String(), "NATS_STREAM_MAX_BYTES") != 1 {
		t.Errorf("the log does not name the cure once:\n%s", &log)
	}
	_, err := busNamed(t, cfg, "staging").ReadEnd(t.Context(), event.StreamNote)
	if !errors.Is(err, event.ErrForeignStream) {
		t.Errorf("the stream was not adopted: %v", err)
	}
}

func TestEventsAreDeliveredOnAServerWith(t *testing.T) {
	t.Parallel()
	for name, conf := range map[string]string{
		"at most 1000 pending acknowledgements": account("max_ack_pending: 1000"),
		"at most 10 pending acknowledgements":   account("max_ack_pending: 10"),
		"the second format of acknowledgements": account("") + "feature_flags {js_ack_fc_v2: true}",
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			requireDelivery(t, startConfigured(t, conf))
		})
	}
}
