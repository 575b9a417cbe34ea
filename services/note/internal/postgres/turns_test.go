package postgres

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"
)

func TestABackupLeavesTheDatabaseToOthers(t *testing.T) {
	t.Parallel()
	const ms, minute = time.Millisecond, 60
	for _, c := range []struct {
		name          string
		others        float64 // transactions a second
		took, writing time.Duration
		want          float64 // the backup's transactions a second
	}{
		{"alone, it takes half of the time", 0, ms, 0, 500},
		{"beside a little work, it takes less", 40, 2 * ms, 0, 50},
		{"a fast database does not make it rush", 500, ms / 10, 0, 5},
		{"beside much work, it still gets on", 5_000, 2 * ms, 0, 5},
		{"a slow disk or network does not make it wait for longer", 500, ms, time.Second, 1},
	} {
		t.Run(c.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				var own int64
				began := time.Now()
				turn := turns(t.Context(), func() int64 { return own + int64(c.others*time.Since(began).Seconds()) })
				until := func(second float64) int64 {
					for time.Since(began).Seconds() < second {
						if err := turn(func() error { own++; <-time.After(c.took); return nil }); err != nil {
							t.Fatal(err)
						}
						<-time.After(c.writing)
					}
					return own
				}
				first := until(1)
				if got := float64(until(1+minute)-first) / minute; got < 0.9*c.want || got > 1.1*c.want {
					t.Errorf("%.1f transactions a second, want about %.0f", got, c.want)
				}
			})
		})
	}
}

func TestABackupThatIsGivenUpDoesNotWait(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithCancel(t.Context())
		turn := turns(ctx, func() int64 { return 1_000 })
		if err := turn(func() error { <-time.After(time.Hour); return nil }); err != nil {
			t.Fatal(err)
		}
		cancel()
		if err := turn(func() error { t.Error("ran"); return nil }); !errors.Is(err, context.Canceled) {
			t.Errorf("got %v, want the context's error", err)
		}
	})
}
