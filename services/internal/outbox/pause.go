package outbox

import (
	"context"
	"math/rand/v2"
	"sync"
	"time"

	"noteworks.dev/services/internal/event"
)

// databaseError marks errors after which the relay drops the journal's connection.
type databaseError struct{ err error }

func (e *databaseError) Error() string { return e.err.Error() }
func (e *databaseError) Unwrap() error { return e.err }

const (
	backoffFirst  = 20 * time.Millisecond
	backoffAtMost = time.Second
	// stableAfter is how long a relay must work before its next failure starts with a short pause
	// again.
	stableAfter = 5 * time.Second
)

// backoff grows from backoffFirst to backoffAtMost while failures follow each other quickly.
type backoff struct{ last time.Duration }

// wait pauses, and reports whether to continue. ran is how long the relay worked before the
// failure.
func (b *backoff) wait(ctx context.Context, stopping <-chan struct{}, ran time.Duration) bool {
	if ran > stableAfter {
		b.last = 0
	}
	b.last = min(max(2*b.last, backoffFirst), backoffAtMost)
	timer := time.NewTimer(b.last - rand.N(b.last/4))
	defer timer.Stop()
	select {
	case <-timer.C:
		return true
	case <-stopping:
		return false
	case <-ctx.Done():
		return false
	}
}

// repeatLogAfter is how often the log repeats an error.
const repeatLogAfter = 5 * time.Minute

// trouble remembers the last logged error, because an unavailable database fails every second.
type trouble struct {
	text string
	at   time.Time
}

func (t *trouble) isNews(err error) bool {
	if err.Error() == t.text && time.Since(t.at) < repeatLogAfter {
		return false
	}
	t.text, t.at = err.Error(), time.Now()
	return true
}

// cursorBox passes a cursor from the goroutine that receives acknowledgements to the relay's.
type cursorBox struct {
	mu     sync.Mutex
	cursor event.Cursor
}

func (b *cursorBox) store(c event.Cursor) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.cursor = c
}

func (b *cursorBox) load() event.Cursor {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.cursor
}
