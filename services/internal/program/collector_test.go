package program_test

import (
	"context"
	"runtime"
	"runtime/debug"
	"testing"
	"testing/synctest"
	"time"

	"noteworks.dev/services/internal/config"
	"noteworks.dev/services/internal/program"
)

func TestTheHeapMayGrowFurtherWhileTheCollectorIsBusy(t *testing.T) { //nolint:paralleltest // it sets the collector of the process
	defer debug.SetGCPercent(debug.SetGCPercent(100))
	for gogc, busy := range map[string]int{"": 400, "100": 100} {
		synctest.Test(t, func(t *testing.T) {
			ctx, stop := context.WithCancel(t.Context())
			defer stop()
			go program.PaceCollector(ctx, config.Map(map[string]string{"GOGC": gogc}))
			after := func(d time.Duration, want int) {
				<-time.After(d)
				synctest.Wait()
				if got := debug.SetGCPercent(want); got != want {
					t.Errorf("GOGC=%s: %d %% after %v, want %d", gogc, got, d, want)
				}
			}
			after(time.Second, 100)
			for before := program.CollectorSeconds(); program.CollectorSeconds() < before+0.1; {
				runtime.GC()
			}
			after(time.Second, busy)
			after(time.Minute, 100)
		})
	}
}
