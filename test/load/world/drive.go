package world

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"noteworks.dev/test/load/measure"
)

// Traffic is the result of a run of changes.
type Traffic struct {
	// Answers and Screens are the latencies from the intended time to the response and to the other
	// person's frame. Late is the generator's own delay, for notes without a request in progress.
	Answers, Screens, Late *measure.Latencies
	Verdict                measure.Verdict
	Used                   Usage
	// Counted is the number of measured changes, Took their total time.
	Counted int64
	Took    time.Duration
}

// Load is the rate and duration of a run.
type Load struct {
	PerSecond float64
	// Warmup is the time before measuring begins, During the measured time.
	Warmup, During time.Duration
	// Until, if set, ends the run earlier, by returning.
	Until func()
	// Timeout is the time after which an acknowledged change counts as lost; 0 means ten seconds.
	Timeout time.Duration
}

// Drive makes the pairs change their notes in turn. It returns when all acknowledged changes have
// been received, or after load.Timeout. The pairs stay open. usage reads the processes' usage. The
// error wraps measure.ErrVoid if a change was lost, doubled, reordered or failed.
func Drive(ctx context.Context, pairs []*Pair, usage func() Usage, load Load) (*Traffic, error) {
	d := &drive{
		traffic: Traffic{Answers: measure.NewLatencies(), Screens: measure.NewLatencies(), Late: measure.NewLatencies()},
		begin:   time.Now().Add(load.Warmup),
	}
	all := measure.Rate(time.Now(), load.PerSecond, load.Warmup+load.During)
	stop, err := all.Exact()
	if err != nil {
		return nil, err
	}
	defer stop()
	writing, enough := context.WithCancel(ctx)
	defer enough()
	if load.Until != nil {
		go func() {
			load.Until()
			enough()
		}()
	}
	show := d.show
	var writers sync.WaitGroup
	for i, p := range pairs {
		p.shown.Store(&show)
		writers.Go(func() { all.Share(i, len(pairs)).Run(writing, func(at time.Time) { d.write(p, at) }) })
	}
	before := at(ctx, d.begin, usage)
	writers.Wait()
	after := usage()
	d.traffic.Took = time.Since(d.begin)
	awaitScreens(ctx, pairs, load.Timeout)
	for _, p := range pairs {
		d.end(p)
	}
	d.traffic.Verdict.Failed += int(d.failed.Load())
	d.traffic.Used = after.Sub(before)
	d.traffic.Counted = d.traffic.Answers.Count()
	return &d.traffic, errors.Join(d.traffic.Verdict.Err(), d.err, ctx.Err())
}

type drive struct {
	traffic Traffic
	begin   time.Time
	failed  atomic.Int64
	once    sync.Once
	err     error
}

func at(ctx context.Context, moment time.Time, usage func() Usage) Usage {
	select {
	case <-time.After(time.Until(moment)):
	case <-ctx.Done():
	}
	return usage()
}

func (d *drive) write(p *Pair, at time.Time) {
	counts := !at.Before(d.begin)
	if counts && p.free.Before(at) {
		d.traffic.Late.Record(time.Since(at))
	}
	err := p.Change(at)
	p.free = time.Now()
	switch {
	case err != nil:
		d.fail(err)
	case counts:
		d.traffic.Answers.Record(p.free.Sub(at))
	}
}

func (d *drive) show(at time.Time) {
	if !at.Before(d.begin) {
		d.traffic.Screens.Record(time.Since(at))
	}
}

// end collects the results of a pair. The pair stays open, but is no longer measured.
func (d *drive) end(p *Pair) {
	p.shown.Store(nil)
	select {
	case <-p.ended:
		d.fail(p.err)
	default:
	}
	d.traffic.Verdict = d.traffic.Verdict.Add(p.Ledger.Verdict())
	p.Ledger.Reset()
}

func (d *drive) fail(err error) {
	d.failed.Add(1)
	d.once.Do(func() { d.err = err })
}

// awaitScreens waits until all acknowledged changes have been received.
func awaitScreens(ctx context.Context, pairs []*Pair, timeout time.Duration) {
	if timeout == 0 {
		timeout = 10 * time.Second
	}
	deadline := time.Now().Add(timeout)
	for time.Now().Before(deadline) && ctx.Err() == nil {
		behind := 0
		for _, p := range pairs {
			behind += p.Ledger.Behind()
		}
		if behind == 0 {
			return
		}
		time.Sleep(10 * time.Millisecond)
	}
}
