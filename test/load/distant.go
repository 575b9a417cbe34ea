package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"

	"golang.org/x/sync/errgroup"

	"noteworks.dev/test/client"
	"noteworks.dev/test/faults/link"
	"noteworks.dev/test/load/measure"
	"noteworks.dev/test/local"
)

// databaseDistance is a usual round trip between two zones of a cloud.
const databaseDistance = 2 * time.Millisecond

const databaseLink = "note-1 to postgres"

// distant measures typing with the services as separate processes, and a proxy that delays the database.
func distant(ctx context.Context, s *suite) (*measure.Result, error) {
	dir, err := os.MkdirTemp("", "noteworks-load-")
	if err != nil {
		return nil, err
	}
	defer func() { _ = os.RemoveAll(dir) }()
	links := link.New()
	defer links.Close()
	stack, err := s.newSpread(ctx, dir, links)
	if err != nil {
		return nil, err
	}
	defer stack.Stop()
	people, err := startWithMembers(ctx, stack, 200)
	if err != nil {
		return nil, err
	}
	r := &measure.Result{
		Title: "People who each type in a note of their own, by the distance of the database (ms until saved)",
		Text:  "The services are separate processes, with one replica each.",
	}
	for _, delay := range []time.Duration{0, databaseDistance} {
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

func (s *suite) newSpread(ctx context.Context, dir string, links *link.Links) (*local.Spread, error) {
	if err := os.Chmod(dir, 0o755); err != nil { // if this runs as root, PostgreSQL runs as another account
		return nil, err
	}
	programs, err := local.BuildPrograms(ctx, filepath.Join(dir, "bin"))
	if err != nil {
		return nil, err
	}
	return programs.New(local.SpreadOptions{
		Dir: dir, Notes: 1, Gateways: 1, NATS: 1, Log: func(string) io.Writer { return s.log },
		Via: func(name, upstream string) (string, error) {
			if name != databaseLink {
				return upstream, nil
			}
			return links.Via(name, upstream)
		},
	})
}

func startWithMembers(ctx context.Context, stack *local.Spread, n int) ([]*client.Client, error) {
	if err := stack.Start(ctx); err != nil {
		return nil, err
	}
	if err := stack.ApplyWorkspaces(); err != nil {
		return nil, err
	}
	people := make([]*client.Client, n)
	for i := range people {
		people[i] = client.New(stack.URL(), client.Loopback())
		if err := people[i].Register(ctx, fmt.Sprint(i, "@example.com"), "Typist", "seven quiet lanterns"); err != nil {
			return nil, err
		}
	}
	return people, nil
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
