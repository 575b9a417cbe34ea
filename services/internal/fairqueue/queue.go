// Package fairqueue shares a limited resource among workspaces and people. It is a weighted semaphore with fair
// queuing, modelled on the API Priority and Fairness of Kubernetes.
//
// It promises:
//   - The next turn goes to the workspace that has used the least recently, and in it to the flow that has.
//   - A flow gets a further turn only while less than half of the capacity is in use, so others find room.
//   - Nobody waits whose caller has gone. A wait that takes too long ends with errs.Unavailable "busy".
//   - A wait is a span of the caller's trace.
//
// Imports OpenTelemetry and errs. Knows nothing of the resource.
package fairqueue

import (
	"cmp"
	"math"
	"slices"
	"sync"
	"time"
)

// Config configures a Queue. Costs are in any unit, such as connections or bytes. A limit of 0 is no limit.
type Config struct {
	// Name completes the name of the span: "wait for " + Name.
	Name string
	// Capacity limits the cost of all running turns. A turn that costs more runs alone.
	Capacity int
	// PerFlow is the cost of a flow's running turns from which it gets no further one.
	PerFlow int
	// MaxWaiting limits the callers who wait in one flow.
	MaxWaiting int
	// Throttle reports whether a heavy flow must run one turn at a time now. A flow is heavy if it had a turn
	// for most of the last seconds. Throttle may be nil, and must not block.
	Throttle func(Flow) bool
}

// Queue hands out turns. It is safe for concurrent use.
type Queue struct {
	cfg Config

	mu         sync.Mutex
	used       int
	flows      map[Flow]*flowState
	workspaces map[string]*load
	backlogged []*flowState // the flows in which somebody waits
	swept      time.Time
}

type flowState struct {
	Flow
	load          load
	workspaceLoad *load
	used          int
	waiting       []*turn
}

type turn struct {
	flow    *flowState
	cost    int
	granted chan struct{}
}

// New returns an empty queue.
func New(cfg Config) *Queue {
	cfg.Capacity = cmp.Or(cfg.Capacity, math.MaxInt)
	cfg.PerFlow = cmp.Or(cfg.PerFlow, math.MaxInt)
	cfg.MaxWaiting = cmp.Or(cfg.MaxWaiting, math.MaxInt)
	return &Queue{cfg: cfg, flows: map[Flow]*flowState{}, workspaces: map[string]*load{}}
}

// join returns nil if too many wait in the flow.
func (q *Queue) join(flow Flow, cost int) *turn {
	q.mu.Lock()
	defer q.mu.Unlock()
	now := time.Now()
	if now.Sub(q.swept) > workspacePeriod {
		q.forgetIdle(now)
	}
	f := q.stateOf(flow)
	if len(f.waiting) >= q.cfg.MaxWaiting {
		return nil
	}
	if len(f.waiting) == 0 {
		q.backlogged = append(q.backlogged, f)
	}
	t := &turn{flow: f, cost: min(cost, q.cfg.Capacity), granted: make(chan struct{})}
	f.waiting = append(f.waiting, t)
	q.dispatch(now)
	return t
}

func (q *Queue) stateOf(flow Flow) *flowState {
	if q.workspaces[flow.Workspace] == nil {
		q.workspaces[flow.Workspace] = &load{period: workspacePeriod}
	}
	if q.flows[flow] == nil {
		q.flows[flow] = &flowState{
			Flow: flow, load: load{period: flowPeriod}, workspaceLoad: q.workspaces[flow.Workspace],
		}
	}
	return q.flows[flow]
}

// leave ends a turn, or the wait for it.
func (q *Queue) leave(t *turn) {
	q.mu.Lock()
	defer q.mu.Unlock()
	now := time.Now()
	if t.isGranted() {
		q.count(t, -1, now)
	} else {
		q.dequeue(t)
	}
	q.dispatch(now)
}

func (t *turn) isGranted() bool {
	select {
	case <-t.granted:
		return true
	default:
		return false
	}
}

// dispatch grants turns. If the next one does not fit, no other passes it, or small ones would starve a large one.
func (q *Queue) dispatch(now time.Time) {
	for q.used < q.cfg.Capacity {
		f := q.next(now)
		if f == nil || f.waiting[0].cost > q.cfg.Capacity-q.used {
			return
		}
		t := f.waiting[0]
		q.dequeue(t)
		q.count(t, +1, now)
		close(t.granted)
	}
}

// next returns the flow with the lowest load among those that may have a turn, or nil.
func (q *Queue) next(now time.Time) (best *flowState) {
	for _, f := range q.backlogged {
		if q.eligible(f, now) && (best == nil || f.precedes(best, now)) {
			best = f
		}
	}
	return best
}

func (f *flowState) precedes(other *flowState, now time.Time) bool {
	if f.Workspace != other.Workspace {
		return f.workspaceLoad.at(now) < other.workspaceLoad.at(now)
	}
	return f.load.at(now) < other.load.at(now)
}

func (q *Queue) eligible(f *flowState, now time.Time) bool {
	switch {
	case f.load.running == 0:
		return true
	case q.used >= q.cfg.Capacity/2, f.used >= q.cfg.PerFlow:
		return false
	}
	return q.cfg.Throttle == nil || f.load.at(now) < heavyLoad || !q.cfg.Throttle(f.Flow)
}

func (q *Queue) dequeue(t *turn) {
	f := t.flow
	f.waiting = slices.DeleteFunc(f.waiting, func(other *turn) bool { return other == t })
	if len(f.waiting) == 0 {
		q.backlogged = slices.DeleteFunc(q.backlogged, func(other *flowState) bool { return other == f })
	}
}

// count adds a turn to the running ones, or with the sign -1 removes it.
func (q *Queue) count(t *turn, sign int, now time.Time) {
	q.used += sign * t.cost
	t.flow.used += sign * t.cost
	t.flow.load.add(sign, now)
	t.flow.workspaceLoad.add(sign, now)
}
