package main

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"noteworks.dev/test/load/measure"
	"noteworks.dev/test/load/wire"
	"noteworks.dev/test/load/world"
)

const (
	// scriptNotes is how many notes the script creates, scriptParallel at a time.
	scriptNotes, scriptParallel  = 3_000, 40
	colleagues                   = 500
	sharingRounds, sharingAtMost = 5, 2 * time.Minute
)

// pages measures a script, and other people's changes, beside open pages.
func pages(ctx context.Context, s *suite) (*measure.Result, error) {
	w, people, err := s.startWithPeople(ctx, colleagues+1)
	if err != nil {
		return nil, err
	}
	defer w.Close()
	writer, others := people[0], people[1:]
	r := &measure.Result{
		Title: fmt.Sprintf("A script that creates %s notes, %d at a time, and %d changes a second of others while a note is shared with %d people", thousands(scriptNotes), scriptParallel, s.rate, colleagues),
		Text: fmt.Sprintf("A page is a live socket that asks for what the web app asks for. "+
			"Changes count from the first share until the last; their figures are medians of %d rounds.", sharingRounds),
		Columns: []measure.Column{
			{Key: "notes", Title: "notes a second", Format: "%.0f"}, {Key: "requests", Title: "requests of the pages beside the script", Format: "%.0f"},
			{Key: "before", Title: "p95 of others' changes before", Format: "%.1f"}, {Key: "while", Title: "while it is shared", Format: "%.1f"},
			{Key: "shared", Title: "s until all have it", Format: "%.1f"},
		},
	}
	for _, step := range []struct {
		label string
		open  []world.Person
	}{{"without a page", nil}, {"an open page of the same person", people[:1]}, {thousands(colleagues) + " pages of others", others}} {
		open, err := w.OpenPages(ctx, step.open)
		if err != nil {
			return r, err
		}
		rate, err := script(ctx, w, writer)
		row := measure.Row{Label: step.label, Values: map[string]float64{"notes": rate, "requests": float64(open.Requests.Load())}}
		open.Close()
		if err == nil && len(step.open) == colleagues {
			err = s.sharings(ctx, w, writer, others, row.Values, r)
		}
		if err != nil {
			return r, fmt.Errorf("%s: %w", step.label, err)
		}
		r.Rows = append(r.Rows, row)
		if err := w.Settle(ctx); err != nil {
			return r, err
		}
	}
	return r, nil
}

// script returns how many notes a second it created.
func script(ctx context.Context, w *world.World, by world.Person) (float64, error) {
	var (
		next atomic.Int64
		all  sync.WaitGroup
		errs = make([]error, scriptParallel)
	)
	began := time.Now()
	for i := range errs {
		all.Go(func() {
			h := wire.NewHTTP(w.Addr(), by.Host, by.Token)
			defer h.Close()
			for n := next.Add(1); n <= scriptNotes && ctx.Err() == nil; n = next.Add(1) {
				a, err := h.Do(http.MethodPost, "/api/v1/notes", "", fmt.Appendf(nil, `{"title":"Note %d","body":"By a script.","tags":["tag%d"]}`, n, n%7))
				if err == nil && a.Status != http.StatusCreated {
					err = fmt.Errorf("create: %d %s", a.Status, a.Body)
				}
				if err != nil {
					errs[i] = err
					return
				}
			}
		})
	}
	all.Wait()
	return scriptNotes / time.Since(began).Seconds(), errors.Join(errs...)
}

// sharings adds the medians of several rounds to values: the machine changes within a minute.
func (s *suite) sharings(ctx context.Context, w *world.World, by world.Person, with []world.Person, values map[string]float64, r *measure.Result) error {
	pairs, err := s.pairs(ctx, w, s.sockets)
	if err != nil {
		return err
	}
	defer world.Leave(pairs)
	var rounds []map[string]float64
	for range sharingRounds {
		before, while, err := s.sharing(ctx, w, pairs, by, with)
		if err != nil {
			return err
		}
		r.Verdict = r.Verdict.Add(before.Verdict).Add(while.Verdict)
		v := map[string]float64{"before": measure.Millis(before.Answers.At(95)), "while": measure.Millis(while.Answers.At(95)), "shared": while.Took.Seconds()}
		rounds = append(rounds, v)
		fmt.Printf("  p95 %.1f ms, then %.1f ms\n", v["before"], v["while"])
	}
	maps.Copy(values, medians(rounds))
	return nil
}

// sharing measures the pairs' changes before a new note is shared with people who have a page open, and
// meanwhile.
func (s *suite) sharing(ctx context.Context, w *world.World, pairs []*world.Pair, by world.Person, with []world.Person) (before, while *world.Traffic, err error) {
	n, err := w.Write(by, "For everybody", "text", "all")
	if err != nil {
		return nil, nil, err
	}
	open, err := w.OpenPages(ctx, with)
	if err != nil {
		return nil, nil, err
	}
	defer open.Close()
	if before, err = world.Drive(ctx, pairs, w.Usage, s.load(s.rate)); err != nil {
		return nil, nil, err
	}
	shared := make(chan error, 1)
	while, err = world.Drive(ctx, pairs, w.Usage, world.Load{PerSecond: float64(s.rate), During: sharingAtMost, Until: func() {
		var err error
		for i := 0; i < len(with) && err == nil; i++ {
			err = w.Share(by, n.ID, with[i], "viewer")
		}
		shared <- err
	}})
	if err != nil {
		return nil, nil, err
	}
	return before, while, <-shared
}
