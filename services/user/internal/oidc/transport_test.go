package oidc_test

import (
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"noteworks.dev/services/telemetry"
	"noteworks.dev/services/user/internal/identity"
	"noteworks.dev/services/user/internal/oidc"
)

func TestOnlyTheDevelopmentProviderIsAskedWithoutTLS(t *testing.T) {
	t.Parallel()
	var asked atomic.Int32
	plain := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { asked.Add(1) }))
	t.Cleanup(plain.Close)
	for issuer, want := range map[string]int32{"": 0, "https://login.example.org": 0, "http://127.0.0.1:1": 0, plain.URL: 1} {
		asked.Store(0)
		c := oidc.New(issuer, time.Now, telemetry.Discard())
		_, _, err := c.Begin(t.Context(), identity.Provider{Issuer: plain.URL}, "http://localhost/callback", identity.Attempt{})
		c.Close()
		if !errors.Is(err, identity.ErrUnavailable) || asked.Load() != want {
			t.Errorf("with the issuer %q: %v after %d requests", issuer, err, asked.Load())
		}
	}
}

func TestWhatAProviderAnswersDoesNotFillTheMemoryOrTheLog(t *testing.T) {
	t.Parallel()
	var sent atomic.Int64
	endless := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		for block := []byte(strings.Repeat("x", 64<<10)); r.Context().Err() == nil; {
			n, err := w.Write(block)
			if sent.Add(int64(n)); err != nil {
				return
			}
		}
	}))
	t.Cleanup(endless.Close)
	c := oidc.New(endless.URL, time.Now, telemetry.Discard())
	t.Cleanup(c.Close)
	_, _, err := c.Begin(t.Context(), identity.Provider{Issuer: endless.URL}, "", identity.Attempt{})
	cause := errors.Unwrap(err)
	if cause == nil || len(cause.Error()) > 300 || sent.Load() > 64<<20 {
		t.Errorf("%d bytes were sent, and the error is %.400v", sent.Load(), cause)
	}
}
