package tracing

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strconv"
	"sync"
	"testing"
	"time"

	collector "go.opentelemetry.io/proto/otlp/collector/trace/v1"
	"google.golang.org/protobuf/proto"

	"noteworks.dev/services/internal/httpserver"
	"noteworks.dev/services/telemetry"
)

// counter is a collector that counts spans by their names.
type counter struct {
	mu    sync.Mutex
	names map[string]int
}

func (c *counter) ServeHTTP(_ http.ResponseWriter, r *http.Request) {
	c.mu.Lock()
	defer c.mu.Unlock()
	var got collector.ExportTraceServiceRequest
	body, _ := io.ReadAll(r.Body) // the counts show an error
	_ = proto.Unmarshal(body, &got)
	for _, span := range got.GetResourceSpans()[0].GetScopeSpans()[0].GetSpans() {
		c.names[span.GetName()]++
	}
}

func TestAnHourOfTypingReadingAndRefusalsLeavesRoomForRareTraces(t *testing.T) {
	t.Parallel()
	spans := &counter{names: map[string]int{}}
	jaeger := httptest.NewServer(spans)
	t.Cleanup(jaeger.Close)
	endpoint := func(name string) (string, bool) {
		value, found := map[string]string{"OTEL_EXPORTER_OTLP_ENDPOINT": jaeger.URL}[name]
		return value, found
	}
	tel, err := telemetry.New(t.Context(), "gateway", endpoint, io.Discard)
	if err != nil {
		t.Fatal(err)
	}
	now := time.Now()
	limit := NewRequests(2, func(host string) string { return host }, nil, func() time.Time { return now })
	gateway := httpserver.Instrument(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		status, _ := strconv.Atoi(r.URL.RawQuery)
		httpserver.SetRoute(r, r.Host+" "+r.URL.RawQuery)
		telemetry.Waits(r.Context()) // also on a slow machine
		r.Header.Set("Authorization", "exchanged")
		w.WriteHeader(status)
	}), tel, httpserver.PublicPort(), httpserver.LimitTraces(limit.Begin))
	send := func(method, host, rest string) {
		r := httptest.NewRequestWithContext(t.Context(), method, "http://"+host+"/api/v1/notes/1"+rest, nil)
		gateway.ServeHTTP(httptest.NewRecorder(), r)
	}

	for range 3600 {
		send("POST", "busy", "/changes?200")
		send("GET", "busy", "?200")
		send("PUT", "script", "/pin?403")
		now = now.Add(time.Second)
	}
	for range 5 {
		send("POST", "quiet", "/changes?200")
		send("PUT", "busy", "/shares/2?204")
		send("GET", "busy", "?404")
		send("POST", "busy", "/changes?500")
		send("PUT", "script", "/pin?204")
	}

	if err := tel.Shutdown(t.Context()); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"POST busy 200", "GET busy 200", "PUT script 403"} {
		if got := spans.names[name]; got < burst+118 || got > burst+122 {
			t.Errorf("%s has %d traces", name, got)
		}
	}
	for _, name := range []string{"POST quiet 200", "PUT busy 204", "GET busy 404", "POST busy 500", "PUT script 204"} {
		if got := spans.names[name]; got != 5 {
			t.Errorf("%s has %d traces of 5", name, got)
		}
	}
}
