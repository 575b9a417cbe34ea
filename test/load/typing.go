package main

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"noteworks.dev/test/load/measure"
	"noteworks.dev/test/load/world"
)

// lettersPerSecond is how fast each person types.
const lettersPerSecond = 5

// typing measures people who type into the same notes, and compares all texts at the end.
func typing(ctx context.Context, s *suite) (*measure.Result, error) {
	w, people, err := s.startWithPeople(ctx, 401)
	if err != nil {
		return nil, err
	}
	defer w.Close()
	r := &measure.Result{
		Title: fmt.Sprintf("People who type at %d keystrokes a second each (ms to another person's screen)", lettersPerSecond),
		Text:  "Keystrokes typed during a request are sent together in the next one.",
		Columns: []measure.Column{
			{Key: "p50", Title: "p50", Format: "%.1f"}, {Key: "p95", Title: "p95", Format: "%.1f"}, {Key: "p99", Title: "p99", Format: "%.1f"},
			{Key: "cpu", Title: "CPU per keystroke (µs)", Format: "%.0f"},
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
		{"200 people in 100 notes", 100, 2, 2_000},
		{"10 people in a note of 300 kB", 1, 10, 300_000},
	} {
		row, err := typed(ctx, s, w, people, step.notes, step.people, strings.Repeat("Some text. ", step.size/11))
		row.Label = step.label
		r.Rows = append(r.Rows, row)
		if err != nil {
			return r, fmt.Errorf("%s: %w", step.label, err)
		}
		fmt.Printf("  %s: p95 %.1f ms\n", step.label, row.Values["p95"])
	}
	return r, nil
}

// typed measures new notes with this body. each is the number of people in one note.
func typed(ctx context.Context, s *suite, w *world.World, people []world.Person, notes, each int, body string) (measure.Row, error) {
	screens := measure.NewLatencies()
	owner, people := people[0], people[1:]
	var open openNotes
	defer func() { _ = open.close() }() // after another error
	for i := range notes {
		n, err := w.Write(owner, "Typed", body)
		if err != nil {
			return measure.Row{}, err
		}
		some := people[i*each : (i+1)*each]
		if err := w.ShareWithAll(ctx, owner, n.ID, some, "editor"); err != nil {
			return measure.Row{}, err
		}
		one, err := world.Open(ctx, w.Addr(), n, body, some, screens)
		open = append(open, one)
		if err != nil {
			return measure.Row{}, err
		}
	}
	if err := w.AwaitIdle(ctx); err != nil {
		return measure.Row{}, err
	}
	before := w.Usage()
	if err := open.typeFor(ctx, notes*each, s.duration); err != nil {
		return measure.Row{}, err
	}
	used := w.Usage().Sub(before)
	letters, err := open.check(len(body))
	if err != nil {
		return measure.Row{}, err
	}
	v := quantiles(screens)
	v["cpu"] = used.Program.PerOperation(letters) + used.Database.PerOperation(letters)
	return measure.Row{Values: v}, open.close()
}

// openNotes are notes with their typists.
type openNotes []*world.Shared

// typeFor returns when all keystrokes of so many people are saved.
func (open openNotes) typeFor(ctx context.Context, people int, during time.Duration) error {
	presses := measure.Rate(time.Now(), float64(lettersPerSecond*people), during)
	var all errgroup.Group
	for i, one := range open {
		all.Go(func() error { return one.Type(ctx, presses.Share(i, len(open))) })
	}
	return all.Wait()
}

// check compares all texts, which had the length before, and returns the number of keystrokes.
func (open openNotes) check(before int) (keystrokes int64, err error) {
	for _, one := range open {
		if err := one.Check(before); err != nil {
			return 0, err
		}
		keystrokes += one.Letters()
	}
	return keystrokes, nil
}

func (open *openNotes) close() error {
	var errs []error
	for _, one := range *open {
		errs = append(errs, one.Close())
	}
	*open = nil
	return errors.Join(errs...)
}
