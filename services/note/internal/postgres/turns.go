package postgres

import (
	"context"
	"time"
)

// turns returns a function that runs a backup's transactions one at a time. It leaves a multiple of the last
// one's time to others between them: the more, the more they use the database. What was read is written
// meanwhile, however slowly. used counts everybody's transactions.
func turns(ctx context.Context, used func() int64) func(transaction func() error) error {
	const (
		// each transactions of others in a second add one to the multiple.
		each = 5
		// shortest is what a transaction counts at least: sending and writing its data costs others, too.
		shortest = 2 * time.Millisecond
		// longest still moves 4 GB of files an hour.
		longest = 200 * time.Millisecond
		// window is for how long the others are counted at least.
		window = 100 * time.Millisecond
	)
	var (
		known, since = used(), time.Now() // the count at the window's start, and the backup's own after it
		others       float64              // a second, in the last window
		ended        time.Time
		took         time.Duration
	)
	return func(transaction func() error) error {
		if passed := time.Since(since); passed >= window {
			now := used()
			others, known, since = float64(now-known)/passed.Seconds(), now, time.Now()
		}
		rest := max(took, min(took+time.Duration(others/each)*max(took, shortest), longest))
		select {
		case <-time.After(time.Until(ended.Add(rest))):
		case <-ctx.Done():
			return ctx.Err()
		}
		known++
		began := time.Now()
		err := transaction()
		ended = time.Now()
		took = ended.Sub(began)
		return err
	}
}
