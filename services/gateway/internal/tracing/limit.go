// Package tracing decides which of the frequent requests are traced, and records what pages report.
//
// It promises:
//   - Typing, reads, visitors, refused requests and faults of pages each have a limit in each workspace.
//   - A page cannot put free text into a span or a label.
//
// Over its limit, a request is routine: only its failed or slow spans are recorded. A refused read or keystroke also
// counts for its own kind. Over the limit for refusals, a trace id finds only the log line. On each gateway, up to
// three pages confirm a recorded event, and a page confirms at most 8 events a second.
//
// Imports the gateway's own packages and internal packages.
package tracing

import (
	"maps"
	"sync"
	"time"

	"golang.org/x/time/rate"
)

// limiter is a token bucket for each key.
type limiter struct {
	perMinute float64
	burst     int
	now       func() time.Time

	mu      sync.Mutex
	buckets map[string]*rate.Limiter
	swept   time.Time
}

func newLimiter(perMinute float64, burst int, now func() time.Time) *limiter {
	return &limiter{perMinute: perMinute, burst: burst, now: now, buckets: map[string]*rate.Limiter{}}
}

func (l *limiter) allow(key string) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	now := l.now()
	if now.Sub(l.swept) > time.Hour {
		l.swept = now
		maps.DeleteFunc(l.buckets, func(_ string, b *rate.Limiter) bool { return b.TokensAt(now) >= float64(l.burst) })
	}
	if l.buckets[key] == nil {
		l.buckets[key] = rate.NewLimiter(rate.Limit(l.perMinute/60), l.burst)
	}
	return l.buckets[key].AllowN(now, 1)
}
