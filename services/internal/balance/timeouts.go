package balance

import (
	"sync"
	"time"
)

// timeoutWindow is for how long a timeout says something about the upstream.
const timeoutWindow = 10 * time.Second

// timeouts tells an upstream that hangs from one caller whose requests are too expensive.
type timeouts struct {
	now func() time.Time

	mu          sync.Mutex
	last        string    // the caller of the last timeout
	at, otherAt time.Time // of that one, and of the last one of another caller
}

// record adds a timeout, and reports whether another caller has had one recently.
func (t *timeouts) record(caller string) (widespread bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if caller != t.last {
		t.last = caller
		t.otherAt = t.at
	}
	t.at = t.now()
	return t.at.Sub(t.otherAt) < timeoutWindow
}
