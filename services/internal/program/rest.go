package program

import (
	"context"
	"runtime/debug"
	"runtime/metrics"
	"time"
)

// ReturnMemory gives unused memory back to the system whenever the program has come to rest, until ctx ends. By itself,
// Go keeps twice its live heap, and the contents of pools for up to four minutes.
func ReturnMemory(ctx context.Context) {
	returnMemory(ctx, allocated, debug.FreeOSMemory)
}

func returnMemory(ctx context.Context, allocated func() uint64, free func()) {
	const (
		interval   = 20 * time.Second
		quiet      = 4 << 20  // bytes that a program at rest allocates in an interval, at most
		worthwhile = 32 << 20 // bytes since the last time
	)
	var atTick, atFree uint64
	for ticks := time.Tick(interval); ; {
		select {
		case <-ctx.Done():
			return
		case <-ticks:
		}
		now := allocated()
		if now-atTick < quiet && now-atFree > worthwhile {
			free() // a pool gives up its contents at the second collection
			free()
			atFree = now
		}
		atTick = now
	}
}

// allocated returns the bytes that the program has allocated since its start.
func allocated() uint64 {
	samples := []metrics.Sample{{Name: "/gc/heap/allocs:bytes"}}
	metrics.Read(samples)
	return samples[0].Value.Uint64()
}
