// Command faults runs the whole stack as separate programs on the loopback interface, with a proxy
// between each two of them. It breaks the stack while people write and read, and checks that:
//   - no acknowledged change is lost, doubled or reordered,
//   - nobody sees data of others,
//   - each note's responses fit one order of operations,
//   - the stack recovers by itself within a limit.
//
// It prints a table with one row for each fault, and the seed that repeats its random choices. If a
// check failed, the exit code is 1.
//
// Two people write the same five notes and type into a sixth, a third reads, and a person without access tries to
// read. Faults that last minutes run beside each other, each on its own stack and with a fifth of the load. Short
// faults that delay events get two fifths, so that gateways can replay every event. The recordings of the alert tests
// stay in .data-alerts, so that single faults can be repeated.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"os/signal"
	"slices"
	"strings"
	"syscall"
	"time"
)

type options struct {
	only   string
	quick  bool
	list   bool
	seed   uint64
	alerts string
	jaeger string
	docs   bool
	keep   string
	lasts  time.Duration
}

func main() {
	var o options
	flag.StringVar(&o.only, "only", "", "names of faults, or parts of names, separated by commas; default: all")
	flag.BoolVar(&o.quick, "quick", false, "short round: the quickest faults, each for a short time")
	flag.BoolVar(&o.list, "list", false, "print the faults and exit")
	flag.Uint64Var(&o.seed, "seed", rand.Uint64N(1_000_000), "seed of all random choices")
	flag.StringVar(&o.alerts, "alerts", "", "record every service's metrics in this `directory`, and run the faults with alerts for as long as these need")
	flag.StringVar(&o.jaeger, "jaeger", "", "Jaeger's program; without it, its faults are skipped")
	flag.BoolVar(&o.docs, "docs", false, "write the results into "+document)
	flag.StringVar(&o.keep, "keep", "", "copy the logs of failed runs to this `directory`")
	flag.DurationVar(&o.lasts, "lasts", 0, "maximum duration of each fault; 0: as defined")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	err := run(ctx, o, os.Stdout)
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "faults:", err)
		os.Exit(1)
	}
}

// chosen returns the selected scenarios.
func (o options) chosen() []scenario {
	all := scenarios(o.jaeger)
	return slices.DeleteFunc(slices.Clone(all), func(s scenario) bool {
		if _, alerts := alertings()[s.name]; o.alerts != "" && !alerts {
			return true
		}
		if o.only == "" {
			return o.quick && !s.quick
		}
		return !slices.ContainsFunc(strings.Split(o.only, ","), func(part string) bool { return s.called(strings.TrimSpace(part), all) })
	})
}

// duration returns how long a fault lasts.
func (o options) duration(s *scenario) time.Duration {
	lasts := s.lasts
	if alerts, has := alertings()[s.name]; has && o.alerts != "" {
		lasts = alerts.lasts
	}
	if o.quick && s.lastsShort > 0 {
		lasts = s.lastsShort
	}
	if o.lasts > 0 {
		lasts = min(lasts, o.lasts)
	}
	return lasts
}

// called reports whether part selects the scenario: as its name, or as a part of it if no scenario
// has that name.
func (s *scenario) called(part string, all []scenario) bool {
	if slices.ContainsFunc(all, func(other scenario) bool { return other.name == part }) {
		return s.name == part
	}
	return strings.Contains(s.name, part)
}

func run(ctx context.Context, o options, out io.Writer) error {
	chosen := o.chosen()
	if o.list {
		for _, s := range chosen {
			_, _ = fmt.Fprintf(out, "%-38s %s\n", s.name, s.row)
		}
		return nil
	}
	if len(chosen) == 0 {
		return fmt.Errorf("no fault is called %q; -list prints their names", o.only)
	}
	began := time.Now()
	results, err := playAll(ctx, o, chosen, out)
	table(out, results)
	bad := 0
	for _, r := range results {
		if !r.good() {
			bad++
		}
	}
	_, _ = fmt.Fprintf(out, "seed %d · %d faults, %d failed · %v\n", o.seed, len(results), bad, time.Since(began).Round(time.Second))
	if o.docs && err == nil {
		err = writeDocs(results)
	}
	if err == nil && bad > 0 {
		err = errors.New("at least one fault failed")
	}
	return err
}
