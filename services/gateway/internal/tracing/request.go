package tracing

import (
	"hash/maphash"
	"net/http"
	"net/netip"
	"strings"
	"sync"
	"time"

	"noteworks.dev/services/gateway/internal/proxy"
	"noteworks.dev/services/gateway/internal/visitor"
	"noteworks.dev/services/internal/httpserver"
)

const (
	// burst lets a newcomer find the traces of several pages and sentences.
	burst = 200
	// maxRepeaters bounds the memory for callers whose changes keep being refused.
	maxRepeaters = 10_000
)

// Requests limits the traces of frequent requests.
type Requests struct {
	typing, reads, visits, refusals *limiter
	workspaceOf                     func(host string) string
	trusted                         []netip.Prefix
	seed                            maphash.Seed

	mu sync.Mutex
	// repeaters are the callers whose last change of a kind was refused over the limit. The services record a change
	// before its outcome is known, so only the next one can be left out.
	repeaters map[uint64]bool
}

// NewRequests allows perMinute traces of each kind in each workspace. workspaceOf must not block.
func NewRequests(
	perMinute float64, workspaceOf func(host string) string, trusted []netip.Prefix, now func() time.Time,
) *Requests {
	return &Requests{
		typing:      newLimiter(perMinute, burst, now),
		reads:       newLimiter(perMinute, burst, now),
		visits:      newLimiter(perMinute, burst, now),
		refusals:    newLimiter(perMinute, burst, now),
		workspaceOf: workspaceOf, trusted: trusted, seed: maphash.MakeSeed(), repeaters: map[uint64]bool{},
	}
}

// limiterOf returns nil for a member's change other than typing.
func (q *Requests) limiterOf(r *http.Request) *limiter {
	switch {
	case visitor.Uses(r.URL.Path):
		return q.visits
	case r.Method == http.MethodGet, r.Method == http.MethodHead, r.Method == http.MethodOptions:
		return q.reads
	case strings.HasSuffix(r.URL.Path, "/changes"):
		return q.typing
	}
	return nil
}

// Begin is a httpserver.TraceLimit. It keeps refusals within their limit, and all successful changes.
func (q *Requests) Begin(r *http.Request) (traced bool, keep func(status int) bool) {
	workspace := q.workspaceOf(r.Host)
	if frequent := q.limiterOf(r); frequent != nil {
		keep = func(status int) bool { return isRefusal(status) && q.refusals.allow(workspace) }
		return frequent.allow(workspace), keep
	}
	caller := q.callerOf(r)
	keep = func(status int) bool {
		if !isRefusal(status) {
			q.setRepeater(caller, false)
			return true
		}
		allowed := q.refusals.allow(workspace)
		if !allowed {
			q.setRepeater(caller, true)
		}
		return allowed
	}
	q.mu.Lock()
	defer q.mu.Unlock()
	return !q.repeaters[caller], keep
}

func isRefusal(status int) bool {
	const clientClosedRequest = 499
	return status >= http.StatusBadRequest && status < clientClosedRequest
}

func (q *Requests) setRepeater(caller uint64, is bool) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if !is {
		delete(q.repeaters, caller)
		return
	}
	if len(q.repeaters) >= maxRepeaters {
		clear(q.repeaters)
	}
	q.repeaters[caller] = true
}

func (q *Requests) callerOf(r *http.Request) uint64 {
	return maphash.Comparable(q.seed, [...]string{
		r.Host, r.Method, proxy.Template(r.URL.Path),
		r.Header.Get("Authorization"), httpserver.ClientIP(r, q.trusted).String(),
	})
}
