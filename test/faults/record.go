package main

import (
	"context"
	"strings"
	"sync"
	"time"

	"noteworks.dev/test/recording"
)

// recorder records the metrics of all services for each scenario. Nil records nothing.
type recorder struct{ dir string }

// following is a recording in progress. Nil records nothing.
type following struct {
	*recording.Recording
	cancel context.CancelFunc
	ended  sync.WaitGroup
}

// follow records until stop is called.
func (r *recorder) follow(ctx context.Context, w *world, name string) (*following, error) {
	if r == nil {
		return nil, nil
	}
	alerts := alertings()[name]
	rec, err := recording.Begin(r.dir, recording.Fault{Name: name, Chart: "noteworks", Fire: alerts.fire, May: alerts.may})
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithCancel(ctx)
	f := &following{Recording: rec, cancel: cancel}
	f.ended.Go(func() {
		for tick := time.NewTicker(recording.Every); ctx.Err() == nil; {
			f.scrapes(ctx, w)
			select {
			case <-ctx.Done():
			case <-tick.C:
			}
		}
	})
	return f, nil
}

// scrapes records the metrics of all services once.
func (f *following) scrapes(ctx context.Context, w *world) {
	for _, process := range w.Names("") {
		text, _ := w.scrape(ctx, process) // a stopped process has no metrics
		if ctx.Err() != nil {
			return // there was no fault
		}
		service, _, _ := strings.Cut(process, "-")
		f.Scrape(service, process, text)
	}
	if w.jaeger != nil {
		text, _ := scrapeAt(ctx, w.jaeger.Metrics)
		f.Scrape("jaeger", "jaeger", text)
	}
}

// awaitConsumers waits until the consumers have worked off their backlog, which may take longer
// than the recovery. Only then can their alerts clear.
func (r *round) awaitConsumers(ctx context.Context) {
	ctx = withTimeout(ctx, 3*time.Minute)
	for _, name := range r.Names("note") {
		r.must("after the fault", r.eventually(ctx, name, "inbox_pending", func(v float64) bool { return v < 1000 }))
	}
}

// stop ends the recording. It returns an error if the file is incomplete.
func (f *following) stop() error {
	if f == nil {
		return nil
	}
	f.cancel()
	f.ended.Wait()
	return f.Close()
}
