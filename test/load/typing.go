package main

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"time"

	"noteworks.dev/test/load/measure"
	"noteworks.dev/test/load/world"
)

// lettersPerSecond is how fast each person types.
const lettersPerSecond = 5

// typing measures people who type into the same notes, and compares all texts at the end.
func typing(ctx context.Context, s *suite) (*measure.Result, error) {
	w, people, err := s.startWithPeople(ctx, 801)
	if err != nil {
		return nil, err
	}
	defer w.Close()
	r := &measure.Result{
		Title: fmt.Sprintf("People who type %d letters a second each (ms to another person's screen)", lettersPerSecond),
		Text:  "Letters typed during a request are sent together in the next one. The CPU is that of a letter.",
		Columns: []measure.Column{
			{Key: "p50", Title: "p50", Format: "%.1f"}, {Key: "p95", Title: "p95", Format: "%.1f"}, {Key: "p99", Title: "p99", Format: "%.1f"}, {Key: "max", Title: "max", Format: "%.0f"},
			{Key: "letters", Title: "letters a second", Format: "%.0f"}, {Key: "edits", Title: "edits", Format: "%.0f"}, {Key: "versions", Title: "versions", Format: "%.0f"},
			{Key: "cpu", Title: "CPU in µs", Format: "%.0f"}, {Key: "database", Title: "of it PostgreSQL", Format: "%.0f"}, {Key: "generator", Title: "generator", Format: "%.0f"},
		},
	}
	for _, step := range []struct {
		label         string
		notes, people int // people in each note
		size          int // characters of the note
	}{
		{"2 people in one note", 1, 2, 2_000},
		{"100 people in one note", 1, 100, 2_000},
		{"400 people in one note", 1, 400, 2_000},
		{"800 people in 400 notes", 400, 2, 2_000},
		{"10 people in a note of 300 kB", 1, 10, 300_000},
	} {
		row, err := typed(ctx, s, w, people, crew{notes: step.notes, each: step.people, body: textOf(step.size)})
		row.Label = step.label
		r.Rows = append(r.Rows, row)
		if err != nil {
			return r, fmt.Errorf("%s: %w", step.label, err)
		}
		fmt.Printf("  %s: p95 %.1f ms\n", step.label, row.Values["p95"])
	}
	return r, nil
}

// crew says who types where.
type crew struct {
	notes, each int // people in each note
	body        string
	threads     int // of comments on each note
}

func textOf(size int) string { return strings.Repeat("Some text. ", size/11) }

func typed(ctx context.Context, s *suite, w *world.World, people []world.Person, in crew) (measure.Row, error) {
	notes, each, body := in.notes, in.each, in.body
	screens := measure.NewLatencies()
	owner, people := people[0], people[1:]
	var open []*world.Shared
	closeAll := func() error {
		var errs []error
		for _, one := range open {
			errs = append(errs, one.Close())
		}
		open = nil
		return errors.Join(errs...)
	}
	defer func() { _ = closeAll() }() // after another error
	for i := range notes {
		n, err := w.Write(owner, "Typed", body)
		if err != nil {
			return measure.Row{}, err
		}
		if err := w.Discuss(owner, n, in.threads); err != nil {
			return measure.Row{}, err
		}
		some := people[i*each : (i+1)*each]
		if err := w.ShareWithAll(ctx, owner, n.ID, some, "editor"); err != nil {
			return measure.Row{}, err
		}
		one, err := w.Open(ctx, n, body, some, screens)
		open = append(open, one)
		if err != nil {
			return measure.Row{}, err
		}
	}
	if err := w.Settle(ctx); err != nil {
		return measure.Row{}, err
	}
	before, errs := w.Usage(), make([]error, notes)
	var all sync.WaitGroup
	presses := measure.Rate(time.Now(), float64(lettersPerSecond*notes*each), s.duration)
	for i, one := range open {
		all.Go(func() { errs[i] = one.Type(ctx, presses.Share(i, notes)) })
	}
	all.Wait()
	used := w.Usage().Sub(before)
	if err := errors.Join(errs...); err != nil {
		return measure.Row{}, err
	}
	var letters, edits int64
	versions := 0
	for _, one := range open {
		if err := one.Check(len(body)); err != nil {
			return measure.Row{}, err
		}
		l, e, v := one.Typed()
		letters, edits, versions = letters+l, edits+e, versions+v-1
	}
	v := quantiles(screens)
	v["letters"], v["edits"], v["versions"] = float64(letters)/s.duration.Seconds(), float64(edits), float64(versions)
	v["database"], v["generator"] = used.Database.PerOperation(letters), used.Generator.PerOperation(letters)
	v["cpu"] = v["database"] + used.Allinone.PerOperation(letters)
	return measure.Row{Values: v}, closeAll()
}
