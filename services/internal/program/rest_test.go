package program

import (
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

func TestMemoryIsReturnedOnceAfterWorkAndNeverDuringIt(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		var bytes, frees atomic.Uint64
		go returnMemory(t.Context(), bytes.Load, func() { frees.Add(1) })
		for range 300 {
			bytes.Add(1 << 20)
			<-time.After(time.Second)
		}
		if frees.Load() > 0 {
			t.Fatal("memory was returned during the work")
		}
		<-time.After(time.Minute)
		atRest := frees.Load()
		<-time.After(time.Hour)
		if atRest == 0 || frees.Load() != atRest {
			t.Errorf("%d collections after a minute at rest, and %d after an hour", atRest, frees.Load())
		}
	})
}
