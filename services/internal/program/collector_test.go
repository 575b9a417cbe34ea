package program_test

import (
	"context"
	"runtime"
	"runtime/debug"
	"testing"
	"testing/fstest"
	"testing/synctest"
	"time"

	"noteworks.dev/services/internal/config"
	"noteworks.dev/services/internal/program"
)

func TestTheHeapMayGrowFurtherWhileTheCollectorIsBusy(t *testing.T) { //nolint:paralleltest // it sets the collector of the process
	defer debug.SetGCPercent(debug.SetGCPercent(100))
	for _, c := range []struct {
		gogc, memory string
		busy         int
	}{{"", "max", 400}, {"100", "max", 100}, {"", "134217728", 100}} {
		synctest.Test(t, func(t *testing.T) {
			ctx, stop := context.WithCancel(t.Context())
			defer stop()
			go program.PaceCollector(ctx, fstest.MapFS{"sys/fs/cgroup/memory.max": {Data: []byte(c.memory)}}, config.Map(map[string]string{"GOGC": c.gogc}))
			after := func(d time.Duration, want int) {
				<-time.After(d)
				synctest.Wait()
				if got := debug.SetGCPercent(want); got != want {
					t.Errorf("%+v: %d %% after %v, want %d", c, got, d, want)
				}
			}
			after(time.Second, 100)
			for before := program.CollectorSeconds(); program.CollectorSeconds() < before+0.1; {
				runtime.GC()
			}
			after(time.Second, c.busy)
			after(time.Minute, 100)
		})
	}
}
