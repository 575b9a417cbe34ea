// Package world starts the stack for the load suite, creates people in it and measures it from
// outside. For data that would take too long to create through the API, it uses the private
// PostgreSQL. Imports the wire, pgx and a library that signs tokens. Of the program it knows the
// public API, the layout of its data directory, and its tables.
package world

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"sync/atomic"
	"syscall"
	"time"

	"noteworks.dev/test/load/measure"
	"noteworks.dev/test/local"
)

// Options are the settings of a world.
type Options struct {
	// Program is built once for all worlds.
	Program local.Program
	// Args are further flags of the program.
	Args []string
	// Data is a directory to keep. If it is empty, a temporary one is used.
	Data string
	// Log receives the stack's log.
	Log io.Writer
	// Sampled is the share of traces that are recorded and exported, from 0 to 1. Negative: tracing
	// is off.
	Sampled float64
}

// World is a running stack.
type World struct {
	*local.Stack

	spans     *Sink // receives the stack's traces
	dir       string
	temporary bool
	database  int // the postmaster's process id
	host      string
	met       atomic.Int64 // number of people created
}

// Start starts a stack and waits until it is idle.
func Start(ctx context.Context, o Options) (*World, error) {
	w := &World{dir: o.Data}
	if o.Data == "" {
		dir, err := os.MkdirTemp("", "noteworks-load-")
		if err != nil {
			return nil, err
		}
		w.dir, w.temporary = filepath.Join(dir, "data"), true
		if err := os.Chmod(dir, 0o755); err != nil { // if this runs as root, the private PostgreSQL runs as another account
			return nil, err
		}
	}
	if err := w.start(ctx, o); err != nil {
		w.Close()
		return nil, err
	}
	return w, nil
}

func (w *World) start(ctx context.Context, o Options) error {
	var err error
	if w.spans, err = NewSink(); err != nil {
		return err
	}
	program := o.Program
	if o.Sampled >= 0 {
		program = program.With("OTEL_EXPORTER_OTLP_ENDPOINT="+w.spans.URL(),
			"OTEL_TRACES_SAMPLER=parentbased_traceidratio", fmt.Sprintf("OTEL_TRACES_SAMPLER_ARG=%g", o.Sampled))
	}
	if w.Stack, err = program.Start(ctx, w.dir, o.Log, o.Args...); err != nil {
		return err
	}
	u, err := url.Parse(w.URL)
	if err != nil {
		return err
	}
	w.host = u.Host
	servers := measure.Children(w.PID(), "postgres")
	if len(servers) != 1 {
		return fmt.Errorf("the stack has %d PostgreSQL servers, not one", len(servers))
	}
	w.database = servers[0]
	return w.AwaitIdle(ctx)
}

// AwaitIdle waits until the stack has been idle for a second, so that earlier work does not count; at
// most half a minute.
func (w *World) AwaitIdle(ctx context.Context) error {
	const idle = 100 * time.Millisecond
	syscall.Sync() // or commits would wait while the system writes the program that was just built
	tick := time.NewTicker(time.Second)
	defer tick.Stop()
	last := w.Usage().Total()
	for range 30 {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-tick.C:
		}
		now := w.Usage().Total()
		if now-last < idle {
			return nil
		}
		last = now
	}
	return nil
}

// Data returns the stack's data directory.
func (w *World) Data() string { return w.dir }

// Addr returns the gateway's address. Host is the host name for its requests.
func (w *World) Addr() string {
	_, port, _ := net.SplitHostPort(w.host) // the program printed a valid address with a port
	return net.JoinHostPort("127.0.0.1", port)
}

// Host returns the Host header of the default workspace. Those of others begin with their slug.
func (w *World) Host() string { return w.host }

// Usage is the usage of all processes.
type Usage struct{ Program, Database, Generator measure.Usage }

// Total returns the CPU time without the generator.
func (u Usage) Total() time.Duration { return u.Program.CPU + u.Database.CPU }

// Sub returns the usage since then.
func (u Usage) Sub(since Usage) Usage {
	return Usage{u.Program.Sub(since.Program), u.Database.Sub(since.Database), u.Generator.Sub(since.Generator)}
}

// Less subtracts the usage of an idle stack, perSecond, for this duration.
func (u Usage) Less(perSecond Usage, during time.Duration) Usage {
	less := func(of, by measure.Usage) measure.Usage {
		of.CPU -= time.Duration(during.Seconds() * float64(by.CPU))
		return of
	}
	return Usage{less(u.Program, perSecond.Program), less(u.Database, perSecond.Database), less(u.Generator, perSecond.Generator)}
}

// Usage reads the usage of the program, of the process tree of its private PostgreSQL, and of this
// process.
func (w *World) Usage() Usage {
	return Usage{Program: measure.Process(w.PID()), Database: measure.Tree(w.database), Generator: measure.Process(os.Getpid())}
}

// Close stops the stack and removes temporary data.
func (w *World) Close() {
	if w.Stack != nil {
		_, _ = w.Stop() // no data can be lost
	}
	if w.spans != nil {
		w.spans.Close()
	}
	if w.temporary {
		_ = os.RemoveAll(filepath.Dir(w.dir))
	}
}
