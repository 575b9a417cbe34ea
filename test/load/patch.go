package main

import (
	"context"
	"fmt"

	"noteworks.dev/test/load/measure"
	"noteworks.dev/test/local"
)

// firstRelease has the program of the first release. `make bench-patch` builds it.
const firstRelease = "dist/first-release"

// patch replaces whole texts in this version and in the first release. They take turns, because the
// median varies by a factor of two between runs.
func patch(ctx context.Context, s *suite) (*measure.Result, error) {
	const rounds = 3
	engines := []engine{s.noteworks("Noteworks", s.program), s.noteworks("feb2916", local.At("./noteworks").In(firstRelease))}
	r := &measure.Result{Title: "500 PATCH requests a second (median ms to the other person's screen)", Text: machine()}
	for _, e := range engines {
		r.Columns = append(r.Columns, measure.Column{Key: e.title, Title: e.title, Format: "%.1f"})
	}
	for round := range rounds {
		for _, e := range engines {
			got, err := s.race(ctx, e, task{"what": "replace", "notes": 100})
			if err != nil {
				return r, err
			}
			put(r, fmt.Sprint("round ", round+1), map[string]float64{e.title: got["p50"]})
		}
	}
	return r, nil
}
