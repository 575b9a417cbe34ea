package ratelimit

import (
	"strconv"
	"testing"
	"time"

	"noteworks.dev/services/internal/testing/servicetest"
)

func take(t *testing.T, l *Limiter, key string, want bool) time.Duration {
	t.Helper()
	wait, ok := l.Take(key)
	if ok != want {
		t.Fatalf("Take(%s) = %v, want %v", key, ok, want)
	}
	return wait
}

func TestABurstIsAllowedAndThenOneAttemptPerInterval(t *testing.T) {
	t.Parallel()
	c := servicetest.StoppedClock()
	l := New(6, 3, c.Now)
	for range 3 {
		take(t, l, "a", true)
	}
	if wait := take(t, l, "a", false); wait <= 0 || wait > 10*time.Second {
		t.Errorf("wait is %s, want up to 10s", wait)
	}
	take(t, l, "b", true) // other keys have their own limit
	c.Move(10 * time.Second)
	take(t, l, "a", true)
	take(t, l, "a", false)
	c.Move(24 * time.Hour)
	for range 3 { // a long pause allows no more than a burst
		take(t, l, "a", true)
	}
	take(t, l, "a", false)
}

func TestSettingTheClockBackAllowsNoMoreAttempts(t *testing.T) {
	t.Parallel()
	c := servicetest.StoppedClock()
	l := New(1, 1, c.Now)
	take(t, l, "a", true)
	c.Move(-time.Hour)
	take(t, l, "a", false)
	c.Move(time.Minute) // the key is not blocked for an hour
	take(t, l, "a", true)
}

func TestMemoryIsBounded(t *testing.T) {
	t.Parallel()
	c := servicetest.StoppedClock()
	l := New(1, 1, c.Now)
	l.max = 100
	for i := range 1000 {
		take(t, l, strconv.Itoa(i), true)
	}
	if n := len(l.young) + len(l.old); n > 100 {
		t.Fatalf("%d keys kept, want at most 100", n)
	}
	take(t, l, "999", false) // recent keys are kept
	take(t, l, "0", true)    // the oldest are not kept
}
