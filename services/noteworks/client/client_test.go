package client

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
)

// busyFor returns the URL of a service that is unavailable for some requests, and then responds with their body.
func busyFor(t *testing.T, requests int32, retryAfter string) string {
	t.Helper()
	var seen atomic.Int32
	service := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if seen.Add(1) > requests {
			_, _ = io.Copy(w, r.Body)
			return
		}
		w.Header().Set("Retry-After", retryAfter)
		http.Error(w, `{"code": "busy", "detail": "Please try again."}`, http.StatusServiceUnavailable)
	}))
	t.Cleanup(service.Close)
	return service.URL
}

func TestARequestIsRepeatedWhileTheServiceIsBusy(t *testing.T) {
	t.Parallel()
	var got string
	err := New(busyFor(t, 1, "1"), "").Call(t.Context(), http.MethodPost, "notes", "sent again", &got)
	if err != nil || got != "sent again" {
		t.Errorf("got %q, %v", got, err)
	}
}

func TestAServiceThatStaysBusyIsReported(t *testing.T) {
	t.Parallel()
	for name, url := range map[string]string{
		"for many requests": busyFor(t, 100, "1"),
		"for a long time":   busyFor(t, 1, "60"),
	} {
		c := New(url, "")
		c.Attempts = 2
		err := c.Call(t.Context(), http.MethodGet, "notes", nil, nil)
		if err == nil || !strings.HasPrefix(err.Error(), "Please try again.") {
			t.Errorf("%s: got %v", name, err)
		}
	}
}
