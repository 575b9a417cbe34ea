package inbox

import (
	"context"
	"time"

	"google.golang.org/protobuf/proto"
)

// OnLatest is On for events of which only a key's latest one matters, because the handler reads the
// present state. The first event of a key is handled at once. Then each replica handles at most one
// for each interval, the latest; the earlier ones count as processed.
//
// An event that waits is not acknowledged, so it survives a crash. interval must be shorter than
// Config.AckWait.
func OnLatest[M proto.Message](in *Inbox, interval time.Duration, handle func(ctx context.Context, tx Tx, m M) error) {
	On(in, handle)
	in.intervals[typeOf[M]()] = interval
}

// OnReplaced handles the events that OnLatest skips, for the part of their work that needs each of them.
// They wait with the latest one, and share its transaction.
func OnReplaced[M proto.Message](in *Inbox, handle func(ctx context.Context, tx Tx, m M) error) {
	in.replaced[typeOf[M]()] = decoding(handle)
}

// maxResting limits the keys that rest, and maxReplaced the replaced events that wait; others are handled at once.
// NATS delivers nothing more while 1,024 events are not acknowledged, by all replicas together. More
// events than maxReplaced fill their batches anyway.
const maxResting, maxReplaced = 512, 32

// throttle holds back the events of OnLatest during one session.
type throttle struct {
	intervals map[string]time.Duration // by event type
	resting   map[subject]*rest
	replaced  int // in all rests
}

type subject struct{ workspace, kind, key string }

// rest is the time after an event of a key was handled.
type rest struct {
	until    time.Time
	latest   *job // nil if no event has arrived since
	replaced []*job
}

// pass returns the jobs to process now: those that need not wait, and those that have waited long enough.
// Those that a later one has replaced lose their handler.
func (t *throttle) pass(arrived []*job, now time.Time) (jobs []*job) {
	for _, j := range arrived {
		r := t.restOf(j)
		if r == nil {
			jobs = append(jobs, j)
			continue
		}
		if r.latest == nil || r.latest.Seq < j.Seq {
			r.latest, j = j, r.latest
		}
		if j == nil || j.Seq == r.latest.Seq { // acknowledging a second delivery would end the one that waits
			continue
		}
		r.latest.replace(j)
		if t.replaced < maxReplaced {
			r.replaced, t.replaced = append(r.replaced, j), t.replaced+1
		} else {
			jobs = append(jobs, j)
		}
	}
	for s, r := range t.resting {
		switch {
		case now.Before(r.until):
		case r.latest == nil:
			delete(t.resting, s)
		default:
			jobs, t.replaced = append(append(jobs, r.replaced...), r.latest), t.replaced-len(r.replaced)
			*r = rest{until: now.Add(t.intervals[s.kind])}
		}
	}
	return jobs
}

// replace lets j do the work of an earlier job, in that one's trace if its own is not recorded.
func (j *job) replace(earlier *job) {
	earlier.handle = func(context.Context, Tx) error { return nil }
	if earlier.ifReplaced != nil {
		earlier.handle = earlier.ifReplaced
	}
	if earlier.Event.Sampled() && !j.Event.Sampled() {
		j.Event.TraceParent, j.Event.TraceState = earlier.Event.TraceParent, earlier.Event.TraceState
		j.borrowsTrace = true
	}
	earlier.untraced = earlier.borrowsTrace
}

// restOf returns nil if j must not wait. A damaged event neither waits nor replaces another one.
func (t *throttle) restOf(j *job) *rest {
	if t.intervals[j.Event.Type] == 0 || !j.Event.Data.IsValid() {
		return nil
	}
	s := subject{j.Event.WorkspaceID, j.Event.Type, j.Event.Key}
	if t.resting[s] == nil && len(t.resting) < maxResting {
		t.resting[s] = &rest{}
	}
	return t.resting[s]
}

// untilDue returns a context that ends when the next rest does.
func (t *throttle) untilDue(ctx context.Context) (context.Context, context.CancelFunc) {
	var due time.Time
	for _, r := range t.resting {
		if due.IsZero() || r.until.Before(due) {
			due = r.until
		}
	}
	if due.IsZero() {
		return context.WithCancel(ctx)
	}
	return context.WithDeadline(ctx, due)
}

// giveBack returns the events that wait to NATS, for the next session or another replica.
func (t *throttle) giveBack() {
	for _, r := range t.resting {
		for _, j := range append(r.replaced, r.latest) {
			if j != nil {
				_ = j.Retry(0) // if this fails, the event is delivered again after AckWait
			}
		}
	}
}
