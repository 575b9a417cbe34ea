package telemetry_test

import (
	"bytes"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	logspb "go.opentelemetry.io/proto/otlp/collector/logs/v1"
	"google.golang.org/protobuf/proto"

	"noteworks.dev/services/telemetry"
)

// startLogCollector receives log lines like an OTLP collector over HTTP.
func startLogCollector(t *testing.T, status int) (url string, got chan *logspb.ExportLogsServiceRequest) {
	t.Helper()
	got = make(chan *logspb.ExportLogsServiceRequest, 100)
	c := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, err := io.ReadAll(r.Body)
		req := &logspb.ExportLogsServiceRequest{}
		if err != nil || r.URL.Path != "/v1/logs" || proto.Unmarshal(body, req) != nil {
			t.Errorf("not an export: %v %s", err, r.URL.Path)
		}
		got <- req
		w.WriteHeader(status)
	}))
	t.Cleanup(c.Close)
	return c.URL, got
}

func TestLogLinesAlsoReachTheCollectorIfASettingSaysSo(t *testing.T) {
	t.Parallel()
	url, got := startLogCollector(t, http.StatusOK)
	var logs bytes.Buffer
	tel := start(t, &logs, map[string]string{"OTEL_LOGS_EXPORTER": "otlp", "OTEL_EXPORTER_OTLP_LOGS_ENDPOINT": url + "/v1/logs"})
	ctx, span := tel.Tracer().Start(t.Context(), "work")
	tel.Log.DebugContext(ctx, "too much")
	tel.Log.With(telemetry.Component("notes")).InfoContext(ctx, "shared", slog.Group("audit", slog.String("action", "note.shared"), slog.Any("details", map[string]string{"role": "editor"})))
	span.End()
	if err := tel.Shutdown(t.Context()); err != nil {
		t.Fatal(err)
	}
	lines := (<-got).GetResourceLogs()[0].GetScopeLogs()[0].GetLogRecords()
	if len(lines) != 1 || lines[0].GetBody().GetStringValue() != "shared" || !bytes.Equal(lines[0].GetTraceId(), traceOf(span.SpanContext().TraceID())) {
		t.Fatalf("exported %v", lines)
	}
	if text := lines[0].String(); !strings.Contains(text, "note.shared") || !strings.Contains(text, "editor") || !strings.Contains(text, "component") {
		t.Errorf("attributes are missing: %s", text)
	}
	if !strings.Contains(logs.String(), `"audit":{"action":"note.shared","details":{"role":"editor"}}`) {
		t.Errorf("the log itself says %s", &logs)
	}
}

func traceOf(id [16]byte) []byte { return id[:] }

func TestACollectorThatRefusesLogLinesIsComplainedAboutOnce(t *testing.T) {
	t.Parallel()
	url, got := startLogCollector(t, http.StatusBadRequest)
	var logs bytes.Buffer
	tel := start(t, &logs, map[string]string{"OTEL_LOGS_EXPORTER": "otlp", "OTEL_EXPORTER_OTLP_ENDPOINT": url, "OTEL_TRACES_EXPORTER": "none"})
	for range 2000 { // several batches
		tel.Log.InfoContext(t.Context(), "line")
	}
	if err := tel.Shutdown(t.Context()); err != nil {
		t.Fatal(err)
	}
	if len(got) < 2 || strings.Count(logs.String(), "log lines not exported") != 1 || strings.Contains(logs.String(), "ERROR") {
		t.Errorf("after %d exports: %.500s", len(got), &logs)
	}
}

func TestEachSignalSendsItsOwnHeadersAndTheAttributesCanNameTheService(t *testing.T) {
	t.Parallel()
	got := make(chan string, 2)
	vendor := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		got <- fmt.Sprint(r.URL.Path, " ", r.Header.Get("Api-Key"), " ", bytes.Contains(body, []byte("wiki-notes")))
	}))
	t.Cleanup(vendor.Close)
	tel := start(t, io.Discard, map[string]string{
		"OTEL_EXPORTER_OTLP_ENDPOINT": vendor.URL, "OTEL_LOGS_EXPORTER": "otlp", "OTEL_EXPORTER_OTLP_TIMEOUT": "60000",
		"OTEL_EXPORTER_OTLP_HEADERS":        "api-key=general",
		"OTEL_EXPORTER_OTLP_TRACES_HEADERS": "api-key=spans",
		"OTEL_EXPORTER_OTLP_LOGS_HEADERS":   "api-key=lines",
		"OTEL_RESOURCE_ATTRIBUTES":          "service.name=wiki-notes",
	})
	ctx, span := tel.Tracer().Start(t.Context(), "work")
	tel.Log.InfoContext(ctx, "line")
	span.End()
	if err := tel.Shutdown(t.Context()); err != nil {
		t.Fatal(err)
	}
	exports := slices.Sorted(slices.Values([]string{<-got, <-got}))
	if !slices.Equal(exports, []string{"/v1/logs lines true", "/v1/traces spans true"}) {
		t.Errorf("the exports are %q", exports)
	}
}
