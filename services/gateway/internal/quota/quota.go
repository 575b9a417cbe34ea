// Package quota limits the requests of each workspace per minute.
//
// Apart from short bursts, no more than the limit passes, over all gateways that tell each other what
// they let pass (Used and Count). Workspaces do not affect each other, and memory is bounded.
//
// Each gateway counts for itself, so that no request waits for a shared counter. Count a request after
// checking its token, so that a stranger cannot use up the limit.
//
// Imports golang.org/x/time/rate and the standard library.
package quota

import (
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/time/rate"
)

const (
	// maxWorkspaces limits memory to about 4 MB. Above it, the workspaces that were idle longest
	// start again with a full quota.
	maxWorkspaces = 20_000
	// A quarter of a minute's requests may arrive at once, and at least leastBurst if the limit
	// allows: an opening page sends about a dozen.
	burstShare = 4
	leastBurst = 30
	// tellAfter is how long other gateways do not know of a request that has passed.
	tellAfter = 100 * time.Millisecond
	// repeatLogAfter is the minimum interval between two refusals of one workspace that are logged.
	repeatLogAfter = time.Minute
)

// Quota counts requests by workspace. Its methods are safe for concurrent use.
type Quota struct {
	now     func() time.Time
	max     int
	refused atomic.Int64

	mu sync.Mutex
	// Two generations with half of max each. A used workspace moves to the young one; when that is
	// full, the old one is dropped.
	young, old map[string]bucket
	used       map[string]Usage // since the last call of Used
	due        *time.Timer      // runs while there is any
}

// Usage is a number of requests of one workspace.
type Usage struct {
	PerMinute int `json:"perMinute"`
	Requests  int `json:"requests"`
}

type bucket struct {
	perMinute int
	left      *rate.Limiter
	loggedAt  time.Time // time of the last logged refusal
}

// New returns a quota without any used requests.
func New(now func() time.Time) *Quota {
	return &Quota{now: now, max: maxWorkspaces, young: map[string]bucket{}, used: map[string]Usage{}, due: time.NewTimer(tellAfter)}
}

// Refusal says why a request is rejected.
type Refusal struct {
	// RetryAfter is the time until the next request is allowed.
	RetryAfter time.Duration
	// Log means that the refusal should be logged: it is the workspace's first within a minute.
	Log bool
}

// Take uses one of the perMinute requests of workspace. perMinute below 1 means no limit. A changed
// limit starts with a full quota.
func (q *Quota) Take(workspace string, perMinute int) (why Refusal, ok bool) {
	if perMinute < 1 {
		return Refusal{}, true
	}
	q.mu.Lock()
	defer q.mu.Unlock()
	now := q.now()
	b := q.find(workspace, perMinute)
	if b.left.AllowN(now, 1) {
		if len(q.used) == 0 {
			q.due.Reset(tellAfter)
		}
		q.used[workspace] = Usage{PerMinute: perMinute, Requests: q.used[workspace].Requests + 1}
		return Refusal{}, true
	}
	q.refused.Add(1)
	why.RetryAfter = time.Duration((1 - b.left.TokensAt(now)) * float64(time.Minute) / float64(perMinute))
	if why.Log = now.Sub(b.loggedAt) >= repeatLogAfter; why.Log {
		b.loggedAt = now
		q.young[workspace] = b
	}
	return why, false
}

// Due says when to call Used, and to tell the other gateways. It is silent while no limit counts requests.
func (q *Quota) Due() <-chan time.Time { return q.due.C }

// Used returns by workspace what has passed since the last call.
func (q *Quota) Used() map[string]Usage {
	q.mu.Lock()
	defer q.mu.Unlock()
	if len(q.used) == 0 {
		return nil
	}
	used := q.used
	q.used = map[string]Usage{}
	return used
}

// Count counts requests that have passed through another gateway.
func (q *Quota) Count(elsewhere map[string]Usage) {
	q.mu.Lock()
	defer q.mu.Unlock()
	now := q.now()
	for workspace, use := range elsewhere {
		if use.PerMinute < 1 {
			continue
		}
		left := q.find(workspace, use.PerMinute).left
		for n := min(use.Requests, use.PerMinute); n > 0; n -= left.Burst() { // more than that is paid off within a minute anyway
			left.ReserveN(now, min(n, left.Burst()))
		}
	}
}

// Refused returns the number of rejected requests.
func (q *Quota) Refused() int64 { return q.refused.Load() }

func (q *Quota) find(workspace string, perMinute int) bucket {
	b, young := q.young[workspace]
	if !young {
		b = q.old[workspace]
	}
	if b.perMinute != perMinute {
		b = bucket{perMinute: perMinute, left: rate.NewLimiter(rate.Limit(float64(perMinute)/time.Minute.Seconds()), burst(perMinute))}
	}
	if !young && len(q.young) >= q.max/2 {
		q.old, q.young = q.young, map[string]bucket{}
	}
	q.young[workspace] = b
	return b
}

// burst returns how many of a minute's requests may arrive at once.
func burst(perMinute int) int {
	return min(perMinute, max(leastBurst, perMinute/burstShare))
}
