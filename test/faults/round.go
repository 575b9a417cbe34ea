package main

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"noteworks.dev/test/faults/crew"
	"noteworks.dev/test/faults/history"
	"noteworks.dev/test/recording"
)

const (
	// warmUp is the time of work before the fault, coolDown that after the recovery.
	warmUp   = time.Second
	coolDown = time.Second
	// defaultWithin is how long the recovery may take, unless the scenario sets another limit.
	defaultWithin = 15 * time.Second
)

func usualPace() crew.Pace { return crew.Pace{Notes: 5, Every: 80 * time.Millisecond} }

// replayable is the load for faults that delay events by up to 25 s, after which readers must get each one.
// A gateway replays 1,024 events to a reader, and the usual pace makes that many in 13 s.
func replayable() crew.Pace { return crew.Pace{Notes: 5, Every: 200 * time.Millisecond} }

// leisurely is the load for faults that run beside others. At the usual pace, they would overload two processors.
func leisurely() crew.Pace { return crew.Pace{Notes: 5, Every: 400 * time.Millisecond} }

// round is one run of a scenario.
type round struct {
	*world
	scenario scenario
	shift    *crew.Shift
	random   *rand.Rand
	short    bool
	lasts    time.Duration
	record   *following

	broken, healed time.Duration // on the history's clock
	held           []string      // descriptions of the checks that succeeded
	failed         []string
}

// result is a row of the table.
type result struct {
	scenario scenario
	seed     uint64
	broke    string
	pause    time.Duration // the longest without a saved change; 0 if not measured
	writes   int
	found    history.Verdict
	steady   time.Duration
	held     []string
	failed   []string
}

func (r *result) good() bool { return r.found.Good() && len(r.failed) == 0 }

// check records whether a check succeeded.
func (r *round) check(held bool, format string, args ...any) {
	if held {
		r.held = append(r.held, fmt.Sprintf(format, args...))
		return
	}
	r.failed = append(r.failed, fmt.Sprintf("not: "+format, args...))
}

// must records an error as a failure.
func (r *round) must(what string, err error) {
	if err != nil {
		r.failed = append(r.failed, fmt.Sprintf("%s: %v", what, err))
	}
}

// leniency is a factor for time limits. The short round is part of CI, which must not need a fast
// machine. The full round checks the real limits.
func (r *round) leniency() time.Duration {
	if r.short {
		return 10
	}
	return 1
}

// play runs a scenario on a world. If the result is good, the world can be used again.
func play(ctx context.Context, w *world, s scenario, seed uint64, o options, record *recorder) result {
	r := &round{world: w, scenario: s, random: rand.New(rand.NewPCG(seed, 0)), short: o.quick, lasts: o.duration(&s)} //nolint:gosec // it is to be repeated
	pace := s.pace
	if o.besideOthers(&s) && !s.needsLoad {
		pace = leisurely()
	}
	if pace.Notes == 0 {
		pace = usualPace()
	}
	before := w.measure(ctx)
	shift, err := w.crew.Begin(ctx, seed, pace)
	if err != nil {
		return result{scenario: s, seed: seed, failed: []string{err.Error()}}
	}
	r.shift = shift
	r.record, err = record.follow(ctx, w, s.name)
	r.must("record", err)
	steady := r.fault(ctx)
	r.must("the end", shift.End(ctx))
	r.must("record", r.record.stop())
	if s.holds != nil {
		r.must("what must hold", s.holds(ctx, r))
	}
	r.leaks(ctx, before)
	return r.result(seed, steady)
}

// fault causes the fault, waits, ends it, and returns how long the recovery took.
func (r *round) fault(ctx context.Context) time.Duration {
	s := r.scenario
	wait(ctx, warmUp)
	_, err := r.shift.Steady(withTimeout(ctx, 20*time.Second), 0)
	r.must("before the fault", err)
	r.broken = r.shift.Now()
	if r.record != nil {
		r.record.Begins()
	}
	r.must("break", s.breaks(ctx, r))
	if s.during != nil {
		r.must("during the fault", s.during(withTimeout(ctx, r.lasts+time.Minute), r))
	}
	wait(ctx, r.lasts-(r.shift.Now()-r.broken))
	r.healed = r.shift.Now()
	if r.record != nil {
		r.record.Ends()
	}
	if s.heals != nil {
		healed := r.shift.Now()
		r.must("heal", s.heals(ctx, r))
		r.healed = max(r.healed, healed)
	}
	within := s.within
	if within == 0 {
		within = defaultWithin
	}
	within *= r.leniency()
	at, err := r.shift.Steady(withTimeout(ctx, within+defaultWithin), r.healed)
	r.must("after the fault", err)
	took := at - r.healed
	if err == nil && took > within {
		r.check(false, "recovered within %v (it took %v)", within, took.Round(time.Millisecond))
	}
	wait(ctx, coolDown)
	if r.record != nil {
		r.awaitConsumers(ctx)
		wait(ctx, recording.After)
	}
	return took
}

func (r *round) result(seed uint64, steady time.Duration) result {
	mayResync := r.scenario.mayResync || r.scenario.hushed && r.lasts > crew.Silence
	if n := r.shift.History.Resyncs(); n > 0 && !mayResync {
		r.failed = append(r.failed, fmt.Sprintf("readers were told %d times to read everything again", n))
	}
	for _, line := range r.logs.unexpected(r.scenario.errors) {
		r.failed = append(r.failed, "in the log: "+line[:min(len(line), 400)])
	}
	out := result{scenario: r.scenario, seed: seed, steady: steady, held: r.held, failed: r.failed, found: r.shift.History.Check()}
	out.broke, out.pause, out.writes = r.damage()
	return out
}

// damage summarises the writes: how many were acknowledged, the longest pause between these, and how
// the fault affected the others.
func (r *round) damage() (broke string, pause time.Duration, acknowledged int) {
	unanswered, statuses := 0, map[int]int{}
	var last time.Duration
	for _, w := range r.shift.History.Writes() {
		switch w.Outcome {
		case history.Acknowledged:
			acknowledged++
			pause, last = max(pause, w.End-last), max(last, w.End)
		case history.Unknown:
			if w.Status == 0 {
				unanswered++
			} else {
				statuses[w.Status]++
			}
		case history.Refused:
		}
	}
	broke = fmt.Sprintf("longest pause %v", pause.Round(time.Millisecond))
	for _, status := range []int{500, 502, 503, 504} {
		if statuses[status] > 0 {
			broke += fmt.Sprintf(", %d × %d", statuses[status], status)
		}
	}
	if unanswered > 0 {
		broke += fmt.Sprintf(", %d unanswered", unanswered)
	}
	return broke, pause, acknowledged
}

// writesDuring returns the writes that began during the fault.
func (r *round) writesDuring() []history.Write {
	return slices.DeleteFunc(r.shift.History.Writes(), func(w history.Write) bool { return w.Begin < r.broken || w.Begin > r.healed })
}

// percentile returns a percentile of the durations of writes with this outcome.
func percentile(writes []history.Write, outcome history.Outcome, share float64) time.Duration {
	var took []time.Duration
	for _, w := range writes {
		if w.Outcome == outcome {
			took = append(took, w.End-w.Begin)
		}
	}
	if len(took) == 0 {
		return 0
	}
	slices.Sort(took)
	return took[min(len(took)-1, int(float64(len(took))*share))]
}

func wait(ctx context.Context, d time.Duration) {
	select {
	case <-ctx.Done():
	case <-time.After(d):
	}
}

// withTimeout returns ctx with a timeout that is too short to need cancelling.
func withTimeout(ctx context.Context, d time.Duration) context.Context {
	ctx, cancel := context.WithTimeout(ctx, d)
	context.AfterFunc(ctx, cancel)
	return ctx
}
