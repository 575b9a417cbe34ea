package program

import (
	"context"
	"io/fs"
	"runtime/debug"
	"runtime/metrics"
	"time"

	"noteworks.dev/services/internal/config"
)

const (
	// usualGrowth is Go's default for how far the heap grows between two collections, in percent.
	usualGrowth, busyGrowth = 100, 400
	// costly is the share of one core from which the collector counts as busy.
	costly = 0.1
	// busyFor is how long the larger heap stays after that.
	busyFor = 30 * time.Second
)

// PaceCollector lets the heap grow further while the garbage collector is busy, until ctx ends. Under
// high load it would otherwise run four times a second, and requests would queue up each time. It does
// nothing if GOGC is set, or in a container with a memory limit.
func PaceCollector(ctx context.Context, root fs.FS, lookup config.LookupFunc) {
	if set, _ := lookup("GOGC"); set != "" || ContainerMemory(root) > 0 {
		return
	}
	const every = 500 * time.Millisecond
	ticker := time.NewTicker(every)
	defer ticker.Stop()
	growth, before := usualGrowth, collectorSeconds()
	var busy time.Time
	for {
		select {
		case <-ticker.C:
		case <-ctx.Done():
			return
		}
		now := collectorSeconds()
		if now-before >= costly*every.Seconds() {
			busy = time.Now()
		}
		before = now
		wanted := usualGrowth
		if time.Since(busy) < busyFor {
			wanted = busyGrowth
		}
		if wanted != growth { // setting it stops all goroutines for a moment
			growth = wanted
			debug.SetGCPercent(growth)
		}
	}
}

// collectorSeconds returns the CPU time that the collector has taken from other work.
func collectorSeconds() float64 {
	samples := []metrics.Sample{{Name: "/cpu/classes/gc/total:cpu-seconds"}, {Name: "/cpu/classes/gc/mark/idle:cpu-seconds"}}
	metrics.Read(samples)
	return samples[0].Value.Float64() - samples[1].Value.Float64()
}
