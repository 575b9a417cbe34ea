package demo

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
		http.Error(w, `{"detail": "Please try again."}`, http.StatusServiceUnavailable)
	}))
	t.Cleanup(service.Close)
	return service.URL
}

func TestARequestIsRepeatedWhileTheServiceIsBusy(t *testing.T) {
	t.Parallel()
	c, err := signIn(t.Context(), busyFor(t, 2, "0"), "login", object{"accessToken": "sent again"})
	if err != nil || c.AccessToken != "sent again" {
		t.Errorf("got %+v, %v", c, err)
	}
}

func TestAServiceThatStaysBusyIsReported(t *testing.T) {
	t.Parallel()
	for name, url := range map[string]string{
		"for many requests": busyFor(t, 100, "0"),
		"for a long time":   busyFor(t, 1, "60"),
	} {
		_, err := signIn(t.Context(), url, "login", object{})
		if err == nil || !strings.HasSuffix(err.Error(), "503 Service Unavailable: Please try again") {
			t.Errorf("%s: got %v", name, err)
		}
	}
}
