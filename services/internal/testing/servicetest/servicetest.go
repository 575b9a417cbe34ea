// Package servicetest contains helpers for the tests of all services: a clock that tests can move,
// a log that tests can read, components that stop with the test, and waiting for conditions.
package servicetest

import (
	"context"
	"io"
	"testing"
	"time"

	"noteworks.dev/services/internal/config"
	"noteworks.dev/services/telemetry"
)

// Timeout is the default timeout. Only a bug reaches it. On a starved machine, a shared service needs more than a
// minute for what other tests have queued.
const Timeout = 4 * time.Minute

// JobPollInterval keeps a test from waiting up to a second for each job.
const JobPollInterval = 200 * time.Millisecond

// Lifecycle is a component with Start and Stop.
type Lifecycle interface {
	Start(ctx context.Context) error
	Stop(ctx context.Context) error
}

// Start starts l, and stops it when the test ends.
func Start(t testing.TB, l Lifecycle) {
	t.Helper()
	if err := l.Start(t.Context()); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { Stop(t, l) })
}

// Stop stops l within Timeout.
func Stop(t testing.TB, l Lifecycle) {
	t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), Timeout)
	defer cancel()
	if err := l.Stop(ctx); err != nil {
		t.Errorf("stop: %v", err)
	}
}

// Telemetry returns the telemetry of the service called name, with logs written to logs.
func Telemetry(t testing.TB, name string, logs io.Writer, opts ...telemetry.Option) *telemetry.Telemetry {
	t.Helper()
	tel, err := telemetry.New(t.Context(), name, config.Map(nil), logs, opts...)
	if err != nil {
		t.Fatal(err)
	}
	return tel
}

// Eventually polls until is returns true.
func Eventually(t testing.TB, what string, is func() bool) {
	t.Helper()
	Within(t, Timeout, what, is)
}

// Within is Eventually with a time limit.
func Within(t testing.TB, limit time.Duration, what string, is func() bool) {
	t.Helper()
	deadline, tick := time.After(limit), time.NewTicker(5*time.Millisecond)
	defer tick.Stop()
	for !is() {
		select {
		case <-tick.C:
		case <-deadline:
			t.Fatalf("waited %v in vain for %s", limit, what)
		}
	}
}
