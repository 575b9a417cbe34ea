package server_test

import (
	"bytes"
	"maps"
	"strings"
	"testing"

	"noteworks.dev/services/internal/config"
	"noteworks.dev/services/note/server"
)

func TestSettings(t *testing.T) {
	t.Parallel()
	good := map[string]string{
		"RPC_CALLERS": "user=0123456789abcdef", "DATABASE_URL": "postgres://note:hush@localhost/notes",
		"USER_RPC_URL": "http://user:8082", "USER_RPC_TOKEN": "hush-hush-hush-hush",
	}
	cases := []struct{ name, setting, value, says string }{
		{"callers missing", "RPC_CALLERS", "-", "RPC_CALLERS is not set"},
		{"callers empty", "RPC_CALLERS", "", "RPC_CALLERS is not set"},
		{"callers malformed", "RPC_CALLERS", "hush", "RPC_CALLERS cannot be used"},
		{"a short token", "RPC_CALLERS", "user=hush", "RPC_CALLERS cannot be used"},
		{"database missing", "DATABASE_URL", "-", "DATABASE_URL is not set"},
		{"database malformed", "DATABASE_URL", "mysql://hush", "DATABASE_URL is not a PostgreSQL URL"},
		{"user service missing", "USER_RPC_URL", "-", "USER_RPC_URL is not set"},
		{"user service malformed", "USER_RPC_URL", "hush", "USER_RPC_URL is not a URL"},
		{"token missing", "USER_RPC_TOKEN", "-", "USER_RPC_TOKEN is not set"},
		{"an unreadable file", "USER_RPC_TOKEN_FILE", "/does/not/exist", "USER_RPC_TOKEN_FILE names a file that cannot be read"},
		{"retention of the wrong type", "TRASH_RETENTION", "hush", "TRASH_RETENTION has a value that cannot be used"},
		{"retention of nothing", "TRASH_RETENTION", "0s", "TRASH_RETENTION is not positive"},
		{"files nowhere", "FILES_URL", "hush://files", "FILES_URL cannot be used (the URL begins neither with s3:// nor with file:///)"},
		{"earlier files nowhere", "FILES_PREVIOUS_URL", "hush://files", "FILES_PREVIOUS_URL cannot be used"},
		{"files kept backwards", "FILES_RETENTION", "-1h", "FILES_RETENTION is negative"},
		{"a short secret", "WEBHOOKS_SECRET", "hush", "WEBHOOKS_SECRET is too short"},
		{"uploads backwards", "UPLOAD_MB_PER_SECOND", "-1", "UPLOAD_MB_PER_SECOND is negative"},
		{"backups backwards", "BACKUP_MB_PER_SECOND", "-1", "BACKUP_MB_PER_SECOND is negative"},
		{"a rate with a unit", "BACKUP_MB_PER_SECOND", "20MB", "BACKUP_MB_PER_SECOND has a value that cannot be used"},
		{"grace of nothing", "SHUTDOWN_GRACE", "-1s", "SHUTDOWN_GRACE is not positive"},
		{"too few connections", "DATABASE_MAX_CONNS", "1", "DATABASE_MAX_CONNS is too small"},
		{"connections of the wrong type", "DATABASE_MAX_CONNS", "many", "DATABASE_MAX_CONNS has a value that cannot be used"},
		{"no timeout for a connection", "DATABASE_ACQUIRE_TIMEOUT", "-1s", "DATABASE_ACQUIRE_TIMEOUT is negative; it should be a duration such as 250ms"},
		{"no timeout for a lock", "DATABASE_LOCK_TIMEOUT", "-1s", "DATABASE_LOCK_TIMEOUT is negative; it should be a duration such as 250ms"},
		{"NATS by another protocol", "NATS_URL", "http://note:hush@nats:4222", "NATS_URL is not the address of a NATS server"},
		{"NATS mistyped", "NATS_URL", "nats://note:hush@nats:4222x", "NATS_URL is not the address of a NATS server; it should be a URL such as nats://nats:4222"},
		{"one NATS of two mistyped", "NATS_URL", "nats://nats-0:4222,nats://note:hush@:4222", "NATS_URL is not the address of a NATS server"},
		{"an even number of replicas", "NATS_STREAM_REPLICAS", "2", "NATS_STREAM_REPLICAS is another number; it should be 1, 3 or 5"},
		{"traces to nowhere", "OTEL_EXPORTER_OTLP_ENDPOINT", "hush", "OTEL_EXPORTER_OTLP_ENDPOINT is not a URL"},
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			set := maps.Clone(good)
			set[c.setting] = c.value
			if c.value == "-" {
				delete(set, c.setting)
			}
			if name, isFile := strings.CutSuffix(c.setting, "_FILE"); isFile {
				delete(set, name)
			}
			var logs bytes.Buffer
			err := server.Run(t.Context(), config.Map(set), &logs)
			if err == nil || !strings.Contains(err.Error(), c.says) {
				t.Errorf("%v, want %q", err, c.says)
			}
			if err != nil && strings.Contains(err.Error(), "hush") || strings.Contains(logs.String(), "hush") {
				t.Errorf("a value is shown: %v %s", err, &logs)
			}
		})
	}
}
