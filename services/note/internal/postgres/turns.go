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
		least, each = 1, 12 // multiples: without others, and for each of their transactions
		// shortest is what a transaction counts at least: sending and writing its data costs others, too.
		shortest = time.Millisecond
		// longest still moves 4 GB of files an hour.
		longest = 200 * time.Millisecond
	)
	var (
		before int64
		ended  time.Time
		took   time.Duration
	)
	return func(transaction func() error) error {
		others := used() - before - 1 // since the last one began
		rest := max(least*took, min(time.Duration(each*others)*max(took, shortest), longest))
		select {
		case <-time.After(time.Until(ended.Add(rest))):
		case <-ctx.Done():
			return ctx.Err()
		}
		before = used()
		began := time.Now()
		err := transaction()
		ended = time.Now()
		took = ended.Sub(began)
		return err
	}
}
