package main

import (
	"context"
	"fmt"
	"time"

	"golang.org/x/sync/errgroup"

	"noteworks.dev/test/client"
	"noteworks.dev/test/faults/link"
	"noteworks.dev/test/load/measure"
	"noteworks.dev/test/local"
)

// zoneDistance is a usual round trip between two zones of a cloud.
const zoneDistance = 2 * time.Millisecond

const databaseLink = "note-1 to postgres"

// distant measures typing with the services as separate processes, and a proxy that delays the database.
func distant(ctx context.Context, s *suite) (*measure.Result, error) {
	links := link.New()
	defer links.Close()
	stack, stop, err := s.newSpread(ctx, local.SpreadOptions{NATS: 1, Via: only(links, databaseLink)})
	if err != nil {
		return nil, err
	}
	defer stop()
	if err := start(ctx, stack); err != nil {
		return nil, err
	}
	people := make([]*client.Client, 200)
	for i := range people {
		if people[i], err = register(ctx, stack, i); err != nil {
			return nil, err
		}
	}
	r := &measure.Result{
		Title: "People who each type in a note of their own, by the distance of the database (ms until saved)",
		Text:  "The services are separate processes, with one replica each.",
	}
	for _, delay := range []time.Duration{0, zoneDistance} {
		if delay > 0 {
			if err := links.Poison([]string{databaseLink}, link.Latency(delay)); err != nil {
				return r, err
			}
		}
		p50, p95 := fmt.Sprintf("%d ms: p50", delay.Milliseconds()), fmt.Sprint("p95 ", delay)
		r.Columns = append(r.Columns,
			measure.Column{Key: p50, Title: p50, Format: "%.1f"},
			measure.Column{Key: p95, Title: "p95", Format: "%.1f"})
		for _, count := range []int{2, 20, len(people)} {
			saved, err := typeFor(ctx, people[:count], s.duration)
			if err != nil {
				return r, err
			}
			put(r, fmt.Sprint(count, " people"), map[string]float64{p50: saved["p50"], p95: saved["p95"]})
		}
	}
	return r, nil
}

// typeFor returns the quantiles of the time until a keystroke is saved.
func typeFor(ctx context.Context, people []*client.Client, during time.Duration) (map[string]float64, error) {
	typing, stop := context.WithTimeout(ctx, during)
	defer stop()
	saved := measure.NewLatencies()
	var all errgroup.Group
	for _, c := range people {
		all.Go(func() error { return keepTyping(ctx, c, saved, typing.Done()) })
	}
	err := all.Wait()
	return quantiles(saved), err
}
