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
	for _, c := range []struct {
		name                string
		others              int64 // transactions of others between two of the backup
		took, writing, rest time.Duration
	}{
		{"alone, it hardly waits", 0, time.Millisecond, 0, time.Millisecond},
		{"beside a little work, it waits", 1, 2 * time.Millisecond, 0, 24 * time.Millisecond},
		{"a fast database does not make it rush", 1, 100 * time.Microsecond, 0, 12 * time.Millisecond},
		{"beside much work, it waits for longer, but not for ever", 1_000, time.Millisecond, 0, 200 * time.Millisecond},
		{"a slow disk or network does not make it wait for longer", 1_000, time.Millisecond, time.Second, time.Second},
	} {
		t.Run(c.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				var used int64
				turn := turns(t.Context(), func() int64 { return used })
				read := func() error {
					used++
					<-time.After(c.took)
					return nil
				}
				if err := turn(read); err != nil {
					t.Fatal(err)
				}
				ended := time.Now()
				used += c.others
				<-time.After(c.writing)
				if err := turn(func() error {
					if rest := time.Since(ended); rest != c.rest {
						t.Errorf("the next transaction began after %v, want %v", rest, c.rest)
					}
					return nil
				}); err != nil {
					t.Fatal(err)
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
