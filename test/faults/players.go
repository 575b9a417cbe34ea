package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"runtime"
	"slices"
	"sync"
	"time"

	"noteworks.dev/test/local"
)

// long is the duration from which a fault counts as long.
const long = 4 * time.Minute

// besides returns how many long faults are played at the same time, each on its own stack. A stack
// takes half a processor. Without any to spare, writes time out on locks, whatever the fault is.
func besides() int { return min(4, runtime.NumCPU()+1) }

// besideOthers reports whether a fault is played at the same time as others. With alerts, short
// faults are too, unless they need the full load: two of those overload two processors.
func (o options) besideOthers(s *scenario) bool {
	if s.alone {
		return false
	}
	return o.duration(s) >= long || o.alerts != "" && !s.needsLoad
}

// playAll plays the chosen scenarios, and returns the results in their order. If ctx ends, some are
// missing.
func playAll(ctx context.Context, o options, chosen []scenario, out io.Writer) ([]result, error) {
	dir, programs, err := buildPrograms(ctx)
	if err != nil {
		return nil, err
	}
	defer func() { _ = os.RemoveAll(dir) }()
	if o.alerts != "" {
		if err := os.MkdirAll(o.alerts, 0o755); err != nil {
			return nil, err
		}
	}
	var alone, together []scenario
	for _, s := range chosen {
		if o.besideOthers(&s) {
			together = append(together, s)
		} else {
			alone = append(alone, s)
		}
	}
	slices.SortStableFunc(together, func(a, b scenario) int { return cmp.Compare(o.duration(&b), o.duration(&a)) })
	report := &report{out: out, results: map[string]result{}}
	playBy(ctx, besides(), together, o, programs, report)
	playBy(ctx, 1, alone, o, programs, report)
	return report.of(chosen), ctx.Err()
}

// playBy lets this many players begin the scenarios in their order.
func playBy(ctx context.Context, players int, order []scenario, o options, programs local.Programs, report *report) {
	next := make(chan scenario, len(order))
	for _, s := range order {
		next <- s
	}
	close(next)
	var all sync.WaitGroup
	for range players {
		all.Go(func() {
			p := newPlayer(o, programs, report.out)
			defer p.leave()
			for s := range next {
				if ctx.Err() != nil {
					return
				}
				report.begins(s)
				report.ended(p.play(ctx, s, o.seed^s.number()))
			}
		})
	}
	all.Wait()
}

// report collects and prints the results of several players.
type report struct {
	mu      sync.Mutex
	out     io.Writer
	results map[string]result // by the scenario's name
}

func (r *report) begins(s scenario) {
	r.mu.Lock()
	defer r.mu.Unlock()
	_, _ = fmt.Fprintf(r.out, "%s %s …\n", time.Now().Format("15:04:05"), s.name)
}

func (r *report) ended(one result) {
	r.mu.Lock()
	defer r.mu.Unlock()
	line(r.out, one)
	r.results[one.scenario.name] = one
}

func (r *report) of(chosen []scenario) []result {
	var all []result
	for _, s := range chosen {
		if one, played := r.results[s.name]; played {
			all = append(all, one)
		}
	}
	return all
}

// buildPrograms builds the programs into a new directory.
func buildPrograms(ctx context.Context) (dir string, programs local.Programs, err error) {
	if dir, err = os.MkdirTemp("", "noteworks-programs-"); err != nil {
		return "", programs, err
	}
	if programs, err = local.BuildPrograms(ctx, dir); err != nil {
		err = errors.Join(err, os.RemoveAll(dir))
	}
	return dir, programs, err
}
