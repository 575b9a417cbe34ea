package httpserver_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"noteworks.dev/services/internal/httpserver"
	"noteworks.dev/services/internal/problem"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/telemetry"
	"noteworks.dev/test/testenv"
)

func TestBodyLimit(t *testing.T) {
	t.Parallel()
	_, url := serve(t, http.HandlerFunc(echo), telemetry.Discard(), httpserver.WithMaxBody(1<<10))
	fits := `{"a":"` + strings.Repeat("x", 1<<10-8) + `"}`
	tests := []struct {
		name, code string
		body       io.Reader
	}{
		{"exactly the limit", "", strings.NewReader(fits)},
		{"one byte over", "body-too-large", strings.NewReader(fits + " ")},
		{"one byte over, chunked", "body-too-large", io.MultiReader(strings.NewReader(fits), strings.NewReader(" "))},
		{"100 MB chunked", "body-too-large", io.LimitReader(neverEnding(' '), 100<<20)},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			t.Parallel()
			if got := do(t, http.MethodPost, url, tt.body); got.code != tt.code || tt.code == "" && got.StatusCode != 200 || tt.code != "" && got.StatusCode != 413 {
				t.Errorf("got %d %s", got.StatusCode, got.body)
			}
		})
	}
}

func TestHeadersAndMethodsThatAreRefused(t *testing.T) {
	t.Parallel()
	var seen servicetest.Log
	_, url := serve(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_, _ = fmt.Fprintln(&seen, r.Method)
		w.WriteHeader(http.StatusNoContent)
	}), telemetry.Discard())
	tests := []struct {
		name, method string
		header       []string
		status       int
		code         string
	}{
		{"a usual request", "GET", nil, 204, ""},
		{"TRACE", "TRACE", nil, 405, "method-not-allowed"},
		{"TRACK", "TRACK", nil, 405, "method-not-allowed"},
		{"a large cookie that fits", "GET", []string{"Cookie", strings.Repeat("c", 31<<10)}, 204, ""},
		{"a cookie over the limit", "GET", []string{"Cookie", strings.Repeat("c", 33<<10)}, 431, "headers-too-large"},
		{"headers far over the limit", "GET", []string{"Cookie", strings.Repeat("c", 200<<10)}, 431, ""},
		{"8 kB of baggage", "GET", []string{"Baggage", "a=" + strings.Repeat("b", 8<<10)}, 204, ""},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			t.Parallel()
			got := do(t, tt.method, url, nil, tt.header...)
			if got.StatusCode != tt.status || got.code != tt.code {
				t.Errorf("got %d %q", got.StatusCode, got.code)
			}
			if tt.code != "" && !strings.Contains(got.body, `"traceId":"`) {
				t.Errorf("no trace leads to %s", got.body)
			}
		})
	}
	t.Run("method override", func(t *testing.T) {
		t.Parallel()
		do(t, http.MethodPost, url+"?_method=DELETE", nil, "X-HTTP-Method-Override", "DELETE", "X-HTTP-Method", "DELETE", "X-Method-Override", "DELETE")
		if strings.Contains(seen.String(), "DELETE") {
			t.Error("a header changed the method")
		}
	})
}

func TestARequestHasADeadlineExceptALongLivedOne(t *testing.T) {
	t.Parallel()
	h := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/wait" {
			<-r.Context().Done()
			problem.Write(w, r, r.Context().Err())
			return
		}
		_, has := r.Context().Deadline()
		_, _ = fmt.Fprint(w, has)
	})
	_, url := serve(t, h, telemetry.Discard(), httpserver.WithRequestTimeout(50*time.Millisecond),
		httpserver.WithLongLived(func(r *http.Request) bool { return r.URL.Path == "/live" }))
	for path, want := range map[string]string{"/": "true", "/live": "false"} {
		if got := do(t, http.MethodGet, url+path, nil, "Upgrade", "websocket", "X-Request-Timeout", "3600"); got.body != want {
			t.Errorf("%s: a deadline? %s, want %s", path, got.body, want)
		}
	}
	if got := do(t, http.MethodGet, url+"/wait", nil); got.StatusCode != 504 || got.code != "timeout" {
		t.Errorf("got %d %s", got.StatusCode, got.body)
	}
}

func TestAClientThatLeavesCancelsItsRequest(t *testing.T) {
	t.Parallel()
	tel, log := logged(t)
	entered, left := make(chan struct{}), make(chan error, 1)
	_, url := serve(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		close(entered)
		<-r.Context().Done()
		left <- r.Context().Err()
		problem.Write(w, r, fmt.Errorf("query: %w", r.Context().Err()))
	}), tel)
	ctx, cancel := context.WithCancel(t.Context())
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		t.Fatal(err)
	}
	go func() {
		<-entered
		cancel()
	}()
	if res, err := http.DefaultTransport.RoundTrip(r); err == nil {
		_ = res.Body.Close()
		t.Error("there was an answer")
	}
	select {
	case err := <-left:
		if !errors.Is(err, context.Canceled) {
			t.Errorf("got %v", err)
		}
	case <-time.After(testenv.TimeLimit(t, time.Second)):
		t.Error("the handler did not hear of it in time")
	}
	if strings.Contains(log.String(), "ERROR") {
		t.Errorf("that is no error: %s", log)
	}
}

func TestAPanicIsOneProblemAndOneLine(t *testing.T) {
	t.Parallel()
	tel, log := logged(t)
	_, url := serve(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch r.URL.Path {
		case "/abort":
			panic(http.ErrAbortHandler)
		case "/half":
			_, _ = io.WriteString(w, "half")
			_ = http.NewResponseController(w).Flush()
		}
		panic("secret inside")
	}), tel)
	if got := do(t, http.MethodGet, url, nil); got.StatusCode != 500 || got.code != "internal" || strings.Contains(got.body, "secret") {
		t.Errorf("got %d %s", got.StatusCode, got.body)
	}
	if got := log.String(); strings.Count(got, `"level":"ERROR"`) != 1 || !strings.Contains(got, "secret inside") || !strings.Contains(got, "request_test.go") {
		t.Errorf("want one line with the stack, got %s", got)
	}
	for _, path := range []string{"/abort", "/half"} {
		if body, err := get(t, url+path); err == nil {
			t.Errorf("%s looks complete: %q", path, body)
		}
	}
	if got := log.String(); strings.Count(got, `"level":"ERROR"`) != 2 {
		t.Errorf("the panic after half an answer is a line, the abort is none: %s", got)
	}
}

func TestALongDownloadEndsOnlyWhenNobodyReadsIt(t *testing.T) {
	t.Parallel()
	testenv.Long(t, "it takes longer than a write timeout")
	const timeout, parts = time.Second, 8
	h := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		tick := time.NewTicker(timeout / 5)
		defer tick.Stop()
		for range parts {
			<-tick.C
			_, _ = io.WriteString(w, "part ") // the client reports a cut
			_ = http.NewResponseController(w).Flush()
		}
	})
	_, url := serve(t, h, telemetry.Discard(), httpserver.WithWriteTimeout(timeout),
		httpserver.WithLongLived(func(r *http.Request) bool { return r.URL.Path == "/file" }))
	servicetest.Eventually(t, "a whole download, which a stalling machine may have to repeat", func() bool {
		body, err := get(t, url+"/file")
		return err == nil && strings.Count(body, "part") == parts
	})
	if body, err := get(t, url+"/page"); err == nil {
		t.Errorf("an ordinary response has no write timeout: %q", body)
	}
}

func TestALongRequestTimeoutExtendsTheWriteTimeout(t *testing.T) {
	t.Parallel()
	const short = 10 * time.Millisecond
	h := http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		<-time.After(5 * short)
		_, _ = io.WriteString(w, "late") // the client reports a cut
	})
	_, url := serve(t, h, telemetry.Discard(), httpserver.WithWriteTimeout(short),
		httpserver.WithRequestTimeout(time.Hour))
	if body, err := get(t, url); body != "late" || err != nil {
		t.Errorf("%q, %v", body, err)
	}
}

// Between two writes, a slow client has to make room in buffers of some megabytes.
func TestALongDownloadWaitsForASlowClient(t *testing.T) {
	t.Parallel()
	testenv.Long(t, "it takes longer than a write timeout")
	const timeout, size = time.Second, 32 << 20
	h := http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		_, _ = io.CopyN(w, neverending('x'), size) // the client reports a cut
	})
	_, url := serve(t, h, telemetry.Discard(), httpserver.WithWriteTimeout(timeout), httpserver.WithLongLived(func(*http.Request) bool { return true }))
	servicetest.Eventually(t, "a whole download, which a stalling machine may have to repeat", func() bool {
		res, err := http.Get(url)
		if err != nil {
			t.Fatal(err)
		}
		defer func() { _ = res.Body.Close() }()
		<-time.After(2 * timeout)
		n, err := io.Copy(io.Discard, res.Body)
		return err == nil && n == size
	})
}

// neverending is a reader of one letter.
type neverending byte

func (b neverending) Read(to []byte) (int, error) {
	for i := range to {
		to[i] = byte(b)
	}
	return len(to), nil
}
