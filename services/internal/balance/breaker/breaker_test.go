package breaker_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"noteworks.dev/services/internal/balance/breaker"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/telemetry"
)

var errBoom = errors.New("connection refused")

func newBreaker(t *testing.T) (*breaker.Breaker, *telemetry.Telemetry) {
	t.Helper()
	tel := servicetest.Telemetry(t, "gateway", io.Discard)
	b, err := breaker.New("note", tel)
	if err != nil {
		t.Fatal(err)
	}
	return b, tel
}

// call makes one call with the result err, and reports whether the breaker allowed it.
func call(t *testing.T, b *breaker.Breaker, err error) bool {
	t.Helper()
	done, refused := b.Allow()
	if refused != nil {
		if e := errs.As(refused); e.Kind != errs.KindUnavailable || e.RetryAfter <= 0 {
			t.Errorf("refused with %+v", e)
		}
		return false
	}
	done(err)
	return true
}

func state(t *testing.T, tel *telemetry.Telemetry, upstream string) string {
	t.Helper()
	w := httptest.NewRecorder()
	tel.MetricsHandler().ServeHTTP(w, httptest.NewRequestWithContext(t.Context(), http.MethodGet, "/metrics", nil))
	for line := range strings.Lines(w.Body.String()) {
		if strings.HasPrefix(line, fmt.Sprintf("noteworks_breaker_state{upstream=%q} ", upstream)) {
			return strings.TrimSpace(line[strings.LastIndex(line, " "):])
		}
	}
	return "missing"
}

func TestItOpensTriesAndCloses(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		b, tel := newBreaker(t)
		for range 10 {
			if !call(t, b, errBoom) {
				t.Fatal("it opened too early")
			}
		}
		if call(t, b, nil) || state(t, tel, "note") != "2" {
			t.Fatalf("it should be open, state %s", state(t, tel, "note"))
		}
		time.Sleep(1300 * time.Millisecond) //nolint:forbidigo // in a bubble this moves a clock and waits for nothing
		if !call(t, b, errBoom) || call(t, b, nil) {
			t.Fatal("a trial that fails should open it again")
		}
		time.Sleep(1300 * time.Millisecond) //nolint:forbidigo // as above
		if !call(t, b, nil) || state(t, tel, "note") != "1" {
			t.Fatalf("it should be half open, state %s", state(t, tel, "note"))
		}
		if !call(t, b, nil) || state(t, tel, "note") != "0" {
			t.Fatalf("two good trials should close it, state %s", state(t, tel, "note"))
		}
	})
}

func TestItClosesWhenNobodyCalls(t *testing.T) {
	t.Parallel()
	for name, trials := range map[string]int{"open": 0, "half open": 1} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				b, tel := newBreaker(t)
				for range 10 {
					call(t, b, errBoom)
				}
				<-time.After(29 * time.Second)
				for range trials {
					call(t, b, nil)
				}
				if state(t, tel, "note") == "0" {
					t.Error("it closed too early")
				}
				<-time.After(2 * time.Second)
				if got := state(t, tel, "note"); got != "0" {
					t.Errorf("its state is %s", got)
				}
			})
		})
	}
}

func TestItStaysClosed(t *testing.T) {
	t.Parallel()
	tests := map[string]func(i int) error{
		"when few calls fail": func(i int) error { return map[bool]error{true: errBoom}[i%3 == 0] },
		"when callers leave":  func(int) error { return fmt.Errorf("read: %w", context.Canceled) },
		"when all is well":    func(int) error { return nil },
	}
	for name, outcome := range tests {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			b, _ := newBreaker(t)
			for i := range 50 {
				if !call(t, b, outcome(i)) {
					t.Fatalf("it opened at call %d", i)
				}
			}
		})
	}
}

func TestEachUpstreamHasAStateOfItsOwn(t *testing.T) {
	t.Parallel()
	tel := servicetest.Telemetry(t, "gateway", io.Discard)
	var note *breaker.Breaker
	var err error
	for _, upstream := range []string{"user", "note"} {
		if note, err = breaker.New(upstream, tel); err != nil {
			t.Fatal(err)
		}
	}
	for range 10 {
		call(t, note, errBoom)
	}
	if got := state(t, tel, "user") + " " + state(t, tel, "note"); got != "0 2" {
		t.Errorf("the states are %s", got)
	}
}
