package main

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"time"

	"noteworks.dev/test/client"
	"noteworks.dev/test/load/measure"
	"noteworks.dev/test/load/wire"
	"noteworks.dev/test/load/world"
)

const (
	companyPeople, companyGroups = 10_000, 100
	// replaced is how many members of a group are replaced at once.
	replaced = 5_000
	// repetitions is how often each change of access is measured.
	repetitions = 6
)

// groups measures reading, sharing and editing in a workspace with many people and groups.
func groups(ctx context.Context, s *suite) (*measure.Result, error) {
	w, teams, err := s.seeded(ctx, []int{1000, s.notes})
	if err != nil {
		return nil, err
	}
	defer w.Close()
	c, err := w.Company(ctx, teams[1], companyPeople, companyGroups)
	if err != nil {
		return nil, err
	}
	if err := w.AwaitIdle(ctx); err != nil {
		return nil, err
	}
	r := &measure.Result{
		Title:   fmt.Sprintf("%s people, %d groups and %s notes (ms)", thousands(companyPeople), companyGroups, thousands(s.notes)),
		Text:    "One request at a time, in pages of 50. Each group sees one note in 200. A change of access counts until reads agree.",
		Columns: []measure.Column{{Key: "p50", Title: "p50", Format: "%.1f"}, {Key: "p95", Title: "p95", Format: "%.1f"}},
	}
	if err := readInGroups(ctx, r, w, c); err != nil {
		return r, err
	}
	if err := changeAccess(ctx, r, c); err != nil {
		return r, err
	}
	return r, editForEverybody(ctx, r, w, c)
}

func putTimes(r *measure.Result, label string, took *measure.Latencies) {
	put(r, label, map[string]float64{"p50": measure.Millis(took.At(50)), "p95": measure.Millis(took.At(95))})
}

func readInGroups(ctx context.Context, r *measure.Result, w *world.World, c *world.Company) error {
	text, err := world.ReadText(ctx)
	if err != nil {
		return err
	}
	random := rand.New(rand.NewPCG(1, 1)) // a fixed seed for the same requests in each run
	search := func(words ...string) func() string {
		return func() string { return searching(oneOf(random, words)()) }
	}
	for _, q := range []struct {
		label string
		query func() string
	}{
		{"list", func() string { return "" }},
		{"search, a rare word", search(text.WordsIn(1000)...)}, {"search, a usual word", search(text.WordsIn(40)...)}, {"search, the frequent word", search("the")},
	} {
		for _, who := range []struct {
			sees string
			world.Person
		}{{"0.1 %", c.Reader}, {"0.5 %", c.InOne}, {"1.5 %", c.InThree}, {"50 %", c.InAll}} {
			h, took := wire.NewHTTP(w.Addr(), c.Host, who.Token), measure.NewLatencies()
			for began := time.Now(); took.Count() < questions && time.Since(began) < timeout; {
				from := time.Now()
				if _, err := list(h, "limit=50"+q.query()); err != nil {
					return err
				}
				took.Record(time.Since(from))
			}
			h.Close()
			putTimes(r, q.label+", sees "+who.sees, took)
		}
	}
	return nil
}

func changeAccess(ctx context.Context, r *measure.Result, c *world.Company) error {
	n, err := c.Admin.Create(ctx, "For many", "")
	if err != nil {
		return err
	}
	// timed sends a request, and waits until one person sees the note and another does not. Either may be nil.
	timed := func(took *measure.Latencies, method, path string, body any, sees, lost *world.Person) error {
		began := time.Now()
		if _, err := c.Admin.Do(ctx, method, path, nil, body, nil); err != nil {
			return err
		}
		err := errors.Join(await(ctx, c, n.ID, sees, true), await(ctx, c, n.ID, lost, false))
		took.Record(time.Since(began))
		return err
	}
	shared, taken, swapped := measure.NewLatencies(), measure.NewLatencies(), measure.NewLatencies()
	shares, viewer := "/api/v1/notes/"+n.ID+"/groups/", map[string]string{"role": "viewer"}
	for range repetitions {
		if err := errors.Join(timed(shared, http.MethodPut, shares+"everybody", viewer, &c.InOne, nil),
			timed(taken, http.MethodDelete, shares+"everybody", nil, nil, &c.InOne)); err != nil {
			return err
		}
	}
	in, out := c.People[:replaced], c.People[replaced:2*replaced]
	group, err := c.Group(ctx, "Many "+n.ID, nil)
	if err != nil {
		return err
	}
	if err := errors.Join(timed(measure.NewLatencies(), http.MethodPut, shares+group, viewer, nil, nil),
		timed(measure.NewLatencies(), http.MethodPatch, "/api/v1/groups/"+group, map[string]any{"add": world.IDs(in)}, &in[replaced-1], nil)); err != nil {
		return err
	}
	for range repetitions {
		in, out = out, in
		change := map[string]any{"add": world.IDs(in), "remove": world.IDs(out)}
		if err := timed(swapped, http.MethodPatch, "/api/v1/groups/"+group, change, &in[replaced-1], &out[replaced-1]); err != nil {
			return err
		}
	}
	putTimes(r, "share with everybody", shared)
	putTimes(r, "take it away", taken)
	putTimes(r, "replace "+thousands(replaced)+" members of a group", swapped)
	_, err = c.Admin.Do(ctx, http.MethodDelete, "/api/v1/groups/"+group, nil, nil, nil)
	return err
}

// await waits until a person sees a note, or does not.
func await(ctx context.Context, c *world.Company, note string, who *world.Person, sees bool) error {
	const every, atMost = 10 * time.Millisecond, 30 * time.Second
	for began := time.Now(); who != nil; <-time.After(every) {
		_, err := c.Admin.WithToken(who.Token).Note(ctx, note)
		switch {
		case err != nil && client.StatusOf(err) != http.StatusNotFound:
			return err
		case (err == nil) == sees:
			return nil
		case time.Since(began) > atMost:
			return errors.New("reads do not agree with a change of access")
		}
	}
	return nil
}

// editForEverybody compares the CPU of edits, in alternating rounds. Nobody has a socket.
func editForEverybody(ctx context.Context, r *measure.Result, w *world.World, c *world.Company) error {
	const rounds, edits = 3, 300
	var cpu [2]time.Duration
	for round := range 2 * rounds {
		n, err := c.Admin.Create(ctx, "Edited", "")
		if err != nil {
			return err
		}
		share := "/api/v1/notes/" + n.ID + []string{"/shares/" + c.InOne.ID, "/groups/everybody"}[round%2]
		if _, err := c.Admin.Do(ctx, http.MethodPut, share, nil, map[string]string{"role": "editor"}, nil); err != nil {
			return err
		}
		before := w.Usage()
		for i := range edits {
			if n, err = c.Admin.Change(ctx, n.ID, n.Version, fmt.Sprint("Edit ", i)); err != nil {
				return err
			}
		}
		cpu[round%2] += w.Usage().Sub(before).Total()
		if _, err := c.Admin.Do(ctx, http.MethodDelete, share, nil, nil, nil); err != nil {
			return err
		}
	}
	r.Text += fmt.Sprintf(" An edit takes %.1f ms of CPU in a note that two see, and %.1f ms in one that everybody sees.",
		measure.Millis(cpu[0]/(rounds*edits)), measure.Millis(cpu[1]/(rounds*edits)))
	return nil
}
