// Command load measures the all-in-one program from outside and checks its results:
//
//	go run ./test/load [flags] [workload ...]
//
// Without a workload it measures the latency from a change's request to the other person's socket
// at one rate. The load is open loop: changes are sent at their intended times, whatever the
// responses do, and latency counts from the intended time. So a stall affects every change that it
// delayed (no coordinated omission). If a change was lost, doubled or reordered, the run is void
// and the command fails.
//
// All workloads use the public API, and all except distant and replicated start the single binary. CPU is that of the
// program and PostgreSQL, with 1 % of the changes traced. In peers, everybody types into a text of 4 kB, memory is
// PSS, and the best of three rounds counts. Such a run fails if its clients are busy for over 80 % of the time, or if
// other programs use a quarter of a core.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"path/filepath"
	"runtime/debug"
	"slices"
	"syscall"
	"time"

	"noteworks.dev/test/load/measure"
	"noteworks.dev/test/load/report"
	"noteworks.dev/test/load/world"
	"noteworks.dev/test/local"
)

type options struct {
	rate, sockets, notes      int
	archivedNotes, archivedMB int
	warmup, duration          time.Duration
	soak                      time.Duration
	sampled                   float64
	data, only, built         string
	verbose, docs             bool
}

func main() {
	var o options
	flag.IntVar(&o.rate, "rate", 500, "changes per second, for screen and soak")
	flag.IntVar(&o.sockets, "sockets", 50, "people with an open live socket; each watches a note that another person changes")
	flag.IntVar(&o.notes, "notes", 100_000, "notes in the large workspace of sizes and groups")
	flag.IntVar(&o.archivedNotes, "backup-notes", 20_000, "notes in the workspace that budget backs up")
	flag.IntVar(&o.archivedMB, "backup-mb", 500, "MB of files in it")
	flag.DurationVar(&o.warmup, "warmup", 3*time.Second, "time before measuring begins")
	flag.DurationVar(&o.duration, "duration", 10*time.Second, "measured time for each rate")
	flag.DurationVar(&o.soak, "soak", 30*time.Minute, "duration of the soak")
	flag.Float64Var(&o.sampled, "sampled", 0.01, "share of changes that are traced and exported; negative: tracing is off")
	flag.StringVar(&o.data, "data", "", "`directory` that keeps the seeded stack of sizes and groups for the next run; 1 million notes need 10 GB")
	flag.StringVar(&o.only, "only", "",
		"of peers, neighbours and sizes, only the rows with this `text`, such as \"20 people in pairs Noteworks\"")
	flag.StringVar(&o.built, "program", "", "measure the noteworks at this `path`, such as one of an earlier commit")
	flag.BoolVar(&o.docs, "docs", false, "write the tables into "+document)
	flag.BoolVar(&o.verbose, "v", false, "print the stack's log")
	flag.Usage = usage
	flag.Parse()
	debug.SetGCPercent(800) // the pauses of the generator would count as latency
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if err := run(ctx, o, flag.Args()); err != nil {
		fmt.Fprintln(os.Stderr, "load:", err)
		os.Exit(1)
	}
}

func usage() {
	list := func(title string, all []workload) {
		fmt.Fprintf(os.Stderr, "\n%s:\n", title)
		for _, w := range all {
			fmt.Fprintf(os.Stderr, "  %-12s %s\n", w.name, w.about)
		}
	}
	fmt.Fprint(os.Stderr, "go run ./test/load [flags] [workload ...]\n")
	list("Workloads of "+document+" (`all` runs these)", documented())
	list("Other workloads", others())
	fmt.Fprint(os.Stderr, "\nFlags:\n")
	flag.PrintDefaults()
}

// suite is shared by the workloads.
type suite struct {
	options
	program local.Program
	log     io.Writer
}

func run(ctx context.Context, o options, names []string) error {
	chosen, err := choose(names)
	if err != nil {
		return err
	}
	if o.docs && (o.only != "" || slices.ContainsFunc(chosen, hasNoTable)) {
		return errors.New("-docs writes whole tables: use it with all, with some of those workloads, or with peers")
	}
	dir, err := os.MkdirTemp("", "noteworks-load-")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(dir) }()
	s := &suite{options: o, log: os.Stderr}
	if !o.verbose {
		log, err := os.Create(filepath.Join(dir, "log"))
		if err != nil {
			return err
		}
		defer func() { _ = log.Close() }() // only needed while the stack runs
		s.log = log
	}
	if o.built != "" {
		s.program = local.At(o.built)
		return s.measureAll(ctx, chosen)
	}
	fmt.Println("building the stack")
	if s.program, err = local.Build(ctx, dir); err != nil {
		return err
	}
	return s.measureAll(ctx, chosen)
}

// measureAll ends at the first void run. After a missed budget it goes on, and fails at the end.
func (s *suite) measureAll(ctx context.Context, chosen []workload) (missed error) {
	for _, w := range chosen {
		r, err := s.measure(ctx, w)
		if errors.Is(err, errMissed) {
			missed = err
		} else if err != nil {
			return fmt.Errorf("%s: %w", w.name, err)
		}
		if !s.docs {
			continue
		}
		if err := write(document, w.name, r); err != nil {
			return err
		}
	}
	return missed
}

// measure runs a workload and prints its table, also for a void run.
func (s *suite) measure(ctx context.Context, w workload) (*measure.Result, error) {
	fmt.Printf("\n%s: %s\n", w.name, w.about)
	began, stolen := time.Now(), measure.Stolen()
	r, err := w.run(ctx, s)
	fmt.Printf("  it took %v; the machine's host kept the cores waiting for %v\n", time.Since(began).Round(time.Second), measure.Stolen()-stolen)
	if r != nil {
		report.Text(os.Stdout, r)
		fmt.Println(r.Text)
	}
	return r, err
}

// start starts a new stack.
func (s *suite) start(ctx context.Context, args ...string) (*world.World, error) {
	return world.Start(ctx, world.Options{Program: s.program, Args: args, Log: s.log, Sampled: s.sampled})
}

// startWithPeople starts a new stack with n people in the default workspace.
func (s *suite) startWithPeople(ctx context.Context, n int) (*world.World, []world.Person, error) {
	w, err := s.start(ctx)
	if err != nil {
		return nil, nil, err
	}
	people, err := w.Members(ctx, n)
	if err != nil {
		w.Close()
	}
	return w, people, err
}

// startWithPairs starts a new stack with n pairs.
func (s *suite) startWithPairs(ctx context.Context, n int) (*world.World, []*world.Pair, error) {
	w, err := s.start(ctx)
	if err != nil {
		return nil, nil, err
	}
	pairs, err := s.pairs(ctx, w, n)
	if err != nil {
		w.Close()
	}
	return w, pairs, err
}

// load returns a load with this rate and the times from the flags.
func (s *suite) load(rate int) world.Load {
	return world.Load{PerSecond: float64(rate), Warmup: s.warmup, During: s.duration}
}

// pairs creates pairs in the default workspace and waits until the stack is idle.
func (s *suite) pairs(ctx context.Context, w *world.World, n int) ([]*world.Pair, error) {
	at, err := w.Default(ctx)
	if err != nil {
		return nil, err
	}
	pairs, err := w.Pairs(ctx, at, n)
	if err != nil {
		return nil, err
	}
	return pairs, w.AwaitIdle(ctx)
}
