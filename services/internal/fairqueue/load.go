package fairqueue

import (
	"math"
	"time"
)

const (
	// A flow's load follows quickly, so that a script is noticed at once and forgotten soon after its end.
	flowPeriod, workspacePeriod = 2 * time.Second, time.Minute
	// heavyLoad is below 1, so that a flow stays heavy while it runs one turn after the other.
	heavyLoad = 0.7
	// idleLoad is the load below which a flow or workspace is forgotten.
	idleLoad = 0.001
)

// load is the exponential moving average of the number of running turns, like the load average of Unix.
type load struct {
	period  time.Duration
	running int
	average float64
	updated time.Time
}

func (l *load) at(now time.Time) float64 {
	decay := math.Exp(-now.Sub(l.updated).Seconds() / l.period.Seconds())
	return l.average*decay + float64(l.running)*(1-decay)
}

func (l *load) add(turns int, now time.Time) {
	l.average = l.at(now)
	l.updated = now
	l.running += turns
}

func (l *load) idle(now time.Time) bool { return l.running == 0 && l.at(now) < idleLoad }

// ResetLoad forgets what a flow has used so far.
func (q *Queue) ResetLoad(flow Flow) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if f := q.flows[flow]; f != nil {
		f.load.average = 0
		f.load.updated = time.Now()
	}
}

// Loads returns for each active workspace how many turns it ran at a time, on average over about a minute.
func (q *Queue) Loads() map[string]float64 {
	q.mu.Lock()
	defer q.mu.Unlock()
	now := time.Now()
	q.forgetIdle(now)
	all := make(map[string]float64, len(q.workspaces))
	for id, l := range q.workspaces {
		all[id] = l.at(now)
	}
	return all
}

func (q *Queue) forgetIdle(now time.Time) {
	q.swept = now
	active := map[string]bool{}
	for key, f := range q.flows {
		if len(f.waiting) == 0 && f.load.idle(now) {
			delete(q.flows, key)
		} else {
			active[key.Workspace] = true
		}
	}
	for id, l := range q.workspaces {
		if !active[id] && l.idle(now) {
			delete(q.workspaces, id)
		}
	}
}

// Utilization returns the part of the capacity that is in use, from 0 to 1.
func (q *Queue) Utilization() float64 {
	q.mu.Lock()
	defer q.mu.Unlock()
	return float64(q.used) / float64(q.cfg.Capacity)
}
