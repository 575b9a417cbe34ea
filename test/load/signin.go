package main

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"noteworks.dev/test/client"
	"noteworks.dev/test/load/measure"
	"noteworks.dev/test/load/world"
)

const (
	// crowd is the number of people who sign in, and mornings how often they do.
	crowd, mornings = 300, 5
	// nobody and morning are the rows that the target compares.
	nobody, morning = "nobody signs in", "300 people at once"
	// morningAtMost limits the time until all of them are in.
	morningAtMost = 2 * time.Minute
	// retryAfter is what the answer tells who has to wait. The web app waits one to three times as long.
	retryAfter = 2 * time.Second
)

// signin measures changes without sign-ins and with many, in turn: the machine changes within a minute.
func signin(ctx context.Context, s *suite) (*measure.Result, error) {
	w, pairs, err := s.startWithPairs(ctx)
	if err != nil {
		return nil, err
	}
	defer w.Close()
	defer world.Leave(pairs)
	people, err := w.Members(ctx, crowd)
	if err != nil {
		return nil, err
	}
	r := &measure.Result{
		Title: fmt.Sprintf("%d changes a second while people sign in (ms to the screen)", s.rate),
		Text: fmt.Sprintf("Each sign-in hashes a password by argon2id, which takes 28 ms of a core on purpose. "+
			"Changes count from the first request until the last person is in. Each figure is the median of %d rounds.", mornings),
		Columns: []measure.Column{
			{Key: "p50", Title: "p50", Format: "%.2f"}, {Key: "p95", Title: "p95", Format: "%.2f"}, {Key: "p99", Title: "p99", Format: "%.2f"},
			{Key: "all in", Title: "s until all are in", Format: "%.1f"}, {Key: "turned away", Title: "told to wait", Format: "%.0f"},
		},
	}
	var quiet, busy []map[string]float64
	for range mornings {
		before, err := world.Drive(ctx, pairs, w.Usage, s.load(s.rate))
		if err != nil {
			return r, err
		}
		var refused atomic.Int64
		failed := make(chan error, 1)
		t, err := world.Drive(ctx, pairs, w.Usage, world.Load{
			PerSecond: float64(s.rate), During: morningAtMost, Until: func() { failed <- signAllIn(ctx, w, people, &refused) },
		})
		if err != nil {
			return r, err
		}
		if err := <-failed; err != nil {
			return r, err
		}
		r.Verdict = r.Verdict.Add(before.Verdict).Add(t.Verdict)
		v := quantiles(t.Screens)
		v["all in"], v["turned away"] = t.Took.Seconds(), float64(refused.Load())
		quiet, busy = append(quiet, quantiles(before.Screens)), append(busy, v)
		fmt.Printf("  p95 %.2f ms, then %.2f ms\n", measure.Millis(before.Screens.At(95)), v["p95"])
	}
	put(r, nobody, medians(quiet))
	put(r, morning, medians(busy))
	return r, nil
}

// signAllIn signs each person in, all in the same moment. People who are told to wait try again.
func signAllIn(ctx context.Context, w *world.World, people []world.Person, refused *atomic.Int64) error {
	ctx, cancel := context.WithTimeout(ctx, morningAtMost)
	defer cancel()
	transport, errs := client.Loopback(), make([]error, len(people))
	var all sync.WaitGroup
	for i, p := range people {
		all.Go(func() {
			for {
				errs[i] = client.New(w.URL, transport).Login(ctx, p.Email, w.Password)
				if status := client.StatusOf(errs[i]); status != http.StatusServiceUnavailable && status != http.StatusTooManyRequests {
					return
				}
				refused.Add(1)
				time.Sleep(retryAfter + rand.N(2*retryAfter))
			}
		})
	}
	all.Wait()
	return errors.Join(errs...)
}
