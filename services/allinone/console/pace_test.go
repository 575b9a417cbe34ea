package console

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"
)

func TestReadingIsSpreadOverItsTimeButNeverCrawls(t *testing.T) {
	t.Parallel()
	piece := make([]byte, 4<<20)
	for over, want := range map[time.Duration]time.Duration{0: 0, 20 * time.Second: 20 * time.Second, time.Hour: 100 * time.Second} {
		synctest.Test(t, func(t *testing.T) {
			to, began := spread(t.Context(), 400<<20, over), time.Now()
			for range 100 {
				if _, err := to.Write(piece); err != nil {
					t.Fatal(err)
				}
			}
			if took := time.Since(began).Round(time.Second); took != want {
				t.Errorf("400 MB over %v took %v, want %v", over, took, want)
			}
		})
	}
}

func TestReadingEndsWithTheCommand(t *testing.T) {
	t.Parallel()
	ctx, interrupt := context.WithCancel(t.Context())
	interrupt()
	for _, over := range []time.Duration{0, time.Hour} {
		if _, err := spread(ctx, 1<<30, over).Write([]byte("more")); !errors.Is(err, context.Canceled) {
			t.Errorf("over %v: %v", over, err)
		}
	}
}
