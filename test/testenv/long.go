// Package testenv has what the tests of all packages share: the rule for long tests, fixtures that
// outlive one test, and the programs that tests need.
//
// Test-only. Imports the standard library.
package testenv

import (
	"os"
	"testing"
	"time"
)

// Long skips t under -short. It is the only way to skip a test. The reason says what the test needs
// besides PostgreSQL and NATS, or why it is slow.
func Long(t testing.TB, reason string) {
	t.Helper()
	if testing.Short() {
		t.Attr("tier", "long") // for tools/report.mjs
		t.Skip("a long test: " + reason)
	}
}

// Size returns small under -short or SAMPLED=1, as in `make check`. Otherwise it returns full, as in `make test-large`.
func Size[T any](t testing.TB, small, full T) T {
	t.Helper()
	if testing.Short() || os.Getenv("SAMPLED") != "" {
		t.Attr("tier", "large") // for tools/report.mjs
		return small
	}
	return full
}

// TimeLimit returns the time within which the product promises to do something. A slow or busy machine
// misses it, so it returns a minute, except in `make test-limits`.
func TimeLimit(t testing.TB, promised time.Duration) time.Duration {
	t.Helper()
	return Timing(t, time.Minute, promised)
}

// Timing returns strict in `make test-limits`, which runs t alone, and lenient everywhere else.
func Timing(t testing.TB, lenient, strict time.Duration) time.Duration {
	t.Helper()
	if os.Getenv("TIME_LIMITS") != "" {
		return strict
	}
	t.Attr("tier", "timed") // for tools/report.mjs
	return lenient
}

// Sample returns every nth of the cases where Size is small, and all of them otherwise.
func Sample[T any](t testing.TB, cases []T, nth int) []T {
	t.Helper()
	step := Size(t, nth, 1)
	var chosen []T
	for i := 0; i < len(cases); i += step {
		chosen = append(chosen, cases[i])
	}
	return chosen
}
