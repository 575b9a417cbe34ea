package event_test

import (
	"errors"
	"strings"
	"testing"

	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/preflight"
	"noteworks.dev/services/internal/testing/natstest"
	"noteworks.dev/services/internal/testing/servicetest"
)

// requireCheck fails t unless the worst result has this status, and the output contains the text.
func requireCheck(t *testing.T, cfg event.Config, status preflight.Status, text string) {
	t.Helper()
	results := event.Check(t.Context(), cfg)
	worst := preflight.Passed
	for _, r := range results {
		if worst == preflight.Passed || r.Status == preflight.Failed {
			worst = r.Status
		}
	}
	var out strings.Builder
	results.Print(&out)
	if worst != status || !strings.Contains(out.String(), text) || strings.Contains(out.String(), "s3cret") {
		t.Errorf("want %s with %q and no password, got:\n%s", status, text, &out)
	}
}

func TestTheCheckPassesWithTheChartsPermissionsAndCreatesNothing(t *testing.T) {
	t.Parallel()
	server := natstest.Start(t)
	for _, service := range []string{"user", "note", "gateway"} {
		requireCheck(t, server.Config(service), preflight.Passed, "NATS streams")
	}
	if n := must(server.Admin(t).AccountInfo(t.Context())).Streams; n != 0 {
		t.Errorf("the check created %d streams", n)
	}
}

func TestTheCheckNamesWhatAServerLacks(t *testing.T) {
	t.Parallel()
	const failed, warning = preflight.Failed, preflight.Warning
	const plain = "accounts {A {users: [{user: note, password: s3cret}]}}\n"
	for name, c := range map[string]struct {
		conf   string
		status preflight.Status
		text   string
	}{
		"the user":                  {"authorization {user: other, password: other}", failed, "NATS_PASSWORD"},
		"JetStream":                 {plain, failed, "enable JetStream"},
		"JetStream for the account": {plain + "jetstream {}", failed, "enable JetStream"},
		"a permission to publish":   {account("", "$JS.API.STREAM.PURGE.*"), failed, "$JS.API.STREAM.PURGE.NOTE"},
		"a permission to subscribe": {account("", "relay.>"), failed, "subscribe to relay.note"},
		"the inbox":                 {account("", "_INBOX.>"), failed, "_INBOX.note"},
		"the check's permissions":   {account("", "$SYS.>", "$JS.API.INFO"), warning, "limits: not checked"},
		"all permissions":           {account("", "$SYS.>", "$JS.>"), failed, "$JS.API.STREAM.INFO.USER"},
		"new acknowledgements":      {account("", "$JS.ACK.*.*.NOTE.>"), warning, "$JS.ACK.*.*.NOTE.>"},
		"storage":                   {account("max_file: 2MB"), failed, "needs 3145728"},
		"storage for one stream":    {account("disk_max_stream_bytes: 1KB"), failed, "disk_max_stream_bytes"},
		"streams":                   {account("max_streams: 2"), failed, "max_streams"},
		"consumers":                 {account("max_consumers: 3"), failed, "max_consumers"},
		"large messages":            {account("") + "max_payload: 64KB", warning, "max_payload"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			requireCheck(t, startConfigured(t, c.conf), c.status, c.text)
		})
	}
}

func TestTheCheckNamesTheSettingThatIsWrong(t *testing.T) {
	t.Parallel()
	server := natstest.Start(t)
	cfg := server.Config("note")
	cfg.StreamReplicas = 3
	requireCheck(t, cfg, preflight.Failed, "NATS_STREAM_REPLICAS")
	server.Down(t)
	cfg.URL = strings.Replace(cfg.URL, "//", "//note:s3cret@", 1)
	requireCheck(t, cfg, preflight.Failed, "NATS_URL")
}

func TestTheCheckCountsAnExistingStreamOnceAndDoesNotAdoptIt(t *testing.T) {
	t.Parallel()
	cfg := startConfigured(t, account("max_file: 3MB, max_streams: 3"))
	unnamed := busNamed(t, cfg, "")
	publish(t, unnamed, 1)
	cfg.Installation = "production"
	requireCheck(t, cfg, preflight.Passed, "NATS limits")
	if _, err := unnamed.ReadEnd(t.Context(), event.StreamNote); errors.Is(err, event.ErrForeignStream) {
		t.Error("the check adopted the stream")
	}
}

func TestAServerBefore210IsRefused(t *testing.T) {
	t.Parallel()
	for version, want := range map[string]preflight.Status{
		"2.9.25": preflight.Failed, "2.10.0": preflight.Passed, "3.0.0-beta": preflight.Passed, "": preflight.Warning,
	} {
		if got := event.CheckVersion(version, false); got.Status != want {
			t.Errorf("%q: %+v", version, got)
		}
	}
}

func TestAClusterWithoutAtomicBatchesGetsAWarning(t *testing.T) {
	t.Parallel()
	for version, want := range map[string]preflight.Status{
		"2.10.29": preflight.Warning, "2.12.4": preflight.Warning, "2.14.0": preflight.Passed,
	} {
		if got := event.CheckVersion(version, true); got.Status != want {
			t.Errorf("%q: %+v", version, got)
		}
	}
}

func TestAServiceLogsAForeignStreamWithItsCureAndIsReady(t *testing.T) {
	t.Parallel()
	server := natstest.Start(t)
	publish(t, busNamed(t, server.Config("note"), "production"), 1)
	requireCheck(t, server.Config("user"), preflight.Failed, `"production"`)

	var log servicetest.Log
	bus := server.Bus(t, "gateway", servicetest.Telemetry(t, "gateway", &log))
	bus.CheckInBackground()
	log.Await(t, "a NATS account of its own")
	servicetest.Eventually(t, "readiness", func() bool { return bus.Ready() == nil })
}

func TestTheCheckWarnsOfAStreamThatCannotBeTrimmed(t *testing.T) {
	t.Parallel()
	server := natstest.Start(t)
	requireCheck(t, server.Config("note"), preflight.Passed, "without waiting for the consumers of other programs")
	cfg := must(event.StreamConfig(event.StreamNote, 0))
	cfg.DenyPurge = true
	must(server.Admin(t).CreateStream(t.Context(), cfg))
	requireCheck(t, server.Config("note"), preflight.Warning, "the stream NOTE denies purges")
}
