package sites

import (
	"slices"
	"sync"
)

// maxInTransfer limits the bytes of the responses that wait for their visitors to read them.
const maxInTransfer = 32 << 20

// transfers keeps responses within a limit, and makes none wait. If there is no room, it aborts the oldest transfer
// of the workspace that has the most bytes. Only slow visitors have old ones.
type transfers struct {
	limit int

	mu      sync.Mutex
	running []*transfer // oldest first
	bytes   map[string]int
	total   int
}

type transfer struct {
	workspace string
	bytes     int
	// abort must not block. It is not called after the transfer's end.
	abort func()
}

func newTransfers(limit int) *transfers { return &transfers{limit: limit, bytes: map[string]int{}} }

// begin adds a transfer until end is called.
func (all *transfers) begin(t *transfer) (end func()) {
	all.mu.Lock()
	defer all.mu.Unlock()
	for all.total+t.bytes > all.limit && len(all.running) > 0 {
		slowest := slices.MaxFunc(all.running, func(a, b *transfer) int {
			return all.bytes[a.workspace] - all.bytes[b.workspace]
		})
		slowest.abort()
		all.remove(slowest)
	}
	all.running = append(all.running, t)
	all.bytes[t.workspace] += t.bytes
	all.total += t.bytes
	return func() {
		all.mu.Lock()
		defer all.mu.Unlock()
		all.remove(t)
	}
}

func (all *transfers) remove(t *transfer) {
	at := slices.Index(all.running, t)
	if at < 0 {
		return
	}
	all.running = slices.Delete(all.running, at, at+1)
	all.total -= t.bytes
	all.bytes[t.workspace] -= t.bytes
	if all.bytes[t.workspace] == 0 {
		delete(all.bytes, t.workspace)
	}
}
